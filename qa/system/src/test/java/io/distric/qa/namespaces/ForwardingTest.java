package io.distric.qa.namespaces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.distric.access.Sha256;
import io.distric.grpc.v1.MessageReceipt;
import io.distric.grpc.v1.SendRequest;
import io.distric.qa.fixtures.FrameClient;
import io.distric.qa.fixtures.GrpcClient;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of a namespace at a coordinator that does not hold it. */
@Tag("all")
final class ForwardingTest {

  private static final String ADMIN = "dk_0123456789abcdef0123456789abcdef";
  private static final String MESSAGES = "/api/v1/messages";
  private static final String CATALOG =
      """
      {"endpoints": [{"name": "shop", "id": "id",
         "verify": "hmac_sha256(secret(\\"s\\"), header: \\"X-Sig\\", encoding: \\"base64\\")"},
         {"name": "alerts", "verify": "bearer(secret(\\"s\\"))", "each": "alerts"}],
       "rules": [{"id": "large", "when": {"expr": "amount > 100"}, "actions": [{"workflow": "pay"}]},
         {"id": "signed", "actions": [{"emit": "signed"}],
          "when": {"expr": "(from_endpoint(\\"shop\\") or from_endpoint(\\"alerts\\")) and amount < 0"}}],
       "workflows": [{"id": "pay", "tasks": [{"id": "book", "task": "core.echo"}]}]}
      """;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private static Path dir;
  private static LocalCluster cluster;
  private static LocalNode holder;
  private static LocalNode other;
  private static String key;

  @BeforeAll
  static void start() throws Exception {
    Path secrets = dir.resolve("secrets");
    Files.writeString(Files.createDirectories(secrets.resolve("pay")).resolve("s"), "shared");
    String[] settings = {
      "http.insecure", "false", "http.key", ADMIN, "secrets.dir", secrets.toString()
    };
    cluster = LocalCluster.start(dir, LocalNode.NO_MATCH, settings);
    holder = cluster.node(0);
    other = cluster.node(2);
    create("pay");
    String token = "{\"client\": \"team\", \"roles\": [\"admin\"]}";
    key = accepted(post("/api/v1/tokens", token, ADMIN, "Namespace", "pay")).getString("key");
    LocalCluster.await(
        "the key works", () -> post("/api/v1/catalog", CATALOG, key).statusCode() == 200);
  }

  @AfterAll
  static void stop() {
    CLIENT.shutdownNow();
    cluster.close();
  }

  @Test
  void shouldPassOnARequestAndItsResult() throws Exception {
    // when
    JsonObject answer = accepted(post(MESSAGES + "?wait=result", "{\"amount\": 200}", key));

    // then
    JsonObject result = answer.getJsonArray("results").getJsonObject(0);
    assertEquals("completed", result.getString("status"));
    String path = "/api/v1/instances/" + answer.getJsonArray("instances").getString(0);
    assertEquals(200, other.get(path, "X-API-Key", key).statusCode());
    assertEquals(200, holder.get(path, "X-API-Key", key).statusCode());
    assertEquals(404, other.get(path, "X-API-Key", ADMIN).statusCode());
  }

