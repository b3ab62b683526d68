package io.distric.qa.decisions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests explanations of messages that a node accepted earlier. */
final class PastMessagesTest {

  private static final String CATALOG =
      """
      schemas: [{name: Never, match: {expr: type == "never"}, fields: {type: string}}]
      rules: [{id: keep, actions: [{emit: seen}], on: Never}]
      """;

  private static final String RULES =
      """
      {"rules": [
        {"id": "enrich", "priority": 900, "actions": [
          {"set": {"eur": {"expr": "(eur ?? 0) + amount * 2"}}}, {"remove": "card.pan"}]},
        {"id": "large", "priority": 100, "when": {"expr": "eur > LIMIT"}, "actions": [{"emit": "big"}]},
        {"id": "shady", "when": {"expr": "card.pan == '4111'"}, "actions": [{"emit": "pan"}]}]}
      """;
  private static final String MESSAGE =
      "{\"message_id\":\"m-%s\",\"amount\":60,\"card\":{\"pan\":\"4111\"}}";

  @TempDir Path dir;

  private static void apply(LocalNode node, int limit) throws Exception {
    byte[] bundle = RULES.replace("LIMIT", Integer.toString(limit)).getBytes(UTF_8);
    HttpResponse<String> applied = node.post("/api/v1/catalog", "application/json", bundle);
    assertEquals(200, applied.statusCode(), applied.body());
  }

  private static JsonObject explained(LocalNode node, String id, String query) throws Exception {
    HttpResponse<String> response = node.get("/api/v1/messages/" + id + "/explain" + query);
    assertEquals(200, response.statusCode(), response.body());
    return LocalNode.object(response);
  }

  private static String reason(JsonObject explained, String rule) {
    for (Object each : explained.getJsonObject("explain").getJsonArray("rules")) {
      if (((JsonObject) each).getString("rule_id").equals(rule)) {
        return ((JsonObject) each).getString("reason");
      }
    }
    throw new AssertionError("nothing is said of " + rule + ": " + explained.encode());
  }

  @Test
  void shouldExplainByTheRulesThatWereActiveThen() throws Exception {
    try (LocalNode node =
        LocalNode.start(dir, CATALOG, "ingest.journal", "all", "catalog.versionsKept", "3")) {
      // given
      apply(node, 100);
      assertEquals(202, node.send(MESSAGE.formatted("1")).statusCode());
      apply(node, 1000);

      // when
      JsonObject then = explained(node, "m-1", "?all=true");

      // then
      assertEquals(new JsonArray().add("enrich").add("large"), then.getJsonArray("matched"));
      JsonObject by = then.getJsonObject("explained_by");
      assertTrue(by.getBoolean("as_then"), then::encode);
      assertEquals(then.getLong("catalog_version"), by.getLong("catalog_version"));
      assertTrue(then.getBoolean("agrees"), then::encode);
      assertEquals("all conditions hold", reason(then, "large"));
      // Removed fields are not stored, and a note tells the user.
      assertFalse(then.encode().contains("4111\"}"), then::encode);
      assertTrue(then.getJsonArray("notes").getString(0).startsWith("/card/pan was"));
      assertEquals("card.pan is missing, needs == \"4111\"", reason(then, "shady"));

      // when
      for (int i = 0; i < 4; i++) {
        apply(node, 2000 + i);
      }
      // The node caches one version of the rules. Another message replaces it.
      assertEquals(202, node.send(MESSAGE.formatted("2")).statusCode());
      explained(node, "m-2", "");
      JsonObject now = explained(node, "m-1", "?rule=large");

      // then
      assertFalse(now.getJsonObject("explained_by").getBoolean("as_then"), now::encode);
      assertFalse(now.getBoolean("agrees"), now::encode);
      assertEquals("matched; the rules of that time are not stored", reason(now, "large"));
      assertTrue(now.getJsonArray("notes").encode().contains("catalog.versionsKept"));
      assertFalse(explained(node, "m-1", "?all=true").getBoolean("agrees"));
      HttpResponse<String> unknown = node.get("/api/v1/messages/m-1/explain?rule=larg");
      assertEquals(404, unknown.statusCode());
      assertTrue(unknown.body().contains("DC-2003"), unknown.body());

      // when the active version has the original result
      apply(node, 110);

      // then
      assertEquals("all conditions hold", reason(explained(node, "m-1", ""), "large"));
      assertFalse(explained(node, "m-1", "").encode().contains("clauses"));

      // when it lacks a rule that matched
      Console console = new Console();
      assertTrue(node.request("DELETE", "/api/v1/rules/large", new byte[0]).statusCode() < 300);

      // then
      assertEquals(reason(now, "large"), reason(explained(node, "m-1", "?rule=large"), "large"));
      assertEquals(0, console.run("explain --message-id m-1 --url " + node.node().url()));
      assertTrue(console.out().contains("only the original result"), console::out);
    }
  }

