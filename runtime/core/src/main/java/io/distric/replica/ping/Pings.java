package io.distric.replica.ping;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The pings of one connection, one at a time. Times are in nanoseconds. Not thread-safe. */
final class Pings {

  static final long INTERVAL_NANOS = Duration.ofMillis(400).toNanos();

  private @Nullable CompletableFuture<Boolean> open;
  private long sentAt;
  private long answeredAt;
  private long limitNanos;
  private long queuedNanos;
  private boolean answered;

  /** Creates the pings of a connection that counts as working until the first one is late. */
  Pings(long now) {
    sentAt = now - INTERVAL_NANOS;
    answeredAt = now;
  }

  /** Notes the answer to the open ping, if it has come. */
  void collect(long now) {
    CompletableFuture<Boolean> last = open;
    if (last != null && last.isDone()) {
      open = null;
      answered = last.join();
      answeredAt = answered ? now : answeredAt;
    }
  }

  /** Whether the last ping on the present connection had an answer. */
  boolean works() {
    return answered;
  }

  /**
   * Sends the next ping if it is due.
   *
   * @param limit how long the answer may take on an idle connection
   * @param queued how long the ping may wait behind other data
   */
  void send(long now, Duration limit, Duration queued, Supplier<CompletableFuture<Boolean>> ping) {
    if (open == null && now - sentAt >= INTERVAL_NANOS) {
      sentAt = now;
      queuedNanos = queued.toNanos();
      limitNanos = limit.toNanos() + queuedNanos;
      open = ping.get();
    }
  }

  /** Gives the open ping more time, because this process was paused. */
  void extend(long nanos) {
    limitNanos += nanos;
  }

  /** Drops the open ping, because its connection was replaced. */
  void forget() {
    open = null;
    answered = false;
  }

  /** Whether the last ping had no answer, and none has come for a time. */
  boolean failsFor(Duration time, long now) {
    return !answered && now - answeredAt >= time.toNanos();
  }

  boolean isLate(long now) {
    return open != null && now - sentAt > limitNanos;
  }

  /**
   * For how long no answer has come. The time that a ping waits behind other data does not count.
   */
  Duration silence(long now) {
    return Duration.ofNanos(Math.max(0, now - answeredAt - (open == null ? 0 : queuedNanos)));
  }
}
