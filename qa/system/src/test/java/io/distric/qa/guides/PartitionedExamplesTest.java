package io.distric.qa.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same requests to the shop and the loans, on one partition and on four. */
final class PartitionedExamplesTest {

  private static final String ADMIN = "the-key-of-the-node-in-this-test-0123456789";
  private static final String SECRET = "whsec_of_the_checkout";
  private static final int CASES = 12;

  /** The requests that the bank and the other services have got. */
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @TempDir private Path dir;

  @Test
  void shouldGiveTheSameResultsWithUnchangedSenders() throws Exception {
    // given
    HttpServer services =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    services.createContext("/", this::answer);
    services.start();
    try {
      // when
      List<String> one = results(services, "1", "");
      List<String> four = results(services, "4", "order_id,data.id,loan");

      // then
      assertEquals(one, four);
      assertEquals(CASES, count(four, "order completed"), four::toString);
      assertEquals(CASES, count(four, "origination completed"), four::toString);
      assertEquals(CASES * 3 / 4, count(four, "servicing completed"), four::toString);
      assertEquals(CASES * 3 / 4, count(four, "/transfers"));
    } finally {
      services.stop(0);
    }
  }

  private List<String> results(HttpServer services, String partitions, String fields)
      throws Exception {
    Path home = install(dir.resolve(partitions), services.getAddress().getPort());
    requests.clear();
    try (LocalNode node =
        LocalNode.withTestClock(
            home,
            "rules: []",
            "coordinate.partitions",
            partitions,
            "coordinate.partitionBy",
            fields,
            "http.insecure",
            "false",
            "http.key",
            ADMIN,
            "secrets.dir",
            home.resolve("secrets").toString())) {
      String key =
          post(
                  node,
                  ADMIN,
                  "tokens",
                  "{'client':'office','roles':['client','finance','portal','bank']}")
              .getString("key");
      order(node, key);
      borrow(node, key);
      List<String> results = new ArrayList<>(requests);
      for (Object row : get(node, "instances?limit=1000").getJsonArray("instances")) {
        JsonObject it =
            get(node, "instances/" + ((JsonObject) row).getString("workflow_instance_id"));
        results.add(
            "%s %s %s %s"
                .formatted(
                    it.getString("workflow_id"),
                    it.getString("status"),
                    it.getString("business_key"),
                    it.getValue("output")));
      }
      return results.stream().sorted().toList();
    }
  }

  /** Each webhook comes twice, half of the parcels come first, and large orders get a review. */
  private static void order(LocalNode node, String key) throws Exception {
    for (int i = 0; i < CASES; i++) {
      String shipped = "{'type':'shipped','order_id':'%d','tracking':'T%d'}".formatted(i, i);
      if (i % 2 == 0) {
        post(node, key, "messages", shipped);
      }
      int amount = i % 3 == 0 ? 9000 : 80;
      assertFalse(checkout(node, i, amount).getBoolean("duplicate", false));
      assertTrue(checkout(node, i, amount).getBoolean("duplicate"));
      if (i % 3 == 0) {
        post(
            node,
            key,
            "messages",
            "{'type':'reviewed','order_id':'%d','ok':%b}".formatted(i, i > 0));
      }
      if (i % 2 == 1) {
        post(node, key, "messages", shipped);
      }
    }
  }

  /** Each application comes twice, and a quarter is withdrawn. The other loans are repaid late. */
  private static void borrow(LocalNode node, String key) throws Exception {
    for (int i = 0; i < 2 * CASES; i++) {
      post(
          node,
          key,
          "messages",
          ("{'type':'application','loan':'L%d','customer':'c','name':'n','email':'e','iban':'i',"
                  + "'amount':1200,'months':12,'income':3000}")
              .formatted(i / 2));
    }
    advance(node, "1h");
    for (int i = 0; i < CASES; i++) {
      post(
          node,
          key,
          "messages",
          "{'type':'%s','loan':'L%d'}".formatted(i % 4 == 0 ? "withdraw" : "documents", i));
    }
    advance(node, "40d");
    for (int i = 0; i < CASES; i++) {
      post(
          node,
          key,
          "messages",
          "{'type':'payment','loan':'L%d','amount':%d}".formatted(i, 1300 + i));
    }
    advance(node, "1h");
  }

  /** The database has no part in the choice of a partition, so its statements are only echoed. */
  private static Path install(Path home, int port) throws IOException {
    Path catalog = Files.createDirectories(home.resolve("catalog"));
    for (String name :
        List.of(
            "shop/catalog/shop.distric",
            "loans/catalog/intake.distric",
            "loans/catalog/origination.distric",
            "loans/catalog/servicing.distric",
            "loans/catalog/pricing.dmn")) {
      Path file = Path.of("../../examples", name);
      Files.writeString(
          catalog.resolve(file.getFileName()),
          Files.readString(file)
              .replaceAll("https://\\w+\\.example", "http://127.0.0.1:" + port)
              .replace("sql.transaction", "core.echo"));
    }
    Path secrets = Files.createDirectory(home.resolve("secrets"));
    for (String name : List.of("stripe_hook", "pay_token", "bureau_token", "bank_token")) {
      Files.writeString(secrets.resolve(name), SECRET);
    }
    return home;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(
          exchange.getRequestURI()
              + " "
              + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      byte[] body = json("{'score':720,'instalment':105}");
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private static JsonObject checkout(LocalNode node, int order, int amount) throws Exception {
    byte[] body =
        json(
            "{'id':'evt_%d','type':'checkout.completed','data':{'id':'%d','amount':%d}}"
                .formatted(order, order, amount));
    long time = Instant.now().getEpochSecond();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), mac.getAlgorithm()));
    mac.update((time + ".").getBytes(UTF_8));
    String signature = "t=" + time + ",v1=" + HexFormat.of().formatHex(mac.doFinal(body));
    return succeeded(
        node.post("/hooks/checkout", "application/json", body, "Stripe-Signature", signature));
  }

  private static void advance(LocalNode node, String time) throws Exception {
    post(node, ADMIN, "clock/advance?timeout=60s&by=" + time, "");
  }

  private static JsonObject post(LocalNode node, String key, String path, String body)
      throws Exception {
    return succeeded(
        node.post("/api/v1/" + path, "application/json", json(body), "X-API-Key", key));
  }

  private static JsonObject get(LocalNode node, String path) throws Exception {
    return succeeded(node.get("/api/v1/" + path, "X-API-Key", ADMIN));
  }

  private static JsonObject succeeded(HttpResponse<String> response) {
    assertEquals(2, response.statusCode() / 100, response::body);
    return LocalNode.object(response);
  }

  private static byte[] json(String text) {
    return text.replace('\'', '"').getBytes(UTF_8);
  }

  private static long count(List<String> results, String start) {
    return results.stream().filter(it -> it.startsWith(start)).count();
  }
}
