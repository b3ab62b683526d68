package io.distric.qa.workflows;

import static io.distric.qa.fixtures.LocalCluster.await;
import static io.distric.qa.fixtures.LocalNode.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.print.FileFormat;
import io.distric.dsl.read.SourceReader;
import io.distric.dsl.source.SourceText;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ScriptedWorker;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests signals with {@code start} on a node. */
final class StartingSignalsNodeTest {

  private static final String EXPENSES =
      """
      rule claimed {
        when type == "claim"
        signal expenses.claimed { id: id, amount: amount } with { key: team, start: { team: team } }
      }

      workflow expenses {
        input { team: string }
        key input.team // intended: R490
        allow { start: [], signal: ["staff", "finance"] }
        defaults { strict_values: "all" }
        repeat claims: until claims.round == 100 with { max: 100 } {
          wait claim: signal("claimed") with { payload: { id: "string", amount: "decimal" } }
          wait review: approval("reviewed") after claim with {
            roles: ["finance"],
            separate: "round",
            show: { claim: claim.result.id, amount: claim.result.amount },
            payload: { ok: "boolean" }
          }
          task pay: bank.pay { amount: claim.result.amount } after review if review.result.ok with {
            idempotency_key: "claim/${input.team}/${claim.result.id}"
          }
        }
      }
      """;

  private static final String JOBS =
      """
      rule put { when n is present  signal job.put { n: n } with { key: id, start: { first: n } } }
      workflow job {
        wait go: signal("go")
        wait got: signal("put") after go
        state { n: got.result.n }
      }
      """;

  private static final String DEBITS =
      """
      rule put { when n is present  signal debit.put { n: n } with { key: id, start: { first: n } } }
      workflow debit {
        wait go: signal("go") if input.first == 1
        fail early: "too_early" after go if input.first == 3
        wait got: signal("put") after early
        output { n: got.result.n }
      }
      """;

  @TempDir private Path dir;

  @ParameterizedTest
  @EnumSource
  void shouldStartTheNextInstanceWithClaim101(FileFormat format) throws Exception {
    String text =
        format == FileFormat.DSL
            ? EXPENSES
            : format.print(new SourceReader().read(new SourceText("a.distric", EXPENSES)).model());
    try (LocalNode node = start(text, format);
        ScriptedWorker bank = new ScriptedWorker("bank", "bank.pay", 1)) {
      // given
      bank.connect(List.of(node));
      String finance = key(node, "finance");
      assertEquals(
          "refused",
          signal(post(node, "messages", key(node, "guest"), claim(0))).getString("status"));
      assertEquals(
          JsonArray.of(), object(get(node, "/api/v1/instances")).getJsonArray("instances"));
      String staff = key(node, "staff");
      assertEquals(
          403, post(node, "workflows/expenses/run", staff, "{\"team\": \"ops\"}").statusCode());
      String claims =
          IntStream.rangeClosed(1, 101)
              .mapToObj(StartingSignalsNodeTest::claim)
              .collect(Collectors.joining("\n"));
      node.post(
          "/api/v1/messages", "application/x-ndjson", claims.getBytes(UTF_8), "X-API-Key", staff);
      String first =
          signal(post(node, "messages", staff, claim(101))).getString("workflow_instance_id");

      // when
      for (int number = 1; number <= 101; number++) {
        review(node, finance, number, number >= 100);
        if (number >= 100) {
          bank.awaitAttempts(number - 99);
          bank.complete();
        }
      }

      // then
      String next =
          signal(post(node, "messages", staff, claim(101))).getString("workflow_instance_id");
      assertNotEquals(first, next);
      assertEquals(
          "completed", object(get(node, "/api/v1/instances/" + first)).getString("status"));
      assertEquals("c101", object(get(node, "/api/v1/instances/" + next)).getString("message_id"));
      assertEquals(2, bank.attempts().size());
    }
  }

  @Test
  void shouldFollowASignalToTheNextInstanceAndReportDroppedOnes() throws Exception {
    try (LocalNode node = start(JOBS, FileFormat.DSL)) {
      // given
      String key = key(node, "staff");
      String first = signal(post(node, "messages", key, put(1))).getString("workflow_instance_id");
      FutureTask<HttpResponse<String>> second =
          new FutureTask<>(() -> post(node, "messages?wait=state&timeout=60s", key, put(2)));
      Thread.startVirtualThread(second);
      await(
          "the second signal",
          () ->
              get(node, "/metrics")
                  .body()
                  .contains("distric_signals_total{status=\"delivered\"} 2"));
      post(node, "messages", key, put(3));

      // when
      post(node, "instances/" + first + "/signals", key, "{\"name\": \"go\"}");
      post(node, "instances/" + holder(node, key, 2) + "/signals", key, "{\"name\": \"go\"}");
      post(node, "instances/" + holder(node, key, 3) + "/cancel", key(node, "operator"), "{}");

      // then
      JsonObject answer = object(second.get());
      assertEquals("done", answer.getString("signal_advice"), answer::encode);
      assertEquals(JsonObject.of("n", 2), answer.getJsonObject("state"));
      await(
          "the finding",
          () -> get(node, "/api/v1/cluster/findings").body().contains("1 of the kind 'signal'"));
      JsonObject tried =
          signal(post(node, "catalog/trial", key(node, "admin"), "{\"message\": " + put(4) + "}"));
      assertEquals(JsonObject.of("first", 4), tried.getJsonObject("start"));
    }
  }

