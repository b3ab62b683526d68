package io.distric.qa.namespaces;

import static io.distric.qa.namespaces.SharedNode.body;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The secrets, folders, built-in tasks and metrics of namespaces on one node. */
final class OwnResourcesTest {

  @TempDir private static Path dir;
  private static SharedNode node;

  @BeforeAll
  static void start() throws Exception {
    write("secrets/token", "of-default");
    write("secrets/only", "only-default");
    write("secrets/pay/token", "of-pay");
    write("secrets/pay2/token", "of-pay2");
    write("settings/closed.yaml", "execute: {httpPrivateAllowed: false}");
    write("teams/early/a.distric", "rule early { when n == 1  emit \"seen\" }");
    node =
        SharedNode.start(
            dir,
            "secrets.dir",
            dir.resolve("secrets").toString(),
            "namespaces.configDir",
            dir.resolve("settings").toString(),
            "namespaces.catalogDir",
            dir.resolve("teams").toString());
    node.create("pay");
    node.create("pay2");
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  @Test
  void shouldSendTheSecretOfEachNamespace() throws Exception {
    // given
    List<String> received = new CopyOnWriteArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          received.add(exchange.getRequestHeaders().getFirst("X-Token"));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    node.create("closed");
    write("secrets/closed/token", "of-closed");
    try {
      // when
      for (String namespace : List.of("default", "pay", "pay2")) {
        assertEquals("completed", call(namespace, url, "token").getString("status"));
      }
      String ofNode = call("pay", url, "only").encode();
      String subfolder = call("default", url, "pay").encode();
      String closed = call("closed", url, "token").encode();

      // then
      assertEquals(List.of("of-default", "of-pay", "of-pay2"), received);
      assertTrue(ofNode.contains("create the file " + dir.resolve("secrets/pay/only")), ofNode);
      assertFalse(ofNode.contains("DISTRIC_SECRET_"), ofNode);
      assertTrue(subfolder.contains("the secret 'pay' is missing"), subfolder);
      assertTrue(closed.contains("httpPrivateAllowed"), closed);
    } finally {
      server.stop(0);
    }
  }

  private static JsonObject call(String namespace, String url, String secret) throws Exception {
    node.apply(
        namespace,
        """
        rule call { when kind == "call"  run call {} }
        workflow call {
          task get: http.get { url: "%s", headers: { "X-Token": secret("%s") } } with { retry: { attempts: 1 } }
        }
        """
            .formatted(url, secret));
    return node.result(namespace, "{\"kind\": \"call\"}");
  }

  @Test
  void shouldRunTheTasksOfCoordinatorsInTheirNamespace() throws Exception {
    // given
    for (String namespace : List.of("default", "pay", "pay2")) {
      node.apply(
          namespace,
          """
          table cards key card live
          rule first { when kind == "first"  run first {} }
          rule second { when kind == "second"  run second {} }
          workflow first { task send: message.send { message: { kind: "second" } } }
          workflow second { task put: table.put { table: "cards", key: "c1", row: { n: 1 } } }
          """);
    }

    // when
    JsonObject result = node.result("pay", "{\"kind\": \"first\"}");

    // then
    assertEquals("completed", result.getString("status"), result::encode);
    String row = "/tables/cards/rows/c1";
    LocalCluster.await("the row exists", () -> node.get("pay", row).statusCode() == 200);
    body(404, node.get("pay2", row));
    body(404, node.get("default", row));
  }

  @Test
  void shouldWatchAFolderForEachNamespace() throws Exception {
    // given
    node.create("early");
    node.create("late");
    body(200, node.get("early", "/rules/early"));

    // when
    write("teams/late/a.distric", "rule late { when n == 1  emit \"seen\" }");

    // then
    LocalCluster.await(
        "the rule is applied", () -> node.get("late", "/rules/late").statusCode() == 200);
    body(404, node.get("late", "/rules/early"));
    body(404, node.get("early", "/rules/late"));
    body(404, node.get("default", "/rules/late"));
  }

  @Test
  void shouldLabelTheMetricsOfANamespaceUntilItIsDeleted() throws Exception {
    // given
    node.create("short");
    node.apply("short", "rule hidden { when n == 1  emit \"seen\" }");
    String own = node.key("short", "viewer");
    String other = node.key("pay", "viewer");
    String ofDefault = node.key("default", "viewer");

    // when
    body(202, node.send("short", "{\"n\": 1}"));

    // then
    node.awaitMetric("distric_namespace_ready{namespace=\"short\"}", 1);
    node.awaitMetric("distric_messages_received_total{namespace=\"short\"}", 1);
    List<String> types =
        metrics(SharedNode.ADMIN).lines().filter(it -> it.startsWith("# TYPE")).toList();
    assertEquals(types.stream().distinct().toList(), types);
    assertTrue(metrics(SharedNode.ADMIN).contains("\"hidden\""));
    assertTrue(metrics(own).contains("\"hidden\""));
    assertFalse(metrics(own).contains("namespace=\""));
    assertFalse(metrics(other).contains("\"hidden\""));
    assertFalse(metrics(ofDefault).contains("namespace=\""));
    node.delete("short");
    assertFalse(metrics(SharedNode.ADMIN).contains("\"short\""));
  }

  private static String metrics(String key) throws Exception {
    var response = node.node().get("/metrics", "X-API-Key", key);
    assertEquals(200, response.statusCode(), response::body);
    return response.body();
  }

  private static void write(String path, String text) throws Exception {
    Path file = dir.resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
