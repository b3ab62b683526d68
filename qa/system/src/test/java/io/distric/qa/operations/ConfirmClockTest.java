package io.distric.qa.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.client.Client;
import io.distric.client.Definition;
import io.distric.qa.fixtures.HeldCalls;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.cli.Console;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code distric cluster confirm-clock} after a stop of 40 days. */
final class ConfirmClockTest {

  private static final Duration STOP = Duration.ofDays(40);
  private static final String NO_RULES = "rules: []";
  private static final String CONFIRM = "cluster confirm-clock";
  private static final String CATALOG =
      """
      workflow remind { wait a: 3d }
      workflow renew { wait a: 90d }
      workflow patient { wait go: signal("go") with { timeout: 4h } }
      workflow slow { task t: core.sleep { duration: 1h } with { timeout: 2h } }
      """;

  @TempDir private Path dir;

  @Test
  void shouldExplainTheWaitAndEndItInAllNamespaces() throws Exception {
    // given
    String remind;
    String renew;
    try (LocalNode node = LocalNode.inThePast(STOP, dir, NO_RULES, "coordinate.partitions", "2")) {
      client(node).catalog().apply(Definition.language(CATALOG));
      remind = start(node, "remind");
      renew = start(node, "renew");
      start(node, "patient");
      run(0, node, "namespace create pay");
      LocalCluster.await(
          "pay runs",
          () -> client(node).inNamespace("pay").cluster().previewClock().notice().isEmpty());
    }
    try (LocalNode node = LocalNode.start(dir, NO_RULES, "coordinate.partitions", "2")) {
      LocalCluster.await(
          "pay is late",
          () -> client(node).inNamespace("pay").cluster().clock().notice().isPresent());
      assertFinds(
          "behind the clock, and catches up in about (19.|20.) min",
          run(0, node, "instance why " + remind));
      assertFinds("(?s)confirm-clock'.*confirm-clock --namespace pay", run(1, node, "doctor"));
      String preview = run(0, node, CONFIRM + " --dry-run --yes");
      assertFinds("1 +patient +waits for a signal.*\\R1 +remind +delayed", preview);
      assertFalse(preview.contains("renew"), preview);
      assertFinds("was not confirmed", run(1, node, CONFIRM));
      assertEquals(
          409,
          node.request("POST", "/api/v1/clock/confirm?time=2001-01-01T00:00:00Z", new byte[0])
              .statusCode());
      assertEquals(3, node.count("running"));

      // when
      Console console = new Console().input("yes\r\n");
      assertEquals(0, console.run(CONFIRM + " --url " + node.node().url()), console::err);

      // then
      HeldCalls.await(() -> node.count("running") == 1);
      assertEquals("completed", node.instance(remind).getString("status"));
      assertFalse(run(0, node, "instance why " + renew).contains(CONFIRM));
      assertFalse(run(0, node, "doctor").contains(CONFIRM));
      assertFinds("'pay' needs no confirmation", run(0, node, CONFIRM));
    }
  }

  @Test
  @Tag("all")
  void shouldEndARunningTaskOnlyByForce() throws Exception {
    // given
    stopLongAgo();
    try (LocalNode node = LocalNode.start(dir, NO_RULES)) {
      String slow = start(node, "slow");
      awaitRunningTask(node);
      assertFinds("(?s)1 +slow +running tasks.*add --force", run(5, node, CONFIRM + " --yes"));
      assertFalse(run(0, node, "instance why " + slow).contains("timeout"));

      // when
      run(0, node, CONFIRM + " --yes --force");

      // then
      HeldCalls.await(() -> run(0, node, "instance why " + slow).contains("timeout"));
    }
  }

  @Test
  @Tag("all")
  void shouldJumpBetweenTheTasksOfABusyPartition() throws Exception {
    // given
    stopLongAgo();
    try (LocalNode node = LocalNode.start(dir, NO_RULES)) {
      String steps =
          IntStream.range(1, 200)
              .mapToObj(
                  n -> "task t%d: core.sleep { duration: 1s } after t%d\n".formatted(n, n - 1))
              .collect(Collectors.joining());
      client(node)
          .catalog()
          .apply(Definition.language("workflow busy { task t0: core.noop " + steps + " }"));
      String busy = start(node, "busy");
      awaitRunningTask(node);

      // when
      run(0, node, CONFIRM + " --yes");

      // then
      awaitRunningTask(node);
      assertFalse(run(0, node, "instance why " + busy).contains("timeout"));
      assertTrue(client(node).cluster().clock().notice().isEmpty());
    }
  }

  @Test
  @Tag("all")
  void shouldConfirmAtAFollowerAndKeepTheTimeForTheNextLeader() throws Exception {
    try (LocalCluster cluster = new LocalCluster(dir, NO_RULES)) {
      // given
      stopLongAgo(
          "node.data",
          cluster.data(0).toString(),
          "node.id",
          "n0",
          "replica.port",
          String.valueOf(cluster.raftPort()));
      cluster.start(0);
      cluster.start(1, 2);
      cluster.awaitMembers(0, 3);
      LocalNode follower = cluster.node(cluster.leader().equals(cluster.node(1)) ? 2 : 1);
      assertFinds(CONFIRM, run(1, follower, "doctor"));

      // when
      run(0, follower, CONFIRM + " --yes");

      // then
      run(0, follower, "cluster transfer-leader " + follower.node().nodeId());
      assertTrue(client(follower).cluster().clock().notice().isEmpty());
    }
  }

  private void stopLongAgo(String... settings) throws Exception {
    try (LocalNode node = LocalNode.inThePast(STOP, dir, NO_RULES, settings)) {
      client(node).catalog().apply(Definition.language(CATALOG));
      start(node, "renew");
    }
  }

  private static void awaitRunningTask(LocalNode node) {
    HeldCalls.await(
        () -> !node.json("/api/v1/tasks?status=running").getJsonArray("tasks").isEmpty());
  }

  private static Client client(LocalNode node) {
    return Client.builder().url(node.node().url()).build();
  }

  private static String start(LocalNode node, String workflow) {
    return client(node).run(workflow, Map.of()).id();
  }

  private static String run(int code, LocalNode node, String command) {
    Console console = new Console();
    int actual = console.run(command + " --url " + node.node().url());
    String output = console.out() + console.err();
    assertEquals(code, actual, output);
    return output;
  }

  private static void assertFinds(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
  }
}
