package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.ProcessedOnce;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Changes and restarts the members of a cluster under load. Each log must keep a leader. */
@Tag("all")
final class MemberFaultsIT {

  private static final int ROUNDS = Integer.getInteger("distric.members.rounds", 1);

  /** Size of the large namespace, in thousands of waiting instances. */
  private static final int THOUSANDS = Integer.getInteger("distric.members.thousands", 20);

  private static final int MESSAGES_PER_SECOND = Integer.getInteger("distric.members.rate", 20);
  private static final int ADDED = 3;
  private static final ClusterShape SHAPE = new ClusterShape(3, 1, 0, false);
  private static final String RULES =
      """
      {"rules": [{"id": "all", "when": {"expr": "true"}, "actions": [{"workflow": "pay"}]}],
       "workflows": [{"id": "pay", "tasks": [{"id": "book", "task": "core.echo"}]}]}
      """;
  private static final String WAITING_RULES =
      """
      rule all { run hold }
      workflow hold { wait go: signal("go") }
      """;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path dir;

  @Test
  void shouldElectALeaderAfterEachChangeOfTheMembersAlthoughSendersFail() throws Exception {
    // given
    List<String> agent = List.of(FailingSenders.install(dir, Seed.get()));
    try (ClusterProcesses cluster = ClusterProcesses.start(dir, RULES, SHAPE, List.of(), agent);
        ClusterLoad home = new ClusterLoad(cluster.urls());
        ClusterLoad fraud = new ClusterLoad(cluster.urls(), "fraud")) {
      post(cluster, "namespaces", "{\"name\": \"fraud\", \"coordinators\": [\"n0\"]}");
      post(cluster, "catalog", RULES);
      home.start(MESSAGES_PER_SECOND, 2);
      fraud.start(MESSAGES_PER_SECOND, 2);
      cluster.restart(ADDED);

      // when: the majority needs the new member, directly after the command has ended
      cluster.command(ADDED, "add");
      killLeader(cluster, "default", home);
      for (int round = 0; round < ROUNDS; round++) {
        place(cluster, 0, 1, 2, ADDED);
        killLeader(cluster, "fraud", fraud);
        place(cluster, round % ADDED);
      }

      // then
      home.stop();
      fraud.stop();
      EventLog.readIn("default", cluster.url(ADDED), new ProcessedOnce(home.receipts())::isLast);
      EventLog.readIn("fraud", cluster.url(0), new ProcessedOnce(fraud.receipts())::isLast);
    }
  }

  @Test
  void shouldKeepTheMajorityOfALargeNamespaceDuringARollingRestart() throws Exception {
    // given
    try (ClusterProcesses cluster = ClusterProcesses.start(dir, RULES, SHAPE, List.of());
        ClusterLoad load = new ClusterLoad(cluster.urls(), "fraud")) {
      post(cluster, "namespaces", "{\"name\": \"fraud\", \"memory_percent\": 70}");
      fill(cluster);
      load.start(MESSAGES_PER_SECOND, 2);

      for (int i = 0; i < cluster.size(); i++) {
        // when: after the first restart, only the drain waits for the namespace
        cluster.command(i, "drain");
        cluster.stop(List.of(i));

        // then
        for (int other : List.of((i + 1) % 3, (i + 2) % 3)) {
          JsonObject entry = entry(cluster, other);
          assertTrue(entry.getInteger("survives_failures") >= 0, entry::encode);
        }
        awaitMore(load);
        cluster.restart(i);
        if (i == 0) {
          cluster.awaitReady(i);
        } else {
          cluster.awaitNamespaces(i);
          assertEquals(JsonArray.of(), entry(cluster, i).getJsonArray("not_voting"));
        }
      }
      load.stop();
    }
  }

  private static void fill(ClusterProcesses cluster) {
    post(cluster, "catalog", "text/x-distric", WAITING_RULES);
    for (int batch = 0; batch < THOUSANDS; batch++) {
      JsonArray messages = new JsonArray();
      for (int n = 0; n < 1000; n++) {
        messages.add(JsonObject.of("message_id", batch + "-" + n, "text", "x".repeat(300)));
      }
      post(cluster, "messages", messages.encode());
    }
  }

  /** Returns as soon as the move has ended. */
  private static void place(ClusterProcesses cluster, int... nodes) {
    List<String> names = IntStream.of(nodes).mapToObj(ClusterLinks::name).toList();
    post(cluster, "namespaces/fraud/place", JsonObject.of("coordinators", names).encode());
    LocalCluster.await(
        "the move to " + names, () -> entry(cluster, 0).getString("state").equals("ready"));
  }

  /** Kills the leader of the catalog, and starts it again when all logs have another one. */
  private static void killLeader(ClusterProcesses cluster, String namespace, ClusterLoad load)
      throws IOException, InterruptedException {
    String[] leader = {""};
    LocalCluster.await(
        "a leader",
        () -> {
          leader[0] = leaders(cluster, 0, namespace).getFirst();
          return !leader[0].isEmpty();
        });
    int killed = Integer.parseInt(leader[0].substring(1));
    cluster.kill(List.of(killed));
    LocalCluster.await(
        "other leaders in " + namespace,
        () ->
            leaders(cluster, killed == 0 ? 1 : 0, namespace).stream()
                .noneMatch(it -> it.isEmpty() || it.equals(leader[0])));
    awaitMore(load);
    cluster.restart(killed);
    cluster.awaitNamespaces(killed);
  }

  private static List<String> leaders(ClusterProcesses cluster, int at, String namespace)
      throws IOException, InterruptedException {
    return objects(cluster, request(cluster, at, namespace, "cluster/status"), "groups")
        .map(log -> log.getValue("leader") instanceof String leader ? leader : "")
        .toList();
  }

  private static JsonObject entry(ClusterProcesses cluster, int at)
      throws IOException, InterruptedException {
    return objects(cluster, request(cluster, at, "default", "namespaces"), "namespaces")
        .filter(namespace -> namespace.getString("name").equals("fraud"))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<JsonObject> objects(
      ClusterProcesses cluster, HttpRequest.Builder request, String field)
      throws IOException, InterruptedException {
    String body = cluster.client().send(request.build(), BodyHandlers.ofString()).body();
    JsonArray list = new JsonObject(body).getJsonArray(field);
    if (list == null) {
      throw new IOException(body);
    }
    return list.stream().map(JsonObject.class::cast);
  }

  private static void awaitMore(ClusterLoad load) {
    int wanted = load.receipts().size() + MESSAGES_PER_SECOND;
    LocalCluster.await(wanted + " receipts", () -> load.receipts().size() >= wanted);
  }

  private static void post(ClusterProcesses cluster, String path, String json) {
    post(cluster, path, "application/json", json);
  }

  private static void post(ClusterProcesses cluster, String path, String type, String body) {
    String namespace = path.startsWith("namespaces") ? "default" : "fraud";
    new ClusterRequests(cluster, namespace).post(path, type, body);
  }

  private static HttpRequest.Builder request(
      ClusterProcesses cluster, int at, String namespace, String path) {
    return new ClusterRequests(cluster, namespace).request(at, path);
  }
}
