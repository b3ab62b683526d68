package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import io.distric.grpc.v1.CoordinatorMessage;
import io.distric.grpc.v1.Hello;
import io.distric.grpc.v1.SendRequest;
import io.distric.grpc.v1.SendResponse;
import io.distric.grpc.v1.WorkerMessage;
import io.distric.qa.fixtures.AnswerSchemas;
import io.distric.qa.fixtures.EventPage;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.SocketAnswers;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.common.GrpcStatus;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients with access keys of different roles use a node. */
final class AccessTest {

  private static final String CATALOG =
      """
      rules:
        - {id: rest, when: {expr: kind == "rest"}, actions: [{workflow: rest}]}
      workflows:
        - {id: rest, tasks: [{id: rest, task: core.sleep, params: {duration: 1h}}]}
      """;

  private static final WorkerMessage HELLO =
      WorkerMessage.newBuilder()
          .setHello(Hello.newBuilder().setProtocol(1).setWorker("shop-2").setBoot("1"))
          .build();

  @TempDir private static Path dir;
  private static LocalNode node;
  private static String first;

  @BeforeAll
  static void start() throws Exception {
    node =
        LocalNode.start(
            dir,
            CATALOG,
            "http.insecure",
            "false",
            "http.idleTimeout",
            "9s",
            "ingest.priorities",
            "bulk=0",
            "coordinate.openInstancesMax",
            "100");
    first = node.node().key().orElseThrow();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldRefuseClientsOfLowPriorityWhenMuchOfALimitIsUsed() throws Exception {
    // given: a tenth of the instances that can be open
    String orders = run(0, "token create orders --role client").strip();
    String bulk = run(0, "token create bulk --role client").strip();
    for (int i = 0; i < 10; i++) {
      assertEquals(202, send(orders).statusCode());
    }

    // when
    HttpResponse<String> refused = send(bulk);
    HttpResponse<String> accepted = send(orders);

    // then
    assertEquals(429, refused.statusCode(), refused.body());
    assertEquals("1", refused.headers().firstValue("Retry-After").orElse(""));
    assertTrue(refused.body().contains("ingest.priorities"), refused.body());
    assertEquals(202, accepted.statusCode(), accepted.body());
  }

  @Test
  void shouldGiveClientsOnlyTheirRoles() throws Exception {
    // given
    String sender = run(0, "token create orders --role client --days 30").strip();
    String operator = run(0, "token create ops --role operator").strip();

    // when
    HttpResponse<String> sent = send(sender);
    String instance = LocalNode.object(sent).getJsonArray("instances").getString(0);
    HttpResponse<String> signalled =
        node.post(
            "/api/v1/instances/" + instance + "/signals",
            "application/json",
            "{\"name\":\"go\"}".getBytes(StandardCharsets.UTF_8),
            "X-API-Key",
            sender);
    HttpResponse<String> refused = send(operator);
    HttpResponse<String> unread = node.get("/api/v1/instances", "X-API-Key", sender);
    HttpResponse<String> cancelled =
        node.post(
            "/api/v1/instances/" + instance + "/cancel?now=true",
            "text/plain",
            new byte[0],
            "X-API-Key",
            operator);
    HttpResponse<String> explained =
        node.post(
            "/api/v1/messages?explain=true",
            "application/json",
            "{}".getBytes(StandardCharsets.UTF_8),
            "X-API-Key",
            sender);
    HttpResponse<String> rules =
        node.post(
            "/api/v1/rules", "application/json", new byte[0], "Authorization", "Bearer " + sender);

    // then
    assertEquals(202, sent.statusCode(), sent.body());
    assertEquals(200, cancelled.statusCode(), cancelled.body());
    assertEquals(200, signalled.statusCode(), signalled.body());
    assertEquals(new JsonArray(), LocalNode.object(signalled).getJsonArray("tasks"));
    for (HttpResponse<String> answer : List.of(refused, unread, explained, rules)) {
      assertEquals(403, answer.statusCode(), answer.body());
      assertEquals("DC-5016", LocalNode.object(answer).getString("code"));
    }
    assertTrue(
        refused.body().contains("client 'ops' has the roles operator, but this request needs"),
        refused.body());
    assertTrue(run(0, "audit list").contains("cancel instance " + instance));
  }

  @Test
  void shouldRefuseRevokedKeys() throws Exception {
    // given
    String key = run(0, "token create billing --role client").strip();
    JsonObject listed =
        new JsonArray("[" + run(0, "token list -o json").strip().replace("\n", ",") + "]")
            .stream()
                .map(JsonObject.class::cast)
                .filter(token -> token.getString("client").equals("billing"))
                .findFirst()
                .orElseThrow();

    // when
    int before = send(key).statusCode();
    SocketAnswers answers = new SocketAnswers();
    WebSocket socket = open(key, answers);
    socket.sendText("{}", true).join();
    String answer = answers.next();
    run(0, "token revoke " + listed.getString("token_id"));
    int after = send(key).statusCode();

    // then
    assertEquals(202, before);
    assertEquals(401, after);
    assertEquals("unmatched", new JsonObject(answer).getString("status"));
    assertEquals(1008, answers.closed.get(60, TimeUnit.SECONDS));
    assertTrue(key.startsWith("dk_" + listed.getString("token_id")), key);
    assertEquals(null, listed.getString("key"));
    run(4, "token revoke " + listed.getString("token_id"));
  }

  @Test
  void shouldEndEventStreamsOfRevokedKeys() throws Exception {
    // given
    String key = run(0, "token create reports --role viewer").strip();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/stream"))
            .header("Accept", "text/event-stream")
            .header("X-API-Key", key)
            .build();
    HttpResponse<InputStream> events =
        HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream());

    // when
    run(0, "token revoke " + key.split("_", -1)[1]);

    // then
    assertEquals(200, events.statusCode());
    byte[] received =
        assertTimeoutPreemptively(Duration.ofSeconds(60), () -> events.body().readAllBytes());
    String text = new String(received, StandardCharsets.UTF_8);
    assertTrue(text.contains("the key has expired or was revoked"), text);
  }

