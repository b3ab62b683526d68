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

  /** When the last refused connection may continue. */
  private long last;

  RefusalPace(long nanos) {
    this.last = nanos - BURST_NANOS;
  }

  /**
   * Counts a refusal. Returns for how long its connection has to wait; 0: not at all.
   *
   * @param answeredPerSecond messages that the server answers
   */
  long delayNanos(double answeredPerSecond, long nanos) {
    double perSecond = Math.max(PER_SECOND_MIN, answeredPerSecond / MESSAGES_PER_REFUSAL);
    long delay = Math.max(last - nanos, -BURST_NANOS) + (long) (1e9 / perSecond);
    last = nanos + Math.min(delay, DELAY_NANOS_MAX);
    return Math.max(0, last - nanos);
  }
}
