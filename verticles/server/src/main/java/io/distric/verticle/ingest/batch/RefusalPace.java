package io.distric.verticle.ingest.batch;

import java.util.concurrent.TimeUnit;

/**
 * Limits the time that an overloaded server spends on clients that ignore {@code Retry-After}.
 * Reading and refusing a small request costs almost as much as processing it. Has no clock.
 * Confined to the context of the server.
 */
final class RefusalPace {

  /** The server affords one refusal for so many messages that it answers. */
  static final int MESSAGES_PER_REFUSAL = 8;

  static final int PER_SECOND_MIN = 1000;

  /** After a quiet time, the refusals of this time can happen at once. */
  static final long BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  static final long DELAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

  /** In this time, the weight of a reply in {@link #answeredPerSecond} falls to about a third. */
  private static final double MEMORY_SECONDS = 0.25;

  /** When the last refused connection may continue. */
  private long last;

  private double answeredPerSecond;
  private long newAnswers;
  private long averagedAt;

  RefusalPace(long nanos) {
    this.last = nanos - BURST_NANOS;
    this.averagedAt = nanos;
  }

  /** Counts messages that got their replies. */
  void answered(int messages) {
    newAnswers += messages;
  }

  /** Counts a refusal. Returns for how long its connection has to wait; 0: not at all. */
  long delayNanos(long nanos) {
    double seconds = (nanos - averagedAt) / 1e9;
    answeredPerSecond =
        answeredPerSecond * Math.exp(-seconds / MEMORY_SECONDS)
            + newAnswers / Math.max(MEMORY_SECONDS, seconds);
    newAnswers = 0;
    averagedAt = nanos;
    double perSecond = Math.max(PER_SECOND_MIN, answeredPerSecond / MESSAGES_PER_REFUSAL);
    long delay = Math.max(last - nanos, -BURST_NANOS) + (long) (1e9 / perSecond);
    last = nanos + Math.min(delay, DELAY_NANOS_MAX);
    return Math.max(0, last - nanos);
  }
}
