package io.distric.verticle.execute;

import io.distric.command.LogLines;
import io.distric.protocol.Addresses;
import io.distric.protocol.AttemptId;
import io.distric.protocol.LiveLogBatch;
import io.distric.verticle.execute.RunningAttempts.Attempt;
import io.distric.verticle.vertx.Delivery;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Sends the new lines of running attempts to the leaders of their partitions. Confined to the
 * worker's context.
 */
final class LiveLogSender {

  private static final long INTERVAL_MILLIS = 250;

  /** Limits the lines of one interval, so that they leave room for reports. */
  private static final int BYTES_MAX = 256 << 10;

  /** Each new stream gets all lines again. At full speed, they could break each one at once. */
  private static final int BYTES_MAX_AFTER_BREAKS = 8 << 10;

  /** Breaks are frequent from this number of streams in a row that were not stable. */
  private static final int STREAMS_MIN = 3;

  private static final long STABLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final Vertx vertx;
  private final Context context;
  private final String session;
  private final RunningAttempts running;
  private final BooleanSupplier paused;

  /** The attempts that have logged, with the number of sent lines. The last sender is the last. */
  private final LinkedHashMap<Attempt, Long> sent = new LinkedHashMap<>();

  private final Map<Integer, Streams> streamsByPartition = new HashMap<>();

  /** A series of streams to the leader of a partition, and when the last one was opened. */
  private record Streams(int count, long openedAt) {
    boolean isRecent(long nanos) {
      return nanos - openedAt < STABLE_NANOS;
    }
  }

  LiveLogSender(
      Vertx vertx,
      Context context,
      String session,
      RunningAttempts running,
      BooleanSupplier paused) {
    this.vertx = vertx;
    this.context = context;
    this.session = session;
    this.running = running;
    this.paused = paused;
  }

  /** Follows the log of an attempt that has not started yet. */
  void watch(Attempt attempt) {
    attempt.log().onFirstLine(() -> context.runOnContext(event -> add(attempt)));
  }

  private void add(Attempt attempt) {
    if (sent.isEmpty()) {
      schedule();
    }
    sent.put(attempt, 0L);
  }

  /** Sends all lines of a partition again, because its leader may lack them. */
  void repeat(int partition) {
    sent.replaceAll((attempt, lines) -> attempt.assignment().partition() == partition ? 0L : lines);
  }

  /** Handles a new stream to the leader of a partition. */
  void reached(int partition) {
    long now = System.nanoTime();
    Streams last = streamsByPartition.get(partition);
    int count = last != null && last.isRecent(now) ? last.count + 1 : 1;
    streamsByPartition.put(partition, new Streams(count, now));
    repeat(partition);
  }

  /** Takes back lines that the stream has not accepted. Their attempts have the next turn. */
  void skipped(LiveLogBatch batch) {
    for (Attempt attempt : List.copyOf(sent.keySet()).reversed()) {
      LogLines lines = batch.logs().get(attempt.id());
      if (lines != null) {
        sent.putFirst(attempt, Math.min(sent.getOrDefault(attempt, 0L), lines.dropped()));
      }
    }
  }

  private void schedule() {
    vertx.setTimer(
        INTERVAL_MILLIS,
        timer -> {
          sent.keySet().removeIf(attempt -> !running.isRunning(attempt));
          if (!sent.isEmpty()) {
            schedule();
          }
          if (!paused.getAsBoolean()) {
            takeNewLines().forEach(this::send);
          }
        });
  }

  private Map<Integer, Map<AttemptId, LogLines>> takeNewLines() {
    Map<Integer, Map<AttemptId, LogLines>> byPartition = new LinkedHashMap<>();
    boolean unstable = breaksAreFrequent();
    int bytesMax = unstable ? BYTES_MAX_AFTER_BREAKS : BYTES_MAX;
    int bytes = 0;
    for (Attempt attempt : List.copyOf(sent.keySet())) {
      long before = sent.getOrDefault(attempt, 0L);
      if (bytes < bytesMax && attempt.log().written() > before) {
        LogLines unsent = attempt.log().lines().after(before);
        LogLines lines = unstable ? unsent.shortened() : unsent;
        bytes += lines.size();
        sent.putLast(attempt, lines.written());
        byPartition
            .computeIfAbsent(attempt.assignment().partition(), _ -> new HashMap<>())
            .put(attempt.id(), lines);
      }
    }
    return byPartition;
  }

  private boolean breaksAreFrequent() {
    long now = System.nanoTime();
    return streamsByPartition.values().stream()
        .anyMatch(streams -> streams.count >= STREAMS_MIN && streams.isRecent(now));
  }

  private void send(int partition, Map<AttemptId, LogLines> logs) {
    vertx
        .eventBus()
        .publish(Addresses.LIVE_LOGS, new LiveLogBatch(partition, session, logs), Delivery.LOCAL);
  }
}
