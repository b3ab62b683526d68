package io.distric.verticle.running;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.distric.config.NodeConfig;
import io.distric.telemetry.Health;
import io.distric.verticle.cluster.LeaderChange;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReadinessTest {

  @TempDir private Path dir;

  @Test
  void shouldNotEndAStartWhileALeaderChanges() throws Exception {
    try (DataFolder folder = DataFolder.open(dir.toString())) {
      // given
      folder.identity(NodeConfig.defaults().node());
      Iterator<Health.Result> results =
          List.of(LeaderChange.TOLERATED, Health.Result.ok()).iterator();
      Health health = new Health();
      health.register("log", results::next);

      // when
      new Readiness(health, new DiskWatch(dir, 0), List.of(), folder).await(Duration.ofMinutes(1));

      // then
      assertFalse(results.hasNext());
    }
  }
}
