package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.Listing;
import io.distric.client.model.LogLine;
import io.distric.client.model.Task;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.PluginJar;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lines of running tasks, and the list of a worker's tasks, in a cluster. */
final class LiveLogsTest {

  private static final String CATALOG =
      """
      workflows:
        - id: echo
          tasks:
            - id: run
              task: test.echo
              params: {file: {ref: input.file}, token: {expr: 'secret("token")'}}
              retry: {attempts: 2, backoff: fixed(1ms)}
            - {id: later, task: core.noop, after: [run]}
        - id: loop
          tasks:
            - id: each
              foreach: {as: file, in: {ref: input.files}, parallel: 8}
              tasks: [{id: run, task: test.echo, params: {file: {ref: file}, token: none}}]
      """;

  /** Logs the lines that the test adds to a file, until one of them tells it to end. */
  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      import java.nio.file.*;
      public final class Echo implements TaskPlugin {
        public String name() { return "test.echo"; }
        public TaskOutcome execute(TaskContext context) throws InterruptedException {
          context.log().info("token " + context.input().get("token"));
          Path file = Path.of(context.input().get("file") + "-" + context.attempt());
          for (int logged = 0; ; Thread.sleep(10)) {
            java.util.List<String> lines;
            try { lines = Files.readAllLines(file); } catch (java.io.IOException none) { continue; }
            for (; logged < lines.size(); logged++) {
              String line = lines.get(logged);
              if (line.equals("complete")) { return TaskOutcome.completed(); }
              if (line.equals("fail")) { return TaskOutcome.failed("broken", "as told"); }
              context.log().info(line);
            }
          }
        }
      }
      """;

  @TempDir static Path dir;
  private static LocalCluster cluster;
  private static String plugins;

  @BeforeAll
  static void start() throws Exception {
    Files.writeString(Files.createDirectory(dir.resolve("secrets")).resolve("token"), "Xy-7731");
    plugins = PluginJar.write(dir, "Echo", PLUGIN).toString();
    cluster = LocalCluster.start(dir, CATALOG, "coordinate.partitions", "2");
    cluster.awaitMembers(0, 3);
    cluster.awaitNewestLevel();
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  void shouldListTheTasksOfALoopAndShowTheirLinesOnEachCoordinator() throws Exception {
    try (LocalWorker _ = worker("lister")) {
      // given
      List<String> files = List.of(file("a"), file("b"), file("c"));
      InstanceHandle loop = client(0).run("loop", Map.of("files", files));

      // when
      for (String file : files) {
        write(file, 1, "first");
      }

      // then
      for (int n = 0; n < 3; n++) {
        for (Task task : awaitTasks(client(n), "lister", 3)) {
          awaitLines(client(n), task.id(), "token none", "first");
          assertEquals(
              2, client(n).instance(task.instanceId()).get().tasks().getFirst().log().size());
        }
      }
      Console console = new Console();
      assertEquals(ExitCode.OK, console.run("task list --worker lister" + url()));
      assertEquals(4, console.out().lines().count(), console.out());
      assertEquals(List.of(), client(0).workers().tasks("other").page().items());
      var _ = loop.acceptEffects().cancelNow(null);
    }
  }

  @Test
  void shouldFollowATaskThroughItsAttempts() throws Exception {
    try (LocalWorker _ = worker("followed")) {
      // given
      String file = file("follow");
      String task = start(file, "followed");
      Console console = new Console();

      // when
      CompletableFuture<Integer> exit =
          CompletableFuture.supplyAsync(
              () -> console.run("task logs " + task + " --follow" + url()));

      // then
      write(file, 1, "one");
      LocalCluster.await("the line is printed", () -> console.out().contains("info  one"));
      write(file, 1, "one", "two", "fail");
      LocalCluster.await("the retry is printed", () -> console.out().contains("attempt 2 on"));
      write(file, 2, "three", "complete");
      assertEquals(ExitCode.OK, exit.get(30, TimeUnit.SECONDS));
      assertEquals(
          """
          attempt 1 on followed
            info  token ***
            info  one
            info  two
          attempt 1 failed with broken: as told

