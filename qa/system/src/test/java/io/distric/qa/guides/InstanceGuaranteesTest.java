package io.distric.qa.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows two guarantees of {@code docs/start/concepts.md} on a node. */
final class InstanceGuaranteesTest {

  @TempDir private Path dir;

  @Test
  void shouldSendTheSameIdempotencyKeyInAllAttemptsOfATask() throws Exception {
    // given: a provider that refuses the first two requests
    List<String> keys = new CopyOnWriteArrayList<>();
    HttpServer provider =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    provider.createContext(
        "/",
        exchange -> {
          keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          exchange.sendResponseHeaders(keys.size() <= 2 ? 503 : 201, -1);
          exchange.close();
        });
    provider.start();
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      apply(
          node,
          """
          rule placed { run order }
          workflow order {
            task charge: http.post { url: "http://127.0.0.1:%d/charges" }
              with { retry: { attempts: 3, backoff: fixed(10ms) } }
          }
          """
              .formatted(provider.getAddress().getPort()));

      // when
      node.result("{}");
      node.result("{}");

      // then
      assertEquals(4, keys.size());
      assertEquals(Collections.nCopies(3, keys.getFirst()), keys.subList(0, 3));
      assertNotEquals(keys.getFirst(), keys.getLast());
    } finally {
      provider.stop(0);
    }
  }

  @Test
  void shouldFinishAnInstanceWithTheVersionThatItBeganWith() throws Exception {
    // given
    String rules =
        """
        rule placed { when type == "placed"  run order { id: id } }
        rule shipped { when type == "shipped"  signal order.shipped with { key: id } }
        workflow order { key input.id  wait shipping: signal("shipped")  output { version: %d } } // intended: R490
        """;
    try (LocalNode node = LocalNode.start(dir, "rules: []")) {
      apply(node, rules.formatted(1));
      node.send("{\"type\": \"placed\", \"id\": \"old\"}");

      // when
      apply(node, rules.formatted(2));
      node.send("{\"type\": \"placed\", \"id\": \"new\"}");

      // then
      assertEquals(1, versionAfterShipment(node, "old"));
      assertEquals(2, versionAfterShipment(node, "new"));
    }
  }

  private static int versionAfterShipment(LocalNode node, String id) throws Exception {
    JsonObject result = node.result(JsonObject.of("type", "shipped", "id", id).encode());
    return result.getJsonObject("output").getInteger("version");
  }

  private static void apply(LocalNode node, String rules) throws Exception {
    HttpResponse<String> applied =
        node.post("/api/v1/catalog", "text/x-distric", rules.getBytes(UTF_8));
    assertEquals(200, applied.statusCode(), applied.body());
  }
}
