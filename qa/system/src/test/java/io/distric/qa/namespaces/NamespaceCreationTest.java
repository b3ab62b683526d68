package io.distric.qa.namespaces;

import static io.distric.qa.namespaces.PlacedNamespace.assertRefused;
import static io.distric.qa.namespaces.PlacedNamespace.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates namespaces while some of their coordinators fail. */
final class NamespaceCreationTest {

  private static final String[] ALL = {"n0", "n1", "n2"};

  private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();

  @TempDir private Path dir;
  private LocalCluster cluster;
  private PlacedNamespace fraud;

  @BeforeEach
  void start() throws Exception {
    cluster = LocalCluster.start(dir, "rules: []", "http.drainTimeout", "2s");
    cluster.awaitNewestLevel();
    fraud = new PlacedNamespace(cluster, "fraud");
  }

  @AfterEach
  void stop() {
    requests.shutdownNow();
    cluster.close();
  }

  @Test
  void shouldWorkWithoutAStoppedCoordinatorThatJoinsLater() throws Exception {
    // given: n0 has created the cluster, and has the first name
    cluster.stop(0);

    // when
    fraud.create(1).run(2, "first");
    cluster.start(0);

    // then
    awaitJoined(0);
    cluster.stop(1);
    fraud.run(0, "second");
    fraud.awaitInstances(0, 2);
  }

  @Test
  @Tag("all")
  void shouldRefuseACreationWithoutAMajority() throws Exception {
    // when, then
    cluster.stop(2);
    assertRefused(409, "[n1, n2], [n2] do not answer", fraud.tryCreate(0, "n1", "n2"));
    assertRefused(409, "[n2], [n2] do not answer", fraud.tryCreate(0, "n2"));
    cluster.stop(1);
    assertRefused(503, "[n0, n1, n2], [n1, n2] do not answer", fraud.tryCreate(0));

    // then: nothing was left in the log
    cluster.start(1);
    LocalCluster.await("a leader", () -> !cluster.leaders(0).contains(""));
    assertStatus(201, fraud.tryCreate(0, "n1"));
  }

  @Test
  @Tag("all")
  void shouldSucceedAlthoughAConnectedCoordinatorCannotOpenIt() throws Exception {
    // given
    block(0);

    // when
    fraud.create(0);

    // then
    fraud.run(0, "first");
    unblock(0);
    awaitJoined(0);
  }

  @Test
  @Tag("all")
  void shouldFinishTheCreationWhenAMajorityReturnsWithoutTheRequester() throws Exception {
    // given
    block(1);
    block(2);
    beginCreation(0);

    // when
    cluster.stop(0);
    unblock(1);
    unblock(2);

    // then
    fraud.awaitReadyOn(1, ALL);
    cluster.start(0);
    cluster.stop(1);
    fraud.awaitInstances(0, 0);
  }

  @Test
  @Tag("all")
  void shouldKeepAChosenCoordinatorUntilTheCreationHasEnded() throws Exception {
    // given
    block(1);
    block(2);
    beginCreation(0);
    cluster.stop(2);
    String remove = "/api/v1/cluster/nodes/n2/remove";

    // when
    LocalCluster.await(
        "a refusal",
        () -> fraud.post(0, remove, new JsonObject()).body().contains("being created"));
    unblock(1);

    // then
    fraud.awaitReadyOn(0, ALL);
    assertStatus(200, fraud.post(0, remove, new JsonObject()));
  }

  @Test
  @Tag("all")
  void shouldGiveNoVoteToACoordinatorThatLostItsDiskDuringTheCreation() throws Exception {
    // given
    block(1);
    block(2);
    beginCreation(0);

    // when
    cluster.stop(0);
    cluster.deleteData(0);
    Files.createDirectories(cluster.data(0));
    block(0);
    cluster.start(0);

    // when: it starts again, with the logs of the cluster but still without the namespace
    cluster.stop(0);
    unblock(0);
    cluster.start(0);

    // then
    LocalCluster.await("n0 waits for a leader", () -> membership(0).equals("JOINING"));
    assertEquals("creating", fraud.entry(0).getString("state"));

    // when
    unblock(1);
    unblock(2);

    // then
    awaitJoined(0);
    fraud.awaitInstances(0, 0);
    LocalCluster.await("the mark is gone", () -> !Files.exists(cluster.data(0).resolve("new")));
  }

  /** Keeps a coordinator from opening namespaces: a file has the name of their folder. */
  private void block(int n) throws IOException {
    Files.createFile(cluster.data(n).resolve("namespaces"));
  }

  private void unblock(int n) throws IOException {
    Files.delete(cluster.data(n).resolve("namespaces"));
  }

  /** Returns when the coordinator that has got the request is a member of the new logs. */
  private void beginCreation(int at) {
    Future<?> request = requests.submit(() -> fraud.tryCreate(at, ALL));
    LocalCluster.await("a first member", () -> membership(at).equals("JOINED"));
    // Otherwise the fixture would wait for the answer before it stops the node.
    request.cancel(true);
  }

  private void awaitJoined(int n) {
    LocalCluster.await("n" + n + " has joined", () -> membership(n).equals("JOINED"));
    fraud.awaitReadyOn(n, ALL);
  }

  private String membership(int n) throws IOException {
    return Files.readAllLines(fraud.folders(n).getFirst().resolve("identity")).get(2);
  }
}
