package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cancels workflow instances over HTTP. */
final class CancelTest {

  private static final String CATALOG =
      """
      rules:
        - {id: all, when: "true", actions: [{workflow: trip}]}
      workflows:
        - id: trip
          tasks:
            - {id: book, task: core.noop, undo: {id: leave, task: core.noop}}
            - {id: wait, task: core.sleep, params: {duration: 1h}, after: [book]}
          on_failure: {compensate: true}
      """;

  @TempDir private Path dir;

  @Test
  void shouldUndoTheTasksOfAnInstanceThatAnyCoordinatorCancels() throws Exception {
    // given
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG)) {
      List<String> statuses = new ArrayList<>();
      for (LocalNode node : cluster.nodes()) {
        String id = waitingInstance(node);

        // when
        HttpResponse<String> response = cancel(node, id, "?reason=no%20time");

        // then
        assertEquals(200, response.statusCode(), response.body());
        assertEquals(
            "no time",
            LocalNode.object(response).getJsonObject("error").getString("message"),
            response.body());
        HeldCalls.await(() -> ended(node, id));
        statuses.add(node.instance(id).getString("status") + " " + task(node, id, "leave"));
      }
      assertEquals(
          List.of("cancelled completed", "cancelled completed", "cancelled completed"), statuses);
    }
  }

  @Test
  void shouldEndAnInstanceAtOnceOrSayWhyItCannotBeCancelled() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      String id = waitingInstance(node);

      // when
      HttpResponse<String> refused = cancel(node, id, "?now=true");
      JsonObject cancelled = LocalNode.object(cancel(node, id, "?now=true&accept_effects=true"));
      HttpResponse<String> again = cancel(node, id, "");
      HttpResponse<String> unknown = cancel(node, "00000000-0000-8000-8000-000000000000", "");

      // then
      assertEquals("DC-3009", LocalNode.object(refused).getString("code"), refused.body());
      assertEquals("cancelled", cancelled.getString("status"), cancelled.encode());
      assertEquals(
          "an operator cancelled it; these tasks were not undone: book",
          cancelled.getJsonObject("error").getString("message"));
      assertEquals(409, again.statusCode(), again.body());
      assertEquals(
          "instance "
              + id
              + " cannot be cancelled, because it has ended with the status 'cancelled'",
          LocalNode.object(again).getString("detail"));
      assertEquals(404, unknown.statusCode(), unknown.body());
    }
  }

  private static HttpResponse<String> cancel(LocalNode node, String id, String query)
      throws Exception {
    return node.post("/api/v1/instances/" + id + "/cancel" + query, "text/plain", new byte[0]);
  }

  /** Starts an instance whose second task runs for an hour. */
  private static String waitingInstance(LocalNode node) throws Exception {
    JsonArray instances = LocalNode.object(node.send("{}")).getJsonArray("instances");
    String id = instances.getString(0);
    HeldCalls.await(() -> task(node, id, "wait").equals("running"));
    return id;
  }

  private static boolean ended(LocalNode node, String id) {
    return !node.instance(id).getString("status", "running").matches("running|compensating");
  }

  private static String task(LocalNode node, String id, String step) {
    JsonArray tasks = node.instance(id).getJsonArray("tasks", new JsonArray());
    return tasks.stream()
        .map(JsonObject.class::cast)
        .filter(task -> task.getString("task_definition_id").equals(step))
        .map(task -> task.getString("status"))
        .findFirst()
        .orElse("");
  }
}
