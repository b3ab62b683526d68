package io.distric.verticle.process;

import io.distric.job.Jobs;
import io.distric.job.RunsOn;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.supervision.Replicas;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.distric.verticle.vertx.EventLoopWatch;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks a node once a second, and ends it if only a restart of the process can help: its logs
 * cannot be opened again, or an event loop has stopped working. Runs on its own thread.
 */
public final class NodeWatch {

  /** The node ends if an event loop has been blocked for this time. */
  private static final int STALLED_SECONDS_MAX = 60;

  private final Replicas replicas;
  private final EventLoopWatch eventLoops;
  private final Consumer<String> end;

  /**
   * Creates a watch that has to be started.
   *
   * @param end ends the node; receives the reason, and may be called more than once
   */
  public NodeWatch(Replicas replicas, EventLoopWatch eventLoops, Consumer<String> end) {
    this.replicas = replicas;
    this.eventLoops = eventLoops;
    this.end = end;
  }

  public void start(Health health, MeterRegistry registry, Jobs jobs) {
    health.registerVital("logs", this::logHealth);
    health.registerVital("event-loops", eventLoops::health);
    Gauge.builder(Metrics.NODE_READY, health, it -> it.report().up() ? 1 : 0).register(registry);
    jobs.every("node-watch", RunsOn.OWN_THREAD, Duration.ofSeconds(1), this::check);
  }

  /** Adds the gauges of a log. */
  public static void measure(ReplicaGroup group, MeterRegistry registry) {
    Tags tags = Tags.of(Metrics.GROUP, group.name());
    registry.gauge(Metrics.LOG_RUNNING, tags, group, it -> it.status().running() ? 1 : 0);
    registry.gauge(Metrics.LOG_LEADER, tags, group, it -> it.status().leader().isEmpty() ? 0 : 1);
    registry.gauge(Metrics.LOG_TERM, tags, group, it -> it.status().term());
  }

  private void check() {
    int stalledSeconds = eventLoops.stalledChecks();
    replicas.gaveUp().or(() -> stalledTooLong(stalledSeconds)).ifPresent(end);
  }

  private static Optional<String> stalledTooLong(int seconds) {
    return seconds < STALLED_SECONDS_MAX
        ? Optional.empty()
        : Optional.of("a network thread (event loop) has been blocked for " + seconds + " s");
  }

  private Health.Result logHealth() {
    if (replicas.removed()) {
      // Not reported as a failure: the node would be restarted, which does not help.
      return Health.Result.ok("this node was removed from the cluster");
    }
    if (replicas.hasConflict()) {
      return Health.Result.ok("the logs stay closed until an operator has chosen a history");
    }
    for (ReplicaGroup group : replicas.groups()) {
      ReplicaGroup.Status status = group.status();
      if (!status.running()) {
        return Health.Result.down(
            "replicated log '" + group.name() + "' does not run: " + status.detail());
      }
    }
    return Health.Result.ok();
  }
}
