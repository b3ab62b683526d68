package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.JavaCommand;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.ProcessedOnce;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Restarts the coordinators of several sites under load. The site of n2 is 50 ms away. */
@Tag("all")
final class SitesIT {

  private static final int MESSAGES_PER_SECOND = 10;
  private static final String JSON = "application/json";
  private static final String RULES =
      """
      {"rules": [{"id": "all", "when": {"expr": "true"}, "actions": [{"workflow": "pay"}]}],
       "workflows": [{"id": "pay", "tasks": [{"id": "book", "task": "core.echo"}]}]}
      """;

  /** A window gives its namespace the log of facts. */
  private static final String WINDOW = "windows: [{name: per_kind, key: kind, over: 1h}]";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path dir;

  @Test
  void shouldReturnAllLeadersToThePreferredZoneAfterARollingRestart() throws Exception {
    // given
    ClusterShape shape = new ClusterShape(3, 2, 0, false);
    try (ClusterProcesses cluster = ClusterProcesses.start(dir, WINDOW, shape, List.of());
        ClusterLoad load = new ClusterLoad(cluster.urls(), "fraud")) {
      new ClusterRequests(cluster, "default").post("namespaces", JSON, "{\"name\": \"fraud\"}");
      new ClusterRequests(cluster, "fraud").post("catalog", JSON, RULES);
      LocalCluster.await("the log of facts", () -> logs(cluster, "default").count() == 4);
      cluster.links().delay(2, Duration.ofMillis(50));
      load.start(MESSAGES_PER_SECOND, 4);

      // when: the preferred zone is the last one, so that it gives all logs away
      restart(cluster, 2, "west");
      restart(cluster, 1, "north");
      restart(cluster, 0, "east");

      // then
      awaitLeaders(cluster, load, Set.of("n0"));
      assertPrints(
          cluster,
          "Zone east (n0): leads 4 of 4 logs; survives its loss: yes",
          "cluster",
          "status");

      // when: the distant site leads while a member is missing
      cluster.stop(List.of(1));
      new ClusterRequests(cluster, "fraud").post("cluster/nodes/n2/transfer-leader", JSON, "");

      // then
      awaitLeaders(cluster, load, Set.of("n0"));

      // when: the preferred zone gets a second coordinator
      start(cluster, 1, "east");

      // then
      awaitLeaders(cluster, load, Set.of("n0", "n1"));
      assertPrints(cluster, "the cluster does not survive the loss of zone 'east'", "doctor");
      assertPrints(
          cluster,
          "Zone west (n2): leads 0 of 3 logs; survives its loss: yes",
          "doctor",
          "--namespace",
          "fraud");
      load.stop();
      EventLog.readIn("fraud", cluster.url(0), new ProcessedOnce(load.receipts())::isLast);
    }
  }

  private static void restart(ClusterProcesses cluster, int i, String zone)
      throws IOException, InterruptedException {
    cluster.stop(List.of(i));
    start(cluster, i, zone);
  }

  private static void start(ClusterProcesses cluster, int i, String zone)
      throws IOException, InterruptedException {
    cluster.restart(
        i, Map.of("node.zone", zone, "cluster.leaderZones", "east", "cluster.balanceDelay", "1s"));
    cluster.awaitNamespaces(i);
  }

  /** Waits until exactly some coordinators lead in each namespace, and accept messages. */
  private static void awaitLeaders(ClusterProcesses cluster, ClusterLoad load, Set<String> nodes) {
    for (String namespace : List.of("default", "fraud")) {
      LocalCluster.await(
          "the leaders %s in %s".formatted(nodes, namespace),
          () ->
              nodes.equals(
                  logs(cluster, namespace)
                      .map(log -> log.getString("leader"))
                      .collect(Collectors.toSet())));
    }
    int wanted = load.receipts().size() + 2 * MESSAGES_PER_SECOND;
    LocalCluster.await(wanted + " receipts", () -> load.receipts().size() >= wanted);
  }

  private static Stream<JsonObject> logs(ClusterProcesses cluster, String namespace) {
    JsonObject status = new ClusterRequests(cluster, namespace).get("cluster/status");
    return status.getJsonArray("groups").stream().map(JsonObject.class::cast);
  }

  private static void assertPrints(ClusterProcesses cluster, String expected, String... words)
      throws IOException, InterruptedException {
    List<String> command = JavaCommand.forNode();
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-jar", System.getProperty("distric.jar")));
    command.addAll(List.of(words));
    command.addAll(List.of("--url", cluster.url(0)));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    assertTrue(out.contains(expected), out);
  }
}
