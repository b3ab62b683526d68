package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.InstanceHandle;
import io.distric.client.model.Failure;
import io.distric.client.model.Status;
import io.distric.client.model.Task;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.PluginJar;
import io.distric.qa.fixtures.ScriptedWorker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a worker that reaches its node through nginx, with the settings of the manual or none. */
@Tag("all")
final class WorkersBehindNginxTest {

  private static final String CATALOG =
      """
      workflows:
        - id: large
          tasks:
            - {id: run, task: test.large, params: {bytes: {ref: input.bytes}}, retry: {attempts: 3}}
      """;

  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      public final class Large implements TaskPlugin {
        public String name() { return "test.large"; }
        public TaskOutcome execute(TaskContext context) {
          int bytes = Integer.parseInt(context.input().get("bytes").toString());
          return TaskOutcome.completed(java.util.Map.of("text", "x".repeat(bytes)));
        }
      }
      """;

  private static final String DEFAULTS =
      "server { listen 9090 http2; location / { grpc_pass grpc://127.0.0.1:9091; } }";

  private final int port = FreePorts.find(1).getFirst();
  @TempDir private Path dir;
  private LocalNode node;
  private Client client;

  @BeforeEach
  void start() throws Exception {
    node = LocalNode.start(dir, CATALOG, "ports.grpc", "0", "execute.resultBytesMax", "2Mi");
    client = Client.builder().url(node.node().url()).build();
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void shouldPassAllResultsOverOneStreamWithTheSettingsOfTheManual() throws Exception {
    // given
    String manual = Files.readString(Nginx.ROOT.resolve("docs/connect/proxies.md"));
    String settings = manual.split("```nginx\n", 2)[1].split("```", 2)[0];

    // when
    List<Task> tasks = run(settings, start(30, 100_000), start(1, 2_000_000));

    // then
    tasks.forEach(WorkersBehindNginxTest::assertCompletedAtOnce);
    assertEquals("", Files.readString(dir.resolve("nginx.log")));
  }

  @Test
  void shouldCompleteTasksAndNameTheLimitWithTheDefaultsOfNginx() throws Exception {
    // when
    List<Task> tasks = run(DEFAULTS, start(1, 2_000_000), start(30, 100_000));

    // then
    tasks.stream().skip(1).forEach(WorkersBehindNginxTest::assertCompletedAtOnce);
    Failure failure = tasks.getFirst().error().orElseThrow();
    assertEquals("result_too_large", failure.code());
    assertTrue(failure.message().contains("client_max_body_size"), failure.message());
    assertEquals(1, tasks.getFirst().attempt());
    LocalCluster.await(
        "doctor names the worker and the limit",
        () ->
            node.json("/api/v1/cluster/findings")
                .encode()
                .matches(".*'far' keeps reconnecting.*client_max_body_size.*"));
  }

  private List<InstanceHandle> start(int count, int bytes) {
    return Stream.generate(() -> client.run("large", Map.of("bytes", bytes))).limit(count).toList();
  }

  /** Connects a worker, which gets all tasks at once. Returns them when they have ended. */
  private List<Task> run(String settings, List<InstanceHandle> first, List<InstanceHandle> second)
      throws Exception {
    String server =
        settings
            .replace("listen 9090", "listen 127.0.0.1:" + port)
            .replace("127.0.0.1:9091", "127.0.0.1:" + ScriptedWorker.port(node));
    String plugins = PluginJar.write(dir, "Large", PLUGIN).toString();
    try (Nginx _ = new Nginx(dir, server, port);
        LocalWorker _ =
            LocalWorker.start(
                "far",
                "127.0.0.1:" + port,
                "execute.pluginsDir",
                plugins,
                "execute.resultBytesMax",
                "2Mi")) {
      LocalCluster.await("all instances end", () -> node.count("pending,running") == 0);
      return Stream.concat(first.stream(), second.stream())
          .map(it -> it.get().tasks().getFirst())
          .toList();
    }
  }

  private static void assertCompletedAtOnce(Task task) {
    assertEquals(Status.COMPLETED, task.status(), task.error().toString());
    assertEquals(1, task.attempt());
  }
}
