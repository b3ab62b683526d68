package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.NodeProcess;
import io.distric.qa.fixtures.PluginJar;
import io.distric.qa.fixtures.TraceCollector;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses a marker as secret in a node process, and searches everything that the node writes. */
@Tag("all")
final class SecretsIT {

  /** No encoding but Base64 changes this part of the marker. */
  private static final String CORE = "Wm7Kq2Zr9";

  private static final String MARKER = "m+/&=\"" + CORE + " <?#%>";
  private static final int ORDERS = Integer.getInteger("distric.orders", 5);

  private static final String CATALOG =
      """
      connection payments { url "SERVER/v1" auth bearer(secret("token")) }
      workflow order {
        foreach items: item in [1, 2] {
          task charge: http.post { connection: "payments", path: "/charges/${item}" }
            undo { task refund: http.post { connection: "payments", path: "/refunds" } }
        }
        wait shipping: signal("shipped") after items
        task lost: core.fail after shipping
        on failure { compensate }
      }
      workflow poll {
        task ask: http.get { connection: "payments", path: "/busy" }
          with { retry: { attempts: 10000, backoff: fixed(200ms), on: ["http_5xx"] } }
      }
      workflow leak {
        defaults { auto_retry: false }
        task fine: http.post { url: "SERVER/200/REQUEST }
        task broken: http.post { url: "SERVER/500/REQUEST } with { optional: true }
        task down: http.get { url: "http://127.0.0.1:CLOSED/${secret("marker")}" } with { optional: true }
        task echo: core.echo { text: input.text, value: "<${secret("marker")}>" }
        task plugin: acme.leak { value: secret("marker") } with { optional: true }
        output { broken: broken.error, text: echo.result.text }
      }
      """;

  private static final String REQUEST =
      """
      ${secret("marker")}/${input.text}?a=${secret("marker")}",
      query: { b: secret("marker") },
      headers: { "X-Key": "key ${secret("marker")}" },
      body: { list: [input.text, secret("marker")] }
      """;

  private static final String PLUGIN =
      """
      import io.distric.task.api.*;
      public final class Leak implements TaskPlugin {
        public String name() { return "acme.leak"; }
        public TaskOutcome execute(TaskContext context) throws Exception {
          String value = (String) context.input().get("value");
          System.out.println("printed " + value + " of length " + value.length());
          System.err.println("x".repeat(990) + value);
          Exception thrown = new Exception("outer " + value, new Exception("inner " + value));
          thrown.addSuppressed(new Exception(value));
          thrown.printStackTrace();
          throw thrown;
        }
      }
      """;

  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path dir;
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final List<String> answers = new ArrayList<>();
  private HttpServer server;
  @AutoClose private TraceCollector collector;

