package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The founder of a cluster leads all logs, until the cluster distributes them. */
@Tag("all")
final class FirstBalanceTest {

  private static final String CATALOG =
      """
      workflows:
        - {id: echo, tasks: [{id: run, task: core.echo}]}
      """;

  @Test
  void shouldTransferTheCatalogInsteadOfThePartition(@TempDir Path dir) throws Exception {
    // given
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG, "cluster.balanceDelay", "1s")) {
      // when
      LocalCluster.await("two leaders", () -> areDifferent(cluster.leaders(0)));

      // then
      List<JsonObject> logs = cluster.groups(0);
      assertTrue(logs.getFirst().getLong("term") > logs.getLast().getLong("term"), logs::toString);
    }
  }

  private static boolean areDifferent(List<String> leaders) {
    return !leaders.contains("") && Set.copyOf(leaders).size() == 2;
  }
}
