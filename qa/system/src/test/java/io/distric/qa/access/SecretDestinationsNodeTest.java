package io.distric.qa.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.FreePorts;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.LocalWorker;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where a remote worker sends secrets and requests. All servers are on loopback. */
final class SecretDestinationsNodeTest {
  private static final String CATALOG =
      """
      const BANKS = { first: "https://unused.test", second: "@bank" }
      message Passed match kind == "passed" { kind: string  bank: string }
      rule passed { on Passed  run tell { url: BANKS[bank] ?? "" } }
      workflow tell { input { url: string }  steps {
        task a: http.get { url: input.url, headers: { Authorization: secret("token") } } } }
      workflow listed { input { url: string }  steps {
        task a: http.get { url: input.url, headers: { Authorization: secret("listed") } } } }
      workflow fetch { input { url: string }  defaults { auto_retry: false }
        steps { task a: http.get { url: input.url } } }
      workflow mail { input { url: string }  steps { task a: smtp.send {
        server: input.url, from: "a@example.test", to: "b@example.test", subject: "s", text: "t" } } }
      workflow login { input { url: string }  steps { task a: smtp.send {
        server: input.url, from: "a@example.test", to: "b@example.test", subject: "s", text: "t",
        user: "shop", password: secret("token") } } }
      workflow moved { input { url: string }  steps { task a: http.get {
        url: "@bank/move", query: { to: input.url }, headers: { Authorization: secret("token") } } } }
      workflow pages { steps {
        task a: http.get { url: "@bank/page" }
        task b: http.get { url: a.result.links.next, headers: { Authorization: secret("token") } } } }
      workflow feed {
        steps {
          task a: http.get { url: secret("feed") }
          foreach all: n in [1] { task b: http.get { url: a.result.links.next } } }
        output { next: a.result.links.next } }
      connection bank { url "@bank"  auth basic("shop", secret("pin")) }
      workflow whole { steps {
        task a: http.get { connection: "bank", path: "/charge" }
        task b: http.post { url: "@bank/book", body: a.result.body } } }
      workflow looped { steps {
        foreach all: n in [1] { task a: http.get { connection: "bank", path: "/charge" } }
        task b: http.post { url: "@bank/book", body: all.result[0].a.body.ref } } }
      workflow shown { steps { task a: http.get { connection: "bank", path: "/charge" } }
        output { ref: a.result.body.ref } }
      workflow child { steps { task a: http.get { connection: "bank", path: "/charge" } }
        output { body: a.result.body } }
      workflow part { steps {
        task a: http.get { connection: "bank", path: "/charge" }
        task b: http.post { url: "@bank/book", body: { card: a.result.body.card } } } }
      """;

  private static final List<String> REQUESTS = new CopyOnWriteArrayList<>();
  private static final List<HttpServer> SERVERS = new ArrayList<>();
  private static final List<String> NAMES = List.of("bank", "other", "open");

  @TempDir private static Path dir;
  private static LocalNode node;
  private static LocalWorker worker;

  @BeforeAll
  static void start() throws Exception {
    for (String name : NAMES) {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      server.createContext("/", exchange -> answer(name, exchange));
      server.start();
      SERVERS.add(server);
    }
    Path secrets = Files.createDirectory(dir.resolve("secrets"));
    Files.writeString(secrets.resolve("token"), "t0ken");
    Files.writeString(secrets.resolve("listed"), "l1sted");
    Files.writeString(secrets.resolve("pin"), "4711");
    Files.writeString(secrets.resolve("feed"), urls("@bank/feed/a81c55e0d2f7"));
    String port = FreePorts.find(1).getFirst().toString();
    Files.writeString(
        Files.createDirectory(dir.resolve("catalog")).resolve("a.distric"), urls(CATALOG));
    node = LocalNode.start(dir, "rules: []", "execute.capacity", "0", "ports.grpc", port);
    worker =
        LocalWorker.start(
            "w1",
            "127.0.0.1:" + port,
            "secrets.dir",
            secrets.toString(),
            "secrets.hosts",
            urls("listed=@other").replace("http://", ""),
            "execute.privateHosts",
            urls("@open").replace("http://", ""));
  }

  @AfterAll
  static void stop() {
    worker.close();
    node.close();
    SERVERS.forEach(server -> server.stop(0));
  }

