package io.distric.verticle.workers;

import io.distric.access.VisibleText;
import io.distric.protocol.BrokenStream;
import io.distric.protocol.WorkerHello;
import io.distric.telemetry.Metrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.ToLongFunction;

/**
 * Finds the workers whose streams keep breaking, and the probable cause. The metric has a row only
 * for such workers. One thread updates it. Times are those of {@link System#nanoTime}.
 */
final class Reconnects {

  private static final Duration WINDOW = Duration.ofMinutes(15);

  /** The number of breaks within the window at which a worker is reported. */
  private static final int BREAKS_MIN = 3;

  private static final int BREAKS_MAX = 100;
  private static final int WORKERS_MAX = 10_000;
  private static final int ROWS_MAX = 20;

  /** A worker has recovered after this time without a break, plus twice the age of its streams. */
  private static final Duration RECOVERY = Duration.ofMinutes(1);

  /** Shorter streams do not suggest a limit of their size. */
  private static final int SIZE_LIMIT_BYTES_MIN = 16 << 10;

  /** Heartbeats make equally old streams equally long. Above this size, the size is suspected. */
  private static final int SIZE_LIMIT_BYTES_USUAL = 512 << 10;

  private final BlockingQueue<Break> arrived = new LinkedBlockingQueue<>(WORKERS_MAX);
  private final Map<String, List<Break>> byWorker = new TreeMap<>();
  private final MultiGauge gauge;
  private volatile Map<Tags, Integer> counts = Map.of();

  private record Break(BrokenStream stream, long nanos) {}

  Reconnects(MeterRegistry registry) {
    gauge = MultiGauge.builder(Metrics.WORKERS_RECONNECTS).register(registry);
  }

  /** Records a break, unless very many have arrived since the last update. Any thread. */
  void add(BrokenStream stream, long nanos) {
    var _ = arrived.offer(new Break(stream, nanos));
  }

  private void remember(Break added) {
    String worker = WorkerHello.workerOf(added.stream.session());
    if (byWorker.size() < WORKERS_MAX || byWorker.containsKey(worker)) {
      List<Break> breaks = byWorker.computeIfAbsent(worker, _ -> new ArrayList<>());
      breaks.add(added);
      if (breaks.size() > BREAKS_MAX) {
        breaks.removeFirst();
      }
    }
  }

  /** Updates the metric. Call it every few seconds. */
  void update(long nanos) {
    List<Break> added = new ArrayList<>();
    arrived.drainTo(added);
    added.forEach(this::remember);
    counts = count(nanos);
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (Tags tags : counts.keySet()) {
      rows.add(MultiGauge.Row.of(tags, this, it -> it.counts.getOrDefault(tags, 0)));
    }
    gauge.register(rows);
  }

  private Map<Tags, Integer> count(long nanos) {
    byWorker.values().forEach(all -> all.removeIf(it -> nanos - it.nanos > WINDOW.toNanos()));
    byWorker.values().removeIf(List::isEmpty);
    Map<Tags, Integer> found = new HashMap<>();
    byWorker.forEach(
        (worker, breaks) -> {
          if (found.size() < ROWS_MAX && keepsBreaking(breaks, nanos)) {
            List<BrokenStream> last =
                breaks.reversed().stream().limit(BREAKS_MIN).map(Break::stream).toList();
            found.put(
                Tags.of("worker", VisibleText.of(worker), "cause", cause(last)), breaks.size());
          }
        });
    return found;
  }

  private static boolean keepsBreaking(List<Break> breaks, long nanos) {
    Break last = breaks.getLast();
    Duration recovery = RECOVERY.plus(last.stream.age().multipliedBy(2));
    return breaks.size() >= BREAKS_MIN && nanos - last.nanos < recovery.toNanos();
  }

  private static String cause(List<BrokenStream> streams) {
    if (streams.stream().map(BrokenStream::session).distinct().count() == streams.size()) {
      return "crash";
    }
    long bytes = streams.getFirst().bytes();
    boolean sameBytes = bytes >= SIZE_LIMIT_BYTES_MIN && areClose(streams, BrokenStream::bytes, 25);
    boolean sameAge = areClose(streams, stream -> stream.age().toMillis(), 10);
    if (sameBytes && (!sameAge || bytes >= SIZE_LIMIT_BYTES_USUAL)) {
      return "size_limit";
    }
    return sameAge ? "time_limit" : "network";
  }

  private static boolean areClose(
      List<BrokenStream> streams, ToLongFunction<BrokenStream> figure, int percent) {
    LongSummaryStatistics all = streams.stream().mapToLong(figure).summaryStatistics();
    return (all.getMax() - all.getMin()) * 100 <= all.getMax() * percent;
  }
}
