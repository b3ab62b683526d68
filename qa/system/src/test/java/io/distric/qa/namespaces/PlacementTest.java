package io.distric.qa.namespaces;

import static io.distric.qa.namespaces.PlacedNamespace.assertRefused;
import static io.distric.qa.namespaces.PlacedNamespace.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalWorker;
import io.distric.qa.fixtures.ProcessedOnce;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves namespaces between coordinators while they work. */
final class PlacementTest {

  private static final String NODES = "/api/v1/cluster/nodes/";

  @TempDir private Path dir;
  private LocalCluster cluster;
  private PlacedNamespace fraud;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldMoveWithItsHistoryAndItsWorkersWhileMessagesFlow() throws Exception {
    // given: new members get snapshots, and the only worker knows only n0
    start(
        "execute.capacity",
        "0",
        "replica.snapshotLogBytes",
        "16Ki",
        "replica.segmentBytes",
        "64Ki");
    fraud.create(0, "n1");
    try (LocalWorker _ =
            LocalWorker.start("w", cluster.coordinators(1), "cluster.namespace", "fraud");
        ClusterLoad load = new ClusterLoad(cluster.urls(), "fraud")) {
      load.start(40, 4);
      awaitMore(load, 150);

      // when
      assertStatus(200, fraud.place(0, "n2"));

      // then
      fraud.awaitReadyOn(0, "n2");
      LocalCluster.await("n1 deletes its data", () -> fraud.folders(1).isEmpty());
      assertProcessedOnce(load, 2);
    }
  }

  @Test
  @Tag("all")
  void shouldLoseAndRepeatNothingWhenNodesAreKilledDuringMoves() throws Exception {
    // given
    start();
    fraud.create(0, "n0", "n1");
    try (ClusterLoad load = new ClusterLoad(cluster.urls(), "fraud")) {
      load.start(20, 4);
      awaitMore(load, 20);

      // when: the new holder is killed while it joins, then the old one
      assertStatus(200, fraud.place(1, "n1", "n2"));
      LocalCluster.await("n2 joins", () -> !fraud.folders(2).isEmpty());
      kill(2);
      cluster.start(2);
      LocalCluster.await("n2 is added", () -> isMember("n2"));
      kill(0);

      // then
      fraud.awaitReadyOn(1, "n1", "n2");
      cluster.start(0);
      LocalCluster.await("n0 deletes its data", () -> fraud.folders(0).isEmpty());

      // when: n0 returns as a new member, and the placement changes again in the middle
      assertStatus(200, fraud.place(1, "n0"));
      LocalCluster.await("n0 is added", () -> isMember("n0"));
      assertStatus(200, fraud.place(1, "n0", "n2"));

      // then
      fraud.awaitReadyOn(1, "n0", "n2");
      assertProcessedOnce(load, 0);
    }
  }

  @Test
  @Tag("all")
  void shouldKeepAnOldCopyWhileTheNamespaceRunsNowhere() throws Exception {
    // given: n0 misses a move, and then the new holder stops
    start();
    fraud.create(0, "n0", "n1", "n2");
    List<Path> copy = fraud.folders(0);
    cluster.stop(0);
    assertStatus(200, fraud.place(1, "n1"));
    fraud.awaitReadyOn(1, "n1");
    cluster.stop(1);

    // when: a later deletion shows that n0 has compared its folders with the list
    cluster.start(0);
    PlacedNamespace pay = new PlacedNamespace(cluster, "pay");
    LocalCluster.await("pay is created", () -> pay.tryCreate(0, "n0").statusCode() == 201);
    assertStatus(204, pay.delete(0, "pay"));

    // then
    LocalCluster.await("n0 deletes only pay", () -> fraud.folders(0).equals(copy));

    // when
    cluster.start(1);

    // then
    LocalCluster.await("n0 deletes its copy", () -> fraud.folders(0).isEmpty());
  }

