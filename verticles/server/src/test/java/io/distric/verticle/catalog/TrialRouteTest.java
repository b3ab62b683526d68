package io.distric.verticle.catalog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.verticle.catalog.CatalogServer.Reply;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Trials of messages. */
class TrialRouteTest {

  private final CatalogServer server = new CatalogServer(Map.of());

  @AfterEach
  void close() {
    server.close();
  }

  private static final String RULES =
      """
      const limit = 100
      rule large { when amount > limit  set risk = "high"  run review { amount: amount, risk: risk }  emit "large" }
      rule watch { shadow true  when amount > 1  emit "watched" }
      rule near { when amount > 1 and country == "KP"  emit "near" }
      """;

  @Test
  void shouldShowAllEffectsOfAMessage() {
    // given
    apply(RULES);

    // when
    JsonObject trial = trial("message", JsonObject.of("amount", 200, "risk", "low")).json();

    // then
    JsonObject changed = JsonObject.of("amount", 200, "risk", "high");
    assertEquals(JsonArray.of("large"), trial.getJsonArray("matched"));
    assertEquals(JsonArray.of("watch"), trial.getJsonArray("shadows"));
    assertEquals(changed, trial.getJsonObject("message"));
    assertEquals(
        JsonArray.of(JsonObject.of("path", "/risk", "before", "low", "after", "high")),
        trial.getJsonArray("changes"));
    assertEquals(
        JsonArray.of(
            JsonObject.of(
                "rule_id", "large", "workflow_id", "review", "exists", false, "input", changed)),
        trial.getJsonArray("workflows"));
    assertEquals("large", trial.getJsonArray("events").getJsonObject(0).getString("topic"));
    assertEquals(JsonArray.of("near"), trial.getJsonObject("explain").getJsonArray("near_misses"));
    assertNull(trial.getValue("refusal"));
  }

  @Test
  void shouldListTheViolationsOfInputs() {
    // given
    apply(
        """
        workflow pay { input { amount: int, note: string = "" }  task t: core.noop }
        rule all { run pay { amount: amount } }
        """);

    // when
    JsonObject wrong = trial("message", JsonObject.of("amount", "many")).json();
    JsonObject right = trial("message", JsonObject.of("amount", 1)).json();

    // then
    assertEquals(1, wrong.getJsonArray("violations").size());
    JsonObject violation = wrong.getJsonArray("violations").getJsonObject(0);
    assertEquals("/amount", violation.getString("pointer"));
    assertEquals("pay", violation.getString("workflow_id"));
    assertEquals(JsonArray.of(), right.getJsonArray("violations"));
  }

  @Test
  void shouldUseTheRulesOfARequestOnlyForThatRequest() {
    // given
    apply(RULES);
    JsonObject message = JsonObject.of("amount", 50);
    String extra = "rule extra { when amount == 50  emit \"extra\" }";

    // when
    Reply over = trial("message", message, "rules", "const limit = 10\n" + extra);
    Reply added = trial("message", message, "rules", extra);
    Reply alone = trial("message", JsonObject.of("amount", 500), "rules", extra, "alone", true);
    Reply after = trial("message", message);

    // then
    assertEquals(JsonArray.of("extra", "large"), over.json().getJsonArray("matched"));
    assertEquals(JsonArray.of("extra"), added.json().getJsonArray("matched"));
    assertEquals(JsonArray.of(), alone.json().getJsonArray("matched"));
    assertEquals(JsonArray.of(), after.json().getJsonArray("matched"));
    assertEquals(1, server.service.queries().catalogVersion());
  }

  @Test
  void shouldShowWhenAWorkflowWouldStartOrWhyTheMessageWouldBeRefused() {
    // given
    apply("rule later { run remind with { delay: after, key: user } }");
    String now = "2030-01-01T00:00:00Z";

    // when
    JsonObject good =
        trial("message", JsonObject.of("after", "1h", "user", "u1"), "now", now).json();
    JsonObject bad = trial("message", JsonObject.of("after", "soon")).json();

    // then
    JsonObject run = good.getJsonArray("workflows").getJsonObject(0);
    assertTrue(run.getString("starts_at").startsWith("2030-01-01T01:00:00"), run.encode());
    assertEquals("u1", run.getString("business_key"));
    assertTrue(bad.getJsonObject("refusal").getString("detail").startsWith("delay is 'soon'"));
    assertEquals(JsonArray.of(), bad.getJsonArray("workflows"));
  }

