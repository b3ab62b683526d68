package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A coordinator that starts without a majority cannot finish the replay of its log. */
@Tag("all")
final class ReadsAfterRestartTest {

  private static final String CATALOG =
      """
      rules: [{id: pay, actions: [{workflow: pay}]}]
      workflows: [{id: pay, tasks: [{id: book, task: core.fail}]}]
      """;

  @Test
  void shouldNotShowAFailureFromBeforeAnAcknowledgedRetry(@TempDir Path dir) throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG);
        HttpClient http = HttpClient.newHttpClient()) {
      // given
      cluster.awaitNewestLevel();
      String id = cluster.node(0).result("{}").getString("workflow_instance_id");
      post(cluster.node(0), "task-types/core.fail/pause");
      post(cluster.node(0), "instances/" + id + "/retry");
      for (int n = 0; n < 3; n++) {
        cluster.stop(n);
      }

      // when
      var _ = cluster.startLater(0);
      String api = cluster.urls().getFirst() + "/api/v1/";
      LocalCluster.await("a status", () -> get(http, api + "cluster/status").statusCode() == 200);

      // then
      for (String path :
          List.of("instances/" + id, "instances", "dead-letters", "tasks", "pauses", "audit")) {
        HttpResponse<String> answer = get(http, api + path);
        assertEquals(503, answer.statusCode(), path + ": " + answer.body());
        assertTrue(answer.headers().firstValue("Retry-After").isPresent());
      }
      cluster.start(1);
      LocalNode ready = cluster.node(0);
      cluster.stop(1);
      assertEquals("running", ready.instance(id).getString("status"), "needs no leader");
    }
  }

  private static void post(LocalNode node, String path) throws IOException, InterruptedException {
    HttpResponse<String> answer = node.request("POST", "/api/v1/" + path, new byte[0]);
    assertEquals(200, answer.statusCode(), answer::body);
  }

  private static HttpResponse<String> get(HttpClient http, String url)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
  }
}