  @Test
  void shouldGiveEachSenderTheResultOfItsOwnSignal() throws Exception {
    try (LocalNode node = start(DEBITS, FileFormat.DSL)) {
      // given
      String key = key(node, "staff");
      List<FutureTask<JsonObject>> senders = new ArrayList<>();
      for (int number = 1; number <= 4; number++) {
        String body = put(number);
        senders.add(
            new FutureTask<>(
                () -> object(post(node, "messages?wait=result&timeout=60s", key, body))));
        Thread.startVirtualThread(senders.getLast());
        String count = "distric_signals_total{status=\"delivered\"} " + number;
        await("signal " + number, () -> get(node, "/metrics").body().contains(count));
      }

      // when
      post(node, "instances/" + holder(node, key, 1) + "/signals", key, "{\"name\": \"go\"}");

      // then
      assertEquals(JsonObject.of("n", 1), result(senders.get(0).get()).getJsonObject("output"));
      assertEquals(JsonObject.of("n", 2), result(senders.get(1).get()).getJsonObject("output"));
      assertEquals("failed", result(senders.get(2).get()).getString("status"));
      JsonObject behind = senders.get(3).get();
      assertEquals(JsonArray.of(), behind.getJsonArray("results"));
      assertEquals("kept", behind.getJsonArray("signals").getJsonObject(0).getString("status"));
      JsonObject again = object(post(node, "messages?wait=result", key, put(4)));
      assertEquals(JsonArray.of(), again.getJsonArray("results"));
    }
  }

  private static JsonObject result(JsonObject answer) {
    JsonObject result = answer.getJsonArray("results").getJsonObject(0);
    assertEquals(
        JsonArray.of(result.getString("workflow_instance_id")), answer.getJsonArray("instances"));
    return result;
  }

  private static void review(LocalNode node, String key, int number, boolean ok) throws Exception {
    await("the review of claim " + number, () -> !reviews(node).isEmpty());
    JsonObject round = reviews(node).getJsonObject(0);
    JsonObject wait = round.getJsonArray("awaited_signals").getJsonObject(0);
    assertEquals(
        JsonObject.of("claim", "c" + number, "amount", number), wait.getJsonObject("show"));
    JsonObject answer =
        JsonObject.of(
            "name",
            "reviewed",
            "step",
            wait.getString("wait_id"),
            "payload",
            JsonObject.of("ok", ok));
    HttpResponse<String> response =
        post(
            node,
            "instances/" + round.getString("workflow_instance_id") + "/signals",
            key,
            answer.encode());
    assertEquals(200, response.statusCode(), response::body);
  }

  private static JsonArray reviews(LocalNode node) throws Exception {
    return object(get(node, "/api/v1/instances?waiting_for=reviewed")).getJsonArray("instances");
  }

  private static String holder(LocalNode node, String key, int number) throws Exception {
    return signal(post(node, "messages", key, put(number))).getString("workflow_instance_id");
  }

  private static String claim(int number) {
    String id = "c" + number;
    return JsonObject.of(
            "message_id", id, "type", "claim", "team", "ops", "id", id, "amount", number)
        .encode();
  }

  private static String put(int number) {
    return JsonObject.of("message_id", "p" + number, "id", "k", "n", number).encode();
  }

  private static JsonObject signal(HttpResponse<String> response) {
    assertTrue(response.statusCode() < 300, response::body);
    return object(response).getJsonArray("signals").getJsonObject(0);
  }

  private LocalNode start(String rules, FileFormat format) throws Exception {
    Files.writeString(
        Files.createDirectories(dir.resolve("catalog")).resolve("own" + format.ending()), rules);
    return LocalNode.start(dir, "rules: []", "http.insecure", "false");
  }

  private static String key(LocalNode node, String role) throws Exception {
    String body = JsonObject.of("client", role + "-1", "roles", List.of("client", role)).encode();
    return object(post(node, "tokens", node.node().key().orElseThrow(), body)).getString("key");
  }

  private static HttpResponse<String> post(LocalNode node, String path, String key, String body)
      throws Exception {
    return node.post("/api/v1/" + path, "application/json", body.getBytes(UTF_8), "X-API-Key", key);
  }

  private static HttpResponse<String> get(LocalNode node, String path) throws Exception {
    return node.get(path, "X-API-Key", node.node().key().orElseThrow());
  }
}
