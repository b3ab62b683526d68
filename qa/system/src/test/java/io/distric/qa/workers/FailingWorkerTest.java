package io.distric.qa.workers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a worker whose tasks always fail does not make workflows fail. */
final class FailingWorkerTest {

  private static final int TASKS = 200;

  @TempDir private Path dir;

  @Test
  void shouldRepeatTasksOnOtherWorkersAndPauseTheFailingOne() throws Exception {
    // given
    Vertx vertx = Vertx.vertx();
    HttpServer server =
        vertx
            .createHttpServer()
            .requestHandler(request -> vertx.setTimer(50, late -> request.response().end("{}")))
            .listen(0, "127.0.0.1")
            .await();
    String port = String.valueOf(FreePorts.find(1).getFirst());
    String coordinators = "127.0.0.1:" + port;
    try (LocalNode node =
            LocalNode.start(
                dir,
                catalog(server.actualPort()),
                "ports.grpc",
                port,
                "execute.capacity",
                "0",
                "gossip.enabled",
                "false");
        var _ = LocalWorker.start("good", coordinators, "execute.capacity", "20");
        var _ =
            LocalWorker.start(
                "bad",
                coordinators,
                "execute.capacity",
                "20",
                "execute.httpPrivateAllowed",
                "false")) {

      HeldCalls.await(
          () -> "the workers are not connected",
          () -> node.json("/api/v1/workers").getJsonArray("workers").size() == 2);

      // when
      byte[] messages = "{}\n".repeat(TASKS).getBytes(StandardCharsets.UTF_8);
      node.post("/api/v1/messages", "application/x-ndjson", messages);

      // then: a pause can end before a busy machine has run all tasks
      HeldCalls.await(() -> "the worker is not paused", () -> !paused(node, "bad").isEmpty());
      assertEquals("", paused(node, "good"));
      System.out.println("Worker 'bad' is paused: " + paused(node, "bad"));
      HeldCalls.await(
          () -> node.count("completed") + " instances completed, failed " + node.count("failed"),
          () -> node.count("completed") + node.count("failed") == TASKS);
      assertEquals(0, node.count("failed"));
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void shouldBlameTheHostThatRefusesConnections() throws Exception {
    // given
    int closed = FreePorts.find(1).getFirst();
    try (LocalNode node = LocalNode.start(dir, catalog(closed))) {

      // when
      byte[] messages = "{}\n".repeat(TASKS).getBytes(StandardCharsets.UTF_8);
      node.post("/api/v1/messages", "application/x-ndjson", messages);

      // then
      String finding =
          "the host '127.0.0.1:%d' cannot be reached: %d attempts".formatted(closed, TASKS);
      Supplier<String> findings = () -> node.json("/api/v1/cluster/findings").encode();
      HeldCalls.await(findings, () -> findings.get().contains(finding));
      assertFalse(findings.get().contains("paused"), findings);
    }
  }

  private static String catalog(int port) {
    return """
    rules:
      - {id: all, when: "true", actions: [{workflow: call}]}
    workflows:
      - id: call
        tasks:
          - id: call
            task: http.get
            params: {url: "http://127.0.0.1:%d/"}
            retry: {attempts: 3, backoff: fixed(100ms), on: [forbidden]}
    """
        .formatted(port);
  }

  private static String paused(LocalNode node, String worker) {
    JsonArray nodes = node.json("/api/v1/cluster/nodes").getJsonArray("nodes");
    for (int i = 0; i < nodes.size(); i++) {
      if (nodes.getJsonObject(i).getString("node_id").equals(worker)) {
        String reason = nodes.getJsonObject(i).getString("paused");
        return reason == null ? "" : reason;
      }
    }
    return "";
  }
}
