package io.distric.qa.namespaces;

import static io.distric.qa.namespaces.PlacedNamespace.assertRefused;
import static io.distric.qa.namespaces.PlacedNamespace.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates, restarts and deletes namespaces. */
final class NamespaceLifeTest {

  private static final String CATALOG = "rules: []";

  @TempDir private Path dir;
  private LocalCluster cluster;
  private PlacedNamespace fraud;

  @BeforeEach
  void create() throws IOException {
    cluster = new LocalCluster(dir, CATALOG, "http.drainTimeout", "2s");
    fraud = new PlacedNamespace(cluster, "fraud");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void shouldWorkAtEachCoordinatorAndStartEmptyWithAReusedName() throws Exception {
    // given
    cluster.start(0, 1, 2);
    cluster.awaitNewestLevel();

    // when
    assertStatus(201, fraud.tryCreate(0, "n1", "n2"));

    // then
    for (int n = 0; n < 3; n++) {
      assertStatus(200, fraud.get(n, "/api/v1/instances"));
    }
    assertEquals(List.of(), fraud.folders(0));
    assertRefused(409, "exists already", fraud.tryCreate(1));
    assertRefused(400, "?confirm=fraud", fraud.delete(0, "other"));

    // when
    assertStatus(204, fraud.delete(0, "fraud"));

    // then
    assertRefused(404, "no namespace 'fraud'", fraud.get(0, "/api/v1/instances"));
    LocalCluster.await("no data", () -> fraud.folders(1).isEmpty() && fraud.folders(2).isEmpty());

    // when: a coordinator misses a deletion, and the next creation
    fraud.create(1).run(2, "first");
    fraud.awaitInstances(0, 1);
    List<Path> old = fraud.folders(2);
    cluster.stop(2);
    assertStatus(204, fraud.delete(0, "fraud"));
    fraud.create(0);
    cluster.start(2);

    // then
    assertEquals(JsonArray.of("n0", "n1", "n2"), fraud.entry(0).getJsonArray("coordinators"));
    fraud.awaitInstances(2, 0);
    assertEquals(1, old.size());
    LocalCluster.await("n2 deletes the old data", () -> !fraud.folders(2).contains(old.getFirst()));
  }

  @Test
  void shouldRefuseInvalidRequests() throws Exception {
    // given
    cluster.startAlone(0);
    fraud.create(0);
    PlacedNamespace standard = new PlacedNamespace(cluster, "default");
    String limit = "/api/v1/namespaces/fraud/limit";

    // when, then
    assertRefused(400, "invalid name 'Fraud'", new PlacedNamespace(cluster, "Fraud").tryCreate(0));
    assertRefused(409, "exists already", standard.tryCreate(0));
    assertRefused(409, "cannot be deleted", standard.delete(0, "default"));
    assertRefused(409, "is on all coordinators", standard.place(0, "n0"));
    assertRefused(409, "'n9', which is not a coordinator", fraud.place(0, "n9"));
    assertRefused(400, "each only once", fraud.place(0, "n0", "n0"));
    assertRefused(400, "at least one", fraud.place(0));
    assertRefused(404, "'pay'", new PlacedNamespace(cluster, "pay").place(0, "n0"));
    assertRefused(400, "from 1 to 80", fraud.post(0, limit, JsonObject.of("memory_percent", 81)));
    assertRefused(400, "whole number", fraud.post(0, limit, JsonObject.of("rate_per_second", 0.5)));
    assertStatus(200, fraud.post(0, limit, JsonObject.of("rate_per_second", 7)));
    assertStatus(200, fraud.post(0, limit, JsonObject.of("memory_percent", 10)));
    assertEquals(7, fraud.entry(0).getInteger("rate_per_second"));
    assertEquals(90, standard.entry(0).getInteger("memory_percent"));
  }

  @Test
  void shouldReportLostDataInsteadOfStartingEmpty() throws Exception {
    // given
    cluster.startAlone(0);
    fraud.create(0).run(0, "first");
    Path folder = fraud.folders(0).getFirst();
    cluster.stop(0);
    Files.move(folder.resolve("raft"), dir.resolve("raft"));

    // when
    cluster.startAlone(0);

    // then
    LocalCluster.await(
        "a finding",
        () ->
            cluster.node(0).get("/api/v1/cluster/findings").body().contains("1 of the namespaces"));
    assertStatus(200, cluster.node(0).get("/health/ready"));
    assertFalse(cluster.node(0).get("/health/ready").body().contains("fraud"));
    assertStatus(503, fraud.get(0, "/api/v1/instances"));

    // when
    Files.move(dir.resolve("raft"), folder.resolve("raft"));

    // then
    fraud.awaitInstances(0, 1);
  }

  @Test
  @Tag("all")
  void shouldKeepTheDataWhenAllRestartAndOneHasLostItsDisk() throws Exception {
    // given
    cluster.start(0, 1, 2);
    cluster.awaitNewestLevel();
    fraud.create(0).run(1, "first");
    for (int n = 0; n < 3; n++) {
      fraud.awaitInstances(n, 1);
    }

    // when: n0 has created the namespace, and applies its creation again
    for (int n = 0; n < 3; n++) {
      cluster.stop(n);
    }
    cluster.deleteData(0);
    cluster.start(0, 1, 2);

    // then
    fraud.run(0, "second");
    fraud.awaitInstances(0, 2);
    LocalCluster.await("n0 has a copy", () -> !fraud.folders(0).isEmpty());
    fraud.awaitReadyOn(0, "n0", "n1", "n2");
  }

  @Test
  @Tag("all")
  void shouldKeepItsNamespacesWhenASingleNodeGrowsIntoACluster() throws Exception {
    // given
    cluster.startAlone(0);
    fraud.create(0).run(0, "first");
    cluster.stop(0);

    // when
    cluster.start(0, 1, 2);

    // then
    fraud.awaitInstances(2, 1);
    assertStatus(200, fraud.place(1, "n0", "n1", "n2"));
    fraud.awaitReadyOn(1, "n0", "n1", "n2");
    cluster.stop(0);
    fraud.run(2, "second");
    fraud.awaitInstances(1, 2);
  }
}
