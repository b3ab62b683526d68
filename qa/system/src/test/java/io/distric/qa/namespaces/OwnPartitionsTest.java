package io.distric.qa.namespaces;

import static io.distric.qa.fixtures.LocalCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Namespaces with another number of partitions than their cluster. */
final class OwnPartitionsTest {

  private static final String NO_RULES = "rules: []";
  private static final int ORDERS = 12;
  private static final String RULES =
      """
      rule placed { when type == "placed"  run order { id: id } with { on_running: "skip" } }
      rule shipped { when type == "shipped"  signal order.shipped with { key: id } }
      workflow order { key input.id  wait shipping: signal("shipped") } // intended: R490
      """;

  @TempDir private Path dir;

  @Test
  void shouldKeepTheNumberInRestoresOfTheClusterAndOfTheNamespace() throws Exception {
    // given
    Path backup = dir.resolve("all.backup");
    try (LocalNode old = LocalNode.start(dir.resolve("old"), NO_RULES)) {
      createShop(old, "");
      run(old, 0, "backup create " + backup);
    }

    // when
    run(0, "backup restore %s --data %s".formatted(backup, dir.resolve("whole/data")));

    // then
    try (LocalNode whole = LocalNode.start(dir.resolve("whole"), NO_RULES)) {
      shipAll(whole.release("Namespace", "shop"));
      assertEquals(List.of(1L, 4L), List.of(logs(whole, "default"), logs(whole, "shop")));
    }
    try (LocalNode other =
        LocalNode.start(dir.resolve("other"), NO_RULES, "coordinate.partitions", "2")) {
      run(
          0,
          "backup restore %s --namespace shop --data %s"
              .formatted(backup, dir.resolve("other/data")));
      shipAll(other.release("Namespace", "shop"));
      run(other, 0, "namespace create plain");
      run(other, 0, "namespace create small --partitions 1");
      assertEquals(
          List.of("NAME PARTITIONS", "default 2", "plain 2", "shop 4", "small 1"),
          run(other, 0, "namespace list").lines().map(it -> it.replaceAll(" .* ", " ")).toList());
      assertEquals(List.of(2L, 1L), List.of(logs(other, "plain"), logs(other, "small")));
    }
  }

  @Test
  void shouldRefuseANumberBeyondTheLimit() throws Exception {
    try (LocalNode node = LocalNode.start(dir, NO_RULES)) {
      // when
      String none = run(node, -1, "namespace create shop --partitions 0");
      String many = run(node, -1, "namespace create shop --partitions 17");

      // then
      assertTrue(none.contains("from 1 to 16") && many.contains("from 1 to 16"), none + many);
      assertFalse(run(node, 0, "namespace list").contains("shop"));
      run(node, 0, "namespace create shop --partitions 1");
    }
  }

  @Test
  @Tag("all")
  void shouldMoveAllPartitionsAndSurviveTheLossOfACoordinator() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, NO_RULES)) {
      // given
      cluster.awaitNewestLevel();
      createShop(cluster.node(1), " --on n0");
      PlacedNamespace shop = new PlacedNamespace(cluster, "shop");

      // when
      run(cluster.node(1), 0, "namespace place shop --on n0,n1,n2");
      await("a spare coordinator", () -> shop.entry(1).getInteger("survives_failures") == 1);
      run(cluster.node(1), 0, "doctor");
      run(cluster.node(1), 0, "doctor --namespace shop");
      run(cluster.node(1), 0, "namespace create wide --partitions 3");
      cluster.stop(0);

      // then
      shipAll(cluster.node(2));
      assertEquals(4, logs(cluster.node(2), "shop"));
      assertEquals(3, logs(cluster.node(2), "wide"));
      assertEquals(4, shop.entry(2).getInteger("partitions"));
    }
  }

  private void createShop(LocalNode node, String options) throws Exception {
    run(node, 0, "namespace create shop --partitions 4 --partition-by id" + options);
    Path rules = Files.writeString(dir.resolve("shop.distric"), RULES);
    run(node, 0, "apply -f " + rules + " --namespace shop");
    for (int id = 0; id < ORDERS; id++) {
      send(node, "placed", id);
    }
  }

  private static void shipAll(LocalNode node) {
    for (int id = 0; id < ORDERS; id++) {
      send(node, "shipped", id);
    }
    await(
        "the end of all orders",
        () -> {
          var list = node.get("/api/v1/instances?status=completed", "Namespace", "shop");
          return list.statusCode() == 200
              && LocalNode.object(list).getJsonArray("instances").size() == ORDERS;
        });
  }

  private static void send(LocalNode node, String type, int id) {
    String message = JsonObject.of("message_id", type + id, "type", type, "id", id).encode();
    await(message, () -> node.send(message, "Namespace", "shop").statusCode() == 202);
  }

  /** Counts the logs of the partitions that really run. */
  private static long logs(LocalNode node, String namespace) throws Exception {
    return LocalNode.object(node.get("/api/v1/cluster/status", "Namespace", namespace))
        .getJsonArray("groups")
        .stream()
        .filter(log -> ((JsonObject) log).getString("id").startsWith("tasks-"))
        .count();
  }

  private static String run(LocalNode node, int code, String command) {
    return run(code, command + " --url " + node.node().url());
  }

  /** Runs a command, and returns its output. With {@code code} -1, any failure is expected. */
  private static String run(int code, String command) {
    Console console = new Console();
    int exit = console.run(command);
    assertTrue(code < 0 ? exit > 0 : exit == code, exit + ": " + console.out() + console.err());
    return console.out() + console.err();
  }
}
