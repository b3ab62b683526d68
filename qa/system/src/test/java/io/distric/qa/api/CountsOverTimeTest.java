package io.distric.qa.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CountsOverTimeTest {
  private static final String CATALOG =
      """
      rules:
        - {id: bad, when: bad is present, actions: [{workflow: broken}]}
      workflows:
        - {id: broken, tasks: [{id: charge, task: core.fail}]}
      """;
  private static final String COUNTS = "/api/v1/counts?of=";

  @TempDir Path dir;

  @Test
  void shouldKeepTheCountsOfEachMinuteAcrossARestart() throws Exception {
    // given
    try (LocalNode node = LocalNode.inThePast(Duration.ofMinutes(20), dir, CATALOG)) {
      fail(node);
      awaitCounts(node, 1);
    }

    // when
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      fail(node);

      // then
      awaitCounts(node, 2);
      JsonObject cause = series(node, "failures").getFirst();
      assertEquals("charge", cause.getString("failed_step"));
      assertEquals(List.of(1, 1), bars(cause));
      for (String filter : List.of("ended_from=", "failed_step=charge&ended_before=")) {
        assertEquals(
            1,
            node.json("/api/v1/instances?" + filter + cause.getString("last_at"))
                .getJsonArray("instances")
                .size(),
            filter);
      }
    }
  }

  @Test
  void shouldCountAndListFailedOptionalSteps() throws Exception {
    try (LocalNode node =
        LocalNode.start(dir, CATALOG.replace("core.fail", "core.fail, optional: true"))) {
      // when
      node.send("{\"bad\": 1}");
      LocalCluster.await("the failure is counted", () -> !series(node, "failures").isEmpty());

      // then
      JsonObject cause = series(node, "failures").getFirst();
      assertEquals("completed", cause.getString("status"));
      String cases = "/api/v1/instances?status=completed&failed_step=charge&error_code=";
      assertEquals(
          1, node.json(cases + cause.getString("error_code")).getJsonArray("instances").size());
      assertEquals(0, node.json(cases + "other").getJsonArray("instances").size());
    }
  }

  @Test
  void shouldPutMatchesIntoTheirMinutes() throws Exception {
    try (LocalNode node = LocalNode.withTestClock(dir, CATALOG)) {
      // given
      fail(node);
      awaitCounts(node, 1);
      HttpResponse<String> skipped =
          node.post("/api/v1/clock/advance?by=5m&timeout=60s", "application/json", new byte[0]);
      assertEquals(200, skipped.statusCode(), skipped.body());

      // when
      fail(node);

      // then
      assertEquals(List.of(1, 1), bars(series(node, "matches").getFirst()));
    }
  }

  @Test
  void shouldNameTheWrongParameter() throws Exception {
    try (LocalNode node = LocalNode.start(dir, CATALOG)) {
      Map<String, String> cases =
          Map.of(
              COUNTS + "hits",
              "matches, ends or failures",
              COUNTS + "ends&rule=bad",
              "use 'workflow'",
              COUNTS + "ends&minutes=1h",
              "from 1 to 44640",
              COUNTS + "ends&bar_minutes=7",
              "multiple of 60",
              COUNTS + "ends&minutes=9000&bar_minutes=30",
              "48 hours",
              COUNTS + "ends&minutes=2000&bar_minutes=1",
              "1500 bars",
              "/api/v1/instances?error_kind=alder",
              "no message has the kind");
      for (Map.Entry<String, String> each : cases.entrySet()) {
        HttpResponse<String> answer = node.get(each.getKey());
        assertEquals(400, answer.statusCode(), each.getKey());
        assertTrue(answer.body().contains(each.getValue()), answer.body());
      }
    }
  }

  @Test
  @Tag("all")
  void shouldKeepTheCountsOfALostLeader() throws Exception {
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG)) {
      // given
      cluster.awaitNewestLevel();
      for (LocalNode node : cluster.nodes()) {
        fail(node);
      }
      cluster.nodes().forEach(node -> awaitCounts(node, 3));

      // when
      cluster.stop(cluster.leader());
      fail(cluster.leader());

      // then
      cluster.nodes().forEach(node -> awaitCounts(node, 4));
      assertEquals(
          1, cluster.leader().json(COUNTS + "matches").getJsonArray("missing_coordinators").size());
    }
  }

  private static void fail(LocalNode node) throws Exception {
    assertEquals(202, node.send("{\"bad\": 1}").statusCode());
  }

  private static void awaitCounts(LocalNode node, int count) {
    for (String measure : List.of("matches", "ends", "failures")) {
      LocalCluster.await(
          count + " " + measure,
          () ->
              series(node, measure).stream().mapToInt(it -> it.getInteger("count")).sum() == count);
    }
  }

  private static List<JsonObject> series(LocalNode node, String measure) {
    return node.json(COUNTS + measure).getJsonArray("series").stream()
        .map(JsonObject.class::cast)
        .toList();
  }

  private static List<Object> bars(JsonObject series) {
    return series.getJsonArray("counts").stream().filter(it -> !it.equals(0)).toList();
  }
}
