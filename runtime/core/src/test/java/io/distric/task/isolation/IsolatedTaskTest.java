package io.distric.task.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.config.ConfigLoader;
import io.distric.config.ExecuteConfig;
import io.distric.task.CCompiler;
import io.distric.task.PlainJson;
import io.distric.task.TestAssignments;
import io.distric.task.api.TaskPlugin;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.task.run.TaskThread;
import io.distric.tracing.Tracing;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Runs tasks in C, which a compiler translates for the test. */
@Tag("all")
final class IsolatedTaskTest {

  @TempDir private static Path folder;

  private static TaskRegistry registry;
  private static TaskRunner runner;

  /** May download the compiler. */
  @BeforeAll
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  static void loadLibraries() throws IOException, InterruptedException {
    Path plugins = Files.createDirectory(folder.resolve("plugins"));
    Files.writeString(folder.resolve("secret"), "a key of the node");
    CCompiler compiler = new CCompiler();
    compiler.compile(guide("checksum.c"), plugins.resolve("checksum.so"));
    try (InputStream unruly = IsolatedTaskTest.class.getResourceAsStream("unruly.c")) {
      compiler.compile(new String(unruly.readAllBytes(), UTF_8), plugins.resolve("unruly.so"));
    }
    compiler.compile("int unrelated;", plugins.resolve("unrelated.so"));
    ExecuteConfig config =
        ConfigLoader.with(
                Map.of(
                    "execute.pluginsDir",
                    plugins.toString(),
                    "execute.resultBytesMax",
                    "1000",
                    "execute.isolatedTasks",
                    "3"))
            .execute();
    registry = TaskRegistry.load(config);
    runner = new TaskRunner(registry, config.resultBytesMax(), Tracing.OFF);
  }

  @Test
  void shouldRunTheTaskOfTheGuide() {
    // when
    Map<String, Object> result = complete("acme.checksum", "{\"a\":1}");

    // then
    assertEquals(Map.of("checksum", new BigDecimal("2342405393")), result);
    assertEquals(TaskThread.PLATFORM, registry.thread("acme.checksum"));
    assertEquals(3, registry.runningMax("acme.checksum"));
  }

  @Test
  void shouldReportWhyALibraryCannotBeLoaded() {
    // then
    List<String> problems = registry.problems();
    assertEquals(1, problems.size(), problems::toString);
    assertTrue(
        problems
            .getFirst()
            .endsWith("it does not export 'distric_task_plugin', which distric_task.h declares"),
        problems::toString);
  }

  @Test
  void shouldGiveTheTaskOnlyItsContext() {
    // when
    Map<String, Object> result = complete("acme.unruly", "{}");

    // then
    assertEquals(
        "00000000-0000-8000-8000-000000000000 " + TestAssignments.TASK + " step key-1 1",
        result.get("ids"));
    assertEquals(BigDecimal.ZERO, result.get("traced"));
    assertEquals(BigDecimal.ONE, result.get("variables"), "only LC_ALL is set");
    assertEquals(BigDecimal.ONE, result.get("beside"));
    if (((BigDecimal) result.get("protected")).signum() > 0) {
      assertEquals(BigDecimal.ZERO, result.get("secret"));
      assertEquals(BigDecimal.ZERO, result.get("written"));
    }
  }

  @Test
  void shouldFailOnlyTheTaskThatCrashes() {
    // when
    FailTask crashed = fail("{\"do\":\"crash\"}", Duration.ofSeconds(60));
    FailTask greedy = fail("{\"do\":\"memory\"}", Duration.ofSeconds(60));

    // then
    assertEquals("connection_lost", crashed.code());
    assertTrue(
        crashed.message().startsWith("acme.unruly crashed with SIGSEGV in [unruly.so+"),
        crashed::message);
    assertTrue(crashed.message().endsWith("it used an invalid pointer"), crashed::message);
    assertEquals("connection_lost", greedy.code());
    assertTrue(greedy.message().startsWith("acme.unruly "), greedy::message);
    assertTrue(greedy.message().endsWith("raise execute.isolatedBytesMax"), greedy::message);
    assertNotNull(complete("acme.unruly", "{}").get("ids"));
  }

