package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the setting {@code ingest.validation}. */
final class ValidationTest {

  private static final String CATALOG =
      """
      schemas:
        - name: Payment
          match: {expr: kind == "payment"}
          fields: {amount: decimal}
      rules:
        - {id: malformed, on: Payment, when: {expr: not is_valid()}, actions: [{emit: malformed}]}
        - {id: large, on: Payment, when: {expr: amount > 1000}, actions: [{emit: large}]}
      """;
  private static final String WRONG =
      "{\"kind\":\"payment\",\"message_id\":\"w\",\"amount\":\"1500\"}";
  private static final JsonArray VIOLATIONS =
      new JsonArray()
          .add(
              new JsonObject()
                  .put("pointer", "/amount")
                  .put("reason", "must be a number, not the text \"1500\""));

  @TempDir private Path dir;

  @Test
  void shouldFlagInvalidMessages() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // when
      JsonObject valid = LocalNode.object(node.send("{\"kind\":\"payment\",\"amount\":1500}"));
      JsonObject flagged = LocalNode.object(node.send(WRONG));
      JsonObject unmatched =
          LocalNode.object(node.send("{\"kind\":\"payment\",\"amount\":1,\"message_id\":\"u\"}"));

      // then
      assertEquals(new JsonArray().add("large"), valid.getJsonArray("matched"), valid::encode);
      assertFalse(valid.containsKey("violations"), valid::encode);
      assertEquals(new JsonArray().add("malformed"), flagged.getJsonArray("matched"));
      assertEquals(VIOLATIONS, flagged.getJsonArray("violations"), flagged::encode);
      assertFalse(unmatched.containsKey("violations"), unmatched::encode);
      assertTrue(
          node.get("/metrics").body().contains("distric_messages_invalid_total 1.0"),
          "the metric counts one message");
    }
  }

  @Test
  void shouldRefuseANumberInATextUnlessARuleTestsValidity() throws Exception {
    String catalog =
        CATALOG.replace("not is_valid()", "amount < 0")
            + "  - {id: plain, when: {expr: sum > 1000}, actions: [{emit: large}]}\n";
    try (LocalNode node = LocalNode.start(dir, catalog)) {
      // when
      HttpResponse<String> declared = node.send(WRONG);
      HttpResponse<String> undeclared = node.send("{\"sum\":\"9000\"}");
      byte[] packed = HexFormat.of().parseHex("81a373756da439303030");
      HttpResponse<String> binary =
          node.post("/api/v1/messages", "application/vnd.msgpack", packed);

      // then
      assertEquals(422, declared.statusCode(), declared.body());
      assertEquals(422, undeclared.statusCode(), undeclared.body());
      assertEquals("/sum", LocalNode.object(binary).getString("pointer"), binary.body());
    }
  }

  @Test
  void shouldRefuseInvalidMessagesInStrictMode() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, "ingest.validation", "strict")) {
      // when
      HttpResponse<String> refused = node.send(WRONG);
      HttpResponse<String> valid = node.send("{\"kind\":\"payment\",\"amount\":1500}");

      // then
      assertEquals(422, refused.statusCode(), refused.body());
      assertEquals("/amount", LocalNode.object(refused).getString("pointer"));
      assertEquals(
          "/amount must be a number, not the text \"1500\"",
          LocalNode.object(refused).getString("detail"));
      assertEquals(202, valid.statusCode(), valid.body());
    }
  }

  @Test
  void shouldRunAScheduleBesideAMessageThatMatchesEverything() throws Exception {
    String catalog =
        """
        schemas: [{name: Any, message: true, match: {expr: "true"}, fields: {kind: string}}]
        schedules: [{id: daily, cron: "0 3 * * *", workflow: tidy}]
        workflows: [{id: tidy, steps: [{id: rest, task: core.noop}]}]
        """;
    try (LocalNode node = LocalNode.start(dir, catalog + LocalNode.NO_MATCH)) {
      // when
      HttpResponse<String> run = node.request("POST", "/api/v1/schedules/daily/run", new byte[0]);

      // then
      assertEquals(1, LocalNode.object(run).getJsonArray("instances").size(), run::body);
      assertEquals(422, node.send("{}").statusCode());
    }
  }

  @Test
  void shouldRefuseAViolatedMessageInsteadOfFlaggingIt() throws Exception {
    String catalog = CATALOG.replace("- name: Payment", "- name: Payment\n    message: true");
    try (LocalNode node = LocalNode.start(dir, catalog)) {
      // when
      HttpResponse<String> refused = node.send(WRONG);
      HttpResponse<String> corrected = node.send(WRONG.replace("\"1500\"", "1500"));

      // then
      assertEquals(422, refused.statusCode(), refused.body());
      assertEquals(202, corrected.statusCode(), corrected.body());
    }
  }

  @Test
  void shouldNotCheckMessagesIfValidationIsOff() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, "ingest.validation", "off")) {
      // when
      JsonObject receipt = LocalNode.object(node.send(WRONG));

      // then
      assertEquals("unmatched", receipt.getString("status"), receipt::encode);
      assertFalse(receipt.containsKey("violations"), receipt::encode);
    }
  }
}
