package io.distric.task.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.WorkerFeature;
import io.distric.command.Command;
import io.distric.config.ConfigLoader;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.TaskError;
import io.distric.job.Jobs;
import io.distric.protocol.Assignment;
import io.distric.protocol.AttemptId;
import io.distric.protocol.SecretText;
import io.distric.protocol.TaskReferences;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import io.distric.tracing.Tracing;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the agent's side with prepared records. scripts/agent-test has the real side of root. */
@Tag("linux")
final class RootCommandsTest {

  private static final UUID TASK = new UUID(1, 1);
  private static final String NAME = TASK + "-1";

  @TempDir private Path top;

  @BeforeEach
  void createHost() throws IOException {
    Files.createDirectory(top.resolve("run"));
    command("root-commands/host.job.sh", "rwxr-xr-x");
  }

  @Test
  void shouldOfferOnlyCommandsAndAsRootOnlyProtectedFiles() throws Exception {
    // given
    Path plain = command("commands/host.plain.sh", "rwxrwxr-x");
    command("commands/host.job.sh", "rwxr-xr-x");
    command("commands/http.get.sh", "rwxr-xr-x");
    Path open = command("root-commands/host.open.sh", "rwxrwxr-x");
    Files.createSymbolicLink(open.resolveSibling("host.link"), plain);

    // when
    TaskRegistry tasks = registry();

    // then
    assertEquals(List.of("host.job", "host.plain"), tasks.types());
    assertTrue(tasks.features("host.job").contains(WorkerFeature.DETACHED));
    assertFalse(tasks.features("host.plain").contains(WorkerFeature.DETACHED));
  }

  @Test
  void shouldReportARefusalAsWithoutEffect() throws Exception {
    // given
    FutureTask<String> request = answerOnce("the folder is full\n", () -> top);

    // when
    Command.FailTask failed = assertInstanceOf(Command.FailTask.class, run());

    // then
    assertTrue(request.get().startsWith("start " + NAME + " host.job.sh "), request.get());
    assertEquals("command_unavailable", failed.exactCode());
    assertTrue(failed.message().endsWith("because the folder is full"), failed.message());
  }

