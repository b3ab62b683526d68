package io.distric.qa.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.qa.fixtures.LocalCluster;
import io.distric.verticle.cli.Console;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a recovered coordinator stops those of its former cluster. */
final class SuccessorTest {

  private static final String CATALOG =
      "workflows: [{id: pay, tasks: [{id: book, task: core.echo}]}]";

  @TempDir private Path dir;

  @Test
  void shouldStopARunningAndAStartingCoordinator() throws Exception {
    // given
    try (LocalCluster cluster = LocalCluster.start(dir, CATALOG)) {
      cluster.awaitMembers(1, 3);
      cluster.stop(2);
      assertEquals(0, new Console().run("cluster recover --accept-loss --data " + cluster.data(2)));

      // when
      cluster.start(2);

      // then
      Path stop = cluster.data(1).resolve("replaced");
      LocalCluster.await("the stop", () -> Files.exists(stop));
      assertEquals(503, cluster.node(1).get("/health/ready").statusCode());
      cluster.stop(1);
      assertEquals(0, new Console().run("cluster resume --data " + cluster.data(1)));
      assertFalse(Files.exists(stop));
      var _ = cluster.startLater(1);
      String refusal = assertThrows(ExecutionException.class, () -> cluster.node(1)).toString();
      assertTrue(refusal.contains("answers as its successor"), refusal);
    }
  }
}
