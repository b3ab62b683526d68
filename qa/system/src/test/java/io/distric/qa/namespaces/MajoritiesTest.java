package io.distric.qa.namespaces;

import static io.distric.qa.namespaces.PlacedNamespace.assertRefused;
import static io.distric.qa.namespaces.PlacedNamespace.assertStatus;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The status and the commands of a cluster know the majority of each namespace. */
final class MajoritiesTest {

  private static final String READY = "/health/ready?namespaces=true";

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
    cluster.close();
  }

  @Test
  void shouldReportACoordinatorThatHasStoppedInOrder() throws Exception {
    // given: the log of the windows is founded only after the rules have arrived
    fraud.create(0).run(0, "first");
    awaitSurvival(1);
    assertEquals(3, fraud.status(0).getJsonObject("nodes").getInteger("active"));

    // when
    cluster.stop(2);

    // then
    LocalCluster.await(
        "only n2 does not vote",
        () -> JsonArray.of("n2").equals(fraud.entry(0).getJsonArray("not_voting")));
    awaitSurvival(0);
    LocalCluster.await(
        "the count in the namespace",
        () -> fraud.status(0).getJsonObject("nodes").getInteger("failed") == 1);
    String findings = cluster.node(0).get("/api/v1/cluster/findings").body();
    assertTrue(findings.contains("so that the cluster survives no further failure"), findings);
    assertTrue(findings.contains("namespace 'fraud' survives no further failure"), findings);
  }

  @Test
  @Tag("all")
  void shouldHoldARollingRestartUntilACoordinatorHasItsNamespaces() throws Exception {
    // given: n0 has lost its disk, and a file keeps it from opening namespaces
    fraud.create(0).run(0, "first");
    cluster.stop(0);
    cluster.deleteData(0);
    Path obstacle =
        Files.createFile(Files.createDirectories(cluster.data(0)).resolve("namespaces"));
    cluster.start(0);

    // when
    HttpResponse<String> early = command("n1/drain");

    // then
    assertRefused(503, "namespace 'fraud' would have no majority without 'n1'", early);
    assertStatus(200, cluster.node(0).get("/health/ready"));
    assertRefused(503, "namespaces-open", cluster.node(0).get(READY));

    // when
    Files.delete(obstacle);
    LocalCluster.await(
        "n0 has its namespaces", () -> cluster.node(0).get(READY).statusCode() == 200);

    // then
    assertStatus(200, command("n1/drain"));
    cluster.stop(1);
    fraud.run(0, "second");
  }

  @Test
  @Tag("all")
  void shouldRemoveALastCopyOnlyWithItsName() throws Exception {
    // given
    fraud.create(0, "n1").run(0, "first");
    cluster.stop(1);
    awaitSurvival(-1);

    // when, then
    assertRefused(409, "has no majority", fraud.place(0, "n0"));
    assertRefused(409, "--confirm fraud", command("n1/remove"));
    assertRefused(409, "last complete copy", command("n1/remove?confirm=pay"));
    assertStatus(200, command("n1/remove?confirm=fraud"));
  }

  @Test
  @Tag("all")
  void shouldBecomeReadyAlthoughANamespaceHasNoMajority() throws Exception {
    // given
    fraud.create(0, "n1", "n2").run(0, "first");
    cluster.stop(1);
    cluster.deleteData(1);
    cluster.start(1);
    cluster.stop(2);

    // when
    cluster.start(2);

    // then
    for (int n = 0; n < 3; n++) {
      int node = n;
      LocalCluster.await(
          "n" + n + " is ready", () -> cluster.node(node).get(READY).statusCode() == 200);
    }
    awaitSurvival(-1);
  }

  private void awaitSurvival(int failures) {
    LocalCluster.await(
        "fraud survives " + failures,
        () -> fraud.entry(0).getInteger("survives_failures") == failures);
  }

  private HttpResponse<String> command(String path) throws Exception {
    return fraud.post(0, "/api/v1/cluster/nodes/" + path, new JsonObject());
  }
}
