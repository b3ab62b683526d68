package io.distric.qa.faults;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.NodeProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a node that runs {@code on refusal}, {@code keep_going} and {@code other_input}. */
@Tag("all")
final class PayrollCrashIT {

  private static final String CATALOG =
      """
      message Due match type == "due" { month: string  people: list<string> }
      rule due { on Due  run payroll { month: month, people: people } }
      workflow payroll {
        input { month: string  people: list<string> }
        key input.month with { once: 60d, other_input: "fail" }
        steps {
          foreach each: person in input.people with { keep_going: 20 } {
            task pay: http.post { url: "BANK/pay", body: { to: person } } on refusal {
              task tell: http.post { url: "BANK/tell", body: { to: person } }
              continue
            }
          }
        }
      }
      """;

  private static final Set<String> REFUSED = Set.of("pay bob", "pay dan");
  private static final String LOCKED = "pay cid";

  /** The bank never answers the first of these requests. */
  private static final String HELD = "pay dan";

  private final HttpClient client = HttpClient.newHttpClient();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Set<String> keysOfHeld = ConcurrentHashMap.newKeySet();
  @TempDir private Path dir;
  private HttpServer bank;
  private NodeProcess node;

  @BeforeEach
  void open() throws IOException {
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext("/", this::answer);
    bank.start();
    Files.writeString(
        Files.createDirectory(dir.resolve("catalog")).resolve("payroll.distric"),
        CATALOG.replace("BANK", "http://127.0.0.1:" + bank.getAddress().getPort()));
    start();
  }

  @AfterEach
  void close() {
    node.close();
    bank.stop(0);
  }

  @Test
  void shouldKeepRefusalsFailedElementsAndOtherRequests() throws Exception {
    // given
    String payroll = send("ann", "bob", "cid", "dan", "eve");
    String kept = send("zoe");
    await("the bank has the request that it holds", () -> requests.contains(HELD));

    // when
    killAndStart();

    // then: the lost attempt may have paid dan, so the block does not run for dan
    String error = ended(payroll).getJsonObject("error").getString("message");
    assertTrue(
        error.contains("2 of 5 elements of 'each' failed: 2 (http_401), 3 (http_402)"), error);
    List<String> first = List.of("pay ann", "pay bob", "tell bob", LOCKED, HELD, HELD, "pay eve");
    assertEquals(first, requests);

    // when
    killAndStart();
    post("instances/" + payroll + "/retry?accept_effects=true", new JsonObject());

    // then
    assertEquals("completed", ended(payroll).getString("status"));
    assertEquals(kept, send("zoe"));
    assertEquals("input_differs", ended(kept).getJsonObject("error").getString("code"));
    String refusal = post("instances/" + kept + "/retry", new JsonObject()).encode();
    assertTrue(refusal.contains("its key was used with another input"), refusal);
    assertEquals(
        List.of(LOCKED, HELD, "tell dan"), requests.subList(first.size(), requests.size()));
    assertEquals(1, keysOfHeld.size(), keysOfHeld::toString);
  }

  private void answer(HttpExchange exchange) throws IOException {
    JsonObject body = new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    String request = exchange.getRequestURI().getPath().substring(1) + " " + body.getString("to");
    boolean isFirst = !requests.contains(request);
    requests.add(request);
    if (request.equals(HELD)) {
      keysOfHeld.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
      if (isFirst) {
        return;
      }
    }
    int otherwise = isFirst && request.equals(LOCKED) ? 401 : 200;
    exchange.sendResponseHeaders(REFUSED.contains(request) ? 402 : otherwise, -1);
    exchange.close();
  }

  private void start() throws IOException {
    node =
        NodeProcess.start(
            dir.resolve("data"),
            dir.resolve("catalog"),
            "--set",
            "execute.httpPrivateAllowed=true");
  }

  private void killAndStart() throws IOException, InterruptedException {
    node.kill();
    start();
  }

  /** Sends the payroll of one month, and returns the instance that its receipt names. */
  private String send(String... people) {
    JsonObject message = JsonObject.of("type", "due", "month", "may", "people", List.of(people));
    return post("messages", message).getJsonArray("instances").getString(0);
  }

  private JsonObject ended(String instance) {
    HttpRequest.Builder get = request("instances/" + instance);
    await("the end", () -> Set.of("completed", "failed").contains(call(get).getString("status")));
    return call(get);
  }

  private JsonObject post(String path, JsonObject body) {
    return call(request(path).POST(BodyPublishers.ofString(body.encode())));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(node.url() + "/api/v1/" + path))
        .header("Content-Type", "application/json")
        .timeout(Duration.ofMinutes(1));
  }

  private JsonObject call(HttpRequest.Builder request) {
    return new JsonObject(client.sendAsync(request.build(), BodyHandlers.ofString()).join().body());
  }
}
