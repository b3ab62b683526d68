package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.access.Role;
import io.distric.dsl.ast.RoleNames;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules ask for the roles of endpoints, keys and workflows, on a node and afterwards. */
final class SenderRolesTest {

  private static final String CATALOG =
      """
      endpoints:
        - {name: pay, verify: 'hmac_sha256(secret("s"), header: "X-Sig", encoding: "base64")', id: id, roles: [billing]}
      rules:
        - {id: billing, conditions: [{expr: 'from_role("billing") and kind == "emit"'}], actions: [{emit: seen}]}
        - {id: replied, conditions: [{expr: 'from_role("billing") and kind == "reply"'}], actions: [{reply: {ok: true}}]}
        - {id: inner, conditions: [{expr: 'from_workflow()'}], actions: [{emit: seen}]}
        - {id: forward, conditions: [{expr: 'kind == "forward"'}], actions: [{workflow: forward}]}
      workflows:
        - id: forward
          tasks: [{id: send, task: message.send, params: {message: {kind: emit}}}]
          output: {rules: {ref: send.result.rules}}
      """;

  private static final String KEY = "dk_" + "k".repeat(40);
  private static final String JSON = "application/json";

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = Files.createDirectories(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("s"), "secret");
    node =
        LocalNode.start(
            dir,
            CATALOG,
            "ingest.endpointRoles",
            "billing",
            "secrets.dir",
            secrets.toString(),
            "http.insecure",
            "false",
            "http.key",
            KEY);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldKeepTheRolesOfEachSenderForExplanationsAndReplays() throws Exception {
    // given
    String key =
        post("/api/v1/tokens", KEY, "{\"client\": \"erp\", \"roles\": [\"client\", \"billing\"]}")
            .getString("key");
    String body = "{\"id\": \"hook\", \"kind\": \"emit\"}";

    // when
    HttpResponse<String> hook =
        node.post(
            "/hooks/pay", JSON, body.getBytes(UTF_8), "X-Sig", EndpointsTest.sign("secret", body));
    JsonObject emitted = send(key, "keyed", "emit");
    JsonObject replied = send(key, "asked", "reply");
    JsonObject admin = send(KEY, "admin", "emit");

    // then
    assertEquals(JsonArray.of("billing"), LocalNode.object(hook).getJsonArray("matched"));
    assertEquals(JsonArray.of("billing"), emitted.getJsonArray("matched"));
    assertEquals(JsonArray.of("replied"), replied.getJsonArray("matched"));
    assertEquals(JsonArray.of(), admin.getJsonArray("matched"));
    for (String id : new String[] {"hook", "keyed"}) {
      JsonObject explained =
          LocalNode.object(node.get("/api/v1/messages/" + id + "/explain", "X-API-Key", KEY));
      assertEquals(JsonArray.of(), explained.getJsonArray("notes"), explained.encode());
    }
    Path rules =
        Files.writeString(
            Files.createDirectories(dir.resolve("draft")).resolve("rules.yaml"),
            CATALOG
                .replace("roles: [billing]", "roles: [other]")
                .replace("- {name: pay", "# intended: R512\n  - {name: pay"));
    Console console = new Console();
    int _ =
        console.run(
            "replay -o json --since 1h -f %s --key %s --url %s"
                .formatted(rules, KEY, node.node().url()));
    JsonObject report = new JsonObject(console.out());
    assertEquals(1, report.getInteger("changed"), console::out);
    assertEquals(
        JsonObject.of("before", 1, "after", 1),
        report.getJsonObject("rules").getJsonObject("replied"),
        console::out);
  }

  @Test
  void shouldRecognizeTheMessagesOfWorkflowsAndGiveThemNoRoles() throws Exception {
    // when
    String instance = send(KEY, "outer", "forward").getJsonArray("instances").getString(0);

    // then
    LocalCluster.await("the end", () -> instance(instance).getString("status").equals("completed"));
    assertEquals(
        JsonObject.of("rules", JsonArray.of("inner")), instance(instance).getJsonObject("output"));
  }

  @Test
  void shouldTryAMessageWithAnySender() throws Exception {
    assertEquals(JsonArray.of("billing"), trial("\"endpoint\": \"pay\"").getJsonArray("matched"));
    assertEquals(
        JsonArray.of("billing"), trial("\"roles\": [\"billing\"]").getJsonArray("matched"));
    assertEquals(JsonArray.of("inner"), trial("\"from_workflow\": true").getJsonArray("matched"));
    assertTrue(
        trial("\"endpoint\": \"pay\", \"roles\": [\"a\"]")
            .getString("detail")
            .contains("one sender"));
  }

  @Test
  void shouldKnowAllBuiltInRolesInTheLanguage() {
    assertEquals(Role.all().stream().map(Role::word).toList(), RoleNames.BUILT_IN);
  }

  private static JsonObject instance(String id) throws Exception {
    return LocalNode.object(node.get("/api/v1/instances/" + id, "X-API-Key", KEY));
  }

  private static JsonObject trial(String sender) throws Exception {
    return post(
        "/api/v1/catalog/trial", KEY, "{\"message\": {\"kind\": \"emit\"}, " + sender + "}");
  }

  private static JsonObject send(String key, String id, String kind) throws Exception {
    return post("/api/v1/messages", key, JsonObject.of("message_id", id, "kind", kind).encode());
  }

  private static JsonObject post(String path, String key, String body) throws Exception {
    return new JsonObject(node.post(path, JSON, body.getBytes(UTF_8), "X-API-Key", key).body());
  }
}
