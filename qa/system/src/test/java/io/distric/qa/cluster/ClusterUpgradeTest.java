package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.ClusterLoad;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.distric.qa.fixtures.ProcessedOnce;
import io.distric.qa.fixtures.ScriptedWorker;
import io.distric.workflow.PartitionEngine;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the engine level of clusters whose coordinators run two releases. */
final class ClusterUpgradeTest {

  private static final String CATALOG =
      """
      rules:
        - id: all
          actions: [{workflow: work}]
      workflows:
        - id: work
          tasks: [{id: a, task: core.echo}]
      """;

  private static final int OLD = PartitionEngine.LEVEL_MAX - 1;
  private static final int NEW = PartitionEngine.LEVEL_MAX;
  private static final String FINISH = "/api/v1/cluster/finish-upgrade";

  @TempDir private Path dir;

  @Test
  void shouldRaiseTheLevelOnlyOnRequestAndWhenAllMembersSupportIt() throws Exception {
    // given
    try (LocalCluster cluster = new LocalCluster(dir, CATALOG)) {
      cluster.engineLevels[2] = OLD;
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);

      // when, then
      LocalCluster.await("n2 is named", () -> level(cluster).equals(expected("older", "n2")));
      assertRefused(cluster, "older release: [n2]");

      // when, then
      cluster.stop(2);
      LocalCluster.await("n2 is away", () -> level(cluster).equals(expected("unreachable", "n2")));
      assertRefused(cluster, "do not answer: [n2]");

      // when, then
      cluster.engineLevels[2] = NEW;
      cluster.start(2);
      LocalCluster.await("n2 is upgraded", () -> level(cluster).equals(expected("", "")));
      assertEquals("completed", cluster.node(2).result("{}").getString("status"));

      // when
      HttpResponse<String> finished = finish(cluster);

      // then
      assertEquals(200, finished.statusCode(), finished::body);
      assertEquals(NEW, level(cluster).getInteger("used"));
      assertEquals("completed", cluster.node(2).result("{}").getString("status"));
    }
  }

  @Test
  void shouldNotFinishWithoutAWorkerThatOnlyOtherCoordinatorsHave() throws Exception {
    // given
    try (LocalCluster cluster = new LocalCluster(dir, CATALOG);
        ScriptedWorker worker = new ScriptedWorker("apart", "test.apart", 1)) {
      cluster.engineLevels[2] = OLD;
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      cluster.stop(2);
      cluster.engineLevels[2] = NEW;
      cluster.start(2);
      LocalCluster.await("n2 is upgraded", () -> level(cluster).equals(expected("", "")));
      LocalNode node = cluster.node(0);

      // when
      worker.connect(List.of(cluster.node(1)));
      LocalCluster.await(
          "n0 misses it",
          () ->
              node.json("/api/v1/cluster/status")
                  .getJsonObject("missing_workers", new JsonObject())
                  .encode()
                  .contains("\"n0\":[\"apart"));

      // then
      HttpResponse<String> refused = finish(cluster);
      assertTrue(refused.body().contains("worker/apart"), refused::body);

      // when, then
      worker.connect(List.of(node, cluster.node(2)));
      LocalCluster.await("the finish", () -> finish(cluster).statusCode() == 200);
    }
  }

  @Test
  @Tag("all")
  void shouldReturnToTheOlderReleaseUnderLoad() throws Exception {
    // given
    try (LocalCluster cluster = new LocalCluster(dir, CATALOG);
        ClusterLoad load = new ClusterLoad(cluster.urls())) {
      Arrays.fill(cluster.engineLevels, OLD);
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      load.start(20, 4);

      // when
      restart(cluster, NEW);
      restart(cluster, OLD);
      load.stop();

      // then
      assertEquals(OLD, level(cluster).getInteger("used"));
      for (String url : cluster.urls()) {
        ProcessedOnce.check(url, load.receipts());
      }
    }
  }

  /** Starts one node after the other again, as another release. */
  private static void restart(LocalCluster cluster, int engineLevel) throws Exception {
    for (int n = 0; n < cluster.engineLevels.length; n++) {
      cluster.stop(n);
      cluster.engineLevels[n] = engineLevel;
      cluster.start(n);
    }
  }

  @Test
  void shouldGiveANewNamespaceTheLevelOfItsCluster() throws Exception {
    // given
    try (LocalCluster cluster = new LocalCluster(dir, CATALOG)) {
      cluster.engineLevels[2] = OLD;
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      cluster.stop(2);
      cluster.engineLevels[2] = NEW;
      cluster.start(2);
      LocalNode node = cluster.node(0);

      // when
      byte[] shop = "{\"name\": \"shop\"}".getBytes(StandardCharsets.UTF_8);
      LocalCluster.await(
          "the namespace is created",
          () -> node.post("/api/v1/namespaces", "application/json", shop).statusCode() < 300);

      // then
      LocalCluster.await("it has the old level", () -> levelOfShop(node) == OLD);

      // when, then
      LocalCluster.await("the upgrade is finished", () -> finish(cluster).statusCode() == 200);
      LocalCluster.await("it has the new level", () -> levelOfShop(node) == NEW);
    }
  }

  private static int levelOfShop(LocalNode node) throws Exception {
    return LocalNode.object(node.get("/api/v1/cluster/status", "Namespace", "shop"))
        .getJsonObject("engine_level")
        .getInteger("used");
  }

  @Test
  void shouldIgnoreARemovedMember() throws Exception {
    // given
    try (LocalCluster cluster = new LocalCluster(dir, CATALOG)) {
      cluster.engineLevels[2] = OLD;
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);

      // when
      HttpResponse<String> removed =
          cluster.node(0).post("/api/v1/cluster/nodes/n2/remove", "application/json", new byte[0]);
      HttpResponse<String> finished = finish(cluster);

      // then
      assertEquals(200, removed.statusCode(), removed::body);
      assertEquals(200, finished.statusCode(), finished::body);
      assertEquals(NEW, level(cluster).getInteger("used"));
    }
  }

  @Test
  void shouldNotOpenDataOfANewerLevel() throws Exception {
    // given
    LocalNode.start(dir, CATALOG).close();

    // when
    IOException refused =
        assertThrows(IOException.class, () -> LocalNode.start(OLD, dir, CATALOG).close());

    // then
    assertTrue(
        String.valueOf(refused.getMessage()).contains("the data needs engine level " + NEW),
        refused::getMessage);
  }

  private static void assertRefused(LocalCluster cluster, String reason) throws Exception {
    HttpResponse<String> refused = finish(cluster);
    assertEquals(409, refused.statusCode(), refused::body);
    assertTrue(refused.body().contains(reason), refused::body);
  }

  private static HttpResponse<String> finish(LocalCluster cluster) throws Exception {
    return cluster.node(0).post(FINISH, "application/json", new byte[0]);
  }

  private static JsonObject level(LocalCluster cluster) throws Exception {
    return LocalNode.object(cluster.node(0).get("/api/v1/cluster/status"))
        .getJsonObject("engine_level");
  }

  /** The state before the upgrade is finished, with a node in one of the lists. */
  private static JsonObject expected(String list, String node) {
    JsonObject level =
        new JsonObject()
            .put("used", OLD)
            .put("newest", NEW)
            .put("older", new JsonArray())
            .put("unreachable", new JsonArray());
    return list.isEmpty() ? level : level.put(list, new JsonArray().add(node));
  }
}