  @Test
  void shouldEndAStreamOfMessagesAfterItsKeyWasRevoked() throws Exception {
    // given
    String key = run(0, "token create stream --role client").strip();
    SendRequest message =
        SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8("{}")).build();
    GrpcClient.Call<SendResponse> call = new GrpcClient.Call<>();
    try (GrpcClient client = new GrpcClient(node.node())) {
      GrpcClientRequest<SendRequest, SendResponse> stream =
          client
              .<SendRequest, SendResponse>open(
                  "distric.v1.Ingest", "SendStream", key, SendResponse.getDefaultInstance(), call)
              .await();
      stream.write(message).await();
      assertTrue(call.next().hasReceipt());

      // when
      run(0, "token revoke " + key.split("_", -1)[1]);
      stream.write(message).await();

      // then
      assertEquals("DC-5003", call.next().getError().getCode());
      assertEquals(GrpcStatus.UNAUTHENTICATED, call.end().status());
    }
  }

  @Test
  void shouldLetKeysOfWorkersOnlyRunTasks() throws Exception {
    // given
    String key = run(0, "token create shop --role worker").strip();
    String coordinator;
    try (GrpcClient client = new GrpcClient(node.node())) {
      coordinator = "127.0.0.1:" + client.port();
    }

    // when
    try (var _ = LocalWorker.start("shop-1", coordinator, "http.key", key)) {
      LocalCluster.await(
          "the worker is connected",
          () -> node.get("/api/v1/cluster/nodes", "X-API-Key", first).body().contains("shop-1"));
    }

    // then
    assertEquals(403, send(key).statusCode());
    for (String path : List.of("/api/v1/rules", "/api/v1/instances", "/api/v1/tokens")) {
      assertEquals(403, node.get(path, "X-API-Key", key).statusCode(), path);
    }
  }

  @Test
  void shouldGiveMetricsOnlyForAKeyAndNothingElseForThatOfPrometheus() throws Exception {
    // given
    String key = run(0, "token create prometheus --role metrics:read").strip();

    // when
    HttpResponse<String> without = node.get("/metrics");

    // then
    assertEquals(401, without.statusCode());
    assertTrue(without.body().contains("--role metrics:read"), without::body);
    assertTrue(node.get("/metrics", "X-API-Key", key).body().contains("\ndistric_"));
    assertEquals(403, send(key).statusCode());
    for (String path : List.of("/api/v1/rules", "/api/v1/instances", "/api/v1/tokens")) {
      assertEquals(403, node.get(path, "X-API-Key", key).statusCode(), path);
    }
  }

  @Test
  void shouldEndTheStreamOfAWorkerAfterItsKeyWasRevoked() throws Exception {
    // given
    String key = run(0, "token create shop --role worker").strip();
    String other = run(0, "token create shop --role client").strip();
    try (GrpcClient client = new GrpcClient(node.node())) {
      GrpcClient.Call<CoordinatorMessage> call = new GrpcClient.Call<>();
      connect(client, key, call);
      assertTrue(call.next().hasWelcome());

      // when
      run(0, "token revoke " + key.split("_", -1)[1]);
      GrpcClient.Call<CoordinatorMessage> refused = new GrpcClient.Call<>();
      connect(client, other, refused);

      // then
      assertEquals(GrpcStatus.UNAUTHENTICATED, call.end().status());
      assertEquals(GrpcStatus.PERMISSION_DENIED, refused.end().status());
    }
  }

  private static void connect(
      GrpcClient client, String key, GrpcClient.Call<CoordinatorMessage> call) {
    var _ =
        client
            .<WorkerMessage, CoordinatorMessage>open(
                "distric.v1.Workers", "Connect", key, CoordinatorMessage.getDefaultInstance(), call)
            .await()
            .write(HELLO);
  }

  @Test
  void shouldLetASecondPersonApproveChanges() throws Exception {
    // given
    String anna = run(0, "token create anna --role author").strip();
    String bob = run(0, "token create bob --role approver").strip();
    Path rules = Files.writeString(dir.resolve("new.yaml"), "rules: [{id: new, actions: []}]");
    run(0, "approval on");

    // when
    HttpResponse<String> approval = post("/api/v1/catalog/approval?required=true", first);
    Console author = as(3, anna, "apply -f " + rules);
    HttpResponse<String> waiting =
        node.post(
            "/api/v1/catalog", "application/yaml", Files.readAllBytes(rules), "X-API-Key", anna);
    HttpResponse<String> proposal = node.get("/api/v1/proposals/1", "X-API-Key", bob);
    String shown = as(0, bob, "proposal show 1").out();
    JsonObject event =
        EventPage.read(node, "type=proposal.created", "", it -> it.getString("subject").equals("1"))
            .getLast();
    as(6, anna, "proposal approve 1");
    as(6, first, "proposal approve 1");
    as(0, bob, "proposal approve 1 --comment fine");
    as(0, first, "emergency disable new --reason wrong");
    FileDescriptorSet types =
        FileDescriptorSet.newBuilder()
            .addFile(SendRequest.getDescriptor().getFile().toProto())
            .build();
    Path shop = Files.write(dir.resolve("shop.binpb"), types.toByteArray());
    Console pushed = as(3, anna, "schema push " + shop);
    String set = as(0, bob, "proposal show 2").out();
    String replay = "/api/v1/proposals/2/replay?since=2020-01-01T00:00:00Z";
    HttpResponse<String> replayed = post(replay, bob);
    assertDescribed(200, "post", "/api/v1/proposals/{id}/replay", replayed);
    assertTrue(replayed.body().contains("are not replayed: shop"), replayed.body());
    HttpResponse<String> rejected = post("/api/v1/proposals/2/reject", bob);
    assertEquals(409, post(replay, bob).statusCode());
    as(3, anna, "schema push " + shop);
    HttpResponse<String> withdrawn = post("/api/v1/proposals/3/withdraw", anna);
    String end = run(3, "approval off");
    as(0, bob, "proposal approve 4");

    // then
    assertDescribed(200, "post", "/api/v1/catalog/approval", approval);
    assertDescribed(202, "post", "/api/v1/catalog", waiting);
    assertDescribed(200, "get", "/api/v1/proposals/{id}", proposal);
    assertDescribed(200, "post", "/api/v1/proposals/{id}/reject", rejected);
    assertDescribed(200, "post", "/api/v1/proposals/{id}/withdraw", withdrawn);
    assertDescribed(
        200, "get", "/api/v1/proposals", node.get("/api/v1/proposals", "X-API-Key", bob));
    assertTrue(author.err().contains("'distric proposal approve 1'"), author.err());
    assertEquals("anna", event.getJsonObject("data").getString("who"));
    assertTrue(shown.contains("added    rule 'new'"), shown);
    assertTrue(pushed.err().contains("'distric proposal approve 2'"), pushed.err());
    assertTrue(set.contains("added    descriptor 'shop'"), set);
    assertTrue(end.contains("'distric proposal approve 4'"), end);
    assertEquals("One person can change the catalog alone.", run(0, "approval").strip());
    assertTrue(as(0, anna, "get rules new").out().contains("\"enabled\" : false"));
    assertTrue(
        run(0, "audit list").contains("approve proposal 1 by 'anna': create rule 'new' (fine)"));
  }

  @Test
  void shouldProveThatTheAuditLogIsComplete() {
    // given
    run(0, "token create reports --role viewer,client");
    String intact = run(0, "audit verify").strip();
    String hash = intact.substring(intact.lastIndexOf(' ') + 1);

    // when
    run(0, "token create reports --role viewer");

    // then
    assertTrue(intact.startsWith("Records 1 to "), intact);
    run(0, "audit verify --known " + hash);
    run(1, "audit verify --known " + hash.replace(hash.charAt(0), 'x'));
    assertTrue(run(0, "audit list").contains("for client 'reports' with the roles client, viewer"));
  }

  private static WebSocket open(String key, SocketAnswers answers) {
    URI uri = URI.create(node.node().url().replace("http", "ws") + "/api/v1/messages");
    return HttpClient.newHttpClient()
        .newWebSocketBuilder()
        .header("X-API-Key", key)
        .buildAsync(uri, answers)
        .join();
  }

  private static HttpResponse<String> send(String key) throws Exception {
    return node.post(
        "/api/v1/messages",
        "application/json",
        "{\"kind\":\"rest\"}".getBytes(StandardCharsets.UTF_8),
        "X-API-Key",
        key);
  }

  private static HttpResponse<String> post(String path, String key) throws Exception {
    return node.post(path, "", new byte[0], "X-API-Key", key);
  }

  private static void assertDescribed(
      int status, String method, String path, HttpResponse<String> answer) throws Exception {
    assertEquals(status, answer.statusCode(), answer.body());
    HttpResponse<String> openApi = node.get("/api/v1/openapi.json", "X-API-Key", first);
    AnswerSchemas schemas = new AnswerSchemas(LocalNode.object(openApi));
    assertEquals(List.of(), schemas.errors(method, path, answer), answer.body());
  }

  private static String run(int code, String command) {
    return as(code, first, command).out();
  }

  private static Console as(int code, String key, String command) {
    Console console = new Console();
    String line = command + " --url " + node.node().url() + " --key " + key;
    assertEquals(code, console.run(line), () -> console.out() + console.err());
    return console;
  }
}
