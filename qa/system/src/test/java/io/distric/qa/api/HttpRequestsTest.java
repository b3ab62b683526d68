package io.distric.qa.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.distric.verticle.stream.RawStream;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests requests in the forms that common HTTP clients send. */
final class HttpRequestsTest {

  private static final String CATALOG =
      """
      rules: [{id: greet, actions: [{workflow: greet}]}]
      workflows:
        - {id: greet, tasks: [{id: look, task: core.noop}]}
        - {id: order, tasks: [{id: paid, wait: {signal: paid}}, {id: sent, wait: {signal: shipped}}]}
      """;
  private static final String FORM = "application/x-www-form-urlencoded";

  @TempDir private static Path dir;
  private static LocalNode node;

  @BeforeAll
  static void start() throws Exception {
    node = LocalNode.start(dir, CATALOG);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {FORM, "text/plain; charset=UTF-8", "application/hal+json; charset=utf-8"})
  void shouldReadJsonWithAnyContentType(String type) throws Exception {
    // when
    HttpResponse<String> one =
        node.post("/api/v1/messages?wait=result", type, "{\"amount\": 5}".getBytes(UTF_8));
    HttpResponse<String> several =
        node.post("/api/v1/messages", type, "[{\"a\": 1}, {\"a\": 2}]".getBytes(UTF_8));

    // then
    assertEquals(200, one.statusCode(), one.body());
    assertEquals(1, LocalNode.object(one).getJsonArray("results").size());
    assertEquals(2, LocalNode.array(several).size());
  }

  @Test
  void shouldReadLinesThatCurlSendsAsAForm() throws Exception {
    // when
    HttpResponse<String> answer =
        node.post("/api/v1/messages", FORM, "{\"a\": 1}\n{\"a\": 2}\n".getBytes(UTF_8));

    // then
    assertEquals(2, LocalNode.lines(answer).size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"application/json", "application/x-ndjson"})
  void shouldSkipAByteOrderMark(String type) throws Exception {
    // when
    HttpResponse<String> answer =
        node.post("/api/v1/messages", type, "\uFEFF{\"a\": 1}".getBytes(UTF_8));

    // then
    assertEquals(202, answer.statusCode(), answer.body());
  }

