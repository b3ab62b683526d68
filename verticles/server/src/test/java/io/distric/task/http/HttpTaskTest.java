package io.distric.task.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.command.Command;
import io.distric.command.Command.CompleteTask;
import io.distric.command.Command.FailTask;
import io.distric.config.ConfigLoader;
import io.distric.dsl.ast.TaskError;
import io.distric.task.run.TaskRegistry;
import io.distric.task.run.TaskRunner;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class HttpTaskTest {

  private final AtomicReference<String> seen = new AtomicReference<>("");
  private final CountDownLatch released = new CountDownLatch(1);
  private HttpServer server;
  private String url;
  private TaskRunner runner;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::answer);
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    runner = runner(Map.of("execute.resultBytesMax", "1000"));
  }

  @AfterEach
  void stop() {
    released.countDown();
    server.stop(0);
  }

  @Test
  void shouldGetJson() {
    // when
    String result =
        result("http.get", "{\"url\":\"" + url + "/json\",\"headers\":{\"X-A\":\"b\"}}");

    // then
    assertEquals("{\"status\":200,\"body\":{\"a\":[1]}}", result);
    assertEquals("GET key-1 b ", seen.get());
  }

  @Test
  void shouldPostJsonAndReadText() {
    // when
    String result = result("http.post", "{\"url\":\"" + url + "/text\",\"body\":{\"x\":1}}");

    // then
    assertEquals("{\"status\":200,\"body\":\"hello\"}", result);
    assertEquals("POST key-1 null application/json{\"x\":1}", seen.get());
  }

  @Test
  void shouldPostBytes() {
    // when
    result(
        "http.post",
        "{\"url\":\""
            + url
            + "/none\",\"headers\":{\"Content-Type\":\"image/png\"},\"bytes\":\"SGk=\"}");

    // then
    assertEquals("POST key-1 null image/pngHi", seen.get());
  }

  @Test
  void shouldSendOtherMethodsWithAndWithoutABody() {
    // when
    result("http.request", "{\"method\":\"put\",\"url\":\"" + url + "/none\",\"body\":{\"x\":1}}");
    String put = seen.get();
    result("http.request", "{\"method\":\"DELETE\",\"url\":\"" + url + "/none\"}");

    // then
    assertEquals("PUT key-1 null application/json{\"x\":1}", put);
    assertEquals("DELETE key-1 null ", seen.get());
  }

  @Test
  void shouldRejectAnUnknownMethod() {
    // when
    FailTask failed =
        failed("http.request", "{\"method\":\"REMOVE\",\"url\":\"" + url + "/none\"}");

    // then
    assertEquals("bad_input", failed.code());
    assertEquals(
        "method must be one of GET, HEAD, OPTIONS, POST, PUT, PATCH, DELETE, but is 'REMOVE'",
        failed.message());
  }

  @Test
  void shouldPostTheRestOfItsInputToAWebhook() {
    // when
    result("notify.webhook", "{\"url\":\"" + url + "/none\",\"who\":\"me\"}");

    // then
    assertEquals("POST key-1 null application/json{\"who\":\"me\"}", seen.get());
  }

  @Test
  void shouldDistinguishFailures() {
    // then
    assertEquals("http_5xx true", failure("/500"));
    assertEquals("http_4xx false", failure("/404"));
    assertEquals("http_4xx true", failure("/429"));
    assertEquals("too_large false", failure("/long"));
  }

  @Test
  void shouldReportHowLongTheServerAsksToWait() {
    // then
    assertEquals(7000, failed("/busy").retryAfterMillis());
    assertEquals(0, failed("/503").retryAfterMillis());
  }

  @Test
  void shouldReportTheExactStatusAndItsGroup() {
    // when
    FailTask report = failed("/503");

    // then
    assertEquals("http_5xx", report.code());
    assertEquals("http_503", report.exactCode());
  }

  @Test
  void shouldDistinguishABrokenConnectionFromARefusedOne() {
    // when
    FailTask broken = failed("/close");
    server.stop(0);
    FailTask refused = failed("/close");

    // then
    assertEquals("io_error", broken.code());
    assertTrue(TaskError.leavesEffectUnknown(broken.exactCode()), broken.exactCode());
    assertFalse(TaskError.leavesEffectUnknown(refused.exactCode()), refused.exactCode());
  }

  @Test
  void shouldStopAtTheDeadline() {
    // when
    Command report =
        runner.run(
            HttpTasks.of("http.get", "{\"url\":\"" + url + "/slow\"}", 1, Duration.ofMillis(100)));

    // then
    assertEquals("timeout", assertInstanceOf(FailTask.class, report).code());
  }

  @Test
  void shouldReportARefusedConnection() {
    // given
    server.stop(0);

    // when
    String failure = failure("/");

    // then
    assertEquals("connect_failed true", failure);
  }

  @Test
  void shouldRefuseInvalidUrls() {
    // when
    FailTask report =
        assertInstanceOf(
            FailTask.class, runner.run(HttpTasks.of("http.get", "{\"url\":\"file:///etc\"}")));
    FailTask missing =
        assertInstanceOf(FailTask.class, runner.run(HttpTasks.of("http.get", "{\"url\":null}")));

    // then
    assertEquals("bad_input", report.code());
    assertTrue(missing.message().contains("missing"), missing.message());
    assertEquals(1, plugin().validate(Map.of("url", "ftp://x")).size());
    assertEquals(List.of(), plugin().validate(Map.of("url", url)));
    assertEquals(List.of(), plugin().validate(Map.of()));
  }

  @Test
  void shouldNotConnectToPrivateAddressesIfTheyAreForbidden() {
    // given
    runner = runner(Map.of("execute.httpPrivateAllowed", "false"));

    // when
    String failure = failure("/json");

    // then
    assertEquals("forbidden false", failure);
    assertFalse(seen.get().startsWith("GET"));
  }

  @Test
  void shouldFollowRedirectsThatKeepTheRequest() {
    // when, then
    assertEquals(
        "{\"status\":200,\"body\":{\"a\":[1]}}", result("http.get", input("/redirect/302")));
    result("notify.webhook", "{\"url\":\"" + url + "/redirect/307\",\"who\":\"me\"}");
    assertEquals("POST key-1 null application/json{\"who\":\"me\"}", seen.get());
    result("notify.webhook", input("/redirect/303"));
    assertEquals("GET key-1 null ", seen.get());
  }

  @Test
  void shouldFailWhenARedirectWouldLoseThePostedBody() {
    // when
    FailTask report = failed("notify.webhook", input("/redirect/302"));

    // then
    assertEquals("http_3xx", report.code());
    assertFalse(report.retryable());
    assertTrue(report.message().contains("refers to /json"), report.message());
    assertEquals("http_3xx", failed("http.get", input("/redirect/loop")).code());
    assertEquals("http_3xx", failed("http.post", input("/304")).code());
  }

  @Test
  void shouldNotSendHeadersToAnotherHostAfterARedirect() {
    // given
    String elsewhere = url.replace("127.0.0.1", "localhost");
    String headers = ",\"headers\":{\"X-A\":\"secret\"}}";

    // when
    result("http.get", "{\"url\":\"" + url + "/redirect/to?" + url + "\"" + headers);
    String same = seen.get();
    result("http.get", "{\"url\":\"" + url + "/redirect/to?" + elsewhere + "\"" + headers);

    // then
    assertEquals("GET key-1 secret ", same);
    assertEquals("GET key-1 null ", seen.get());
  }

  @Test
  void shouldLeaveOutHeadersWithoutValue() {
    // when
    result("http.get", "{\"url\":\"" + url + "/json\",\"headers\":{\"X-A\":null}}");

    // then
    assertEquals("GET key-1 null ", seen.get());
  }

  @Test
  void shouldReadTextInItsAnnouncedCharset() {
    // then
    assertEquals("{\"status\":200,\"body\":\"Müller\"}", result("http.get", input("/latin")));
  }

  @Test
  void shouldReportTheReasonInTheResponse() {
    // then
    assertTrue(failed("http.get", input("/404")).message().endsWith("/404 answered 404: no"));
  }

  private String input(String path) {
    return "{\"url\":\"" + url + path + "\"}";
  }

  private FailTask failed(String type, String input) {
    return assertInstanceOf(FailTask.class, runner.run(HttpTasks.of(type, input)));
  }

  private static io.distric.task.api.TaskPlugin plugin() {
    return new HttpTask(HttpTask.Kind.GET, 1000, new HttpConnections(null, null));
  }

  private static TaskRunner runner(Map<String, String> config) {
    return HttpTasks.runner(TaskRegistry.load(ConfigLoader.with(config).execute()));
  }

  private String result(String type, String input) {
    Command report = runner.run(HttpTasks.of(type, input));
    String result = new String(assertInstanceOf(CompleteTask.class, report).result(), UTF_8);
    // The headers contain the date. HttpResponseTest checks them.
    return result.replaceFirst(",\"headers\":\\{[^}]*}", "");
  }

  private String failure(String path) {
    FailTask failed = failed(path);
    assertTrue(failed.message().contains("127.0.0.1"), failed.message());
    return failed.code() + " " + failed.retryable();
  }

  private FailTask failed(String path) {
    Command report = runner.run(HttpTasks.of("http.get", "{\"url\":\"" + url + path + "\"}"));
    return assertInstanceOf(FailTask.class, report);
  }

  private void answer(HttpExchange exchange) throws IOException {
    String type = exchange.getRequestHeaders().getFirst("Content-Type");
    seen.set(
        exchange.getRequestMethod()
            + " "
            + exchange.getRequestHeaders().getFirst("Idempotency-Key")
            + " "
            + exchange.getRequestHeaders().getFirst("X-A")
            + " "
            + (type == null ? "" : type)
            + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    switch (exchange.getRequestURI().getPath()) {
      case "/json" -> send(exchange, 200, "application/json", "{\"a\":[1]}");
      case "/text" -> send(exchange, 200, "text/plain", "hello");
      case "/close" -> exchange.close();
      case "/busy" -> {
        exchange.getResponseHeaders().add("Retry-After", "7");
        send(exchange, 429, "text/plain", "busy");
      }
      case "/none" -> send(exchange, 204, "text/plain", "");
      case "/latin" -> {
        exchange.getResponseHeaders().add("Content-Type", "text/plain; charset=ISO-8859-1");
        exchange.sendResponseHeaders(200, 6);
        exchange.getResponseBody().write("Müller".getBytes(ISO_8859_1));
        exchange.close();
      }
      case "/redirect/302", "/redirect/303", "/redirect/307" ->
          redirect(exchange, exchange.getRequestURI().getPath().substring(10), "/json");
      case "/redirect/loop" -> redirect(exchange, "302", "/redirect/loop");
      case "/redirect/to" ->
          redirect(exchange, "302", exchange.getRequestURI().getQuery() + "/json");
      case "/long" -> send(exchange, 200, "text/plain", "x".repeat(2000));
      case "/slow" -> {
        await();
        send(exchange, 200, "text/plain", "late");
      }
      default -> {
        int status = Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
        send(exchange, status, "text/plain", "no");
      }
    }
  }

  private static void redirect(HttpExchange exchange, String status, String location)
      throws IOException {
    exchange.getResponseHeaders().add("Location", location);
    exchange.sendResponseHeaders(Integer.parseInt(status), -1);
    exchange.close();
  }

  private void await() {
    try {
      released.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", type);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }
}
