package io.distric.verticle.running;

import io.distric.command.Command;
import io.distric.job.RunsOn;
import io.distric.verticle.data.Partitions;
import io.distric.workflow.PartitionEngine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Gatherers;

/**
 * Removes the log lines that arrived after the end of an instance from the state, when the instance
 * has expired. Only the leader of each partition works.
 */
public record LateLogExpiry(RunningNamespace namespace) {

  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final int COMMAND_IDS_MAX = 1000;

  public void start() {
    Duration pause = Duration.ofMillis(namespace.config.coordinate().idleMillis(INTERVAL));
    namespace.jobs.every("late-log-expiry", RunsOn.PLATFORM_THREAD, pause, this::round);
  }

  private void round() throws IOException {
    for (int p = 0; p < namespace.partitions.size(); p++) {
      PartitionEngine engine = namespace.partitions.machine(p).engine();
      // A journal with a gap lacks instances that other coordinators have.
      if (namespace.replicas.group(Partitions.group(p)).status().leads()
          && namespace.partitions.journal(p).gaps().isEmpty()) {
        expire(p, engine.instancesWithLateLogs());
      }
    }
  }

  private void expire(int partition, List<UUID> instances) throws IOException {
    List<UUID> expired = new ArrayList<>();
    for (UUID instance : instances) {
      if (namespace.queries.find(instance).isEmpty()) {
        expired.add(instance);
      }
    }
    // These reads can have found damage.
    if (!namespace.partitions.journal(partition).gaps().isEmpty()) {
      return;
    }
    for (List<UUID> ids :
        expired.stream().gather(Gatherers.windowFixed(COMMAND_IDS_MAX)).toList()) {
      // The next round repeats a refused command.
      var _ = namespace.gateway.send(partition, List.of(new Command.ForgetLogs(ids))).join();
    }
  }
}
