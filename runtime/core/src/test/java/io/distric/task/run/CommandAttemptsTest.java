package io.distric.task.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.command.LogLines;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Isolation;
import io.distric.protocol.Assignment;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.task.PlainJson;
import io.distric.task.TestAssignments;
import io.distric.task.api.TaskLog;
import io.distric.task.command.Scripts;
import io.distric.tracing.Tracing;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the input, the result and the errors of commands. */
final class CommandAttemptsTest {

  private static final int RESULT_BYTES_MAX = 2 << 20;

  private final List<AutoCloseable> resources = new ArrayList<>();
  private final AttemptLog log = new AttemptLog();
  @TempDir private Path dir;

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "it's \"so\"",
        "$(touch run) `touch run`; touch run",
        "a\nb\r\n\n",
        "-n * \\c $HOME",
        "() { :; }; touch run"
      })
  void shouldPassATextAsItIs(String text) throws IOException {
    // when
    Command report = run("printf %s \"$DISTRIC_INPUT_TEXT\"; cat >input", Map.of("text", text));

    // then
    assertEquals(Map.of("stdout", text), result(report));
    assertEquals(
        Map.of("text", text), PlainJson.readObject(Files.readAllBytes(dir.resolve("input"))));
    assertFalse(Files.exists(dir.resolve("run")));
  }

  @Test
  void shouldPassAnyNestedTextOnStandardInput() throws IOException {
    // given
    Map<String, Object> input = Map.of("data", List.of("\0 é 😀", "x".repeat(1 << 20)));

    // when
    Command report = run("cat >input", input);

    // then
    assertEquals(Map.of("stdout", ""), result(report));
    assertEquals(input, PlainJson.readObject(Files.readAllBytes(dir.resolve("input"))));
  }

  @Test
  void shouldNotStartWithAnInputThatNoVariableCanCarry() throws IOException {
    Map<String, Map<String, Object>> inputs =
        Map.of(
            "'text' has NUL", Map.of("text", "a\0b"),
            "1048576 bytes of the parameter 'text'", Map.of("text", "x".repeat(1 << 20)),
            "the variables exceed 100 KiB",
                Map.of("a", "x".repeat(60_000), "b", "x".repeat(60_000)),
            "both be the variable DISTRIC_INPUT_DRY_RUN",
                Map.of("dry-run", true, "Dry_run", false));
    for (var input : inputs.entrySet()) {
      // when
      Command.FailTask failed = failure(run("touch run", input.getValue()));

      // then
      assertEquals("bad_input", failed.exactCode());
      assertTrue(failed.message().contains(input.getKey()), failed.message());
      assertFalse(Files.exists(dir.resolve("run")));
    }
  }

  @Test
  void shouldSetTheVariablesOfTheAttempt() throws IOException {
    // when
    Command report =
        run("env", Map.of("days", new BigDecimal("1E+3"), "dry-run", true, "list", List.of(1)));

    // then
    assertEquals(
        Set.of(
            "DISTRIC_INPUT_DAYS=1000",
            "DISTRIC_INPUT_DRY_RUN=true",
            "DISTRIC_ATTEMPT=1",
            "DISTRIC_IDEMPOTENCY_KEY=key-1",
            "DISTRIC_TASK_ID=" + TestAssignments.TASK,
            "DISTRIC_INSTANCE_ID=" + TestAssignments.of("a", "{}").instance()),
        String.valueOf(result(report).get("stdout"))
            .lines()
            .filter(line -> line.matches("DISTRIC_(?!PROCESS_MARK).*"))
            .collect(Collectors.toSet()));
  }

  @Test
  void shouldCompleteIfTheCommandDoesNotReadItsInput() throws IOException {
    // when
    Command report = run("echo '{\"n\": 1.50}'", Map.of("data", List.of("x".repeat(1 << 20))));

    // then
    assertEquals(
        Map.of("stdout", "{\"n\": 1.50}\n", "json", Map.of("n", new BigDecimal("1.50"))),
        result(report));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"a\": 1} done", "{\"a\": 1e999}", "{\"a\": \"\\ud800\"}"})
  void shouldSayWhyAnObjectIsNoJson(String output) throws IOException {
    // when
    Command report = run("printf %s \"$DISTRIC_INPUT_TEXT\"", Map.of("text", output));

    // then
    assertEquals(Map.of("stdout", output), result(report));
    assertTrue(lines().getFirst().startsWith("the result has no json"), lines()::toString);
  }

  @Test
  void shouldWarnOfOutputThatIsNotUtf8() throws IOException {
    // when
    Command report = run("printf 'K\\366ln'", Map.of());

    // then
    assertEquals(Map.of("stdout", "K\ufffdln"), result(report));
    assertTrue(lines().getFirst().contains("not UTF-8"), lines()::toString);
  }

  @Test
  void shouldFailWithTheExitCodeAndAPossibleEffect() throws IOException {
    // when
    Command.FailTask failed =
        failure(run("echo half; printf '1%%\\r2%%\\r\\n\\nno space' >&2; exit 3", Map.of()));

    // then
    assertEquals(List.of("exit_3", "effect_unknown"), List.of(failed.code(), failed.exactCode()));
    assertEquals("host.run has exited with 3: no space", failed.message());
    assertTrue(failed.retryable());
    assertEquals(List.of("2%", "", "no space"), lines());
    assertEquals(List.of("half"), lines(true));
  }

  @Test
  void shouldKeepStandardErrorAndTheEndOfALargeOutputInTheLog() throws IOException {
    // when
    var _ = failure(run("seq 3000 >&2; seq 100000; exit 1", Map.of()));

    // then
    assertEquals(0, log.lines().dropped());
    assertEquals("3000", lines().get(2999));
    assertTrue(lines(true).getLast().startsWith("the log leaves out further standard output"));
    assertTrue(lines().getLast().endsWith("99999\n100000"));
  }

  @Test
  void shouldCompleteWithAnAcceptedExitCodeOnly() throws IOException {
    // given
    Map<String, Object> input = Map.of("a", "b", "$with", Map.of("ok", List.of(1, 2)));

    // when
    Command accepted = run("echo CRITICAL; echo why >&2; cat >input; exit 2", input);

    // then
    assertEquals(
        "{exit_code=2, stderr=why\n, stdout=CRITICAL\n}",
        new TreeMap<>(result(accepted)).toString());
    assertEquals("{\"a\":\"b\"}\n", Files.readString(dir.resolve("input")));
    assertEquals("exit_3", failure(run("exit 3", input)).code());
  }

  @Test
  void shouldWarnOfCrlfInALaterLine() throws IOException {
    // when
    Command report = run("dir=reports\r\nprintf %s $dir", Map.of());

    // then
    assertEquals(Map.of("stdout", "reports\r"), result(report));
    assertTrue(lines().getFirst().matches("line 2 of .* ends with CRLF.*"), lines()::toString);
  }

  @Test
  void shouldMaskTheShortLinesOfASecret() throws IOException {
    // given
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("login"), "{\nann\r\n  pin=4711\n}\nz9");
    Scripts.write(
        dir,
        "host.run",
        "#!/bin/sh\necho \"is $DISTRIC_INPUT_TEXT now\" | tee /dev/stderr; exit 1");
    Assignment plain = TestAssignments.of("host.run", "{\"text\": \"***\"}");
    SecretText text = new SecretText("/text", List.of(new SecretText.Part("login", true)));

    // when
    Command report =
        runner()
            .run(
                plain.with(
                    plain.deadline(), plain.input(), new TaskReferences(List.of(text), null)),
                log);

    // then
    assertEquals(List.of("is {", "***", "  ***", "}", "*** now"), lines());
    assertEquals(lines(), lines(true));
    assertEquals("host.run has exited with 1: *** now", failure(report).message());
  }

  @Test
  void shouldLetACommandWithTooMuchOutputRunToItsEnd() throws IOException {
    // when
    Command.FailTask failed =
        failure(
            run("head -c 5000000 /dev/zero; head -c 5000000 /dev/zero >&2; touch run", Map.of()));

    // then
    assertEquals("result_too_large", failed.exactCode());
    assertTrue(failed.message().contains("5000000 bytes"), failed.message());
    assertTrue(Files.exists(dir.resolve("run")));
  }

  @Test
  void shouldKeepWhatAChildWritesJustAfterTheExit() throws IOException {
    // when
    Command report =
        run(
            "trap '' TERM; (while kill -0 $$ 2>/dev/null; do :; done;"
                + " for n in 1 2 3; do env echo $n; done) &",
            Map.of());

    // then
    assertEquals(Map.of("stdout", "1\n2\n3\n"), result(report));
  }

  @Test
  void shouldEndAChildThatKeepsThePipesOpen() throws IOException {
    // when
    Command report = run("sleep 600 & echo $! >pids; echo started", Map.of());

    // then
    assertEquals(Map.of("stdout", "started\n"), result(report));
    assertEquals(List.of(), Scripts.living(dir.resolve("pids")));
    assertTrue(lines().getFirst().contains("ended before its children"), lines()::toString);
  }

  @Test
  @Tag("linux") // needs setsid
  void shouldLeaveADaemonThatIsDetachedAsTheManualSays() throws IOException {
    // when
    var _ =
        result(
            run(
                "env -u DISTRIC_PROCESS_MARK setsid -f sh -c 'echo $$ >pids; exec sleep 60'"
                    + " </dev/null >>log 2>&1; until [ -s pids ]; do :; done",
                Map.of()));

    // then
    List<Long> left = Scripts.living(dir.resolve("pids"));
    left.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
    assertEquals(1, left.size());
  }

  @Test
  void shouldReturnFromAnInterruptOnlyWhenAllProcessesHaveEnded() throws Exception {
    assertInterruptEnds(Scripts.GROUP);
  }

  @Test
  @Tag("linux") // needs setsid and /proc
  void shouldAlsoEndProcessesThatHaveLeftTheSession() throws Exception {
    assertInterruptEnds(Scripts.FAMILY);
  }

  private void assertInterruptEnds(String script) throws Exception {
    // given
    Scripts.write(dir, "host.run", "#!/bin/sh\n" + script);
    TaskRunner runner = runner();
    Command[] report = new Command[1];
    Thread attempt =
        Thread.ofPlatform()
            .start(() -> report[0] = runner.run(TestAssignments.of("host.run", "{}"), log));
    Scripts.awaitFamily(dir);

    // when: as a worker does after the time limit
    do {
      attempt.interrupt();
    } while (!attempt.join(Duration.ofMillis(100)));

    // then
    assertEquals(List.of(), Scripts.living(dir.resolve("pids")));
    assertEquals("timeout", failure(report[0]).code());
    assertTrue(lines().contains("cleaning up"), lines()::toString);
    assertTrue(lines().getLast().endsWith("get SIGKILL"), lines()::toString);
  }

  @Test
  void shouldFailWithoutAnEffectIfTheFileHasJustBeenRemoved() throws IOException {
    // given
    Path file = Scripts.write(dir, "host.run", "#!/bin/sh\n");
    var command = registry().find("host.run");
    Files.delete(file);
    TaskRegistry stale =
        TaskRegistry.load(
            ConfigLoader.with(Map.of()), List.of(Objects.requireNonNull(command)), false);

    // when
    Command.FailTask failed =
        failure(
            new TaskRunner(stale, RESULT_BYTES_MAX, Tracing.OFF)
                .run(TestAssignments.of("host.run", "{}")));

    // then
    assertEquals("command_unavailable", failed.exactCode());
    assertTrue(failed.retryable());
  }

  @Test
  void shouldRefuseATaskThatAsksForIsolation() throws IOException {
    // given
    Scripts.write(dir, "host.run", "#!/bin/sh\n");
    Assignment isolated =
        TestAssignments.of(
            "host.run", "{}", 1, Duration.ofMinutes(1), null, new Isolation(0, 0, true, false));

    // when
    Command.FailTask failed = failure(runner().run(isolated));

    // then
    assertEquals("isolation_unavailable", failed.code());
    assertTrue(failed.message().contains("cannot isolate a command"), failed.message());
  }

  @Test
  void shouldReplaceOnlyBuiltInTypesWhoseNamesAreNotReserved() throws IOException {
    // given
    Scripts.write(dir, "http.put", "#!/bin/sh\n");
    Scripts.write(dir, "core.echo", "#!/bin/sh\n");

    // when
    TaskRegistry registry = registry();

    // then
    assertFalse(registry.isHideable("http.put"));
    assertEquals(TaskThread.PLATFORM, registry.thread("http.put"));
    assertEquals(TaskThread.EVENT_LOOP, registry.thread("core.echo"));
  }

  private Command run(String script, Map<String, Object> input) throws IOException {
    Scripts.write(dir, "host.run.sh", "#!/bin/sh\n" + script + "\n");
    return runner()
        .run(TestAssignments.of("host.run", new String(PlainJson.write(input), UTF_8)), log);
  }

  private TaskRunner runner() {
    return new TaskRunner(registry(), RESULT_BYTES_MAX, Tracing.OFF);
  }

  private TaskRegistry registry() {
    TaskRegistry registry =
        TaskRegistry.load(
            ConfigLoader.with(
                Map.of(
                    "execute.commandsDir",
                    dir.toString(),
                    "execute.isolationRequired",
                    "true",
                    "secrets.dir",
                    dir.resolve("secrets").toString())));
    registry.followCommands((_, resource) -> resources.add(resource));
    return registry;
  }

  private List<String> lines() {
    return lines(false);
  }

  private List<String> lines(boolean ofOutput) {
    return log.lines().lines().stream()
        .filter(line -> ofOutput == (line.level() == TaskLog.Level.DEBUG))
        .map(LogLines.Line::text)
        .toList();
  }

  private static Map<String, Object> result(Command report) throws IOException {
    return PlainJson.readObject(
        assertInstanceOf(Command.CompleteTask.class, report, report::toString).result());
  }

  private static Command.FailTask failure(Command report) {
    return assertInstanceOf(Command.FailTask.class, report);
  }
}