  @Test
  void shouldReportTheRefusalOfAMessageThatViolatesItsSchema() {
    try (CatalogServer strict = new CatalogServer(Map.of("ingest.validation", "strict"))) {
      // given
      String rules = "schema Order { amount: int }\nrule a { on Order  run w  emit \"a\" }";
      JsonObject body =
          JsonObject.of(
              "rules",
              rules,
              "alone",
              true,
              "type",
              "Order",
              "message",
              JsonObject.of("amount", "x"));

      // when
      JsonObject trial =
          strict.send("POST", "/catalog/trial", "application/json", body.encode()).json();

      // then
      assertTrue(trial.getJsonObject("refusal").getString("detail").startsWith("/amount "));
      assertEquals(
          "/amount", trial.getJsonArray("violations").getJsonObject(0).getString("pointer"));
      assertEquals(JsonArray.of(), trial.getJsonArray("workflows"));
      assertEquals(JsonArray.of(), trial.getJsonArray("events"));
    }
  }

  @Test
  void shouldRefuseInvalidRequests() {
    // given
    apply(RULES);
    JsonObject empty = JsonObject.of();

    // when
    Reply broken = trial("message", empty, "rules", "rule a { when }");

    // then
    assertEquals(422, broken.status());
    assertTrue(broken.json().getString("detail").startsWith("rules.distric:1:"));
    assertEquals(
        422, trial("message", empty, "rules", "rule a { when none(1)  emit \"a\" }").status());
    assertEquals(400, trial("message", JsonArray.of()).status());
    assertEquals(400, trial("message", empty, "alone", true).status());
    assertEquals(400, trial("message", empty, "explain", "some").status());
    assertEquals(400, trial("message", empty, "now", "+999999999-01-01T00:00:00Z").status());
    assertEquals(413, trial("message", JsonObject.of("a", "x".repeat(1_100_000))).status());
    assertEquals(413, trial("message", empty, "rules", " ".repeat(3 << 20)).status());
  }

  @Test
  void shouldRefuseAnUnknownEndpoint() {
    // given
    apply(RULES);
    String rules =
        """
        endpoint checkout { verify stripe(secret("hook")) }
        rule paid { when from_endpoint("checkout")  emit "paid" }
        """;

    // when
    Reply known = trial("message", JsonObject.of(), "rules", rules, "endpoint", "checkout");
    Reply misspelt = trial("message", JsonObject.of(), "rules", rules, "endpoint", "chekout");

    // then
    assertEquals(JsonArray.of("paid"), known.json().getJsonArray("matched"));
    assertEquals(400, misspelt.status());
    assertTrue(misspelt.json().getString("detail").contains("checkout"));
  }

  @Test
  void shouldAcceptRulesOnlyFromAuthors() {
    // given
    apply(RULES);
    String withRules = JsonObject.of("message", JsonObject.of(), "rules", RULES).encode();

    // when, then
    assertEquals(200, send("{\"message\":{}}", "viewer").status());
    assertEquals(403, send(withRules, "viewer").status());
    assertEquals(200, send(withRules, "author").status());
  }

  @Test
  void shouldLimitTheSizeOfTheAnswer() {
    // given
    apply(
        IntStream.range(0, 100)
            .mapToObj("rule r%d { run w { text: text } }\n"::formatted)
            .collect(Collectors.joining()));

    // when: the inputs fit the budget for values, but not the answer
    Reply reply = trial("message", JsonObject.of("text", "x".repeat(83_850)));

    // then
    assertTrue(reply.json().getBoolean("truncated"));
    assertEquals(100, reply.json().getJsonArray("matched").size());
    assertTrue(reply.response().body().length() < 9 << 20);
  }

  /** Sends a request. The arguments are its keys and values in turn. */
  private Reply trial(Object... fields) {
    JsonObject body = new JsonObject();
    for (int i = 0; i < fields.length; i += 2) {
      body.put((String) fields[i], fields[i + 1]);
    }
    return send(body.encode(), "admin");
  }

  private Reply send(String body, String role) {
    return server.send("POST", "/catalog/trial", "application/json", body, "X-Role", role);
  }

  private void apply(String text) {
    Reply reply = server.send("POST", "/catalog?prune=true", "text/x-distric", text);
    assertEquals(200, reply.status(), reply.response().body());
  }
}
