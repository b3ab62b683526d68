package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.IncompleteException;
import io.distric.client.InstanceHandle;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.verticle.cli.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands of a worker that is connected to a node. Each test adds its files. */
final class CommandTasksTest {

  private static final Duration WAIT = Duration.ofSeconds(30);

  private static final String CATALOG =
      """
      workflows:
        - id: greet
          tasks:
            - {id: run, task: host.greet}
          output: {said: {ref: run.result.json}}
        - id: login
          tasks:
            - {id: run, task: host.login, params: {token: {expr: 'secret("token")'}}}
        - id: patch
          tasks:
            - id: run
              task: host.patch
              retry: {attempts: 5, backoff: fixed(1ms), on: [exit_75]}
              undo: {id: back, task: host.revert}
          on_failure: {compensate: true}
        - id: alone
          tasks:
            - id: run
              task: host.alone
              timeout: {ref: input.limit}
              concurrency: {key: host, max: 1}
          output: {said: {ref: run.result.stdout}}
      """;

  @TempDir static Path dir;
  private static Path commands;
  private static LocalNode node;
  private static LocalWorker worker;
  private static Client client;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("token"), "Xy-7731-abc");
    commands = dir.resolve("commands");
    node = LocalNode.start(dir, CATALOG, "ports.grpc", "0");
    worker =
        LocalWorker.start(
            "web",
            "127.0.0.1:" + ScriptedWorker.port(node),
            "execute.isolatedCommands",
            "requested",
            "execute.commandsDir",
            commands.toString(),
            "secrets.dir",
            secrets.toString());
    client = Client.builder().url(node.node().url()).build();
    Files.createDirectory(commands);
  }

  @AfterAll
  static void stop() {
    worker.close();
    node.close();
  }

  @Test
  void shouldFollowAFileThatIsAddedRemovedAndAddedAgain() throws Exception {
    // given
    Path file = write("host.greet.sh", "echo '\"one\"'");
    Object first = client.run("greet", Map.of()).result(WAIT);
    String types = node.get("/api/v1/task-types").body();

    // when
    Files.delete(file);
    LocalCluster.await(
        "the type is gone", () -> !node.get("/api/v1/workers").body().contains("host.greet"));
    InstanceHandle waiting = client.run("greet", Map.of());
    LocalCluster.await("doctor names it", () -> output("doctor").contains("type host.greet wait"));
    write("host.greet", "echo '\"two\"'");

    // then
    assertEquals(Map.of("said", "one"), first);
    assertTrue(types.matches("(?s).*\"host\\.greet\"[^}]*Runs a command.*"), types);
    assertEquals(Map.of("said", "two"), waiting.result(WAIT));
    assertEquals(1, waiting.get().tasks().getFirst().attempt());
  }

  @Test
  void shouldRetryTheChosenExitCodeAndUndoTheLastOne() throws Exception {
    // given
    write("host.patch", "echo $DISTRIC_ATTEMPT >>../calls; exit $((74 + DISTRIC_ATTEMPT))");
    write("host.revert", "echo undo >>../calls");

    // when
    InstanceHandle patch = client.run("patch", Map.of());
    var _ = patch.await(WAIT);

    // then
    assertEquals(List.of("1", "2", "undo"), Files.readAllLines(dir.resolve("calls")));
    String shown = output("instance show " + patch.id());
    assertTrue(shown.contains("exit_76") && shown.contains("compensated"), shown);
  }

  @Test
  void shouldShowMaskedLinesWhileTheCommandRuns() throws Exception {
    // given
    write(
        "host.login",
        """
        echo "using $DISTRIC_INPUT_TOKEN" >&2
        until [ -e ../go ]; do sleep 0.05; done
        cat; exit 1
        """);

    // when
    InstanceHandle login = client.run("login", Map.of());
    LocalCluster.await(
        "the line is shown",
        () -> output("task logs " + login.get().tasks().getFirst().id()).contains("using ***"));
    Files.createFile(dir.resolve("go"));
    var _ = login.await(WAIT);

    // then
    String instance = node.instance(login.id()).encode();
    assertTrue(instance.contains("has exited with 1: using ***"), instance);
    assertTrue(instance.contains("\"level\":\"debug\""), instance);
    assertFalse(instance.contains("7731-abc"), instance);
  }

  @Test
  void shouldKeepTheKeyOfAnAttemptUntilItsProcessesHaveEnded() throws Exception {
    // given
    write(
        "host.alone",
        """
        if [ -e ../pid ]; then kill -0 "$(cat ../pid)" && printf together || printf alone; exit; fi
        trap '' TERM
        echo $$ >../pid
        exec sleep 600
        """);
    InstanceHandle hanging = client.run("alone", Map.of("limit", "5m"));
    LocalCluster.await("the first command runs", () -> Files.exists(dir.resolve("pid")));
    InstanceHandle next = client.run("alone", Map.of("limit", "1m"));

    // when
    assertThrows(IncompleteException.class, () -> hanging.cancel(null));

    // then
    assertEquals(Map.of("said", "alone"), next.result(WAIT));
  }

  private static Path write(String name, String script) throws IOException {
    Path file = Files.writeString(commands.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }

  private static String output(String command) {
    Console console = new Console();
    var _ = console.run(command + " --url " + node.node().url());
    return console.out();
  }
}