  @ParameterizedTest
  @CsvSource({"exit, ended with exit code 0; a task has to return", "deep, a stack overflow"})
  void shouldSayWhyAProcessHasEnded(String mistake, String reason) {
    // when
    String message = fail("{\"do\":\"" + mistake + "\"}", Duration.ofSeconds(60)).message();

    // then
    assertTrue(message.contains(reason), message);
    assertFalse(message.contains("memory"), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"short", "latin", "more"})
  void shouldReportThatATaskWithAnUnreadableResultHadItsEffect(String answer) {
    // when
    FailTask failed = fail("{\"answer\":\"" + answer + "\"}", Duration.ofSeconds(60));

    // then
    assertEquals("effect_unknown", failed.exactCode(), failed::message);
    assertFalse(failed.retryable());
  }

  @Test
  @Timeout(60)
  void shouldLogALimitedOutputOfEachAttempt() throws InterruptedException {
    // given
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent line) {
            lines.add(line.getFormattedMessage());
          }
        };
    appender.start();
    Logger log = (Logger) LoggerFactory.getLogger(ProcessLog.class);
    log.setLevel(Level.INFO);
    log.setAdditive(false);
    log.addAppender(appender);
    try {
      // when
      complete("acme.unruly", "{\"do\":\"print\"}");
      int logged = 0;
      while (!lines.take().contains("The rest of its output is left out")) {
        logged++;
      }

      // then
      assertTrue(logged > 1000 && logged < 3000, logged + " lines");
      // The rest of the earlier output can count for the next attempt.
      while (!lines.contains("unruly.so: runs with {}")) {
        complete("acme.unruly", "{}");
      }
    } finally {
      log.detachAppender(appender);
      log.setAdditive(true);
      log.setLevel(null);
    }
  }

  @Test
  void shouldKillATaskAtItsTimeLimit() throws Exception {
    // given
    long process = ((BigDecimal) complete("acme.unruly", "{}").get("process")).longValueExact();

    // when
    FailTask late = fail("{\"do\":\"loop\"}", Duration.ofMillis(300));

    // then
    assertEquals("timeout", late.code());
    assertEquals("acme.unruly exceeded its time limit, and its process was killed", late.message());
    ProcessHandle.of(process)
        .ifPresent(killed -> killed.onExit().orTimeout(60, TimeUnit.SECONDS).join());
  }

  @Test
  void shouldReportTheErrorsOfATask() {
    // when
    FailTask rejected = fail("{\"do\":\"reject\"}", Duration.ofSeconds(60));
    FailTask large = fail("{\"do\":\"large\"}", Duration.ofSeconds(60));

    // then
    assertEquals(
        new FailTask(TestAssignments.TASK, 1, "too_old", "the card has expired", false), rejected);
    assertEquals("result_too_large", large.code());
  }

  @Test
  void shouldCheckConstantParameters() {
    // given
    TaskPlugin task = Objects.requireNonNull(registry.find("acme.unruly"));

    // then
    assertEquals(List.of(), task.validate(Map.of("mode", "right")));
    assertEquals(
        List.of("the parameters are invalid (validate returned 7)"),
        task.validate(Map.of("mode", "wrong")));
  }

  private static Map<String, Object> complete(String type, String input) {
    Command report = runner.run(TestAssignments.of(type, input, 1, Duration.ofSeconds(60)));
    try {
      return PlainJson.readObject(
          assertInstanceOf(CompleteTask.class, report, report::toString).result());
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static FailTask fail(String input, Duration timeout) {
    Command report = runner.run(TestAssignments.of("acme.unruly", input, 1, timeout));
    return assertInstanceOf(FailTask.class, report, report::toString);
  }

  private static String guide(String file) throws IOException {
    String guide = Files.readString(Path.of("../../docs/connect/c.md"));
    Matcher source = Pattern.compile("(?ms)^```c " + file + "\n(.*?)^```$").matcher(guide);
    assertTrue(source.find());
    return source.group(1);
  }
}
