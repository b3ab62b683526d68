package io.distric.qa.workflows;

import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.api.ProblemCode;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with and without a role answer waits, directly and through rules. */
final class ApprovalsNodeTest {

  private static final String CATALOG =
      """
      constants: {BASE: %d, LIMIT: {expr: BASE * 5}}
      rules:
        - id: decided
          when: {expr: kind == "decided"}
          actions: [{signal: approved, to: order, payload: {ok: {ref: ok}}, key: {ref: id}}]
      workflows:
        - id: order
          key: {ref: input.id}
          once: 1d
          tasks:
            - id: approval
              wait: {signal: approved}
              if: input.amount > LIMIT
              timeout: 1d
              roles: [finance]
              payload: {ok: boolean}
            - {id: refused, fail: not_approved, after: [approval], if: approval.result.ok == false}
            - {id: charge, task: core.noop, after: [refused]}
          output: {by: {ref: approval.sender}, limit: {ref: LIMIT}}
        - id: refunds
          tasks:
            - id: each
              foreach: {as: refund, in: {ref: input.refunds}}
              tasks:
                - id: review
                  wait: {approval: approved}
                  roles: [finance]
                  separate: round
                  show: {to: {ref: refund}}
                  payload: {ok: boolean}
                - {id: refused, fail: not_approved, after: [review], if: review.result.ok == false}
        - id: payout
          tasks:
            - {id: review, wait: {approval: approved}, roles: [finance]}
            - {id: money, workflow: transfer, after: [review]}
        - {id: transfer, tasks: [{id: pay, task: core.noop}]}
        - {id: shortcut, tasks: [{id: inner, workflow: payout, optional: true}]}
      """;
  private static final String YES = "{\"name\": \"approved\", \"payload\": {\"ok\": true}}";

