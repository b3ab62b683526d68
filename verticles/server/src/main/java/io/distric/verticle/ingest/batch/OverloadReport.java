package io.distric.verticle.ingest.batch;

import io.distric.config.Scope;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Context;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says in the log and in a metric which clients overload a namespace. All its servers on a node
 * share one report. Has no clock. Its state is confined to the context of the first server, to
 * which the others pass their refusals.
 */
public final class OverloadReport {

  private static final Logger LOG = LoggerFactory.getLogger(OverloadReport.class);
  private static final int NAMED_MAX = 10;
  private static final Executor DIRECT = Runnable::run;

  private final AtomicReference<Executor> context = new AtomicReference<>(DIRECT);
  private final String place;
  private final MeterRegistry registry;

  /** The clients that are being refused, as far as they are named. */
  private final Map<String, Refusals> current = new HashMap<>();

  /** The first clients that were refused in this overload; empty if there is none. */
  private final Set<String> named = new LinkedHashSet<>();

  private boolean hasUnnamed;
  private long beganAt;
  private long lastAt;
  private long messages;

  /** The time from the first refusal of a client to its last one. */
  private final class Refusals {
    private final long firstAt;
    private final Gauge gauge;
    private volatile long latestAt;

    Refusals(String client, long now) {
      firstAt = now;
      latestAt = now;
      gauge =
          Gauge.builder(Metrics.INGEST_OVERLOAD, () -> Math.max(1, seconds(latestAt - firstAt)))
              .tag(Metrics.CLIENT, client)
              .register(registry);
    }
  }

  public OverloadReport(Scope scope, MeterRegistry registry) {
    this.place = scope.isDefault() ? "" : " in the namespace '" + scope.name() + "'";
    this.registry = registry;
  }

  /** Notes that a server uses this report. Any thread. */
  public void addServer(Context server) {
    context.compareAndSet(DIRECT, task -> server.runOnContext(_ -> task.run()));
  }

  /** Counts messages that were refused, because their client sends too much. Any thread. */
  void refused(String client, long count, long now) {
    context.get().execute(() -> add(client, count, now));
  }

  /**
   * Removes the clients that are no longer refused, and ends the overload after the last one. Any
   * thread.
   */
  void endCalmOnes(long now) {
    context.get().execute(() -> removeCalmOnes(now));
  }

  private void add(String client, long count, long now) {
    if (named.isEmpty()) {
      beganAt = now;
      lastAt = now;
      LOG.warn(
          "An overload has begun{}: client '{}' sends more than this node can answer, and gets"
              + " status 429 for the excess. See docs/operate/overload.md",
          place,
          client);
    }
    lastAt = later(lastAt, now);
    messages += count;
    if (named.size() < NAMED_MAX) {
      named.add(client);
    } else {
      hasUnnamed |= !named.contains(client);
    }
    if (current.size() < NAMED_MAX || current.containsKey(client)) {
      Refusals refusals = current.computeIfAbsent(client, _ -> new Refusals(client, now));
      refusals.latestAt = later(refusals.latestAt, now);
    }
  }

  private void removeCalmOnes(long now) {
    for (Map.Entry<String, Refusals> client : Map.copyOf(current).entrySet()) {
      if (now - client.getValue().latestAt >= ClientQueue.CALM_NANOS) {
        registry.remove(client.getValue().gauge);
        current.remove(client.getKey());
      }
    }
    if (!named.isEmpty() && now - lastAt >= ClientQueue.CALM_NANOS) {
      LOG.info(
          "The overload{} has ended after {} s. At least {} messages were refused, from {}{}",
          place,
          Math.max(1, seconds(lastAt - beganAt)),
          messages,
          named.stream().map(client -> "'" + client + "'").collect(Collectors.joining(", ")),
          hasUnnamed ? " and other clients" : "");
      named.clear();
      hasUnnamed = false;
      messages = 0;
    }
  }

  /** The servers report in any order. */
  private static long later(long one, long other) {
    return one - other > 0 ? one : other;
  }

  private static long seconds(long nanos) {
    return TimeUnit.NANOSECONDS.toSeconds(nanos);
  }
}