  @Test
  void shouldFollowACommandWhoseStartGotNoAnswer() throws Exception {
    // given
    var _ = answerOnce("", () -> record(Map.of("exit", "0", "output", "done", "excess", "0")));

    // when
    Command.CompleteTask report = assertInstanceOf(Command.CompleteTask.class, run());

    // then
    assertEquals("{\"stdout\":\"done\"}", new String(report.result(), UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "3, 0, exit_3",
    "0, 2000, result_too_large",
    "0, '', effect_unknown",
    "'', '', worker_lost"
  })
  void shouldReportTheEffectOfAnEarlierStart(String exit, String excess, String code)
      throws Exception {
    // given
    record(Map.of("exit", exit, "excess", excess));

    // when
    Command.FailTask failed = assertInstanceOf(Command.FailTask.class, run());

    // then
    assertEquals(code, failed.code());
    assertTrue(TaskError.leavesEffectUnknown(failed.exactCode()));
  }

  @Test
  void shouldDropALineWhoseBeginningIsLost() throws IOException {
    // given
    Path folder = record(Map.of("log", "x".repeat(2 * RootRecord.LOG_BYTES) + "\nlast"));
    List<String> lines = new ArrayList<>();

    // when
    var _ = new RootRecord(folder).readRest(new CommandStreams((_, text) -> lines.add(text), 10));

    // then
    assertTrue(lines.getFirst().startsWith("lines are missing"));
    assertEquals(List.of("last"), lines.subList(1, lines.size()));
  }

  @Test
  void shouldLogStandardOutputWhileTheCommandRuns() throws IOException {
    // given
    Path folder = record(Map.of("output", "one\ntw"));
    List<String> lines = new ArrayList<>();
    CommandStreams streams = new CommandStreams((_, text) -> lines.add(text), 10);
    RootRecord record = new RootRecord(folder);

    // when
    record.readNew(streams);

    // then
    assertEquals(List.of("one"), lines);
    Files.writeString(folder.resolve("output"), "one\ntwo");
    var _ = record.readRest(streams);
    assertEquals(List.of("one", "two"), lines);
    assertEquals(7, streams.output().length);
  }

  @Test
  void shouldReportOnlyTheExitOfACommandWhoseSecretIsGone() throws IOException {
    // given
    Path folder = record(Map.of("exit", "0", "output", "Xy-77", "log", "Xy-77", "excess", "0"));
    SecretText word = new SecretText("/word", List.of(new SecretText.Part("gone", true)));
    TaskReferences secrets = new TaskReferences(List.of(word), null);

    // when
    Command success = run("{\"word\":\"***\"}", secrets);
    Files.writeString(folder.resolve("exit"), "3");
    Command failure = run("{\"word\":\"***\"}", secrets);

    // then
    assertEquals(
        "{\"stdout\":\"***\"}",
        new String(assertInstanceOf(Command.CompleteTask.class, success).result(), UTF_8));
    assertEquals(
        "host.job has exited with 3", assertInstanceOf(Command.FailTask.class, failure).message());
  }

  @Test
  void shouldAskRootToStopAnAttemptWithoutAMark() throws Exception {
    // given
    FutureTask<String> request = answerOnce("ok\n", () -> top);

    // when
    new RootCommands(top, InstantSource.system()).stop(new AttemptId(TASK, 1));

    // then
    assertEquals("stop " + NAME, request.get(60, TimeUnit.SECONDS));
  }

  @ParameterizedTest
  @CsvSource({"etc/machine-id", "var/lib/distric-root.id"})
  void shouldKeepItsInstallationUntilAnIdChanges(String file) throws IOException {
    // given
    Files.createDirectories(top.resolve("var/lib"));
    Files.writeString(top.resolve(file), "1");
    String first = new RootCommands(top, InstantSource.system()).installation();
    assertEquals(first, new RootCommands(top, InstantSource.system()).installation());

    // when
    Files.writeString(top.resolve(file), "2");

    // then
    assertNotEquals(first, new RootCommands(top, InstantSource.system()).installation());
  }

  private FutureTask<String> answerOnce(String answer, Callable<Path> effect) throws IOException {
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    server.bind(UnixDomainSocketAddress.of(top.resolve("run/distric-root.socket")));
    FutureTask<String> request =
        new FutureTask<>(
            () -> {
              try (server;
                  SocketChannel channel = server.accept()) {
                String line = new BufferedReader(Channels.newReader(channel, UTF_8)).readLine();
                effect.call();
                channel.write(UTF_8.encode(answer));
                return line;
              }
            });
    Thread.startVirtualThread(request);
    return request;
  }

  private Path record(Map<String, String> files) throws IOException {
    Files.createFile(Files.createDirectories(top.resolve("var/lib/distric-root")).resolve(NAME));
    Path folder = Files.createDirectories(top.resolve("run/distric-root/" + NAME));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    Files.createFile(folder.resolve("ended"));
    return folder;
  }

  private Path command(String name, String mode) throws IOException {
    Path file = top.resolve("etc/distric/" + name);
    Files.createDirectories(
        file.getParent(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    Files.writeString(file, "#!/bin/sh\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  private TaskRegistry registry() {
    NodeConfig config =
        ConfigLoader.with(Map.of("execute.commandsDir", top + "/etc/distric/commands"));
    TaskRegistry tasks =
        TaskRegistry.ofAgent(config, new RootCommands(top, InstantSource.system()));
    try (Jobs jobs = new Jobs()) {
      tasks.followCommands(jobs::onClose);
    }
    return tasks;
  }

  private Command run() {
    return run("{}", TaskReferences.NONE);
  }

  private Command run(String input, TaskReferences references) {
    long deadline = System.currentTimeMillis() + 600_000;
    return new TaskRunner(registry(), 1000, Tracing.OFF)
        .run(
            new Assignment(
                0,
                TASK,
                TASK,
                "s",
                "host.job",
                1,
                "w",
                "w/1",
                deadline,
                "key",
                input.getBytes(UTF_8),
                false,
                false,
                null,
                references,
                null,
                false));
  }
}