  @Test
  void shouldPassOnALongBodyOfUnknownLength() throws Exception {
    // given
    byte[] lines = ("{\"note\": \"" + "x".repeat(500) + "\"}\n").repeat(900).getBytes(UTF_8);
    HttpRequest request =
        request(MESSAGES, key)
            .header("Content-Type", "application/x-ndjson")
            .expectContinue(true)
            .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(lines)))
            .build();

    // when
    HttpResponse<String> response = CLIENT.send(request, BodyHandlers.ofString());

    // then
    assertEquals(202, response.statusCode(), response::body);
    assertEquals(900, LocalNode.lines(response).size());
  }

  @Test
  void shouldPassOnAnswersWithoutABody() throws Exception {
    // when
    HttpResponse<String> head =
        CLIENT.send(request("/api/v1/rules/large", key).HEAD().build(), BodyHandlers.ofString());

    // then
    assertEquals(200, head.statusCode());
    assertEquals("", head.body());
    assertEquals(404, other.get("/api/v1/rules/none", "X-API-Key", key).statusCode());
  }

  @Test
  void shouldPassOnAWebSocket() throws Exception {
    // given
    SocketAnswers answers = new SocketAnswers();
    URI uri = URI.create(other.node().url().replace("http", "ws") + MESSAGES);
    WebSocket socket =
        CLIENT.newWebSocketBuilder().header("X-API-Key", key).buildAsync(uri, answers).join();

    // when
    socket.sendText("{\"amount\": 300}", true).join();

    // then
    assertEquals("accepted", new JsonObject(answers.next()).getString("status"));
    socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
    assertEquals(WebSocket.NORMAL_CLOSURE, answers.closed.join());
  }

  @Test
  void shouldPassOnEventsAsTheyHappen() throws Exception {
    try (Stream<String> lines = events(key)) {
      // when
      JsonObject receipt = accepted(post(MESSAGES, "{\"amount\": 400}", key));

      // then
      String instance = receipt.getJsonArray("instances").getString(0);
      assertTrue(lines.anyMatch(line -> line.contains(instance)));
    }
  }

  @Test
  void shouldEndTheStreamsOfADeletedNamespace() throws Exception {
    // given
    create("gone");
    HttpRequest delete = request("/api/v1/namespaces/gone?confirm=gone", ADMIN).DELETE().build();
    try (Stream<String> lines = events(ADMIN, "Namespace", "gone")) {

      // when
      assertEquals(204, CLIENT.send(delete, BodyHandlers.ofString()).statusCode());

      // then: the stream ends
      assertFalse(lines.anyMatch(line -> line.contains("instance_id")));
    }
  }

  @Test
  void shouldPassOnTheSignedRequestOfAnEndpoint() throws Exception {
    // given
    String body = "{\"id\": \"e1\", \"amount\": 500}";
    String signature =
        Base64.getEncoder().encodeToString(Sha256.sign("shared".getBytes(UTF_8), body));

    // when
    HttpResponse<String> response = post("/hooks/pay/shop", body, "", "X-Sig", signature);

    // then
    assertEquals("accepted", accepted(response).getString("status"));
    assertEquals(404, post("/hooks/shop", body, "", "X-Sig", signature).statusCode());
    assertEquals(404, post("/hooks/pay2/shop", body, "", "X-Sig", signature).statusCode());
    String listed = other.get("/api/v1/endpoints", "X-API-Key", key).body();
    assertTrue(listed.contains("\"/hooks/pay/shop\""), listed);
  }

  @Test
  void shouldPassOnTheTokenOfAnEndpointAndItsChallenge() throws Exception {
    // given
    String path = "/hooks/pay/alerts";
    String body = "{\"alerts\": [{\"amount\": 1}, {\"amount\": 2}]}";

    // when
    HttpResponse<String> right = post(path, body, "", "Authorization", "Bearer shared");
    HttpResponse<String> wrong = post(path, body, "", "Authorization", "Bearer " + key);

    // then
    assertEquals(2, LocalNode.array(right).size(), right::body);
    assertEquals(
        List.of("Bearer realm=\"alerts\", error=\"invalid_token\""),
        wrong.headers().allValues("WWW-Authenticate"));
  }

  @Test
  void shouldWriteTheAddressOfTheClientToTheAuditLog() throws Exception {
    // given
    InetAddress from = InetAddress.ofLiteral("127.0.0.77");
    String request =
        """
        POST /api/v1/workflows/pay/resume HTTP/1.1\r
        Host: localhost\r
        X-API-Key: %s\r
        Content-Length: 0\r
        Connection: close\r
        \r
        """
            .formatted(key);

    // when
    try (Socket socket =
            new Socket(InetAddress.getLoopbackAddress(), other.node().httpPort(), from, 0);
        OutputStream out = socket.getOutputStream();
        InputStream in = socket.getInputStream()) {
      out.write(request.getBytes(UTF_8));
      String response = new String(in.readAllBytes(), UTF_8);
      assertTrue(response.contains("is not paused"), response);
    }

    // then
    String audit = other.get("/api/v1/audit", "X-API-Key", key).body();
    assertTrue(audit.contains("\"127.0.0.77\""), audit);
  }

  @Test
  void shouldRefuseAnAddressThatAClientClaims() throws Exception {
    // when
    HttpResponse<String> response =
        holder.get("/api/v1/rules", "X-API-Key", key, "Distric-Forwarded", "10.1.2.3 00");

    // then
    assertEquals(400, response.statusCode(), response::body);
  }

  @Test
  void shouldNotUseDefaultForARequestThatNamesAnotherNamespace() throws Exception {
    // when
    HttpResponse<String> misspelt = post("//api/v1/catalog", CATALOG, ADMIN, "Namespace", "pay");
    HttpResponse<String> probe = other.get("/health/ready", "Namespace", "pay");

    // then
    assertEquals(403, misspelt.statusCode(), misspelt::body);
    assertEquals(401, probe.statusCode(), probe::body);
  }

  @Test
  void shouldPassOnTheRefusalOfAWebSocket() {
    // given
    URI uri = URI.create(other.node().url().replace("http", "ws") + "/api/v1/none");
    WebSocket.Builder socket = CLIENT.newWebSocketBuilder().header("X-API-Key", key);

    // when
    Throwable refusal =
        assertThrows(
            CompletionException.class, () -> socket.buildAsync(uri, new SocketAnswers()).join());

    // then
    assertEquals(
        404, ((WebSocketHandshakeException) refusal.getCause()).getResponse().statusCode());
  }

  @Test
  void shouldTellTcpClientsWhereToGo() throws Exception {
    try (FrameClient far = FrameClient.connect(other.node());
        FrameClient near = FrameClient.connect(holder.node())) {
      // when
      far.send(1, FrameClient.HELLO, "x-api-key: " + key, "");
      near.send(1, FrameClient.HELLO, "x-api-key: " + key, "");

      // then
      String refusal = far.read().body();
      assertTrue(refusal.contains("127.0.0.1:" + FrameClient.port(holder.node())), refusal);
      assertEquals(200, near.read().status());
      assertEquals("accepted", near.message("{\"amount\": 600}").json().getString("status"));
    }
  }

  @Test
  void shouldTellGrpcClientsWhereToGo() throws Exception {
    try (GrpcClient far = new GrpcClient(other.node());
        GrpcClient near = new GrpcClient(holder.node())) {
      // when
      GrpcClient.End refusal = send(far).end();

      // then
      assertEquals(GrpcStatus.UNAVAILABLE, refusal.status());
      assertTrue(refusal.message().contains("127.0.0.1:" + near.port()), refusal::message);
      assertEquals(List.of("large"), send(near).next().getMatchedList());
    }
  }

  private static GrpcClient.Call<MessageReceipt> send(GrpcClient client) {
    SendRequest request =
        SendRequest.newBuilder().setPayload(ByteString.copyFromUtf8("{\"amount\": 700}")).build();
    return client.call(
        "distric.v1.Ingest", "Send", key, MessageReceipt.getDefaultInstance(), List.of(request));
  }

  private static void create(String name) {
    String body = "{\"name\": \"%s\", \"coordinators\": [\"n0\"]}".formatted(name);
    LocalCluster.await(
        "the namespace exists", () -> post("/api/v1/namespaces", body, ADMIN).statusCode() == 201);
  }

  private static Stream<String> events(String with, String... headers) throws Exception {
    HttpRequest request =
        request("/api/v1/stream", with, headers).header("Accept", "text/event-stream").build();
    HttpResponse<Stream<String>> response = CLIENT.send(request, BodyHandlers.ofLines());
    assertEquals(200, response.statusCode());
    return response.body();
  }

  private static HttpResponse<String> post(String path, String json, String with, String... headers)
      throws IOException, InterruptedException {
    return CLIENT.send(
        request(path, with, headers)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(json))
            .build(),
        BodyHandlers.ofString());
  }

  /** Returns a request to the coordinator that does not hold the namespace. */
  private static HttpRequest.Builder request(String path, String with, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(other.node().url() + path));
    if (!with.isEmpty()) {
      request.header("X-API-Key", with);
    }
    return headers.length == 0 ? request : request.headers(headers);
  }

  private static JsonObject accepted(HttpResponse<String> response) {
    assertEquals(2, response.statusCode() / 100, response::body);
    return LocalNode.object(response);
  }
}