  @BeforeEach
  void forgetRequests() {
    REQUESTS.clear();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          tell   | @other/a  | add token=HOST to secrets.hosts   | ''
          tell   | @open/a   | add token=HOST to secrets.hosts   | ''
          tell   | @bank/a   | completed                         | bank /a t0ken
          listed | @other/a  | completed                         | other /a l1sted
          listed | @bank/a   | does not allow the secret         | ''
          fetch  | @other/a  | add it to execute.privateHosts    | ''
          fetch  | @bank/a   | add it to execute.privateHosts    | ''
          fetch  | @open/a   | completed                         | open /a
          moved  | @other/a  | add it to execute.privateHosts    | bank /move t0ken
          moved  | @open/a   | completed                         | bank /move t0ken, open /a
          moved  | @bank/a   | completed                         | bank /move t0ken, bank /a t0ken
          pages  | ''        | completed                         | bank /page, bank /page t0ken
          mail   | @other    | add it to execute.privateHosts    | ''
          login  | @open     | add token=HOST to secrets.hosts   | ''
          whole  | ''        | result.body contains one of its   | bank /charge Basic
          looped | ''        | result.body.ref contains one of   | bank /charge Basic
          shown  | ''        | result.body.ref contains one of   | bank /charge Basic
          child  | ''        | result.body contains one of its   | bank /charge Basic
          part   | ''        | completed | bank /charge Basic, bank /book {"card":"***1"}
          """)
  void shouldSendOnlyWhatIsWrittenOrListed(String workflow, String url, String end, String sent)
      throws Exception {
    // given
    String address = urls(url).replace("http", workflow.matches("mail|login") ? "smtp" : "http");

    // when
    JsonObject instance = run(workflow, address);

    // then
    boolean completed = instance.getString("status").equals("completed");
    assertTrue(
        end.equals("completed") ? completed : !completed && instance.encode().contains(end),
        instance::encode);
    assertEquals(sent, String.join(", ", REQUESTS));
  }

  @Test
  void shouldTrustAnAddressThatARulePassesOn() throws Exception {
    JsonObject instance = end(node.send("{\"kind\": \"passed\", \"bank\": \"second\"}"));

    assertEquals("completed", instance.getString("status"), instance::encode);
    assertEquals(List.of("bank / t0ken"), REQUESTS);
  }

  @Test
  void shouldOpenASealedLinkOnlyInItsInstance() throws Exception {
    // given
    String link = run("feed", "").getJsonObject("output").getString("next");

    // when
    JsonObject other = run("fetch", link);

    // then
    assertTrue(other.encode().contains("this is another instance"), other::encode);
    assertEquals(List.of("bank /feed/a81c55e0d2f7", "bank /feed/a81c55e0d2f7"), REQUESTS);
  }

  private static JsonObject run(String workflow, String url) throws Exception {
    JsonObject input = url.isEmpty() ? JsonObject.of() : JsonObject.of("url", url);
    String path = "/api/v1/workflows/" + workflow + "/run";
    return end(node.post(path, "application/json", input.encode().getBytes(UTF_8)));
  }

  private static JsonObject end(HttpResponse<String> started) {
    assertTrue(started.statusCode() < 300, started::body);
    String id = LocalNode.object(started).getJsonArray("instances").getString(0);
    LocalCluster.await(
        "the end",
        () -> node.instance(id).getString("status", "").matches("completed|failed|compensated"));
    return node.instance(id);
  }

  private static String urls(String text) {
    String result = text;
    for (int i = 0; i < NAMES.size(); i++) {
      int port = SERVERS.get(i).getAddress().getPort();
      result = result.replace("@" + NAMES.get(i), "http://127.0.0.1:" + port);
    }
    return result;
  }

  private static void answer(String server, HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String login = exchange.getRequestHeaders().getFirst("Authorization");
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String rest = login == null ? body : login.replaceFirst(" .*", "");
      REQUESTS.add(String.join(" ", server, path, rest).strip());
      boolean moves = path.equals("/move");
      if (moves) {
        String target = exchange.getRequestURI().getQuery().substring("to=".length());
        exchange.getResponseHeaders().add("Location", target);
      }
      exchange.getResponseHeaders().add("Link", "<?page=2>; rel=next");
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      byte[] answer = "{\"ref\": \"ch-947110\", \"card\": \"***1\"}".getBytes(UTF_8);
      exchange.sendResponseHeaders(moves ? 307 : 200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }
}