  @Test
  void shouldPrintConditionsAsTheyWereAndShadowRulesApart() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      String rules =
          """
          rule trial { priority 2  shadow true  when amount > 5  emit "seen" }
          rule large "A large payment" { when amount > 50  emit "big" }
          """;
      assertEquals(
          200, node.post("/api/v1/catalog", "text/x-distric", rules.getBytes(UTF_8)).statusCode());
      assertEquals(202, node.send(MESSAGE.formatted("1")).statusCode());
      apply(node, 1000);
      Console console = new Console();

      // when
      int exit = console.run("explain --message-id m-1 --url " + node.node().url());

      // then
      String expected =
          """
          rules that matched:
            large: A large payment
              when amount (= 60) > 50

          shadow rules that matched, without effect:
            trial
              when amount (= 60) > 5
          """;
      assertEquals(0, exit, console::err);
      assertTrue(console.out().contains(expected), console::out);
      assertTrue(console.out().contains("it is a shadow rule"), console::out);
    }
  }

  @Test
  void shouldShowARuleThatLacksTheKeyOfItsWindowAndMarkEveryShadowRule() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      StringBuilder rules =
          new StringBuilder(
              """
              window per_card { key card  over 1h }
              rule allow { priority 1  when card != "" and amount > 0 and per_card.count <= 5  stop }
              rule deny { when amount is present  emit "denied" }
              """);
      for (int i = 0; i < 101; i++) {
        rules.append("rule s%d { shadow true  when a == %d and b  emit \"x\" } ".formatted(i, i));
      }
      byte[] source = rules.toString().getBytes(UTF_8);
      assertEquals(200, node.post("/api/v1/catalog", "text/x-distric", source).statusCode());

      // when
      assertEquals(202, node.send("{\"message_id\":\"m-1\",\"amount\":5}").statusCode());

      // then
      JsonObject brief = explained(node, "m-1", "");
      assertTrue(reason(brief, "allow").contains("card is missing"), brief::encode);
      assertEquals(102, brief.getInteger("rules_omitted"));
      assertEquals(
          101,
          explained(node, "m-1", "?all=true")
              .getJsonObject("explain")
              .getJsonArray("rules")
              .stream()
              .filter(it -> ((JsonObject) it).getBoolean("shadow"))
              .count());
    }
  }

  @Test
  void shouldNameTheSettingThatStoresUnmatchedMessages() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      // given
      assertTrue(node.send(MESSAGE.formatted("2")).body().contains("unmatched"));

      // when
      HttpResponse<String> answer = node.get("/api/v1/messages/m-2/explain");

      // then
      assertEquals(404, answer.statusCode());
      assertTrue(answer.body().contains("DC-1017"), answer.body());
      assertTrue(answer.body().contains("(see ingest.journal"), answer.body());
    }
  }

  @Test
  void shouldKeepAnUnmatchedMessageThatAWindowHasCounted() throws Exception {
    // given
    byte[] rules =
        """
        window per_card { key card.pan  over 1h }
        rule deny { when per_card.count > 5  reply { decision: "deny" } }
        """
            .getBytes(UTF_8);
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      assertEquals(200, node.post("/api/v1/catalog", "text/x-distric", rules).statusCode());
      JsonObject receipt = LocalNode.object(node.send(MESSAGE.formatted("4")));
      assertEquals("unmatched", receipt.getString("status"));
      LocalCluster.await(
          "the kept message", () -> node.get("/api/v1/messages/m-4/explain").statusCode() == 200);
    }

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      String kept = explained(node, "m-4", "").encode();

      // then
      assertTrue(kept.contains("\"pan\":\"4111\""), kept);
    }
  }

  @Test
  void shouldExplainRecentUnmatchedMessages() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG, "ingest.unmatchedBytesMax", "2000")) {
      // given
      apply(node, 1000);
      String message = MESSAGE.formatted("1").replace("4111", "4222");

      // when
      JsonObject first = LocalNode.object(node.send(message));
      JsonObject again = LocalNode.object(node.send(message));

      // then
      for (JsonObject receipt : List.of(first, again)) {
        assertEquals("unmatched", receipt.getString("status"));
        assertFalse(receipt.getBoolean("duplicate"));
      }
      assertEquals(
          "eur is 120, needs > 1000", reason(explained(node, "m-1", "?all=true"), "large"));

      // when
      for (int i = 2; i < 9; i++) {
        node.send(message.replace("m-1", "m-" + i));
      }

      // then
      assertEquals(404, node.get("/api/v1/messages/m-1/explain").statusCode());
      assertEquals(200, node.get("/api/v1/messages/m-8/explain").statusCode());
    }
  }

  @Test
  void shouldExplainAfterARestart() throws Exception {
    // given
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      apply(node, 100);
      assertEquals(202, node.send(MESSAGE.formatted("3")).statusCode());
    }

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG, "journal.messages", "true")) {
      JsonObject again = explained(node, "m-3", "");

      // then
      assertTrue(again.getJsonObject("explained_by").getBoolean("as_then"), again::encode);
      assertEquals("all conditions hold", reason(again, "large"));
    }
  }
}
