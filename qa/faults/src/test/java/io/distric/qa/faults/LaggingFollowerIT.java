package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.json.JsonObject;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Ends an instance while the follower at which its client waits gets no log entries. */
@Tag("all")
final class LaggingFollowerIT {

  private static final int SIZE = 3;
  private static final String RULES =
      """
      rules: [{id: order, when: order is present, actions: [{workflow: ship}]}]
      workflows: [{id: ship, tasks: [{id: paid, wait: {signal: go}}]}]
      """;

  @TempDir private Path dir;

  @Test
  @Timeout(value = 4, unit = TimeUnit.MINUTES)
  void shouldGiveTheResultOfTheLeaderAndNoOlderStateAfterIt() throws Exception {
    try (ClusterProcesses cluster =
        ClusterProcesses.start(dir, RULES, new ClusterShape(SIZE, 1, 0, false), List.of())) {
      // given
      ClusterRequests requests = new ClusterRequests(cluster, "default");
      for (int i = 0; i < SIZE; i++) {
        requests.repeat(post(requests, i, "messages", "{\"order\": 0}"), _ -> true);
      }
      int leader = requests.leader("tasks-0");
      int follower = (leader + 1) % SIZE;
      String order = "{\"message_id\": \"o1\", \"order\": 1}";
      var answer =
          send(cluster, post(requests, follower, "messages?wait=result&timeout=30s", order));
      String instance = instanceOf(requests, follower, "o1");

      // when
      cluster.links().blockEntries(follower);
      requests.repeat(post(requests, leader, instance + "/cancel", ""), _ -> true);

      // then
      assertEquals(200, answer.get().statusCode(), answer.get().body());
      JsonObject result =
          new JsonObject(answer.get().body()).getJsonArray("results").getJsonObject(0);
      assertEquals("cancelled", result.getString("status"));
      assertEquals(503, send(cluster, requests.request(follower, instance)).get().statusCode());
      cluster.links().repair();
      assertEquals("cancelled", requests.get(follower, instance).getString("status"));
    }
  }

  /** Returns the path of the instance of a message, when a coordinator has it. */
  private static String instanceOf(ClusterRequests requests, int coordinator, String message) {
    JsonObject list =
        requests.repeat(
            requests.request(coordinator, "instances?message=" + message),
            it -> !it.getJsonArray("instances").isEmpty());
    return "instances/"
        + list.getJsonArray("instances").getJsonObject(0).getString("workflow_instance_id");
  }

  private static HttpRequest.Builder post(
      ClusterRequests requests, int coordinator, String path, String json) {
    return requests
        .request(coordinator, path)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(json));
  }

  private static CompletableFuture<HttpResponse<String>> send(
      ClusterProcesses cluster, HttpRequest.Builder request) {
    return cluster.client().sendAsync(request.build(), BodyHandlers.ofString());
  }
}
