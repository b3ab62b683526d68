package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.EventLog;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.ProcessedOnce;
import io.distric.qa.random.Seed;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a namespace under load, and kills a coordinator with SIGKILL during each move. */
@Tag("all")
final class PlacementFaultsIT {

  private static final int ROUNDS = Integer.getInteger("distric.placement.rounds", 2);
  private static final int COORDINATORS = 3;
  private static final int MESSAGES_PER_SECOND = 50;
  private static final String RULES =
      """
      {"rules": [{"id": "all", "when": {"expr": "true"}, "actions": [{"workflow": "pay"}]}],
       "workflows": [{"id": "pay", "tasks": [{"id": "book", "task": "core.echo"}]}]}
      """;

  @TempDir private Path dir;

  @Test
  void shouldLoseAndRepeatNothing() throws Exception {
    // given
    Random random = new Random(Seed.get());
    ClusterShape shape = new ClusterShape(COORDINATORS, 1, 0, false);
    try (ClusterProcesses cluster = ClusterProcesses.start(dir, "rules: []", shape, List.of());
        ClusterLoad load = new ClusterLoad(cluster.urls(), "fraud")) {
      post(
          cluster,
          "namespaces",
          JsonObject.of("name", "fraud", "coordinators", holders(0)).encode());
      post(cluster, "catalog", RULES);
      load.start(MESSAGES_PER_SECOND, 4);
      awaitMore(load, MESSAGES_PER_SECOND);

      // when
      for (int round = 1; round <= ROUNDS; round++) {
        JsonArray wanted = holders(round);
        post(cluster, "namespaces/fraud/place", JsonObject.of("coordinators", wanted).encode());
        awaitMore(load, random.nextInt(3 * MESSAGES_PER_SECOND));
        int victim = random.nextInt(COORDINATORS);
        System.out.printf(
            "move to %s: %s; kill of n%d%n", wanted, fraud(cluster).getString("state"), victim);
        cluster.kill(List.of(victim));
        cluster.restart(victim);
        cluster.awaitReady(victim);
        LocalCluster.await(
            "the end of the move", () -> fraud(cluster).getString("state").equals("ready"));
        assertEquals(wanted, fraud(cluster).getJsonArray("coordinators"));
        awaitMore(load, MESSAGES_PER_SECOND);
      }

      // then: the newest holder has each event since the start, once
      load.stop();
      String newest = cluster.url((ROUNDS + 1) % COORDINATORS);
      EventLog.readIn("fraud", newest, new ProcessedOnce(load.receipts())::isLast);
    }
  }

  /** Each round replaces one of two coordinators. */
  private static JsonArray holders(int round) {
    return new JsonArray(
        Stream.of(round, round + 1)
            .map(n -> ClusterLinks.name(n % COORDINATORS))
            .sorted()
            .toList());
  }

  private static void awaitMore(ClusterLoad load, int count) {
    int wanted = load.receipts().size() + count;
    LocalCluster.await(wanted + " receipts", () -> load.receipts().size() >= wanted);
  }

  private static JsonObject fraud(ClusterProcesses cluster)
      throws IOException, InterruptedException {
    JsonObject list = new JsonObject(send(cluster, request(cluster, "namespaces")).body());
    return list.getJsonArray("namespaces").stream()
        .map(JsonObject.class::cast)
        .filter(namespace -> namespace.getString("name").equals("fraud"))
        .findFirst()
        .orElseThrow();
  }

  /** Repeats the request while a log has no leader, or a coordinator is not connected yet. */
  private static void post(ClusterProcesses cluster, String path, String json) {
    HttpRequest.Builder request = request(cluster, path).POST(BodyPublishers.ofString(json));
    LocalCluster.await(path, () -> send(cluster, request).statusCode() / 100 == 2);
  }

  private static HttpRequest.Builder request(ClusterProcesses cluster, String path) {
    return HttpRequest.newBuilder(URI.create(cluster.url(0) + "/api/v1/" + path))
        .headers("Content-Type", "application/json", "Namespace", "fraud")
        .timeout(Duration.ofMinutes(1));
  }

  private static HttpResponse<String> send(ClusterProcesses cluster, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return cluster.client().send(request.build(), BodyHandlers.ofString());
  }
}
