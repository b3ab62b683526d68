package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restarts coordinators of a warm cluster with three logs. */
@Tag("all")
final class ColdLeadersTest {

  private static final String CATALOG =
      "workflows: [{id: echo, tasks: [{id: a, task: core.echo}]}]";

  /** A coordinator warms up for a minute. */
  private static final Duration WARM = Duration.ofSeconds(62);

  private static final Duration MANY_BALANCE_DELAYS = Duration.ofSeconds(4);

  @Test
  void shouldLeaveTheLogsToWarmCoordinatorsUntilARestartedOneIsWarm(@TempDir Path dir)
      throws Exception {
    // given
    try (LocalCluster cluster =
        LocalCluster.start(
            dir, CATALOG, "coordinate.partitions", "2", "cluster.balanceDelay", "300ms")) {
      awaitLeaders(cluster, "n0", "n1", "n2");
      await(WARM);

      // when: the cluster could balance its leaders
      cluster.stop(2);
      cluster.start(2);
      long restarted = System.nanoTime();
      await(MANY_BALANCE_DELAYS);

      // then
      assertFalse(cluster.leaders(0).contains("n2"));

      // when: it leads all logs while all members run
      change(cluster, "n2/transfer-leader");

      // then: it does not wait for the end of its warm-up
      awaitLeaders(cluster, "n0", "n1", "n2");
      assertTrue(System.nanoTime() - restarted < WARM.toNanos() / 2);

      // when: an operator chooses it while a member is missing
      cluster.stop(1);
      change(cluster, "n2/transfer-leader");
      await(MANY_BALANCE_DELAYS);

      // then
      assertEquals(List.of("n2", "n2", "n2"), cluster.leaders(0));

      // when: the warm-up ends
      cluster.start(1);

      // then
      awaitLeaders(cluster, "n0", "n1", "n2");
    }
  }

  private static void change(LocalCluster cluster, String action) throws Exception {
    String path = "/api/v1/cluster/nodes/" + action;
    assertEquals(2, cluster.node(0).post(path, "application/json", new byte[0]).statusCode() / 100);
  }

  private static void awaitLeaders(LocalCluster cluster, String... nodes) {
    LocalCluster.await(
        "the leaders " + List.of(nodes),
        () -> Set.copyOf(cluster.leaders(0)).equals(Set.of(nodes)));
  }

  /** The warm-up and the delay of balancing end by the clock alone. */
  private static void await(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    LocalCluster.await("the end of " + time, () -> System.nanoTime() - end > 0);
  }
}
