package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.verticle.launch.Main;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how coordinators join a cluster, with and without data. */
final class ClusterMembersTest {

  private static final String CATALOG =
      """
      rules:
        - id: slow
          when: wait == true
          actions: [{workflow: slow}]
        - id: fast
          when: wait == false
          actions: [{workflow: fast}]
      workflows:
        - {id: slow, tasks: [{id: sleep, task: core.sleep, params: {duration: 10s}}]}
        - {id: fast, tasks: [{id: echo, task: core.echo}]}
      """;

  @TempDir private Path dir;
  private LocalCluster cluster;

  @BeforeEach
  void create() throws IOException {
    cluster = new LocalCluster(dir, CATALOG);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldGrowASingleNodeToThreeMembersAndContinueWithOneOfThem() throws Exception {
    // given
    cluster.startAlone(0);
    String open = run(0, true);
    String finished = run(0, false);
    cluster.stop(0);

    // when
    cluster.start(0);
    String whileAlone = run(0, false);
    cluster.start(1, 2);

    // then
    cluster.awaitMembers(0, 3);
    for (int n = 0; n < 3; n++) {
      LocalNode node = cluster.node(n);
      for (String id : List.of(open, whileAlone)) {
        LocalCluster.await("end of " + id, () -> "completed".equals(status(node, id)));
      }
    }
    assertEquals("completed", status(cluster.node(0), finished));

    // when
    cluster.stop(2);
    String data = dir.resolve("n2/data").toString();
    assertEquals(2, cli("cluster", "recover", "--data", data), "the loss must be accepted");
    assertEquals(0, cli("cluster", "recover", "--accept-loss", "--data", data));
    var _ = cluster.startAloneLater(2);

    // then: its former cluster accepts nothing
    LocalCluster.await(
        "refusal",
        () ->
            health(0).contains("answers as its successor")
                && health(1).contains("answers as its successor"));
    cluster.stop(0);
    cluster.stop(1);
    assertEquals("completed", status(cluster.node(2), whileAlone));
    LocalCluster.await("acceptance", () -> !run(2, false).isEmpty());
  }

  @Test
  @Tag("all")
  void shouldStopRatherThanCountAMemberThatLostItsData() throws Exception {
    // given
    cluster.start(0, 1, 2);
    cluster.stop(2);
    LocalCluster.await("the stop is noticed", () -> unreachable(0).equals(List.of("n2")));
    HttpResponse<String> removed = command(0, "n1/remove");
    assertEquals(409, removed.statusCode(), "n0 and n2 have no majority: " + removed.body());
    String first = run(1, false);
    cluster.stop(0);
    cluster.stop(1);
    cluster.deleteData(1);

    // when
    Future<LocalNode> behind = cluster.startLater(2);
    Future<LocalNode> empty = cluster.startLater(1);

    // then
    assertThrows(TimeoutException.class, () -> behind.get(8, TimeUnit.SECONDS));
    assertFalse(empty.isDone());
    cluster.start(0);
    cluster.awaitMembers(0, 3);
    for (int n = 0; n < 3; n++) {
      LocalNode node = cluster.node(n);
      LocalCluster.await("instance on n" + n, () -> "completed".equals(status(node, first)));
    }
  }

  @Test
  @Tag("all")
  void shouldLetARemovedCoordinatorJoinAgainWhenItStarts() throws Exception {
    // given
    cluster.start(0, 1, 2);
    String leader = leaders(0).getFirst();
    int n = leader.charAt(1) - '0';
    int other = (n + 1) % 3;

    // when
    HttpResponse<String> drained = command(other, leader + "/drain");
    List<String> leadersAfterDrain = leaders(other);
    cluster.stop(n);
    HttpResponse<String> removed = command(other, leader + "/remove");

    // then
    assertEquals(200, drained.statusCode(), drained.body());
    assertFalse(leadersAfterDrain.contains(leader), leadersAfterDrain.toString());
    assertEquals(200, removed.statusCode(), removed.body());
    cluster.awaitMembers(other, 2);
    assertEquals(404, command(other, leader + "/drain").statusCode());
    cluster.start(n);
    cluster.awaitMembers(other, 3);
    assertEquals(1, foldersOfRemovedData(n));

    // It also stores that it was removed while it runs.
    Path identity = cluster.data(n).resolve("identity");
    LocalCluster.await("membership", () -> Files.readString(identity).endsWith("JOINED\n"));
    assertEquals(200, command(other, leader + "/remove").statusCode());
    LocalCluster.await("reason in health", () -> health(n).contains("removed this node"));
    LocalCluster.await("removal", () -> Files.readString(identity).endsWith("REMOVED\n"));
  }

  private long foldersOfRemovedData(int n) throws IOException {
    try (Stream<Path> files = Files.list(cluster.data(n))) {
      return files.filter(file -> file.getFileName().toString().startsWith("removed-")).count();
    }
  }

  /** Reads the health of a node, also while it starts. */
  private String health(int n) throws IOException, InterruptedException {
    URI uri = URI.create(cluster.urls().get(n) + "/health/ready");
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
    }
  }

  private static int cli(String... arguments) {
    return Main.run(arguments);
  }

  private HttpResponse<String> command(int n, String path) throws Exception {
    return cluster.node(n).post("/api/v1/cluster/nodes/" + path, "application/json", new byte[0]);
  }

  private List<?> unreachable(int n) throws Exception {
    return LocalNode.object(cluster.node(n).get("/api/v1/cluster/status"))
        .getJsonObject("engine_level")
        .getJsonArray("unreachable")
        .getList();
  }

  private List<String> leaders(int n) throws Exception {
    return cluster.groups(n).stream().map(group -> group.getString("leader")).toList();
  }

  /** Starts a workflow, and returns the id of its instance. */
  private String run(int n, boolean slow) throws Exception {
    JsonObject receipt = LocalNode.object(cluster.node(n).send("{\"wait\": " + slow + "}"));
    String id = receipt.getJsonArray("instances").getString(0);
    if (!slow) {
      LocalCluster.await("end of " + id, () -> "completed".equals(status(cluster.node(n), id)));
    }
    return id;
  }

  private static String status(LocalNode node, String instance) throws Exception {
    return node.instance(instance).getString("status");
  }
}
