package io.distric.task.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.Command;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.Isolation;
import io.distric.task.HiddenFiles;
import io.distric.task.PlainJson;
import io.distric.task.TestAssignments;
import io.distric.task.command.Scripts;
import io.distric.tracing.Tracing;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests commands in the sandbox. Needs Linux with Landlock, and bash. */
@Tag("slow")
@Tag("linux")
final class IsolatedCommandsTest {

  private static final String TYPE = "host.run";

  private final List<AutoCloseable> resources = new ArrayList<>();
  @TempDir private Path dir;
  private Path commands;

  @BeforeEach
  void createFolder() throws IOException {
    commands = Files.createDirectory(dir.resolve("commands"));
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable resource : resources.reversed()) {
      resource.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "none, false, key written",
    "none, true, key written",
    "requested, false, key written",
    "requested, true, hidden refused",
    "all, false, hidden refused",
    "all, true, hidden refused"
  })
  void shouldProtectTheFilesOfTheWorkerAsTheSettingSays(String setting, boolean asks, String seen)
      throws IOException {
    // given
    Files.writeString(dir.resolve("key"), "key");
    write("echo $(cat ../key || echo hidden) $(touch ../new && echo written || echo refused)");

    // when
    Command report = run(setting, asks ? Isolation.PROCESS : null);

    // then
    assertEquals(seen + "\n", output(report));
  }

  @ParameterizedTest
  @CsvSource({"true, hidden", "false, key"})
  void shouldIsolateByDefaultOnlyInNewInstances(boolean safeDefaults, String seen)
      throws IOException {
    // given
    Path data = Files.createDirectory(commands.resolve("data"));
    Files.writeString(data.resolve("key"), "key");
    write("cat data/key || printf hidden");
    TaskRegistry registry =
        TaskRegistry.load(
            ConfigLoader.with(
                Map.of("execute.commandsDir", commands.toString(), "node.data", data.toString())));
    registry.followCommands((_, resource) -> resources.add(resource));

    // when
    Command report =
        new TaskRunner(registry, 1 << 20, Tracing.OFF)
            .run(
                TestAssignments.of(TYPE, "{}", 1, Duration.ofMinutes(1), null, null, safeDefaults));

    // then
    assertEquals(seen, output(report));
  }

  @Test
  void shouldHideOnlyTheConfigurationAndTheKeysInTheFolder() throws Exception {
    // given
    Path file =
        Files.writeString(
            commands.resolve("node.yaml"), "execute: {commandsDir: " + commands + "}");
    Path lib = Files.createDirectory(commands.resolve("lib"));
    Path key = Files.writeString(lib.resolve("key"), "k".repeat(32));
    Files.writeString(lib.resolve("text"), "text");
    Files.writeString(commands.resolve(".shared"), "greeting=hello");
    Files.createSymbolicLink(commands.resolve("link"), Path.of("lib/text"));
    Scripts.write(lib, "tool", "#!/bin/sh\necho tool\n");
    write(
        """
        . ./.shared
        echo $greeting $(lib/tool) $(cat link) $(ls lib)
        cat node.yaml || cat lib/key || echo hidden\
        """);
    Map<String, String> variables = Map.of("DISTRIC_HTTP_KEY_FILE", key.toString());
    TaskRegistry registry =
        TaskRegistry.load(ConfigLoader.load(file, variables, Map.of()).config());
    registry.followCommands((_, resource) -> resources.add(resource));

    // when
    Command report =
        new TaskRunner(registry, 1 << 20, Tracing.OFF)
            .run(TestAssignments.of(TYPE, "{}", 1, Duration.ofMinutes(1), null, null, true));

    // then
    assertEquals("hello tool text key text tool\nhidden\n", output(report));
  }

  @Test
  void shouldIgnoreAPipeFromWhichASettingWasRead() throws IOException {
    // given
    Process reader = new ProcessBuilder("cat").start();
    resources.add(reader::destroy);
    HiddenFiles hidden = new HiddenFiles(List.of(Path.of("/proc/" + reader.pid() + "/fd/0")));

    // when, then
    assertEquals(List.of(commands.toRealPath().toString()), hidden.readableIn(commands));
  }

  @Test
  void shouldPassTheInputAndLetTheCommandReadItsFolder() throws IOException {
    // given
    Files.writeString(commands.resolve(".shared"), "greeting=hello");
    write(". ./.shared; echo \"$greeting $DISTRIC_INPUT_NAME\"; cat; echo done >/dev/stderr");

    // when
    Command report = run("requested", Isolation.PROCESS);

    // then
    assertEquals("hello Ann\n{\"name\":\"Ann\"}\n", output(report));
  }

  @Test
  void shouldRunACommandThatIsALinkOutOfItsFolder() throws IOException {
    // given
    Files.createSymbolicLink(
        commands.resolve(TYPE), Scripts.write(dir, "target", "#!/bin/sh\necho ran"));

    // when, then
    assertEquals("ran\n", output(run("all", null)));
  }

  @Test
  void shouldReportTheExitCodeOfTheCommand() throws IOException {
    // given
    write("echo broken >&2; exit 3");

    // when
    Command.FailTask failed = failure(run("all", null));

    // then
    assertEquals("exit_3", failed.code());
    assertTrue(failed.message().endsWith("broken"), failed.message());
  }

  @ParameterizedTest
  @CsvSource({"false, open", "true, denied"})
  void shouldDenyTheNetwork(boolean deny, String seen) throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      // given
      write(": </dev/tcp/127.0.0.1/" + server.getLocalPort() + " && echo open || echo denied");

      // when, then
      assertEquals(seen + "\n", output(run("requested", new Isolation(0, 0, deny, false))));
    }
  }

  @Test
  void shouldDenyFurtherProcessesButRunTheInterpreter() throws IOException {
    // given
    Isolation alone = new Isolation(0, 0, false, true);
    write("echo built-in");
    assertEquals("built-in\n", output(run("requested", alone)));
    write("/bin/true; echo started");

    // when
    Command.FailTask failed = failure(run("requested", alone));

    // then
    assertTrue(failed.message().contains("fork"), failed.message());
  }

  @Test
  void shouldLimitTheMemory() throws IOException {
    // given
    write("printf -v text %10000000s; echo ${#text}");

    // when
    Command small = run("requested", new Isolation(8 << 20, 0, false, false));
    Command large = run("requested", Isolation.PROCESS);

    // then
    assertTrue(failure(small).code().startsWith("exit_"), small::toString);
    assertEquals("10000000\n", output(large));
  }

  @ParameterizedTest
  @CsvSource({"while :; do :; done", "(while :; do :; done) & wait", "while :; do /bin/true; done"})
  void shouldEndACommandAfterTheProcessorTimeOfAllItsProcesses(String script) throws IOException {
    // given
    write(script);

    // when
    Command.FailTask failed = failure(run("requested", new Isolation(0, 200, false, false)));

    // then
    assertEquals("connection_lost", failed.code());
    assertTrue(failed.message().contains("200 ms of processor time"), failed.message());
  }

  @Test
  void shouldCountNeitherTheStartOfTheSandboxNorWaiting() throws IOException {
    // given
    write("sleep 0.3; echo rested");

    // when, then
    assertEquals("rested\n", output(run("requested", new Isolation(0, 80, false, false))));
  }

  @Test
  void shouldOfferIsolatedSlotsOnlyWithTheSetting() throws IOException {
    // given
    write(":");

    // then
    assertEquals(0, registry("none").isolatedMax(TYPE));
    assertEquals(4, registry("requested").isolatedMax(TYPE));
    assertFalse(registry("requested").runningMax(TYPE) < Integer.MAX_VALUE);
    assertEquals(4, registry("all").runningMax(TYPE));
  }

  private void write(String script) throws IOException {
    Scripts.write(commands, TYPE, "#!/usr/bin/env bash\n" + script + "\n");
  }

  private Command run(String setting, @Nullable Isolation limits) {
    return new TaskRunner(registry(setting), 1 << 20, Tracing.OFF)
        .run(
            TestAssignments.of(TYPE, "{\"name\":\"Ann\"}", 1, Duration.ofMinutes(1), null, limits));
  }

  private TaskRegistry registry(String setting) {
    TaskRegistry registry =
        TaskRegistry.load(
            ConfigLoader.with(
                Map.of(
                    "execute.commandsDir", commands.toString(),
                    "execute.isolatedCommands", setting,
                    "execute.isolationRequired", String.valueOf(!setting.equals("none")))));
    registry.followCommands((_, resource) -> resources.add(resource));
    return registry;
  }

  private static Object output(Command report) throws IOException {
    byte[] result = assertInstanceOf(Command.CompleteTask.class, report, report::toString).result();
    return PlainJson.readObject(result).get("stdout");
  }

  private static Command.FailTask failure(Command report) {
    return assertInstanceOf(Command.FailTask.class, report, report::toString);
  }
}
