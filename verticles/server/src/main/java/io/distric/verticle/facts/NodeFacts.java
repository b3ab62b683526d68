package io.distric.verticle.facts;

import io.distric.facts.FactsGauges;
import io.distric.facts.FactsLog;
import io.distric.facts.FactsMachine;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Health;
import io.distric.telemetry.LogNamespace;
import io.distric.telemetry.Metrics;
import io.distric.verticle.cluster.GroupHealth;
import io.distric.verticle.process.NodeWatch;
import io.distric.verticle.process.Repeating;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates and maintains the log {@code facts} on a thread of its own, and reports its state. */
public final class NodeFacts implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(NodeFacts.class);
  private static final long CHECK_MILLIS = 50;
  private static final long IDLE_CHECK_MILLIS = 250;
  private static final long RETRY_SECONDS = 5;

  /** How long the health check reports that keys were dropped. */
  private static final Duration REMEMBERED = Duration.ofMinutes(10);

  private final FactsLog log;
  private final FactsCreation creation;
  private final FactsUpkeep upkeep;
  private final Health health;
  private final MeterRegistry registry;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          LogNamespace.inheriting(Thread.ofPlatform().name("facts-upkeep").daemon().factory()));
  private final boolean existedAtStart;
  private boolean reported;

  public NodeFacts(
      FactsLog log,
      FactsCreation creation,
      FactsUpkeep upkeep,
      Health health,
      MeterRegistry registry) {
    this.log = log;
    this.creation = creation;
    this.upkeep = upkeep;
    this.health = health;
    this.registry = registry;
    this.existedAtStart = log.exists();
  }

  /**
   * Starts the thread.
   *
   * @param guest whether the namespace is not {@code default}; it then checks less often while
   *     nothing is to do, because a node can have 20
   */
  public void start(boolean guest) {
    FactsMachine machine = log.machine();

    registry.gauge(Metrics.WINDOW_KEYS, machine, it -> it.gauges().keys());
    registry.gauge(Metrics.WINDOW_BYTES, machine, it -> it.gauges().windowBytes());
    registry.gauge(Metrics.WINDOW_BYTES_LIMIT, machine, it -> it.gauges().limits().windowBytes());
    registry.gauge(Metrics.WINDOW_ID_BYTES, machine, it -> it.gauges().idBytes());
    registry.gauge(Metrics.TABLE_BYTES, machine, it -> it.gauges().tableBytes());
    registry.gauge(Metrics.TABLE_BYTES_LIMIT, machine, it -> it.gauges().limits().tableBytes());
    registry.gauge(Metrics.KEPT_BYTES, machine, it -> it.gauges().keptBytes());
    FunctionCounter.builder(Metrics.WINDOW_EVICTED, machine, it -> it.gauges().evictedKeys())
        .register(registry);
    FunctionCounter.builder(Metrics.WINDOW_IDS_DROPPED, machine, it -> it.gauges().droppedIds())
        .register(registry);
    Gauge.builder(Metrics.IDS_FORGOTTEN_AGE, machine, NodeFacts::forgottenAgeSeconds)
        .tags(Metrics.LIMIT, "facts.idBytesMax", Metrics.GROUP, FactsMachine.LOG)
        .register(registry);
    Repeating.start(
        thread, this::check, () -> guest && isIdle() ? IDLE_CHECK_MILLIS : CHECK_MILLIS);
  }

  private boolean isIdle() {
    return reported ? !upkeep.isUnfinished() : !log.isInUse();
  }

  private static double forgottenAgeSeconds(FactsMachine machine) {
    return machine.forgottenIds().lastAge(InstantSource.system().millis()).toMillis() / 1e3;
  }

  private void check() {
    try {
      try {
        creation.check();
        log.group().get().ifPresent(this::report);
        upkeep.check();
      } catch (IOException | RuntimeException | Error failed) {
        LOG.error(
            "The log 'facts' was not created or maintained, so that messages for windows may be"
                + " refused. The node tries again",
            failed);
        TimeUnit.SECONDS.sleep(RETRY_SECONDS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private void report(ReplicaGroup group) {
    FactsGauges state = log.machine().gauges();
    // Otherwise all coordinators would be unready at once, until the first election of a new log.
    if (!reported && state.index() > 0) {
      reported = true;
      if (!existedAtStart) {
        GroupHealth.register(group, health);
        NodeWatch.measure(group, registry);
      }
      health.register("windows", this::memory);
    }
  }

  /** The node stays ready, because all coordinators have the same windows. */
  private Health.Result memory() {
    return InstantSource.system().millis() - log.machine().gauges().evictedAt()
            >= REMEMBERED.toMillis()
        ? Health.Result.ok()
        : Health.Result.ok(
            "windows have filled facts.windowBytesMax (%d bytes) and dropped keys within the last 10 minutes, so that some counts are too low"
                .formatted(log.machine().gauges().limits().windowBytes()));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
