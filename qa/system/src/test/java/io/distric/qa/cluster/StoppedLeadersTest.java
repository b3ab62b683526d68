package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stops the leader of a cluster that runs a schedule, and workflows that wait. */
@Tag("all")
final class StoppedLeadersTest {

  private static final String CATALOG =
      """
      schedules:
        - {id: often, cron: "* * * * *", workflow: report, params: {day: {ref: day}}, missed: each}
      rules:
        - id: order
          actions: [{workflow: order, params: {n: {ref: n}}, key: {ref: shop}, on_running: wait}]
      workflows:
        - {id: report, tasks: [{id: write, task: core.noop}]}
        - id: order
          tasks:
            - {id: paid, wait: {signal: paid}}
            - {id: ship, task: core.echo, params: {n: {ref: input.n}}, after: [paid]}
          output: {n: {ref: ship.result.n}}
      """;

  private static final byte[] PAID = "{\"name\":\"paid\"}".getBytes(StandardCharsets.UTF_8);
  private static final int ORDERS = 3;

  /**
   * If two members start an election at once, neither wins, and the log has no leader for this
   * time. So it must be shorter than the deadlines of this test.
   */
  private static final long ELECTION_SECONDS_MIN = 60;

  /** The last heartbeat of the stopped leader can be as old as half of the time-out. */
  private static final Duration WITHOUT_TIMEOUT_MAX = Duration.ofSeconds(ELECTION_SECONDS_MIN / 2);

  @TempDir private Path dir;

  @Test
  void shouldContinueWithAnotherLeaderWithoutWaitingForTheElectionTimeout() throws Exception {
    // given
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, "cluster.balanceDelay", "1h")) {
      cluster.awaitMembers(0, 3);
      restartFollowersWithLongTimeouts(cluster);
      LocalNode leader = cluster.leader();
      List<String> orders = new ArrayList<>();
      for (int n = 0; n < ORDERS; n++) {
        JsonObject receipt = LocalNode.object(leader.send("{\"shop\": \"s\", \"n\": " + n + "}"));
        orders.add(receipt.getJsonArray("instances").getString(0));
      }

      // when
      Duration took = replace(leader, cluster);
      if (took.compareTo(WITHOUT_TIMEOUT_MAX) > 0) {
        startWithLongTimeouts(number(leader), cluster);
        took = replace(cluster.leader(), cluster);
      }
      Instant stoppedAt = Instant.now();

      // then
      assertTrue(took.compareTo(WITHOUT_TIMEOUT_MAX) <= 0, took::toString);
      LocalNode other = cluster.nodes().getFirst();
      LocalCluster.await("the end of all orders", () -> pay(other) == ORDERS);
      for (int n = 0; n < ORDERS; n++) {
        assertEquals(n, other.instance(orders.get(n)).getJsonObject("output").getInteger("n"));
      }
      Instant next = stoppedAt.truncatedTo(ChronoUnit.MINUTES).plus(1, ChronoUnit.MINUTES);
      LocalCluster.await("the next minute", () -> Instant.now().isAfter(next));
      LocalCluster.await(
          "a report with the other leader",
          () -> reports(other).stream().anyMatch(report -> !plannedAt(report).isBefore(next)));
      checkReports(reports(other));
    }
  }

  /**
   * The cluster is created with the usual time-outs. The distance between heartbeats grows with
   * them, and a new member that misses the first entries would have to wait for the next one.
   */
  private static void restartFollowersWithLongTimeouts(LocalCluster cluster) throws Exception {
    LocalNode leader = cluster.leader();
    for (LocalNode node : cluster.nodes()) {
      if (!node.equals(leader)) {
        cluster.stop(node);
        startWithLongTimeouts(number(node), cluster);
      }
    }
  }

  private static void startWithLongTimeouts(int number, LocalCluster cluster) throws Exception {
    var _ =
        cluster.startLater(
            number,
            "replica.electionTimeoutMin",
            ELECTION_SECONDS_MIN + "s",
            "replica.electionTimeoutMax",
            "75s");
    cluster.node(number);
  }

  private static int number(LocalNode node) {
    return node.node().nodeId().charAt(1) - '0';
  }

  /** Stops the leader. Returns the time until there was another one. */
  private static Duration replace(LocalNode leader, LocalCluster cluster) {
    long begin = System.nanoTime();
    leader.node().stopWithoutHandOver();
    cluster.stop(leader);
    cluster.leader();
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  /** Sends a signal to the first order that waits. Returns the number of completed orders. */
  private static long pay(LocalNode node) throws Exception {
    node.post("/api/v1/workflows/order/signals?business_key=s", "application/json", PAID);
    return instances(node, "order")
        .filter(order -> order.getString("status").equals("completed"))
        .count();
  }

  private static List<JsonObject> reports(LocalNode node) {
    return instances(node, "report").toList();
  }

  private static Stream<JsonObject> instances(LocalNode node, String workflow) {
    return node.json("/api/v1/instances?workflow=" + workflow).getJsonArray("instances").stream()
        .map(JsonObject.class::cast);
  }

  private static Instant plannedAt(JsonObject report) {
    return Instant.parse(report.getString("planned_at"));
  }

  /** Checks that there is one report for each minute. */
  private static void checkReports(List<JsonObject> reports) {
    List<Instant> times = reports.stream().map(StoppedLeadersTest::plannedAt).sorted().toList();
    Instant first = times.getFirst().truncatedTo(ChronoUnit.MINUTES);
    assertEquals(
        Stream.iterate(first, time -> time.plus(1, ChronoUnit.MINUTES))
            .limit(times.size())
            .toList(),
        times);
    for (JsonObject report : reports) {
      assertEquals("schedule:often", report.getString("rule_id"));
      assertEquals(
          report.getString("planned_at").substring(0, 10),
          report.getJsonObject("input").getString("day"));
    }
  }
}
