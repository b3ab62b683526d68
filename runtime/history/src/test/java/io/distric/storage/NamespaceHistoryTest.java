package io.distric.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.backup.RecoveredFolder;
import io.distric.config.ConfigLoader;
import io.distric.storage.contract.TestHistory;
import io.distric.storage.postgresql.PostgresServer;
import io.distric.verticle.launch.Node;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The history databases of the namespaces on a node. */
@Tag("all")
final class NamespaceHistoryTest {

  private static final String RULES =
      "rule all { when n > 0  run work {} }  workflow work { task echo: core.echo {} }";

  @TempDir private Path dir;
  private Node node;

  @AfterEach
  void stop() {
    if (node != null) {
      node.stop();
    }
  }

  @Test
  void shouldDeleteTheEmbeddedDatabaseOfANamespace() throws Exception {
    // given
    start(Map.of("history.store", "rocksdb"));
    Path pay = dir.resolve("data/namespaces").resolve(create("pay", 2));
    Path pay2 = dir.resolve("data/namespaces").resolve(create("pay2", 3));
    assertTrue(Files.exists(pay.resolve("history/db/CURRENT")));
    assertEquals(List.of(0, 2, 3), listed());

    // when
    send("default", "DELETE", "/namespaces/pay?confirm=pay", "");
    create("pay", 1);

    // then
    TestHistory.await(() -> Files.notExists(pay));
    assertTrue(Files.exists(pay2.resolve("history/db/CURRENT")));
    assertEquals(List.of(0, 1, 3), listed());
  }

  /** May download the server. */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void shouldDropOnlyTheTablesOfTheDeletedNamespace() throws Exception {
    try (PostgresServer server = PostgresServer.start("fsync=off");
        Connection database = connect(server)) {
      // given
      start(settings(server));
      String pay = prefix("pay", create("pay", 2));
      String pay2 = prefix("pay2", create("pay2", 3));
      TestHistory.await(() -> stored(database, pay) == 2 && stored(database, pay2) == 3);

      // when
      send("default", "DELETE", "/namespaces/pay?confirm=pay", "");
      String reused = prefix("pay", create("pay", 1));

      // then
      TestHistory.await(() -> relations(database, pay) == 0 && stored(database, reused) == 1);
      assertEquals(3, stored(database, pay2));
      assertEquals(List.of(0, 1, 3), listed());
    }
  }

  /** May download the server. */
  @Test
  @Timeout(value = 10, unit = TimeUnit.MINUTES)
  void shouldNameTheTablesFromBeforeARecoveryUntilTheyAreDropped() throws Exception {
    try (PostgresServer server = PostgresServer.start("fsync=off");
        Connection database = connect(server)) {
      // given
      start(settings(server));
      String old = prefix("pay", create("pay", 2));
      String other = prefix("pay2", create("pay2", 1));
      TestHistory.await(() -> stored(database, old) == 2 && stored(database, other) == 1);
      assertFalse(send("default", "GET", "/cluster/findings", "").contains("old data"));
      node.stop();
      RecoveredFolder.of(dir.resolve("data")).separate();
      start(settings(server));
      TestHistory.await(
          () -> relations(database, "distric_pay_") > relations(database, old) && answers("pay"));

      // when
      String started = send("pay", "POST", "/erasures", "{\"message\": \"m-1\"}");
      String action = "/bulk-actions/" + new JsonObject(started).getString("bulk_action_id");
      TestHistory.await(() -> send("pay", "GET", action, "").contains("purged"));

      // then
      String result = send("pay", "GET", action, "");
      assertTrue(result.contains("old_tables") && result.contains(old), result);
      assertFalse(result.contains(other), result);
      assertTrue(send("pay", "GET", "/cluster/findings", "").contains(old));
      assertEquals(2, stored(database, old));
      server.execute("drop table " + old + "instances");
      String findings = send("default", "GET", "/cluster/findings", "");
      assertTrue(findings.contains(other) && !findings.contains(old), findings);
    }
  }

  private boolean answers(String namespace) {
    try {
      return !send(namespace, "GET", "/instances", "").isEmpty();
    } catch (AssertionError _) {
      return false;
    }
  }

  private static Map<String, String> settings(PostgresServer server) {
    return Map.of(
        "history.store",
        "postgresql",
        "history.url",
        server.url(),
        "history.password",
        PostgresServer.PASSWORD);
  }

  private static Connection connect(PostgresServer server) throws IOException, SQLException {
    server.execute("select 1");
    return server.jdbc();
  }

  /** The beginning of the names of tables, as the manual describes it. */
  private static String prefix(String namespace, String id) {
    return "distric_%s_%s_".formatted(namespace, id.replace("-", "").substring(0, 12));
  }

  private static int stored(Connection database, String prefix) {
    String table = prefix + "instances";
    return relations(database, table) == 0 ? 0 : count(database, table);
  }

  private static int relations(Connection database, String prefix) {
    return count(database, "pg_class where starts_with(relname, '%s')".formatted(prefix));
  }

  private static int count(Connection database, String from) {
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery("select count(*) from " + from)) {
      assertTrue(rows.next());
      return rows.getInt(1);
    } catch (SQLException failed) {
      throw new AssertionError(failed);
    }
  }

  private void start(Map<String, String> history) throws IOException, InterruptedException {
    Map<String, String> config = new TreeMap<>(history);
    config.put("node.data", dir.resolve("data").toString());
    config.put("http.port", "0");
    config.put("replica.port", "0");
    config.put("ports.grpc", "0");
    config.put("http.insecure", "true");
    node = Node.start(ConfigLoader.with(config));
  }

  /** Creates a namespace with finished instances, and returns its id. */
  private String create(String name, int instances) {
    send("default", "POST", "/namespaces", JsonObject.of("name", name).encode());
    send(name, "POST", "/catalog", RULES);
    for (int n = 1; n <= instances; n++) {
      send(name, "POST", "/messages?wait=result", JsonObject.of("n", n).encode());
    }
    return new JsonObject(send(name, "GET", "/cluster/status", "")).getString("cluster_id");
  }

  /** The numbers of instances in default, pay and pay2. */
  private List<Integer> listed() {
    return List.of(listed("default"), listed("pay"), listed("pay2"));
  }

  private int listed(String namespace) {
    JsonObject page = new JsonObject(send(namespace, "GET", "/instances", ""));
    assertNull(page.getValue("missing"));
    return page.getJsonArray("instances").size();
  }

  /** Uses a new connection, because a namespace that closes ends those that have used it. */
  private String send(String namespace, String method, String path, String body) {
    String type = path.equals("/catalog") ? "text/x-distric" : "application/json";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.url() + "/api/v1" + path))
            .method(method, BodyPublishers.ofString(body))
            .headers("Content-Type", type, "Namespace", namespace)
            .build();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
      assertEquals(2, response.statusCode() / 100, response::body);
      return response.body();
    } catch (IOException | InterruptedException failed) {
      throw new AssertionError(failed);
    }
  }
}
