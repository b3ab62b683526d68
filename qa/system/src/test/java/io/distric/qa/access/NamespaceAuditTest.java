package io.distric.qa.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.qa.fixtures.LocalNode;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log of a cluster gets the records of a namespace while its leader changes. */
@Tag("all")
final class NamespaceAuditTest {

  private static final String KEY = "key-of-the-coordinators";

  @Test
  void shouldCopyEachRecordOnceWhileCoordinatorsRestart(@TempDir Path dir) throws Exception {
    try (LocalCluster cluster =
        LocalCluster.start(dir, "rules: []", "http.insecure", "false", "http.key", KEY)) {
      // given
      Team pay = new Team(cluster.nodes().getFirst(), "pay");

      // when
      for (int i = 0; i < 3; i++) {
        limit(cluster.node(i), pay, "before" + i);
        cluster.stop(i);
        limit(cluster.node((i + 1) % 3), pay, "during" + i);
        cluster.start(i);
      }
      LocalNode node = cluster.nodes().getFirst();
      limit(node, pay, "last");

      // then
      LocalCluster.await(
          "the last copy",
          () ->
              records(node, "default").stream().anyMatch(what -> what.matches(".*done: .*last.*")));
      assertEquals(
          records(node, "pay").stream().map(what -> "in namespace pay: " + what).toList(),
          records(node, "default"));
    }
  }

  private static void limit(LocalNode node, Team team, String type) {
    String request = "PUT /task-limits/pay." + type + "?running=1";
    LocalCluster.await(request, () -> Team.call(node, team.key, "", request).statusCode() == 200);
  }

  /** Returns the records about pay in the log of a namespace. */
  private static List<String> records(LocalNode node, String log) {
    HttpResponse<String> answer = Team.call(node, KEY, log, "GET /audit?limit=1000");
    return Team.json(answer).getJsonArray("records").stream()
        .map(JsonObject.class::cast)
        .filter(record -> "pay".equals(record.getString("namespace")))
        .map(record -> record.getString("what"))
        .toList();
  }
}