  @Test
  @Tag("all")
  void shouldRespectThePlacementWhenACoordinatorIsDrainedAndRemoved() throws Exception {
    // given
    start();
    fraud.create(0, "n0").run(0, "first");
    JsonObject none = new JsonObject();

    // when, then
    assertRefused(409, "distric namespace place fraud", fraud.post(1, NODES + "n0/drain", none));
    assertRefused(409, "distric namespace place fraud", fraud.post(1, NODES + "n0/remove", none));

    // when
    assertStatus(200, fraud.place(1, "n0", "n2"));
    fraud.awaitReadyOn(1, "n0", "n2");
    assertRefused(409, "--confirm fraud", fraud.post(1, NODES + "n0/drain", none));
    assertStatus(200, fraud.post(1, NODES + "n0/drain?confirm=fraud", none));

    // then
    assertEquals(Set.of("n2"), fraud.ofLogs(0, "leader"));
    PlacedNamespace pay = new PlacedNamespace(cluster, "pay").create(1);
    assertEquals(JsonArray.of("n1", "n2"), pay.entry(1).getJsonArray("coordinators"));
    assertRefused(409, "is drained", pay.place(1, "n0"));

    // when
    assertStatus(200, fraud.place(1, "n2"));
    fraud.awaitReadyOn(1, "n2");

    // then
    assertStatus(200, fraud.post(1, NODES + "n0/remove", none));
    fraud.awaitInstances(1, 1);
  }

  @Test
  @Tag("all")
  void shouldSpreadTheLeadersAndReplaceADeadHolder() throws Exception {
    // given
    start("cluster.balanceDelay", "1s");
    List<PlacedNamespace> all =
        List.of(fraud, new PlacedNamespace(cluster, "pay"), new PlacedNamespace(cluster, "pay2"));

    // when
    for (PlacedNamespace namespace : all) {
      assertStatus(201, namespace.tryCreate(0));
    }

    // then
    LocalCluster.await("each node leads one partition", () -> partitionLeaders(all).size() == 3);

    // when
    kill(0);
    LocalCluster.await(
        "n0 is removed",
        () -> fraud.post(1, NODES + "n0/remove", new JsonObject()).statusCode() == 200);
    assertStatus(200, fraud.place(1, "n1", "n2"));

    // then
    fraud.awaitReadyOn(1, "n1", "n2");
  }

  private static Set<String> partitionLeaders(List<PlacedNamespace> namespaces) throws Exception {
    Set<String> leaders = new HashSet<>();
    for (PlacedNamespace namespace : namespaces) {
      if (namespace.ofLogs(0, "leader").size() == 2) {
        leaders.add(
            namespace.status(0).getJsonArray("groups").getJsonObject(1).getString("leader"));
      }
    }
    leaders.remove(null);
    return leaders;
  }

  private void start(String... settings) throws Exception {
    // The last node that stops has no majority, and would wait for its entries.
    Stream<String> all = Stream.concat(Stream.of("http.drainTimeout", "3s"), Stream.of(settings));
    cluster = LocalCluster.start(dir, "rules: []", all.toArray(String[]::new));
    cluster.awaitNewestLevel();
    fraud = new PlacedNamespace(cluster, "fraud");
  }

  private void kill(int n) throws Exception {
    cluster.node(n).node().stopWithoutHandOver();
    cluster.stop(n);
  }

  private boolean isMember(String node) throws Exception {
    return fraud.ofLogs(1, "members").stream().allMatch(it -> ((Set<?>) it).contains(node));
  }

  private static void awaitMore(ClusterLoad load, int count) {
    int wanted = load.receipts().size() + count;
    LocalCluster.await(wanted + " receipts", () -> load.receipts().size() >= wanted);
  }

  /** Reads the events from the start, so that it also checks the history of the node. */
  private void assertProcessedOnce(ClusterLoad load, int at) throws InterruptedException {
    awaitMore(load, 20);
    load.stop();
    EventLog.readIn("fraud", cluster.urls().get(at), new ProcessedOnce(load.receipts())::isLast);
  }
}