  @TempDir private static Path dir;
  private static LocalNode node;
  private static String admin;
  private static String gateway;
  private static String maria;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG.formatted(1000), "http.insecure", "false");
    admin = node.node().key().orElseThrow();
    gateway = object(createKey("gateway", "client", "operator")).getString("key");
    maria = object(createKey("maria", "client", "finance")).getString("key");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldListAWaitAndRecordOnlyTheAnswerWithTheRole() throws Exception {
    // given
    String id = order("direct");
    String signals = "/api/v1/instances/" + id + "/signals";
    JsonObject awaited =
        waiting("direct").getJsonObject(0).getJsonArray("awaited_signals").getJsonObject(0);
    assertEquals(JsonArray.of("finance"), awaited.getJsonArray("roles"));
    assertEquals(JsonObject.of("ok", "boolean"), awaited.getJsonObject("payload"));

    // when
    HttpResponse<String> withoutRole = post(signals, gateway, YES);
    HttpResponse<String> wrongPayload = post(signals, maria, YES.replace("true", "\"yes\""));
    HttpResponse<String> misspelt = post(signals, gateway, YES.replace("approved", "aproved"));
    HttpResponse<String> answered = post(signals, maria, YES);

    // then
    assertEquals(ProblemCode.ANSWER_NOT_ALLOWED.code(), object(withoutRole).getString("code"));
    assertEquals(403, withoutRole.statusCode());
    assertEquals(422, wrongPayload.statusCode());
    assertTrue(wrongPayload.body().contains("/ok"), wrongPayload.body());
    assertEquals(200, misspelt.statusCode());
    assertTrue(object(misspelt).getJsonArray("warnings").getString(0).contains("never waits"));
    assertEquals(200, answered.statusCode());
    assertEquals(List.of("maria"), auditedAnswers(id));
    assertEquals(JsonArray.of(), waiting("direct"));
  }

  @Test
  void shouldCheckTheSenderOfAMessageThatARuleTurnsIntoASignal() throws Exception {
    // given
    String id = order("rule");

    // when
    String refused = decide(gateway, "rule", true);
    String delivered = decide(maria, "rule", false);

    // then
    assertEquals(List.of("refused", "delivered"), List.of(refused, delivered));
    assertEquals("not_approved", ended(id).getJsonObject("error").getString("code"));
    assertEquals(List.of("maria"), auditedAnswers(id));
  }

  @Test
  void shouldRefuseEachWayAroundAnApproval() throws Exception {
    // given
    String id =
        object(post("/api/v1/workflows/payout/run", admin, "{}"))
            .getJsonArray("instances")
            .getString(0);
    String signals = "/api/v1/instances/" + id + "/signals";
    String plain = "{\"name\": \"approved\"}";

    // when
    HttpResponse<String> own = post(signals, admin, plain);
    HttpResponse<String> no = post(signals, maria, YES.replace("true", "false"));
    HttpResponse<String> direct = post("/api/v1/workflows/transfer/run", admin, "{}");

    // then
    assertEquals(403, own.statusCode());
    assertTrue(own.body().contains("separate: false"), own.body());
    assertEquals(422, no.statusCode());
    assertTrue(no.body().contains("/ok is not declared"), no.body());
    assertEquals(ProblemCode.START_NOT_ALLOWED.code(), object(direct).getString("code"));
    assertEquals(200, post(signals, maria, plain).statusCode());
    assertEquals("completed", ended(id).getString("status"));
  }

  @Test
  void shouldNotLetTheStarterSkipAnApproval() throws Exception {
    // given
    String other = object(createKey("otto", "operator", "finance")).getString("key");
    assertEquals(202, post("/api/v1/workflows/shortcut/run", admin, "{}").statusCode());
    JsonObject child =
        get("/api/v1/instances?workflow=payout&approvals=true").getJsonArray("instances").stream()
            .map(JsonObject.class::cast)
            .filter(it -> it.getString("parent_instance_id") != null)
            .findFirst()
            .orElseThrow();
    String cancel = "/api/v1/instances/" + child.getString("workflow_instance_id") + "/cancel";

    // when
    HttpResponse<String> own = post(cancel, admin, "");

    // then
    assertEquals(ProblemCode.APPROVAL_AVOIDED.code(), object(own).getString("code"));
    assertEquals(200, post(cancel, other, "").statusCode());
  }

  @Test
  void shouldKeepTheConstantsOfItsStartUntilAnInstanceMoves() throws Exception {
    // given
    String old = order("old");
    String moved = order("moved");

    // when
    Files.writeString(dir.resolve("catalog/test.yaml"), CATALOG.formatted(1100));
    LocalCluster.await(
        "the workflow has a new version",
        () -> get("/api/v1/workflows/order").getInteger("version") == 2);
    String fresh = order("fresh");
    assertEquals(200, post("/api/v1/instances/" + moved + "/move", admin, "").statusCode());

    // then
    assertEquals(List.of(5000, 5500, 5500), List.of(limit(old), limit(moved), limit(fresh)));
  }

  @Test
  void shouldShowNamedRolesAndRefuseOrWarnOfMistakenOnes() throws Exception {
    // when
    HttpResponse<String> identity = node.get("/api/v1/identity", "X-API-Key", maria);

    // then
    assertEquals(JsonArray.of("client", "finance"), object(identity).getJsonArray("roles"));
    assertEquals(400, createKey("x", "finance").statusCode());
    assertEquals(400, createKey("x", "client", "finance,admin").statusCode());
    assertTrue(createKey("x", "client", "veiwer").body().contains("did you mean viewer?"));
  }

  @Test
  void shouldAnswerOnlyTheListedWaitAndRecordItsValuesUntilTheirErasure() throws Exception {
    // given
    String id =
        object(
                post(
                    "/api/v1/workflows/refunds/run?business_key=r",
                    gateway,
                    "{\"refunds\": [\"Ann Lee\", \"Bo Ek\"]}"))
            .getJsonArray("instances")
            .getString(0);
    String open = "/api/v1/instances?workflow=refunds&approvals=true";
    JsonObject element = get(open).getJsonArray("instances").getJsonObject(0);
    JsonObject wait = element.getJsonArray("awaited_signals").getJsonObject(0);
    assertEquals(JsonObject.of("to", "Ann Lee"), wait.getJsonObject("show"));
    JsonObject viewer =
        JsonObject.of(
            "client", "vic", "roles", List.of("viewer"), "scope", JsonObject.of("hide_data", true));
    String restricted = object(post("/api/v1/tokens", admin, viewer.encode())).getString("key");
    String hidden = node.get(open, "X-API-Key", restricted).body();
    assertTrue(hidden.contains(wait.getString("wait_id")) && !hidden.contains("Ann Lee"), hidden);
    String answer = new JsonObject(YES).put("step", wait.getString("wait_id")).encode();
    String byKey = "/api/v1/workflows/refunds/signals?business_key=r";

    // when
    assertEquals(200, post(byKey, maria, answer).statusCode());

    // then
    assertEquals(409, post(byKey, maria, answer).statusCode());
    assertEquals(409, post(byKey, maria, YES).statusCode());
    assertEquals(
        409,
        post(
                "/api/v1/instances/" + element.getString("workflow_instance_id") + "/signals",
                maria,
                answer)
            .statusCode());
    JsonObject bulk =
        new JsonObject(YES)
            .put("action", "signal")
            .put("step", "review")
            .put("filter", JsonObject.of("workflow", "refunds", "waiting_for", "approved"));
    assertEquals(200, post("/api/v1/bulk-actions", admin, bulk.encode()).statusCode());
    assertEquals("completed", ended(id).getString("status"));
    assertTrue(get("/api/v1/audit?limit=1000").encode().contains("Ann Lee"));
    assertEquals(
        200,
        post(
                "/api/v1/erasures",
                admin,
                JsonObject.of("workflow", "refunds", "business_key", "r").encode())
            .statusCode());
    LocalCluster.await(
        "the values are erased",
        () -> !get("/api/v1/audit?limit=1000").encode().contains("Ann Lee"));
  }

  private static int limit(String id) throws Exception {
    post("/api/v1/instances/" + id + "/signals", maria, YES);
    return ended(id).getJsonObject("output").getInteger("limit");
  }

  private static String order(String key) throws Exception {
    String input = JsonObject.of("id", key, "amount", 6000).encode();
    return object(post("/api/v1/workflows/order/run", gateway, input))
        .getJsonArray("instances")
        .getString(0);
  }

  /** Sends a message that becomes a signal, and returns the status of this signal. */
  private static String decide(String key, String order, boolean ok) throws Exception {
    String message = JsonObject.of("kind", "decided", "id", order, "ok", ok).encode();
    JsonObject receipt = object(post("/api/v1/messages", key, message));
    return receipt.getJsonArray("signals").getJsonObject(0).getString("status");
  }

  private static JsonArray waiting(String key) throws Exception {
    return get("/api/v1/instances?waiting_for=approved&business_key=" + key)
        .getJsonArray("instances");
  }

  private static JsonObject ended(String id) throws Exception {
    String path = "/api/v1/instances/" + id;
    LocalCluster.await("the instance has ended", () -> get(path).getValue("completed_at") != null);
    return get(path);
  }

  private static List<String> auditedAnswers(String id) throws Exception {
    return get("/api/v1/audit?limit=1000").getJsonArray("records").stream()
        .map(JsonObject.class::cast)
        .filter(record -> record.getString("what").contains("'approval' of instance " + id))
        .map(record -> record.getString("who"))
        .toList();
  }

  private static HttpResponse<String> createKey(String client, String... roles) throws Exception {
    return post(
        "/api/v1/tokens", admin, JsonObject.of("client", client, "roles", List.of(roles)).encode());
  }

  private static JsonObject get(String path) throws Exception {
    return object(node.get(path, "X-API-Key", admin));
  }

  private static HttpResponse<String> post(String path, String key, String body) throws Exception {
    return node.post(path, "application/json", body.getBytes(UTF_8), "X-API-Key", key);
  }
}
