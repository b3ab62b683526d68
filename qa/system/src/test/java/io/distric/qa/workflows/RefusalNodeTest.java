package io.distric.qa.workflows;

import static io.distric.qa.fixtures.LocalCluster.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.client.Client;
import io.distric.qa.fixtures.LocalNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code on refusal} on a node, against an HTTP server that plays a bank. */
final class RefusalNodeTest {

  private static final String CATALOG =
      """
      workflows:
        - id: order
          steps:
            - id: hold
              task: http.post
              params: {url: BANK/hold}
              undo: {id: release, task: http.post, params: {url: BANK/release}}
            - commit: true
            - id: first
              task: http.post
              params: {url: BANK/first}
              retry: {attempts: 2, backoff: 0s}
              on_refusal:
                - id: second
                  task: http.post
                  params: {url: BANK/second}
                  on_refusal: [{id: declined, fail: declined}]
                - continue: true
      """;

  private final Queue<Integer> statusesOfCards = new ConcurrentLinkedQueue<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  @TempDir private Path dir;
  private HttpServer bank;

  @BeforeEach
  void open() throws IOException {
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext(
        "/",
        exchange -> {
          String name = exchange.getRequestURI().getPath().substring(1);
          requests.add(name);
          boolean isCard = name.equals("first") || name.equals("second");
          exchange.sendResponseHeaders(isCard ? statusesOfCards.remove() : 200, -1);
          exchange.close();
        });
    bank.start();
  }

  @AfterEach
  void close() {
    bank.stop(0);
  }

  @Test
  void shouldTryTheSecondCardOnlyAfterAnOperatorHasSettledADoubt() throws Exception {
    // given
    statusesOfCards.addAll(List.of(504, 402, 402, 200));
    String id;
    try (LocalNode node = node()) {
      id = failedOrder(node);
    }
    assertEquals(List.of("hold", "first", "first"), requests);

    try (LocalNode restarted = node()) {
      // when
      String preview = post(restarted, id + "/retry/dry-run");
      String answer = post(restarted, id + "/retry");
      var _ = post(restarted, id + "/retry?accept_effects=true");

      // then
      awaitStatus(restarted, id, "completed");
      assertTrue(preview.contains("\"kind\":\"refusal\""), preview);
      assertTrue(answer.contains("their 'on refusal' runs"), answer);
      assertEquals(List.of("hold", "first", "first", "first", "second"), requests);
    }
  }

  @Test
  void shouldWarnOfARetryBehindTwoRefusals() throws Exception {
    // given
    statusesOfCards.addAll(List.of(402, 422));
    try (LocalNode node = node()) {
      String id = failedOrder(node);

      // when
      String answer = post(node, id + "/retry");

      // then
      awaitStatus(node, id, "failed");
      assertTrue(answer.contains("use --from second"), answer);
      assertEquals(List.of("hold", "first", "second"), requests);
    }
  }

  private LocalNode node() throws Exception {
    String url = "http://127.0.0.1:" + bank.getAddress().getPort();
    return LocalNode.start(dir, CATALOG.replace("BANK", url), "execute.httpPrivateAllowed", "true");
  }

  private static String failedOrder(LocalNode node) {
    String id =
        Client.builder().url(node.node().url()).build().run("order", Map.of()).id().toString();
    awaitStatus(node, id, "failed");
    return id;
  }

  private static void awaitStatus(LocalNode node, String id, String status) {
    await("the status " + status, () -> node.instance(id).getString("status").equals(status));
  }

  private static String post(LocalNode node, String path) throws Exception {
    return node.post("/api/v1/instances/" + path, "application/json", "{}".getBytes(UTF_8)).body();
  }
}
