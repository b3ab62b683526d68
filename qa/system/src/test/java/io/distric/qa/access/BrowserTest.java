package io.distric.qa.access;

import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.SocketAnswers;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what browsers need to let a web page of another origin use a node. */
final class BrowserTest {

  private static final String PAGE = "https://app.example";
  private static final int STREAMS_MAX = 8;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir private static Path dir;
  private static LocalNode node;
  private static String key;

  @BeforeAll
  static void start() throws Exception {
    node =
        LocalNode.start(
            dir,
            "rules: [{id: seen, actions: [{emit: seen}]}]",
            "http.insecure",
            "false",
            "http.origins",
            "http://localhost:5173, " + PAGE,
            "ingest.ratePerSecond",
            "1",
            "ingest.rateBurst",
            "5",
            "stream.connectionsMax",
            String.valueOf(STREAMS_MAX));
    key = node.node().key().orElseThrow();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldPermitRequestsOfListedPages() throws Exception {
    // when
    HttpResponse<String> allowed = preflight(PAGE);
    HttpResponse<String> refused = preflight("https://evil.example");

    // then
    assertEquals(204, allowed.statusCode());
    assertEquals(PAGE, header(allowed, "Access-Control-Allow-Origin"));
    assertTrue(header(allowed, "Access-Control-Allow-Methods").contains("PUT"));
    assertEquals("authorization, if-match", header(allowed, "Access-Control-Allow-Headers"));
    assertEquals("", header(allowed, "Access-Control-Allow-Credentials"));
    assertEquals(401, refused.statusCode());
    assertEquals("", header(refused, "Access-Control-Allow-Origin"));
    assertEquals("origin", header(refused, "Vary"));
  }

  @Test
  void shouldLetPagesReadErrors() throws Exception {
    byte[] messages = "[{},{},{},{},{},{},{},{},{},{}]".getBytes(UTF_8);
    String sender = token("sender", "client");
    assertReadable(401, node.get("/api/v1/rules", "Origin", PAGE));
    assertReadable(401, post(messages, "Origin", PAGE));
    assertReadable(404, node.get("/api/v1/none", "Origin", PAGE, "X-API-Key", key));
    assertReadable(413, post(new byte[(4 << 20) + 1], "Origin", PAGE, "X-API-Key", key));

    // when
    HttpResponse<String> limited = post(messages, "Origin", PAGE, "X-API-Key", sender);
    while (limited.statusCode() == 202) {
      assertReadable(202, limited);
      limited = post(messages, "Origin", PAGE, "X-API-Key", sender);
    }

    // then
    assertReadable(429, limited);
    assertTrue(Integer.parseInt(header(limited, "Retry-After")) > 0);
    assertTrue(header(limited, "Access-Control-Expose-Headers").contains("Retry-After, RateLimit"));
  }

  @Test
  void shouldLetPagesReadThatTheNodeIsBusy() throws Exception {
    // given
    List<InputStream> streams = new ArrayList<>();
    HttpResponse<InputStream> stream = stream();
    while (stream.statusCode() == 200) {
      streams.add(stream.body());
      stream = stream();
    }

    // then
    assertReadable(503, stream);
    assertTrue(Integer.parseInt(header(stream, "Retry-After")) > 0);
    for (InputStream open : streams) {
      open.close();
    }
    LocalCluster.await(
        "all streams are closed",
        () -> node.get("/metrics", "X-API-Key", key).body().contains("\ndistric_streams_open 0"));
  }

  @Test
  void shouldShowOnlyTheEventsOfATicket() throws Exception {
    // given
    String ticket = ticket(key, "{\"path\":\"/api/v1/stream\",\"filter\":{\"message_id\":\"t2\"}}");
    for (String id : List.of("t1", "t2")) {
      String message = "{\"message_id\":\"" + id + "\"}";
      assertEquals(202, post(message.getBytes(UTF_8), "X-API-Key", key).statusCode());
    }

    // when
    String query = "/api/v1/stream?from=start&ticket=" + ticket;
    HttpResponse<InputStream> events = CLIENT.send(events(query), BodyHandlers.ofInputStream());
    HttpResponse<String> others = CLIENT.send(events(query + "&message_id=t1"), ofString());
    SocketAnswers frames = new SocketAnswers();
    WebSocket socket = open(query, frames);
    socket.sendText("{\"op\":\"subscribe\",\"id\":\"s\",\"from\":\"start\"}", true).join();

    // then
    assertReadable(200, events);
    try (BufferedReader lines = new BufferedReader(new InputStreamReader(events.body(), UTF_8))) {
      String first = lines.readLine();
      while (!first.contains("\"op\":\"event\"")) {
        first = lines.readLine();
      }
      assertTrue(first.contains("\"t2\""), first);
    }
    assertReadable(403, others);
    assertTrue(frames.next().contains("subscribed"));
    String event = frames.next();
    assertTrue(event.contains("\"t2\""), event);
    socket.abort();
  }

  @Test
  void shouldSendMessagesWithATicketUntilItsKeyIsRevoked() throws Exception {
    // given
    String sender = token("page", "client");
    String ticket = ticket(sender, "{\"path\":\"/api/v1/messages\"}");
    SocketAnswers answers = new SocketAnswers();
    WebSocket socket = open("/api/v1/messages?ticket=" + ticket, answers);

    // when
    socket.sendText("{\"message_id\":\"page\"}", true).join();
    String receipt = answers.next();
    HttpRequest revocation =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/tokens/" + id(sender)))
            .header("X-API-Key", key)
            .DELETE()
            .build();
    assertEquals(200, CLIENT.send(revocation, ofString()).statusCode());
    socket.sendText("{}", true).join();

    // then
    assertTrue(receipt.contains("\"accepted\""), receipt);
    assertEquals(1008, answers.closed.get(20, TimeUnit.SECONDS));
  }

  @Test
  void shouldGiveTicketsNoOtherRights() throws Exception {
    // given
    String sender = token("other", "client");
    String ticket = ticket(sender, "{\"path\":\"/api/v1/messages\"}");

    // then
    assertEquals(403, tickets(sender, "{\"path\":\"/api/v1/stream\"}").statusCode());
    assertEquals(400, tickets(sender, "{\"path\":\"/api/v1/rules\"}").statusCode());
    assertEquals(400, tickets(key, "{\"path\":\"/api/v1/backup\"}").statusCode());
    for (String path :
        List.of("/api/v1/stream", "/api/v1/rules", "/api/v1//messages", "/api/v1/backup")) {
      assertEquals(401, CLIENT.send(events(path + "?ticket=" + ticket), ofString()).statusCode());
    }
    assertEquals(401, node.post("/api/v1/messages?ticket=" + ticket, "", new byte[2]).statusCode());
  }

  private static String ticket(String key, String body) throws Exception {
    HttpResponse<String> response = tickets(key, body);
    assertEquals(200, response.statusCode(), response.body());
    return LocalNode.object(response).getString("ticket");
  }

  private static HttpResponse<String> tickets(String key, String body) throws Exception {
    return node.post("/api/v1/tickets", "text/plain", body.getBytes(UTF_8), "X-API-Key", key);
  }

  /** Creates an access key. */
  private static String token(String client, String role) throws Exception {
    String body = "{\"client\":\"%s\",\"roles\":[\"%s\"]}".formatted(client, role);
    return LocalNode.object(
            node.post("/api/v1/tokens", "text/plain", body.getBytes(UTF_8), "X-API-Key", key))
        .getString("key");
  }

  private static String id(String token) {
    return token.split("_", -1)[1];
  }

  private static HttpRequest events(String path) {
    return HttpRequest.newBuilder(URI.create(node.node().url() + path))
        .headers("Accept", "text/event-stream", "Origin", PAGE)
        .build();
  }

  private static WebSocket open(String path, SocketAnswers answers) {
    return CLIENT
        .newWebSocketBuilder()
        .header("Origin", PAGE)
        .buildAsync(URI.create(node.node().url().replace("http", "ws") + path), answers)
        .join();
  }

  private static HttpResponse<InputStream> stream() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/stream"))
            .headers("Accept", "text/event-stream", "Origin", PAGE, "X-API-Key", key)
            .build();
    return CLIENT.send(request, BodyHandlers.ofInputStream());
  }

  private static HttpResponse<String> preflight(String origin) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.node().url() + "/api/v1/rules/seen"))
            .method("OPTIONS", BodyPublishers.noBody())
            .header("Origin", origin)
            .header("Access-Control-Request-Method", "PUT")
            .header("Access-Control-Request-Headers", "authorization, if-match")
            .build();
    return CLIENT.send(request, ofString());
  }

  private static HttpResponse<String> post(byte[] body, String... headers) throws Exception {
    return node.post("/api/v1/messages", "application/json", body, headers);
  }

  private static void assertReadable(int status, HttpResponse<?> response) {
    assertEquals(status, response.statusCode(), () -> String.valueOf(response.body()));
    assertEquals(PAGE, header(response, "Access-Control-Allow-Origin"));
  }

  private static String header(HttpResponse<?> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }
}
