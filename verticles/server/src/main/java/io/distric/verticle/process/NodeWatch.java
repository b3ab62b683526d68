package io.distric.verticle.process;

import io.distric.replica.ReplicaGroup;
import io.distric.replica.Replicas;
import io.distric.telemetry.Health;
import io.distric.telemetry.Metrics;
import io.distric.verticle.vertx.EventLoopWatch;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a node once a second, and ends it if only a restart of the process can help: its logs
 * cannot be opened again, or an event loop has stopped working. Runs on its own thread.
 */
public final class NodeWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);

  /** The node ends if an event loop has been blocked for this time. */
  private static final int STALLED_SECONDS_MAX = 60;

  private final Replicas replicas;
  private final EventLoopWatch eventLoops;
  private final Consumer<String> end;
  private final ScheduledExecutorService checks =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("node-watch").daemon().factory());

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

  public void start(Health health, MeterRegistry registry) {
    health.registerVital("logs", this::logHealth);
    health.registerVital("event-loops", eventLoops::health);
    Gauge.builder(Metrics.NODE_READY, health, it -> it.report().up() ? 1 : 0).register(registry);
    var _ = checks.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
  }

  /** Adds the gauges of a log. */
  public static void measure(ReplicaGroup group, MeterRegistry registry) {
    Tags tags = Tags.of(Metrics.GROUP, group.name());
    registry.gauge(Metrics.LOG_RUNNING, tags, group, it -> it.status().running() ? 1 : 0);
    registry.gauge(Metrics.LOG_LEADER, tags, group, it -> it.status().leader().isEmpty() ? 0 : 1);
    registry.gauge(Metrics.LOG_TERM, tags, group, it -> it.status().term());
  }

  private void check() {
    try {
      int stalledSeconds = eventLoops.stalledChecks();
      replicas.gaveUp().or(() -> stalledTooLong(stalledSeconds)).ifPresent(end);
    } catch (RuntimeException | Error bug) {
      LOG.error(
          "The regular check of this node failed because of a bug; it is repeated in a second",
          bug);
    }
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
    for (ReplicaGroup group : replicas.groups()) {
      ReplicaGroup.Status status = group.status();
      if (!status.running()) {
        return Health.Result.down(
            "replicated log '" + group.name() + "' does not run: " + status.detail());
      }
    }
    return Health.Result.ok();
  }

  @Override
  public void close() {
    checks.shutdownNow();
  }
}