  @Test
  void shouldSuggestACommandThatWorks() throws Exception {
    // when
    HttpResponse<String> answer = node.post("/api/v1/messages", FORM, "a=1".getBytes(UTF_8));

    // then
    assertEquals(415, answer.statusCode());
    assertTrue(answer.body().contains("curl -H 'Content-Type: application/json'"), answer.body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/health/live", "/health/ready", "/metrics", "/api/v1/rules", "/api/v1/instances"})
  void shouldAnswerHeadLikeGet(String path) throws Exception {
    // when
    HttpRequest head = HttpRequest.newBuilder(URI.create(node.node().url() + path)).HEAD().build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> answer = client.send(head, BodyHandlers.ofString());

      // then
      assertEquals(node.get(path).statusCode(), answer.statusCode());
      assertEquals("", answer.body());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/api/v1/messages, 1000000000, 413",
    "/api/v1/catalog, 10000000000, 413",
    "/api/v1/messages, 2, 100"
  })
  void shouldAnswerBeforeTheBodyIsSent(String path, String length, String status) throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.node().httpPort())) {
      // given
      socket.setSoTimeout(20_000);
      String head =
          "POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                  .formatted(path)
              + "Content-Length: %s\r\nExpect: 100-continue\r\n\r\n".formatted(length);

      // when
      socket.getOutputStream().write(head.getBytes(UTF_8));

      // then
      BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      assertTrue(in.readLine().startsWith("HTTP/1.1 " + status));
      if (status.equals("100")) {
        in.readLine();
        socket.getOutputStream().write("{}".getBytes(UTF_8));
        assertTrue(in.readLine().startsWith("HTTP/1.1 202"));
      } else {
        assertTrue(in.lines().anyMatch(line -> line.contains("bytes")), "ends after the answer");
      }
    }
  }

  @Test
  void shouldNotReplaceARuleWithIfNoneMatch() throws Exception {
    // when
    HttpResponse<String> answer =
        send("PUT", "/api/v1/rules/greet", "id: greet\nactions: [{emit: a}]", "If-None-Match", "*");

    // then
    assertEquals(412, answer.statusCode(), answer.body());
  }

  private static HttpResponse<String> send(
      String method, String path, String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node.node().url() + path))
            .method(method, BodyPublishers.ofString(body))
            .header("Content-Type", FORM);
    if (headers.length > 0) {
      request.headers(headers);
    }
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.build(), BodyHandlers.ofString());
    }
  }

  @Test
  void shouldNotCompressStreams() throws Exception {
    // when
    String offer = "Sec-WebSocket-Extensions: permessage-deflate, deflate-frame\r\n";
    try (RawStream stream = new RawStream(node.node().httpPort(), offer)) {

      // then
      assertTrue(stream.handshake().startsWith("HTTP/1.1 101"), stream.handshake());
      assertFalse(stream.handshake().contains("deflate"), stream.handshake());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /api/v1/catalog?dry-run=true&prune=true, dry_run",
    "POST, /api/v1/catalog?dryRun=true, dry_run",
    "PUT, /api/v1/rules/greet?dryrun=true, dry_run",
    "DELETE, /api/v1/rules/greet?dry-run, dry_run",
    "POST, /api/v1/messages?wiat=result, wait"
  })
  void shouldRefuseMisspeltParameters(String method, String path, String meant) throws Exception {
    // when
    HttpResponse<String> answer = send(method, path, "{\"id\": \"greet\", \"rules\": []}");

    // then
    assertEquals(400, answer.statusCode(), answer.body());
    assertTrue(answer.body().contains("did you mean " + meant + "?"), answer.body());
    assertEquals(200, node.get("/api/v1/rules/greet").statusCode());
  }

  @ParameterizedTest
  @CsvSource({
    "PUT, /api/v1/rules/other?_=123, 201, _",
    "POST, /api/v1/messages?business_key=o1, 202, business_key",
    "POST, /api/v1/workflows/greet/run?caf%C3%A9%25%2B=1, 202, café%+",
    "GET, /api/v1/instances?bussiness_key=o1, 200, bussiness_key"
  })
  void shouldWarnOfUnknownParameters(String method, String path, int status, String name)
      throws Exception {
    // when
    HttpResponse<String> answer =
        send(method, path, "{\"id\": \"other\", \"enabled\": false, \"actions\": []}");

    // then
    assertEquals(status, answer.statusCode(), answer.body());
    assertTrue(
        warning(answer).startsWith("unknown parameter '" + name + "' was ignored"), answer.body());
    assertTrue(answer.headers().firstValue("Distric-Warning").isPresent());
  }

  @ParameterizedTest
  @CsvSource({"Message-Time, 1768478400", "ce-specversion, 0.3"})
  void shouldAcceptMessagesWithHeadersInOtherFormats(String name, String value) throws Exception {
    // when
    HttpResponse<String> answer =
        node.post(
            "/api/v1/messages", FORM, "{}".getBytes(UTF_8), name, value, "Idempotency-Key", name);

    // then
    assertEquals(name, LocalNode.object(answer).getString("message_id"), answer.body());
    assertTrue(warning(answer).contains("'" + value + "'"), answer.body());
  }

  @Test
  void shouldSignalAnInstanceByTheBusinessKeyOfItsStart() throws Exception {
    // given
    String signals = "/api/v1/workflows/order/signals?business_key=o%2F3";
    String start = "workflow run order --business-key o/3 --url " + node.node().url();
    assertEquals(0, new Console().run(start));

    // when
    HttpResponse<String> known = send("POST", signals, "{\"name\": \"paid\"}");
    HttpResponse<String> misspelt = send("POST", signals, "{\"name\": \"shiped\"}");

    // then
    assertEquals("o/3", LocalNode.object(known).getString("business_key"), known.body());
    assertFalse(known.body().contains("warnings"), known.body());
    assertEquals(200, misspelt.statusCode(), misspelt.body());
    assertTrue(
        warning(misspelt).endsWith("signal 'shiped'; did you mean shipped?"), misspelt.body());
  }

  private static String warning(HttpResponse<String> answer) {
    return LocalNode.object(answer).getJsonArray("warnings").getString(0);
  }
}
