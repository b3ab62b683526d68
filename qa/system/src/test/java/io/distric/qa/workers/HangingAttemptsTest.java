package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.qa.fixtures.AnswerSchemas;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.PluginJar;
import io.distric.verticle.cli.Console;
import io.distric.verticle.cli.session.ExitCode;
import io.distric.verticle.route.Handlers;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what an operator sees and can do when an attempt ignores its time limit. */
final class HangingAttemptsTest {

  private static final String CATALOG =
"""
workflows:
  - id: command
    tasks:
      - id: run
        task: test.stubborn
        params: {file: {ref: input.file}}
        timeout: {ref: input.limit}
        locality: {expr: 'require(host: input.host)'}
        concurrency: {key: 'host/${input.host}', max: 1}
""";

  /** Ignores interrupts, and ends when a file exists. */
  private static final String PLUGIN =
"""
import io.distric.task.api.*;
import java.nio.file.*;
public final class Stubborn implements TaskPlugin {
  public String name() { return "test.stubborn"; }
  public TaskOutcome execute(TaskContext context) {
    while (!Files.exists(Path.of((String) context.input().get("file")))) {
      try { Thread.sleep(10); } catch (InterruptedException ignored) { }
    }
    return TaskOutcome.completed();
  }
}
""";

  @TempDir private Path dir;

  @Test
  void shouldNameAHangingAttemptAndGoOnAfterItsEndOrItsRelease() throws Exception {
    String plugins = PluginJar.write(dir, "Stubborn", PLUGIN).toString();
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, "coordinate.partitions", "1");
        LocalWorker _ =
            LocalWorker.start(
                "web",
                cluster.coordinators(3),
                "execute.isolatedJars",
                "false",
                "execute.pluginsDir",
                plugins,
                "execute.labels",
                "host=web")) {
      // given
      cluster.awaitNewestLevel();
      String url = " --url " + cluster.urls().getLast();
      Client client = Client.builder().url(cluster.urls().getFirst()).build();
      InstanceHandle hanging = run(client, "first", "1s");
      InstanceHandle slow = run(client, "second", "1s");
      InstanceHandle last = run(client, ".", "1m");
      String task = hanging.get().tasks().getFirst().id();

      // when
      LocalCluster.await(
          "doctor names the attempt",
          () -> output("doctor" + url).contains("task release " + task));
      String why = output("instance why " + slow.id() + url);
      String released = output("task release " + task + " -o json" + url);
      LocalCluster.await(
          "the next task has timed out",
          () ->
              output("instance why " + last.id() + url)
                  .contains("attempt 1 of task " + slow.get().tasks().getFirst().id()));
      Files.createFile(dir.resolve("second"));

      // then
      assertTrue(why.contains("attempt 1 of task " + task), why);
      assertEquals(List.of(), schemas().errors("ReleasedTask", released));
      assertEquals(List.of(1), new JsonObject(released).getJsonArray("attempts").getList());
      LocalCluster.await("the last task has run", () -> last.get().completedAt().isPresent());
      assertEquals(ExitCode.NOT_FOUND, new Console().run("task release " + task + url));
      Files.createFile(dir.resolve("first"));
    }
  }

  private InstanceHandle run(Client client, String file, String limit) {
    return client.run(
        "command", Map.of("file", dir.resolve(file).toString(), "limit", limit, "host", "web"));
  }

  private static String output(String command) {
    Console console = new Console();
    var _ = console.run(command);
    return console.out();
  }

  private static AnswerSchemas schemas() throws IOException {
    try (InputStream in = Handlers.class.getResourceAsStream("openapi.json")) {
      return new AnswerSchemas(new JsonObject(Buffer.buffer(in.readAllBytes())));
    }
  }
}
