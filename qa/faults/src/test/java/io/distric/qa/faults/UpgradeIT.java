package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.ProcessedOnce;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a cluster of an earlier release under load, with TLS and a namespace. One coordinator
 * returns to that release in between, and opens a namespace that the new release has created.
 */
@Tag("all")
final class UpgradeIT {

  private static final int MESSAGES_PER_SECOND = 25;
  private static final int CLIENTS = 4;
  private static final String JSON = "application/json";
  private static final ClusterShape SHAPE = new ClusterShape(3, 1, 0, false);

  /** The certificates switch TLS on. */
  private static final List<ClusterFault> FAULTS =
      List.of(ClusterFault.UPGRADE, ClusterFault.CERTIFICATES);

  private static final String RULES =
      """
      {"rules": [{"id": "all", "when": {"expr": "true"}, "actions": [{"workflow": "pay"}]}],
       "workflows": [{"id": "pay", "tasks": [{"id": "book", "task": "core.echo"}]}]}
      """;
  private static final String RULES_OF_NAMESPACE =
      """
      rule paid { when event_type == "go"  run pay }
      rule ordered { when event_type == "ordered"  run order }
      // intended: R378
      rule shipped { when event_type == "shipped"  signal order.shipped { n: 2 } with { key: "o1" } }
      workflow pay { task book: core.sleep { duration: 200ms } }
      workflow order {
        // intended: R378
        key "o1" // intended: R490
        task charge: core.echo { n: 40 }
        wait shipping: signal("shipped") after charge
        output { n: charge.result.n + shipping.result.n }
      }
      """;

  @TempDir private Path dir;

  /** The number of payments so far. */
  private int paid;

  @Test
  void shouldLoseNothingAndContinueWaitingInstances() throws Exception {
    assertNotNull(System.getProperty("distric.fault.jar"), "run scripts/check upgrade");
    try (ClusterProcesses cluster = ClusterProcesses.start(dir, RULES, SHAPE, FAULTS);
        ClusterLoad homeLoad = new ClusterLoad(cluster.urls());
        ClusterLoad shopLoad = new ClusterLoad(cluster.urls(), "shop")) {
      // given
      ClusterRequests home = new ClusterRequests(cluster, "default");
      home.post("namespaces", JSON, "{\"name\": \"shop\"}");
      ClusterRequests shop = new ClusterRequests(cluster, "shop");
      shop.post("catalog", "text/x-distric", RULES_OF_NAMESPACE);
      home.post("namespaces", JSON, "{\"name\": \"bank\"}");
      Payments payments = new Payments(new ClusterRequests(cluster, "bank"));
      payments.requests().post("catalog", "text/x-distric", Payments.RULES);
      payAtAll(payments);
      String order = "instances/" + send(shop, "ordered").getJsonArray("instances").getString(0);
      List<ClusterLoad> loads = List.of(homeLoad, shopLoad);
      loads.forEach(load -> load.start(MESSAGES_PER_SECOND, CLIENTS));
      awaitMore(loads);
      int released = level(home, "newest");

      // when
      for (int i = 0; i < cluster.size(); i++) {
        cluster.upgrade(i);
        cluster.awaitNamespaces(i);
        awaitMore(loads);
        payAtAll(payments);
      }
      home.post("namespaces", JSON, "{\"name\": \"late\"}");
      ClusterRequests late = new ClusterRequests(cluster, "late");
      late.post("catalog", "text/x-distric", RULES_OF_NAMESPACE);
      LocalCluster.await("the level of its cluster", () -> level(late, "used") == released);
      cluster.rollBack(0);
      cluster.awaitNamespaces(0);
      awaitMore(loads);
      payAtAll(payments);
      cluster.upgrade(0);
      cluster.awaitNamespaces(0);
      assertEquals(released, level(home, "used"));
      cluster.finishUpgrade();
      awaitMore(loads);

      // then
      LocalCluster.await("the newest level", () -> level(home, "used") == level(home, "newest"));
      LocalCluster.await("it follows", () -> level(late, "used") == level(home, "newest"));
      homeLoad.stop();
      shopLoad.stop();
      for (String url : cluster.urls()) {
        EventLog.readIn("default", url, new ProcessedOnce(homeLoad.receipts())::isLast);
        EventLog.readIn("shop", url, new ProcessedOnce(shopLoad.receipts())::isLast);
      }
      send(shop, "shipped");
      LocalCluster.await(order, () -> shop.get(order).getString("status").equals("completed"));
      assertEquals(JsonObject.of("n", 42), shop.get(order).getJsonObject("output"));
    }
  }

  /** Checks windows and results at each coordinator, and a repetition at the next one. */
  private void payAtAll(Payments payments) {
    for (int i = 0; i < SHAPE.coordinators(); i++) {
      String instance = payments.pay(i, ++paid);
      assertEquals(instance, payments.pay((i + 1) % SHAPE.coordinators(), paid));
      assertEquals(paid, payments.count(i));
    }
  }

  private static int level(ClusterRequests requests, String field) {
    return requests.get("cluster/status").getJsonObject("engine_level").getInteger(field);
  }

  private static JsonObject send(ClusterRequests requests, String type) {
    String message = JsonObject.of("message_id", type, "event_type", type).encode();
    return new JsonObject(requests.post("messages", JSON, message));
  }

  private static void awaitMore(List<ClusterLoad> loads) {
    for (ClusterLoad load : loads) {
      int wanted = load.receipts().size() + 3 * MESSAGES_PER_SECOND;
      LocalCluster.await(wanted + " receipts", () -> load.receipts().size() >= wanted);
    }
  }
}