          attempt 2 on followed
            info  token ***
            info  three
          """,
          console.out().replaceAll("\\S+Z ", ""));
    }
  }

  @Test
  void shouldStopFollowingATaskThatWillNeverRun() throws Exception {
    try (LocalWorker _ = worker("failing")) {
      // given
      String file = file("never");
      write(file, 1, "fail");
      write(file, 2, "fail");
      InstanceHandle instance = client(0).run("echo", Map.of("file", file));
      String later = instance.get().tasks().getLast().id();

      // when
      CompletableFuture<Integer> exit =
          CompletableFuture.supplyAsync(
              () -> new Console().run("task logs " + later + " --follow" + url()));

      // then
      assertEquals(ExitCode.OK, exit.get(20, TimeUnit.SECONDS));
    }
  }

  @Test
  void shouldKeepTheLinesOfALostWorker() throws Exception {
    try (LocalWorker worker = worker("lost")) {
      // given
      String file = file("lost");
      String task = start(file, "lost");
      write(file, 1, "last words");
      awaitLines(client(0), task, "token ***", "last words");

      // when
      worker.kill();

      // then
      Client client = client(0);
      LocalCluster.await("the loss", () -> !client.instances().task(task).pastAttempts().isEmpty());
      Task lost = client.instances().task(task);
      assertEquals(List.of("token ***", "last words"), texts(lost.pastAttempts().getFirst().log()));
      var _ = client.instance(lost.instanceId()).acceptEffects().cancelNow(null);
    }
  }

  @Test
  void shouldSendAllLinesAgainToANewLeader() throws Exception {
    try (LocalWorker _ = worker("steady")) {
      // given
      String file = file("steady");
      String task = start(file, "steady");
      awaitLines(client(0), task, "token ***");

      // when
      for (int n = 0; n < 3; n++) {
        cluster.stop(n);
        cluster.start(n);
      }

      // then
      awaitLines(client(0), task, "token ***");
      assertEquals(1, client(0).instances().task(task).attempt());
      write(file, 1, "complete");
      var _ = awaitTasks(client(0), "steady", 0);
    }
  }

  private static LocalWorker worker(String name) throws Exception {
    String secrets = dir.resolve("secrets").toString();
    return LocalWorker.start(
        name,
        cluster.coordinators(3),
        "execute.isolatedJars",
        "false",
        "execute.pluginsDir",
        plugins,
        "secrets.dir",
        secrets);
  }

  private static Client client(int node) {
    return Client.builder().url(cluster.urls().get(node)).build();
  }

  private static String url() {
    return " --url " + cluster.urls().getFirst();
  }

  private static String file(String name) {
    return dir.resolve(name).toString();
  }

  private static void write(String file, int attempt, String... lines) throws IOException {
    Path next = Files.write(dir.resolve("next"), List.of(lines));
    Files.move(next, Path.of(file + "-" + attempt), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Starts an instance, and returns the id of its running task. */
  private static String start(String file, String worker) {
    var _ = client(0).run("echo", Map.of("file", file));
    return awaitTasks(client(0), worker, 1).getFirst().id();
  }

  private static List<Task> awaitTasks(Client client, String worker, int count) {
    Listing<Task> tasks = client.workers().tasks(worker).pageSize(2);
    LocalCluster.await(count + " tasks run", () -> tasks.stream().count() == count);
    return tasks.stream().toList();
  }

  private static void awaitLines(Client client, String task, String... lines) {
    LocalCluster.await(
        "the lines " + List.of(lines),
        () -> texts(client.instances().task(task).log()).equals(List.of(lines)));
  }

  private static List<String> texts(List<LogLine> log) {
    return log.stream().map(LogLine::text).toList();
  }
}
