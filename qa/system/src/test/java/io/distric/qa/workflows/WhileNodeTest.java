package io.distric.qa.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a wait with steps, and durations that rules compute. */
final class WhileNodeTest {

  private static final String CATALOG =
      """
      rules:
        - id: failed
          when: failed is present
          actions:
            - workflow: dunning
              params: {id: {ref: failed}, limit: {ref: limit}}
              deadline: {ref: deadline}
        - id: paid
          when: paid is present
          actions: [{signal: paid, to: dunning, key: {ref: paid}, keep: {ref: keep}}] # intended: R492
      workflows:
        - id: dunning
          key: {ref: input.id} # intended: R490
          defaults: {auto_undo: false}
          tasks:
            - id: end
              wait: {signal: paid}
              timeout: {ref: input.limit}
              optional: true
              undo_on: [paid]
              while: [{id: suspend, task: core.noop, undo: {id: resume, task: core.noop}}]
          output: {outcome: {expr: 'end.signal ?? "written_off"'}}
      """;

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldShowTheBlockAndUndoItAfterTheSignal() throws Exception {
    // given
    JsonObject receipt =
        LocalNode.object(node.send(json("'message_id':'a','failed':'a','limit':'1h'")));
    String id = receipt.getJsonArray("instances").getString(0);
    events("a", "task.completed", it -> step(it).equals("end[while].suspend"));
    String graph = node.json("/api/v1/instances/" + id + "/graph").encode();

    // when
    JsonObject result = node.result(json("'paid':'a'"));

    // then
    assertEquals(JsonObject.of("outcome", "paid"), result.getJsonObject("output"));
    assertTrue(graph.contains("\"end[while]\",\"task_type\":\"while\""), graph);
    assertEquals(
        List.of("end[while].suspend", "end", "end[while].resume", "end[while]"),
        events("a", "task.completed", it -> step(it).equals("end[while]")).stream()
            .map(WhileNodeTest::step)
            .toList());
  }

  @Test
  void shouldPublishTheTimeOut() throws Exception {
    // when
    JsonObject result = node.result(json("'message_id':'b','failed':'b','limit':'20ms'"));

    // then
    assertEquals(JsonObject.of("outcome", "written_off"), result.getJsonObject("output"));
    JsonObject event = events("b", "wait.timed_out", _ -> true).getFirst();
    assertEquals("end", step(event));
    assertEquals("timeout", event.getJsonObject("data").getJsonObject("error").getString("code"));
  }

  @Test
  void shouldComputeTheDurationsOfARule() throws Exception {
    // when
    JsonObject late = node.result(json("'failed':'c','limit':'1h','deadline':'20ms'"));
    node.send(json("'paid':'d','keep':'1h'"));
    JsonObject early = node.result(json("'failed':'d','limit':'1h'"));
    HttpResponse<String> invalid = node.send(json("'paid':'e','keep':'long'"));

    // then
    assertEquals("deadline", late.getJsonObject("error").getString("code"));
    assertEquals(JsonObject.of("outcome", "paid"), early.getJsonObject("output"));
    assertEquals(4, invalid.statusCode() / 100);
    assertTrue(invalid.body().contains("keep is 'long'"), invalid::body);
  }

  private static List<JsonObject> events(String message, String type, Predicate<JsonObject> last)
      throws Exception {
    return EventPage.read(node, "type=" + type + "&message_id=" + message, "", last);
  }

  private static String step(JsonObject event) {
    return event.getJsonObject("data").getString("task_definition_id");
  }

  private static String json(String fields) {
    return "{" + fields.replace('\'', '"') + "}";
  }
}
