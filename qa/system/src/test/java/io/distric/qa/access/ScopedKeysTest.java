package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.StreamEvent;
import io.distric.grpc.v1.SubscribeRequest;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys with a scope use each entrance of a node. */
final class ScopedKeysTest {

  private static final String OUTSIDE = "DC-5170";
  private static final String SHOP = "{\"kind\":\"shop\"}";
  private static final String BANK = "{\"kind\":\"bank\"}";

  @TempDir private static Path dir;
  private static ScopedNode api;
  private static String shop;

  @BeforeAll
  static void start() throws Exception {
    api = new ScopedNode(dir);
    shop = api.key("shop --role client,operator --workflows shop_*");
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          worker | {"workflows":["a"]} | needs the role client, viewer or operator
          client | {"task_types":["a"]} | needs the role worker
          viewer | {"tables":["a"]} | needs the role data
          data | {"rate":"1/1s"} | needs the role client
          client,admin | {"rate":"1/1s"} | can create keys without one
          client,author | {"workflows":["a"]} | author or approver
          data,viewer | {"tables":["a"]} | rows of all tables
          client | {"workflows":[]} | 1 to 32 names
          client | {"workflows":["*"]} | must be a name
          client | {"workflows":["a*b"]} | must be a name
          client | {"workflow":["a"]} | unknown key
          client | {"rate":"0/1s"} | such as 100/1s
          client | {"rate":"5/2d"} | such as 100/1s
          """)
  void shouldRefuseScopesThatAreInvalidOrWouldNotHold(String roles, String scope, String reason)
      throws Exception {
    JsonObject body =
        JsonObject.of(
            "client", "x", "roles", List.of(roles.split(",", -1)), "scope", new JsonObject(scope));

    expect(400, reason, api.post(api.admin, "/tokens", body.encode()));
  }

  @Test
  void shouldShowTheScopeAndOnlyItsOperations() throws Exception {
    // when
    String listed = api.run(0, api.admin, "token list").out();
    JsonArray operations = LocalNode.object(api.get(shop, "/identity")).getJsonArray("operations");

    // then
    assertTrue(listed.contains("shop_*"), listed);
    assertTrue(api.run(0, api.admin, "audit list").out().contains("(workflows shop_*)"));
    assertTrue(operations.contains("listInstances"));
    assertFalse(operations.contains("createWebhook"));
    expect(200, "shop_wait", api.get(shop, "/workflows/shop_wait"));
    for (String path :
        List.of("/rules", "/stored-messages", "/decisions", "/tables", "/workflows/bank_wait")) {
      expect(403, OUTSIDE, api.get(shop, path));
    }
    for (String path :
        List.of("/webhooks", "/messages?explain=true", "/workflows/bank_wait/move")) {
      expect(403, OUTSIDE, api.post(shop, path, "{}"));
    }
  }

  @Test
  void shouldOnlyCountTheEffectsOfChildWorkflows() throws Exception {
    // given
    String workflows =
        """
        workflow shop_order { defaults { auto_undo: false }  task hold: core.echo undo { task free: core.echo }  workflow pay: bank_pay }
        workflow bank_pay { defaults { auto_undo: false }  task debit: core.echo undo { task credit: core.echo } }
        """;
    api.run(0, api.admin, "apply -f " + Files.writeString(dir.resolve("order.distric"), workflows));
    String path = "/instances/" + api.start("shop_order") + "?wait=result";

    // when
    JsonObject all = LocalNode.object(api.get(api.admin, path)).getJsonObject("standing_effects");
    JsonObject own = LocalNode.object(api.get(shop, path)).getJsonObject("standing_effects");

    // then
    assertEquals("pay.debit", all.getJsonArray("listed").getJsonObject(1).getString("step"));
    assertEquals(1, own.getJsonArray("listed").size());
    assertEquals(1, own.getInteger("more"));
  }

  @Test
  void shouldPauseOnlyItsWorkflowsAndTheirInstances() throws Exception {
    // given
    String own = "/instances/" + api.start("shop_wait");
    String other = "/instances/" + api.start("bank_wait");

    // when, then
    for (String verb : List.of("/pause", "/resume")) {
      expect(200, "shop_wait", api.post(shop, own + verb, ""));
      expect(200, "shop_wait", api.post(shop, "/workflows/shop_wait" + verb, ""));
      expect(404, "no instance", api.post(shop, other + verb, ""));
      for (String path : List.of("/workflows/bank_wait", "/task-types/core.noop", "/schedules/s")) {
        expect(403, OUTSIDE, api.post(shop, path + verb, ""));
      }
    }
    expect(403, OUTSIDE, api.get(shop, "/pauses"));
  }

  @Test
  void shouldRefuseMessagesThatStartOrSignalOtherWorkflows() throws Exception {
    expect(202, "accepted", api.post(shop, "/messages", SHOP));
    expect(202, "unmatched", api.post(shop, "/messages", "{}"));
    expect(202, "accepted", api.post(shop, "/workflows/shop_wait/run", "{}"));
    expect(403, OUTSIDE, api.post(shop, "/workflows/bank_wait/run", "{}"));
    expect(403, OUTSIDE, api.post(shop, "/workflows/bank_wait/signals?business_key=k", "{}"));
    for (String kind : List.of("bank", "both", "tell", "end")) {
      expect(403, "workflow 'bank_", api.post(shop, "/messages", "{\"kind\":\"" + kind + "\"}"));
    }
    String batch = api.post(shop, "/messages", "[" + SHOP + "," + BANK + "]").body();
    assertTrue(batch.contains("\"accepted\"") && batch.contains(OUTSIDE), batch);
  }

  @Test
  void shouldHoldInALoginOfTheConsole() throws Exception {
    // given
    Tab tab = new Tab();
    expect(200, "shop", tab.logIn(api.node, shop));

    // then
    expect(200, "shop_*", tab.settled(api.node, "/api/v1/identity"));
    expect(403, OUTSIDE, tab.settled(api.node, "/api/v1/rules"));
    expect(403, OUTSIDE, tab.post(api.node, "/api/v1/messages", BANK));
    expect(
        404, "no instance", tab.settled(api.node, "/api/v1/instances/" + api.start("bank_wait")));
  }

  @Test
  void shouldHoldOverTcpGrpcAndWebSocketsWithTickets() throws Exception {
    try (FrameClient tcp = FrameClient.connect(api.node.node());
        GrpcClient grpc = new GrpcClient(api.node.node());
        HttpClient http = HttpClient.newHttpClient()) {
      // given
      tcp.send(1, FrameClient.HELLO, "x-api-key: " + shop, "");
      tcp.read();
      SocketAnswers answers = new SocketAnswers();
      WebSocket socket = open(http, "/api/v1/messages", answers);
      SendRequest bank = SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8(BANK)).build();

      // when
      socket.sendText(BANK, true).join();
      String overSocket = answers.next();
      socket.abort();
      var call =
          grpc.call(
              "distric.v1.Ingest",
              "Send",
              shop,
              MessageReceipt.getDefaultInstance(),
              List.of(bank));

      // then
      assertTrue(overSocket.contains(OUTSIDE), overSocket);
      assertEquals(GrpcStatus.PERMISSION_DENIED, call.end().status());
      assertEquals(403, tcp.message(BANK).status());
      assertEquals(202, tcp.message(SHOP).status());
    }
  }

  @Test
  void shouldStreamOnlyTheEventsOfItsWorkflows() throws Exception {
    try (GrpcClient grpc = new GrpcClient(api.node.node());
        HttpClient http = HttpClient.newHttpClient()) {
      // given
      SocketAnswers frames = new SocketAnswers();
      WebSocket socket = open(http, "/api/v1/stream", frames);
      socket.sendText("{\"op\":\"subscribe\",\"id\":\"s\"}", true).join();
      frames.next();
      var call =
          grpc.call(
              "distric.v1.Results",
              "Subscribe",
              shop,
              StreamEvent.getDefaultInstance(),
              List.of(SubscribeRequest.getDefaultInstance()));
      call.next();

      // when
      String other = api.start("bank_wait");
      String own = api.start("shop_wait");

      // then
      StringBuilder overSocket = new StringBuilder();
      while (overSocket.indexOf(own) < 0) {
        overSocket.append(frames.next());
      }
      socket.abort();
      StringBuilder overGrpc = new StringBuilder();
      while (overGrpc.indexOf(own) < 0) {
        overGrpc.append(call.next().getFrame());
      }
      assertEquals(-1, overSocket.indexOf(other), overSocket::toString);
      assertEquals(-1, overGrpc.indexOf(other), overGrpc::toString);
    }
  }

  @Test
  void shouldTreatInstancesOfOtherWorkflowsAsMissing() throws Exception {
    // given
    String own = api.start("shop_wait");
    String other = api.start("bank_wait");
    JsonObject instance = LocalNode.object(api.get(api.admin, "/instances/" + other));
    String task = instance.getJsonArray("tasks").getJsonObject(0).getString("task_instance_id");
    String cursor = Base64.getUrlEncoder().encodeToString((" " + other).getBytes(UTF_8));

    // when, then
    expect(404, other, api.get(shop, "/instances/" + other));
    expect(404, other, api.get(shop, "/instances/" + other + "/graph"));
    expect(404, task, api.get(shop, "/tasks/" + task));
    for (String action : List.of("signals", "retry", "move", "cancel")) {
      expect(404, other, api.post(shop, "/instances/" + other + "/" + action, "{\"name\":\"go\"}"));
    }
    expect(404, other, api.post(shop, "/instances/" + other + "/move?dry_run=true", ""));
    expect(404, other, api.post(shop, "/instances/" + other + "/retry/dry-run", ""));
    expect(404, other, api.post(shop, "/instances/" + other + "/repair", "{\"skip\":\"a\"}"));
    expect(404, other, api.post(shop, "/instances/" + other + "/restart", "{\"input\":{}}"));
    for (String list : List.of("/instances", "/tasks", "/tasks?cursor=" + cursor)) {
      HttpResponse<String> page = api.get(shop, list);
      expect(200, own, page);
      assertFalse(page.body().contains(other), page::body);
    }
    expect(200, "\"instances\":[]", api.get(shop, "/instances?workflow=bank_wait"));
    assertFalse(api.get(shop, "/instance-counts").body().contains("bank"));
    expect(200, own, api.post(shop, "/instances/" + own + "/signals", "{\"name\":\"go\"}"));
    expect(200, own, api.post(shop, "/instances/" + own + "/cancel", ""));
  }

  @Test
  void shouldContinueAListAfterInstancesOfOtherWorkflows() throws Exception {
    // given
    String older = api.start("shop_wait");
    api.start("bank_wait");
    String newer = api.start("shop_wait");

    // when
    HttpResponse<String> first = api.get(shop, "/instances?limit=1");
    String next = LocalNode.object(first).getString("next");

    // then
    expect(200, newer, first);
    expect(200, older, api.get(shop, "/instances?limit=1&cursor=" + next));
  }

  @Test
  void shouldListAndChangeOnlyItsDeadLetters() throws Exception {
    // given
    String own = api.start("shop_fail");
    String other = api.start("bank_fail");
    LocalCluster.await(
        "the failures",
        () -> api.status(own).equals("failed") && api.status(other).equals("failed"));
    String both = JsonObject.of("instances", List.of(other, own)).encode();

    // when, then
    for (String list : List.of("/dead-letters", "/dead-letters/instances")) {
      HttpResponse<String> page = api.get(shop, list);
      expect(200, own, page);
      assertFalse(page.body().contains("bank"), page::body);
    }
    expect(200, "\"done\"", api.post(shop, "/dead-letters/discard", both));
    expect(200, "no dead letter with the id " + other, api.post(shop, "/dead-letters/retry", both));
    expect(200, other, api.get(api.admin, "/dead-letters/instances"));
  }

  @Test
  void shouldLimitTheRoleDataToItsTables() throws Exception {
    // given
    String key = api.key("cards --role data --tables blocked");
    LocalCluster.await(
        "the tables", () -> api.get(key, "/tables/blocked/rows").statusCode() == 200);

    // when
    HttpResponse<String> tables = api.get(key, "/tables");

    // then
    expect(200, "blocked", tables);
    assertFalse(tables.body().contains("salaries"), tables::body);
    expect(403, OUTSIDE, api.get(key, "/tables/salaries/rows"));
    expect(403, OUTSIDE, api.post(key, "/tables/salaries/loads/1", "{}"));
  }

  @Test
  void shouldCountAllMessagesAndSignalsForTheRate() throws Exception {
    // given
    String key = api.key("slow --role client --rate 4/24h");
    String signals = "/instances/" + api.start("shop_wait") + "/signals";

    // when, then
    expect(413, "at most 4", api.post(key, "/messages", "[{},{},{},{},{}]"));
    expect(202, "unmatched", api.post(key, "/messages", "[{},{}]"));
    expect(200, "shop_wait", api.post(key, signals, "{\"name\":\"go\"}"));
    expect(202, "unmatched", api.post(key, "/messages", "{}"));
    for (String path : List.of("/messages", "/workflows/shop_wait/run", signals)) {
      HttpResponse<String> refused = api.post(key, path, "{}");
      expect(429, "the rate of its key", refused);
      assertTrue(refused.headers().firstValue("Retry-After").isPresent());
    }
    try (FrameClient tcp = FrameClient.connect(api.node.node())) {
      tcp.send(1, FrameClient.HELLO, "x-api-key: " + key, "");
      tcp.read();
      assertEquals(429, tcp.message("{}").status());
    }
    expect(202, "unmatched", api.post(api.key("slow --role client"), "/messages", "{}"));
  }

  private static WebSocket open(HttpClient http, String path, SocketAnswers answers)
      throws Exception {
    String body = JsonObject.of("path", path).encode();
    String ticket = LocalNode.object(api.post(shop, "/tickets", body)).getString("ticket");
    URI uri = URI.create(api.node.node().url().replace("http", "ws") + path + "?ticket=" + ticket);
    return http.newWebSocketBuilder().buildAsync(uri, answers).join();
  }

  private static void expect(int status, String text, HttpResponse<String> answer) {
    assertEquals(status, answer.statusCode(), () -> answer.uri() + " " + answer.body());
    assertTrue(answer.body().contains(text), () -> answer.uri() + " " + answer.body());
  }
}
