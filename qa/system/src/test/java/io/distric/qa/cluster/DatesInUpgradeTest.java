package io.distric.qa.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.command.EngineFeature;
import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of an upgrade changes the results of rules, but not the version of the catalog. */
final class DatesInUpgradeTest {

  private static final String CATALOG =
      """
      rules:
        - id: friday
          when: 'weekday(day, "America/New_York") == 5'
          actions: [{workflow: work}]
      workflows:
        - id: work
          tasks: [{id: a, task: core.echo}]
      """;

  private static final String FRIDAY = "{\"day\":\"2027-03-05\"}";
  private static final String FINISH = "/api/v1/cluster/finish-upgrade";
  private static final String HOLDS = "all conditions hold";

  @TempDir private Path dir;

  @Test
  void shouldMatchAndExplainWithDaysOnceTheUpgradeIsFinished() throws Exception {
    try (LocalCluster cluster = new LocalCluster(dir, CATALOG)) {
      // given
      int newest = cluster.engineLevels[2];
      cluster.engineLevels[2] = EngineFeature.DATES_AS_DAYS.level() - 1;
      cluster.start(0, 1, 2);
      cluster.awaitMembers(0, 3);
      cluster.stop(2);
      cluster.engineLevels[2] = newest;
      cluster.start(2);
      LocalNode node = cluster.node(2);
      assertEquals(List.of(false, false, false), results(node));

      // when
      LocalCluster.await(
          "the upgrade is finished",
          () -> node.post(FINISH, "application/json", new byte[0]).statusCode() == 200);
      LocalCluster.await("the rule matches", () -> matches(trial(node)));

      // then
      assertEquals(List.of(true, true, true), results(node));

      // when, then
      cluster.stop(2);
      cluster.start(2);
      assertTrue(matches(trial(cluster.node(2))));
    }
  }

  /** Says whether the rule holds for the matcher, and in the explanations of two routes. */
  private static List<Boolean> results(LocalNode node) throws Exception {
    JsonObject trial = trial(node);
    JsonObject sent = post(node, "/api/v1/messages?explain=true", FRIDAY);
    return List.of(matches(trial), trial.encode().contains(HOLDS), sent.encode().contains(HOLDS));
  }

  private static JsonObject trial(LocalNode node) throws Exception {
    return post(node, "/api/v1/catalog/trial", "{\"explain\":\"all\",\"message\":" + FRIDAY + "}");
  }

  private static boolean matches(JsonObject trial) {
    return trial.getJsonArray("matched").contains("friday");
  }

  private static JsonObject post(LocalNode node, String path, String json) throws Exception {
    return LocalNode.object(node.post(path, "application/json", json.getBytes(UTF_8)));
  }
}
