package io.distric.verticle.ingest.batch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Knows how many messages a server can answer soon, and whether it is overloaded. A long queue
 * would not make the server faster: its messages fill the memory that the garbage collector copies,
 * and are evaluated again when rules change. Has no clock. Confined to the context of the server.
 */
final class OverloadLimit {

  /** An overload begins only if more messages wait, so that usual bursts are not refused. */
  static final int BURST_MAX = 4096;

  /** The limit is never lower, so that log entries stay large. */
  static final int MESSAGES_MIN = 1024;

  /** An overload ends this long after its last refusal. */
  static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /**
   * An overload lasts at most this long. If replies are slow for another reason, the limit lowers
   * their rate, and its own refusals would otherwise keep it in force.
   */
  static final long OVERLOAD_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  /** The messages in work may take this share of {@code ingest.queueAgeMax}. */
  private static final double WORK_SHARE = 0.4;

  private static final int FAST_DIVISOR = 6;

  /** In this time, the weight of a reply in {@link #rate} falls to about a third. */
  private static final double MEMORY_SECONDS = 0.25;

  /** Moving average of the replies per second. */
  private double rate;

  private int newReplies;
  private long updatedAt;
  private long beganAt;
  private long endsAt;

  /** Creates the limit of a server that is not overloaded. */
  OverloadLimit(long nanos) {
    this.updatedAt = nanos;
    this.endsAt = nanos;
  }

  /** Counts a message that got its reply. */
  void answered() {
    newReplies++;
  }

  double answeredPerSecond(long nanos) {
    double seconds = Math.max(0, nanos - updatedAt) / 1e9;
    rate = rate * Math.exp(-seconds / MEMORY_SECONDS) + newReplies / MEMORY_SECONDS;
    newReplies = 0;
    updatedAt = nanos;
    return rate;
  }

  /** Returns how many messages the server can answer soon. */
  int messages(Duration queueAgeMax, long nanos) {
    double seconds = WORK_SHARE * queueAgeMax.toMillis() / 1000;
    return Math.max(MESSAGES_MIN, (int) (answeredPerSecond(nanos) * seconds));
  }

  /**
   * Returns how many messages may wait during an overload. A fast server gets a still shorter
   * queue, because it is slower if the garbage collector has to copy the waiting messages.
   */
  int messagesInOverload(Duration queueAgeMax, long nanos) {
    int messages = messages(queueAgeMax, nanos);
    return Math.min(messages, Math.max(BURST_MAX, messages / FAST_DIVISOR));
  }

  boolean isOverloaded(long nanos) {
    return nanos - endsAt < 0;
  }

  /** The server refuses messages while so many wait. This begins an overload, or prolongs it. */
  void reached(int waiting, long nanos) {
    if (isOverloaded(nanos)) {
      endsAt = nanos + Math.min(QUIET_NANOS, beganAt + OVERLOAD_NANOS_MAX - nanos);
    } else if (waiting > BURST_MAX) {
      beganAt = nanos;
      endsAt = nanos + QUIET_NANOS;
    }
  }
}