  @BeforeEach
  void prepare() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::echo);
    server.start();
    collector = TraceCollector.start();
    Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(dir.resolve("secrets/marker"), MARKER + "\n");
    Files.writeString(dir.resolve("secrets/token"), "old-" + CORE);
    Files.createDirectory(dir.resolve("catalog"));
    Files.writeString(
        dir.resolve("catalog/a.distric"),
        CATALOG
            .replace("REQUEST", REQUEST)
            .replace("SERVER", "http://127.0.0.1:" + server.getAddress().getPort())
            .replace("CLOSED", FreePorts.find(1).getFirst().toString()));
    PluginJar.write(dir, "Leak", PLUGIN);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void shouldRefundWithANewTokenAfterACrashAndWriteNoSecret() throws Exception {
    // given
    List<String> orders = new ArrayList<>();
    String poll;
    try (NodeProcess node = start(false)) {
      leak(node);
      for (int i = 0; i < ORDERS; i++) {
        orders.add(run(node, "order", "{}"));
      }
      for (String order : orders) {
        LocalCluster.await("the order waits", () -> isWaiting(node, order));
      }
      awaitSpans(1);
      // Its next attempt is due while the restarted node loads its catalog.
      poll = run(node, "poll", "{}");
      node.kill();
    }

    // when
    Files.writeString(dir.resolve("secrets/token"), "new-" + CORE);
    try (NodeProcess node = start(true)) {
      for (String order : orders) {
        call(node, "/instances/" + order + "/signals", "{\"name\":\"shipped\"}");
        awaitStatus(node, order, "compensated");
      }
      awaitStatus(node, poll, "completed");
      leak(node);
      awaitSpans(2);
      List.of("/instances", "/workflows/leak", "/secrets", "/dead-letters")
          .forEach(path -> call(node, path, null));
      String backup = dir.resolve("node.backup").toString();
      assertEquals(0, new Console().run("backup create " + backup + " --url " + node.url()));
      assertEquals(
          0, new Console().run("backup restore " + backup + " --data " + dir.resolve("restored")));
      assertEquals(0, node.terminate());
    }

    // then
    List<String> refunds = requests.stream().filter(it -> it.startsWith("/v1/refunds")).toList();
    assertEquals(2 * ORDERS, refunds.size());
    refunds.forEach(refund -> assertTrue(refund.contains("Bearer new-" + CORE), refund));
    String log = Files.readString(dir.resolve("data.log"));
    String printed = "printed *** of length " + MARKER.length();
    assertEquals(2, log.lines().filter(line -> line.contains(printed)).count(), log);
    assertTrue(log.contains("inner ***"), log);
    assertNoSecret("the answers", String.join("\n", answers));
    assertNoSecret("the spans", collector.spans().toString());
    assertNoSecretInFiles();
  }

  private NodeProcess start(boolean isolated) throws IOException {
    List<String> settings =
        List.of(
            "secrets.dir=" + dir.resolve("secrets"),
            "execute.pluginsDir=" + dir.resolve("plugins"),
            "execute.isolatedJars=" + isolated,
            "tracing.endpoint=" + collector.url(),
            "tracing.ratio=100%",
            "tracing.interval=100ms");
    return NodeProcess.start(
        dir.resolve("data"),
        dir.resolve("catalog"),
        settings.stream().flatMap(it -> Stream.of("--set", it)).toArray(String[]::new));
  }

  /** Runs the tasks that repeat the marker. The input looks like references. */
  private void leak(NodeProcess node) {
    String text = "secret(\"token\")***\uE000**";
    String id = run(node, "leak", new JsonObject().put("text", text).encode());
    JsonObject instance = awaitStatus(node, id, "completed");
    assertEquals(text, instance.getJsonObject("output").getString("text"));
    assertTrue(instance.encode().contains("\"value\":\"<***>\""), instance::encode);
    assertTrue(instance.encode().contains("answered 500: /500/***"), instance::encode);
    String sent = requests.stream().filter(it -> it.startsWith("/200")).toList().getLast();
    String query = URLEncoder.encode(MARKER, UTF_8).replace("+", "%20");
    assertTrue(sent.contains("?a=" + query + "&b=" + query + " "), sent);
    assertTrue(sent.contains(" /200/" + MARKER + "/" + text + " "), sent);
    assertTrue(sent.contains("key " + MARKER), sent);
    assertTrue(sent.endsWith(JsonObject.of("list", List.of(text, MARKER)).encode()), sent);
  }

  private void echo(HttpExchange exchange) throws IOException {
    try (exchange) {
      URI uri = exchange.getRequestURI();
      String request =
          String.join(
              " ",
              uri.toString(),
              uri.getPath(),
              exchange.getRequestHeaders().getFirst("Authorization"),
              exchange.getRequestHeaders().getFirst("X-Key"),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      requests.add(request);
      byte[] body =
          (request + Base64.getEncoder().encodeToString(request.getBytes(UTF_8))).getBytes(UTF_8);
      exchange.getResponseHeaders().add("Link", "<" + uri + ">; rel=self");
      exchange.sendResponseHeaders(
          request.startsWith("/500") || request.matches("/v1/busy.*old-.*") ? 500 : 200,
          body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private void awaitSpans(int leaks) {
    LocalCluster.await(
        "the spans",
        () ->
            collector.spans().stream().filter(it -> it.getName().equals("run acme.leak")).count()
                == leaks);
  }

  private String run(NodeProcess node, String workflow, String input) {
    return call(node, "/workflows/" + workflow + "/run", input)
        .getJsonArray("instances")
        .getString(0);
  }

  private boolean isWaiting(NodeProcess node, String order) {
    return call(node, "/instances/" + order, null).encode().contains("signal 'shipped'");
  }

  private JsonObject awaitStatus(NodeProcess node, String id, String status) {
    String path = "/instances/" + id;
    LocalCluster.await(status, () -> status.equals(call(node, path, null).getString("status")));
    return call(node, path, null);
  }

  /** Sends a GET request if there is no body. */
  private JsonObject call(NodeProcess node, String path, String body) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node.url() + "/api/v1" + path));
    if (body != null) {
      request
          .header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString(body));
    }
    HttpResponse<String> response =
        http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    assertTrue(response.statusCode() < 300, path + ": " + response.body());
    answers.add(response.body());
    return new JsonObject(response.body());
  }

  private void assertNoSecretInFiles() throws IOException {
    boolean results = false;
    try (Stream<Path> all = Files.walk(dir)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(dir.resolve("secrets"))) {
          String content = Files.readString(file, ISO_8859_1);
          assertNoSecret(file.toString(), content);
          results |= file.startsWith(dir.resolve("data")) && content.contains("<***>");
        }
      }
    }
    assertTrue(results, "the search cannot see the results in the data folder");
  }

  private static void assertNoSecret(String place, String text) {
    assertFalse(text.contains(CORE), place + " contains the secret");
    for (int offset = 0; offset < 3; offset++) {
      byte[] part = CORE.substring(offset, offset + 6).getBytes(UTF_8);
      assertFalse(
          text.contains(Base64.getEncoder().encodeToString(part)), place + " has it in Base64");
    }
  }
}
