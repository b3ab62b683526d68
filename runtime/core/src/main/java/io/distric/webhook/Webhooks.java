package io.distric.webhook;

import io.distric.api.ClusterCursors;
import io.distric.command.Command.SetValue;
import io.distric.command.Hold;
import io.distric.config.WebhookConfig;
import io.distric.job.Job;
import io.distric.job.Jobs;
import io.distric.job.NextRound;
import io.distric.job.RunsOn;
import io.distric.storage.EventJournal;
import io.distric.task.run.TaskRunner;
import io.distric.telemetry.LogNamespace;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Runs the deliveries of all webhooks while this node leads the first partition, which stores them
 * and their progress. Confined to one job, except for metrics and closing.
 */
public final class Webhooks {

  private static final long SAVE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How often a position is stored if no events are delivered. */
  private static final long POSITION_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** How long {@link #close} waits for requests that are being interrupted. */
  private static final int CLOSE_SECONDS_MAX = 2;

  /** A webhook counts as failing if its requests fail for this time. */
  private static final long FAILING_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private final WebhookConfig config;
  private final Table table;
  private final List<EventJournal> journals;
  private final ClusterCursors cursors;
  private final WebhookDelivery.Requests requests;
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(
          LogNamespace.inheriting(Thread.ofVirtual().name("distric-webhook-", 0).factory()));
  private final InstantSource clock;
  private final Jobs jobs;
  private final MultiGauge gaps;
  private final Map<String, Running> running = new ConcurrentSkipListMap<>();

  /** Ends the deliveries that a late check starts after {@link #close}. */
  private volatile boolean closed;

  private long savedNanos;
  private long positionsSavedNanos;

  /** The values that all coordinators share. Thread-safe. */
  public interface Table {
    /** Returns whether this node may change the values. */
    boolean leads();

    SortedMap<String, byte[]> values();

    /** Changes values. Returns false if the outcome is unknown. */
    boolean put(List<SetValue> changes) throws InterruptedException;
  }

  private record Running(Webhook webhook, WebhookDelivery delivery, Job job) {}

  /**
   * Creates an object that sends nothing yet.
   *
   * @param journals event journal of each partition
   * @param cursors writes the ids of events
   * @param tasks runs HTTP tasks
   */
  public Webhooks(
      WebhookConfig config,
      Table table,
      List<EventJournal> journals,
      ClusterCursors cursors,
      TaskRunner tasks,
      InstantSource clock,
      MeterRegistry registry,
      Jobs jobs) {
    this.jobs = jobs;
    this.config = config;
    this.table = table;
    this.journals = List.copyOf(journals);
    this.cursors = cursors;
    this.clock = clock;
    this.requests =
        new WebhookDelivery.Requests(
            tasks,
            threads,
            succeeded ->
                registry
                    .counter(
                        Metrics.WEBHOOK_REQUESTS,
                        Metrics.STATUS,
                        succeeded ? "delivered" : "failed")
                    .increment(),
            cursors);
    gaps = MultiGauge.builder(Metrics.WEBHOOK_GAP).register(registry);
    registry.gauge(Metrics.WEBHOOKS_FAILING, this, Webhooks::failing);
  }

  private int failing() {
    SortedMap<String, byte[]> values = table.values();
    long now = clock.millis();
    return (int)
        Webhook.all(values).values().stream()
            .map(webhook -> WebhookStatus.of(webhook, values))
            .filter(it -> !it.isSuspended())
            .filter(
                it -> it.gone() || it.failures() > 0 && now - it.failingSince() > FAILING_MILLIS)
            .count();
  }

  /** Updates the metric of suspended webhooks. It shows the stored state, on each coordinator. */
  private void showGaps() {
    SortedMap<String, byte[]> values = table.values();
    gaps.register(
        Webhook.all(values).values().stream()
            .filter(webhook -> WebhookStatus.of(webhook, values).isSuspended())
            .<MultiGauge.Row<?>>map(this::gap)
            .toList());
  }

  private MultiGauge.Row<?> gap(Webhook webhook) {
    return MultiGauge.Row.of(
        Tags.of(Metrics.WEBHOOK, webhook.id()),
        table,
        it -> WebhookStatus.of(webhook, it.values()).gapEntries());
  }

  /** Starts and stops deliveries, and stores their status. Call this several times a second. */
  public void check() throws InterruptedException {
    showGaps();
    if (!table.leads() || config.countMax() == 0 || Hold.isIn(table.values())) {
      stopAllExcept(Map.of());
      return;
    }
    SortedMap<String, byte[]> values = table.values();
    SortedMap<String, Webhook> wanted = Webhook.all(values);
    stopAllExcept(wanted);
    for (Webhook webhook : wanted.values()) {
      Running each = running.computeIfAbsent(webhook.id(), _ -> start(webhook, values));
      each.delivery.skip(Obstacle.skipped(webhook.id(), values));
    }
    if (System.nanoTime() - savedNanos > SAVE_NANOS) {
      save(System.nanoTime() - positionsSavedNanos > POSITION_NANOS);
    }
  }

  private Running start(Webhook webhook, SortedMap<String, byte[]> values) {
    WebhookDelivery delivery =
        new WebhookDelivery(
            webhook,
            WebhookStatus.of(webhook, values),
            config,
            from -> new WebhookEvents(webhook.id(), journals, cursors, webhook.types(), from),
            requests,
            clock);
    delivery.skip(Obstacle.skipped(webhook.id(), values));
    return new Running(
        webhook,
        delivery,
        jobs.startTemporary(
            "webhook-" + webhook.id(),
            RunsOn.VIRTUAL_THREAD,
            () -> closed ? NextRound.NEVER : delivery.run()));
  }

  /**
   * Stores changed statuses.
   *
   * @param positions whether to store also the statuses in which only the position has changed
   */
  private void save(boolean positions) throws InterruptedException {
    SortedMap<String, byte[]> values = table.values();
    List<SetValue> changes = new ArrayList<>();
    for (Running each : running.values()) {
      WebhookStatus now = each.delivery.status();
      WebhookStatus stored = WebhookStatus.of(each.webhook, values);
      if (!now.equals(stored) && (positions || !now.differsOnlyInPosition(stored))) {
        changes.add(new SetValue(WebhookStatus.key(each.webhook.id()), now.toBytes(), null));
      }
    }
    // Without a value, the key is removed.
    WebhookStatus.unused(values).forEach(key -> changes.add(new SetValue(key, null, null)));
    savedNanos = System.nanoTime();
    if (positions) {
      positionsSavedNanos = savedNanos;
    }
    if (!changes.isEmpty()) {
      var _ = table.put(changes);
    }
  }

  /** Ends the deliveries of webhooks that were changed or deleted. */
  private void stopAllExcept(Map<String, Webhook> wanted) {
    List<Running> old =
        running.values().stream()
            .filter(each -> !each.webhook.equals(wanted.get(each.webhook.id())))
            .toList();
    old.forEach(each -> each.job.stop(Duration.ZERO));
    running.values().removeAll(old);
  }

  /** Ends all deliveries, and stores their progress. */
  public void close() throws InterruptedException {
    closed = true;
    running.values().forEach(each -> each.job.stop(Duration.ZERO));
    running.values().forEach(each -> each.job.close());
    threads.shutdownNow();
    var _ = threads.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
    if (table.leads()) {
      save(true);
    }
    running.clear();
  }
}
