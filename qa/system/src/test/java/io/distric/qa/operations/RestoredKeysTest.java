package io.distric.qa.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends the same messages to a node, and to a node that was restored from an earlier backup. */
final class RestoredKeysTest {

  private static final String CATALOG =
      """
      rules:
        - id: hide
          priority: 9
          when: cvv is present
          actions: [{remove: cvv}, {set: {at: {expr: now()}}}]
        - id: pay
          when: order is present
          actions: [{workflow: pay, params: {order: {ref: order}}}]
        - {id: relay, when: relay is present, actions: [{workflow: relay}]}
      workflows:
        - id: pay
          tasks:
            - id: charge
              task: http.post
              params: {url: "http://127.0.0.1:PORT/", body: {order: {ref: input.order}}}
        - id: relay
          tasks: [{id: send, task: message.send, params: {message: {order: relayed}}}]
      """;
  private static final String MESSAGES = "/api/v1/messages";
  private static final String ID = "Idempotency-Key";
  private static final int ORDERS = 9;

  /** The last idempotency key of each order. */
  private final Map<String, String> keys = new ConcurrentHashMap<>();

  @TempDir private Path dir;
  private HttpServer bank;

  @BeforeEach
  void startBank() throws IOException {
    bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    bank.createContext(
        "/",
        exchange -> {
          JsonObject body =
              new JsonObject(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          keys.put(body.getString("order"), exchange.getRequestHeaders().getFirst(ID));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    bank.start();
  }

  @AfterEach
  void stopBank() {
    bank.stop(0);
  }

  @Test
  void shouldRepeatTheKeysOfMessagesWithAnId() throws Exception {
    // given
    String catalog = CATALOG.replace("PORT", Integer.toString(bank.getAddress().getPort()));
    String backup = dir.resolve("one.backup").toString();
    Map<String, String> before;
    try (LocalNode node = LocalNode.start(dir, catalog)) {
      assertEquals(0, cli("backup", "create", backup, "--url", node.node().url()));
      before = sendAll(node, 1);
    }
    Path data = Files.createDirectories(dir.resolve("new")).resolve("data");
    assertEquals(0, cli("backup", "restore", backup, "--data", data.toString()));

    // when
    Map<String, String> after;
    try (LocalNode node = LocalNode.start(dir.resolve("new"), catalog).release()) {
      after = sendAll(node, 2);
    }

    // then
    assertEquals(ORDERS, Set.copyOf(before.values()).size());
    assertTrue(
        String.valueOf(before.get("field")).matches("[0-9a-z]{26}:charge"), before::toString);
    assertEquals(36, String.valueOf(before.get("generated")).length());
    assertNotEquals(before.remove("generated"), after.remove("generated"));
    assertNotEquals(before.remove("changed"), after.remove("changed"));
    assertEquals(before, after);
  }

  /** Returns the keys that the bank gets. Some parts of the messages depend on the turn. */
  private Map<String, String> sendAll(LocalNode node, int turn) throws Exception {
    keys.clear();
    post(node, MESSAGES, "{'message_id':'m1','order':'field'}");
    String time = "2026-01-0" + turn + "T00:00:00Z";
    post(node, MESSAGES, "{'order':'header'}", ID, "m2", "Message-Time", time);
    post(node, MESSAGES, "[{'order':'first'},{'order':'second'}]", ID, "m3");
    post(node, MESSAGES, "{'order':'removed','cvv':" + turn + "}", ID, "m4");
    post(node, MESSAGES, "{'order':'changed','amount':" + turn + "}", ID, "m5");
    post(node, MESSAGES, "{'relay':true}", ID, "m6");
    post(node, MESSAGES, "{'order':'generated'}");
    post(node, "/api/v1/workflows/pay/run", "{'order':'direct'}", ID, "m7");
    LocalCluster.await("all orders are paid", () -> keys.size() == ORDERS);
    return new HashMap<>(keys);
  }

  private static void post(LocalNode node, String path, String json, String... headers)
      throws Exception {
    byte[] body = json.replace('\'', '"').getBytes(UTF_8);
    HttpResponse<String> response = node.post(path, "application/json", body, headers);
    assertEquals(2, response.statusCode() / 100, response::body);
  }

  private static int cli(String... arguments) {
    return Main.run(arguments);
  }
}
