package io.distric.qa.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates namespaces while one of three coordinators is frozen with SIGSTOP. */
@Tag("all")
final class NamespaceCreationIT {

  private static final int REPETITIONS_MAX = 2;
  private static final List<String> ALL = List.of("n0", "n1", "n2");

  /** Has a window, so that the namespace also creates the log {@code facts}. */
  private static final String RULES =
      """
      {"windows": [{"name": "seen", "key": "n", "over": "1h"}],
       "rules": [{"id": "all", "when": {"expr": "seen.count < 9"}, "actions": [{"workflow": "pay"}]}],
       "workflows": [{"id": "pay", "tasks": [{"id": "book", "task": "core.echo"}]}]}
      """;

  @TempDir private static Path dir;
  private static ClusterProcesses cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = ClusterProcesses.start(dir, "rules: []", new ClusterShape(3, 1, 0, false), List.of());
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
  }

  @Test
  void shouldWorkWithoutTheLeaderOfTheCatalog() throws Exception {
    // given
    int frozen = catalogLeader();
    cluster.signal(frozen, "STOP");

    // when
    HttpResponse<String> created = create(next(frozen), "leader", ALL).get();

    // then
    assertWorksAndJoins(created, frozen);
  }

  @Test
  void shouldWorkWithoutAFollower() throws Exception {
    // given
    int frozen = next(catalogLeader());
    cluster.signal(frozen, "STOP");

    // when
    HttpResponse<String> created = create(next(frozen), "follower", ALL).get();

    // then
    assertWorksAndJoins(created, frozen);
  }

  @Test
  void shouldWorkWithoutALeaderThatFreezesWhileItOpensTheNamespace() throws Exception {
    // given
    int frozen = catalogLeader();
    long before = folders(frozen);
    CompletableFuture<HttpResponse<String>> created = create(next(frozen), "opening", ALL);
    LocalCluster.await("a new folder", () -> folders(frozen) > before);

    // when
    cluster.signal(frozen, "STOP");

    // then
    assertWorksAndJoins(created.get(), frozen);
  }

  @Test
  void shouldChooseAFrozenCoordinatorIfThereIsNoOtherThird() throws Exception {
    // given
    int frozen = next(catalogLeader());
    cluster.signal(frozen, "STOP");

    // when
    HttpResponse<String> created = create(next(frozen), "chosen", List.of()).get();
    cluster.signal(frozen, "CONT");

    // then
    JsonArray chosen = body(201, created).getJsonArray("coordinators");
    assertEquals(ALL, chosen.stream().map(String::valueOf).sorted().toList());
  }

  private static void assertWorksAndJoins(HttpResponse<String> created, int frozen)
      throws Exception {
    String name;
    try {
      name = body(201, created).getString("name");
      HttpResponse<String> applied = post(next(frozen), name, "catalog", RULES).get();
      assertEquals(2, applied.statusCode() / 100, applied::body);
      body(202, sendFirstMessage(next(frozen), name).get());
    } finally {
      cluster.signal(frozen, "CONT");
    }
    String id = get(next(frozen), name, "cluster/status").getString("cluster_id");
    Path identity = cluster.data(frozen).resolve("namespaces").resolve(id).resolve("identity");
    LocalCluster.await(
        "the frozen coordinator has joined",
        () ->
            Files.readString(identity).contains("JOINED")
                && logs(frozen, name).filter(NamespaceCreationIT::canVote).count() == 3);
    assertVotes(frozen, name);
  }

  /** Ratis does not count the vote of an empty replica, which could have lost its disk. */
  private static boolean canVote(JsonObject log) {
    return log.getJsonArray("members").size() == 3 && log.getLong("applied") > 0;
  }

  /** Freezes another coordinator, so that the namespace needs the vote of this one. */
  private static void assertVotes(int at, String name) throws Exception {
    String message = JsonObject.of("message_id", "second", "n", 1).encode();
    cluster.signal(next(at), "STOP");
    try {
      LocalCluster.await(
          "a receipt", () -> post(at, name, "messages", message).get().statusCode() / 100 == 2);
      LocalCluster.await(
          "both instances", () -> get(at, name, "instances").getJsonArray("instances").size() == 2);
    } finally {
      cluster.signal(next(at), "CONT");
    }
  }

  private static int next(int node) {
    return (node + 1) % ALL.size();
  }

  /**
   * Waits until all coordinators are connected, have the newest level, and know the same leader.
   */
  private static int catalogLeader() throws Exception {
    LocalCluster.await(
        "a healthy cluster", () -> Stream.of(0, 1, 2).allMatch(NamespaceCreationIT::isHealthy));
    return ALL.indexOf(logs(0, "default").findFirst().orElseThrow().getString("leader"));
  }

  private static boolean isHealthy(int at) {
    JsonObject status = get(at, "default", "cluster/status");
    JsonObject level = status.getJsonObject("engine_level");
    String leader = logs(0, "default").findFirst().orElseThrow().getString("leader");
    return level.getJsonArray("unreachable").isEmpty()
        && level.getInteger("used").equals(level.getInteger("newest"))
        && leader.equals(status.getJsonArray("groups").getJsonObject(0).getString("leader"));
  }

  /** The logs of a namespace; {@code catalog} is the first. */
  private static Stream<JsonObject> logs(int at, String namespace) {
    return get(at, namespace, "cluster/status").getJsonArray("groups").stream()
        .map(JsonObject.class::cast);
  }

  private static long folders(int node) throws IOException {
    Path all = cluster.data(node).resolve("namespaces");
    try (Stream<Path> files = Files.isDirectory(all) ? Files.list(all) : Stream.empty()) {
      return files.count();
    }
  }

  private static CompletableFuture<HttpResponse<String>> create(
      int at, String name, List<String> nodes) {
    JsonObject body = JsonObject.of("name", name);
    if (!nodes.isEmpty()) {
      body.put("coordinators", nodes);
    }
    return repeated(
        () -> post(at, "default", "namespaces", body.encode()),
        "Its creation continues",
        REPETITIONS_MAX);
  }

  /** The first message waits for the creation of the log {@code facts}. */
  private static CompletableFuture<HttpResponse<String>> sendFirstMessage(int at, String name) {
    return repeated(
        () -> post(at, name, "messages", "{\"n\": 1}"),
        "the cluster has not created it yet",
        REPETITIONS_MAX);
  }

  /** On a busy machine, a creation can outlast its request, whose answer then asks for another. */
  private static CompletableFuture<HttpResponse<String>> repeated(
      Supplier<CompletableFuture<HttpResponse<String>>> request, String refusal, int left) {
    return request
        .get()
        .thenCompose(
            response ->
                left > 0 && response.body().contains(refusal)
                    ? repeated(request, refusal, left - 1)
                    : CompletableFuture.completedFuture(response));
  }

  private static CompletableFuture<HttpResponse<String>> post(
      int at, String namespace, String path, String json) {
    return send(request(at, namespace, path).POST(BodyPublishers.ofString(json)));
  }

  private static JsonObject get(int at, String namespace, String path) {
    return new JsonObject(send(request(at, namespace, path)).join().body());
  }

  private static HttpRequest.Builder request(int at, String namespace, String path) {
    return HttpRequest.newBuilder(URI.create(cluster.url(at) + "/api/v1/" + path))
        .headers("Content-Type", "application/json", "Namespace", namespace)
        .timeout(Duration.ofMinutes(1));
  }

  private static CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return cluster.client().sendAsync(request.build(), BodyHandlers.ofString());
  }

  private static JsonObject body(int status, HttpResponse<String> response) {
    assertEquals(status, response.statusCode(), response::body);
    return new JsonObject(response.body());
  }
}
