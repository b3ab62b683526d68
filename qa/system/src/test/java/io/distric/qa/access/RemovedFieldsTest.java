package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No stored hash covers a removed field, and repeated messages are still recognized. */
final class RemovedFieldsTest {

  private static final String KEEPS =
      """
      windows: [{name: recent, where: {expr: kind == "decide"}, key: {ref: card.pan}, over: 1h}]
      workflows: [{id: pay, tasks: [{id: t, task: core.noop}]}]
      rules:
        - {id: pay, when: {expr: kind == "pay"}, actions: [{workflow: pay}]}
        - {id: decide, when: {expr: kind == "decide"}, actions: [{reply: {n: {ref: recent.count}}}]}
      """;
  private static final String REMOVES =
      KEEPS + "  - {id: strip, priority: 9, remove: [card.cvv, card.pan], set: {name: X}}\n";

  @TempDir private Path dir;

  @Test
  void shouldCompareAllButTheRemovedAndReplacedValues() throws Exception {
    try (LocalNode node = LocalNode.start(dir, REMOVES)) {
      for (String kind : List.of("pay", "decide")) {
        // given
        String first = message(kind, kind);
        String answer = send(node, first);

        // when, then
        assertEquals(answer, send(node, first.replace("123", "124").replace("Ann", "Bob")));
        assertEquals("409", send(node, first.replace("100", "101")));
        assertEquals("409", send(node, first.replace(", \"cvv\": \"123\"", "")));
      }
      assertEquals("409", send(node, message("decide", "decide").replace("4711", "4712")));
    }
  }

  @Test
  @Tag("all")
  void shouldRecognizeARepetitionAfterTheRulesHaveChanged() throws Exception {
    try (LocalNode node = LocalNode.start(dir, KEEPS)) {
      // given
      List<String> whole = sendBoth(node, "whole");
      replace(node, REMOVES);
      List<String> partial = sendBoth(node, "partial");
      assertEquals(whole, sendBoth(node, "whole"));

      // when
      replace(node, KEEPS);

      // then
      assertEquals(partial, sendBoth(node, "partial"));
      assertEquals(whole, sendBoth(node, "whole"));
    }
  }

  private static void replace(LocalNode node, String catalog) throws Exception {
    long before = node.json("/api/v1/catalog/versions").getJsonArray("versions").size();
    node.replaceCatalog(catalog);
    LocalCluster.await(
        "the rules have changed",
        () -> node.json("/api/v1/catalog/versions").getJsonArray("versions").size() > before);
  }

  private static List<String> sendBoth(LocalNode node, String id) throws Exception {
    return List.of(
        send(node, message(id + "-pay", "pay")), send(node, message(id + "-decide", "decide")));
  }

  private static String message(String id, String kind) {
    return """
    {"message_id": "%s", "kind": "%s", "amount": 100, "name": "Ann",
     "card": {"pan": "4711", "cvv": "123"}}\
    """
        .formatted(id, kind);
  }

  /** Returns the instances and the reply, or the status of a refusal. */
  private static String send(LocalNode node, String message) throws Exception {
    HttpResponse<String> answer = node.send(message);
    JsonObject receipt = LocalNode.object(answer);
    return answer.statusCode() >= 400
        ? String.valueOf(answer.statusCode())
        : receipt.getValue("instances") + " " + receipt.getValue("reply");
  }
}
