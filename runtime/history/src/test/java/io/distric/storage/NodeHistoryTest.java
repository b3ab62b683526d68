package io.distric.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.config.ConfigLoader;
import io.distric.storage.contract.TestHistory;
import io.distric.verticle.launch.Node;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with a history database. */
@Tag("slow")
final class NodeHistoryTest {

  private static final String RULES =
      """
      rule all { when n > 0  run work { n: n } }
      workflow work {
        input { n: int }
        task echo: core.echo { n: input.n }
      }
      """;

  @TempDir Path dir;
  private final HttpClient client = HttpClient.newHttpClient();

  @Test
  void shouldListInstancesOfTheDatabase() throws Exception {
    // given
    Node node = start(Map.of("history.store", "rocksdb"));
    try {
      for (int n = 1; n <= 20; n++) {
        send(node, "POST", "/api/v1/messages?wait=result", "{\"n\":" + n + "}");
      }

      // when
      TestHistory.await(() -> health(node).matches(".*rocksdb is 0 s behind.*"));
      JsonObject page =
          new JsonObject(send(node, "GET", "/api/v1/instances?workflow=work&limit=15", ""));
      String metrics = send(node, "GET", "/metrics", "");

      // then
      assertEquals(15, page.getJsonArray("instances").size());
      assertTrue(Files.exists(dir.resolve("data/history/db/CURRENT")));
      assertTrue(metrics.contains("distric_history_lag"), metrics);
      assertTrue(metrics.contains("distric_history_lost 0.0"), metrics);
    } finally {
      node.stop();
    }
  }

  @Test
  void shouldRefuseStartsInsteadOfDeletingInstancesUntilTheyAreGivenUp() throws Exception {
    // given: a database that never answers, and a full journal
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      Node node =
          start(
              Map.of(
                  "history.store", "postgresql",
                  "history.url", "postgresql://me@127.0.0.1:" + silent.getLocalPort() + "/db",
                  "journal.segmentBytes", "64Ki",
                  "journal.retentionBytes", "64Ki"));
      try {
        String first =
            "/api/v1/instances/"
                + new JsonObject(order(node)).getJsonArray("instances").getString(0);
        TestHistory.await(() -> order(node).contains("give-up-history"));
        assertTrue(call(node, "GET", first, "").contains("completed"));
        assertTrue(
            call(node, "GET", "/api/v1/cluster/findings", "").contains("starts no workflows"));
        assertTrue(call(node, "POST", "/api/v1/history/give-up", "").contains("--accept-loss"));
        assertTrue(order(node).contains("give-up-history"));

        // when
        call(node, "POST", "/api/v1/history/give-up?accept_loss=true", "");

        // then
        TestHistory.await(() -> order(node).contains("completed"));
        assertTrue(call(node, "GET", first, "").contains("DC-3001"));
      } finally {
        node.stop();
      }
    }
  }

  private String order(Node node) {
    String message = "{\"n\": 1, \"text\": \"" + "x".repeat(8000) + "\"}";
    return call(node, "POST", "/api/v1/messages?wait=result", message);
  }

  private String health(Node node) {
    return call(node, "GET", "/health/ready", "");
  }

  private String call(Node node, String method, String path, String body) {
    try {
      return send(node, method, path, body);
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }

  private Node start(Map<String, String> history) throws IOException, InterruptedException {
    Path rules = Files.createDirectories(dir.resolve("rules"));
    Files.writeString(rules.resolve("test.distric"), RULES);
    Map<String, String> config = new TreeMap<>(history);
    config.put("node.data", dir.resolve("data").toString());
    config.put("catalog.dir", rules.toString());
    config.put("http.port", "0");
    config.put("replica.port", "0");
    config.put("ports.grpc", "0");
    config.put("http.insecure", "true");
    return Node.start(ConfigLoader.with(config));
  }

  private String send(Node node, String method, String path, String body)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + path))
            .method(method, BodyPublishers.ofString(body))
            .header("Content-Type", "application/json")
            .build();
    return client.send(request, BodyHandlers.ofString()).body();
  }
}
