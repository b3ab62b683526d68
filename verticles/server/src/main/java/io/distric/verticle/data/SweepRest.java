package io.distric.verticle.data;

import java.util.concurrent.TimeUnit;

/**
 * Limits the time that requested sweeps of one log take, so that a series of erasures does not
 * rewrite the journal without a break. A few erasures after a quiet time do not wait. Times come
 * from {@link System#nanoTime}. Confined to one thread.
 */
final class SweepRest {

  /** Sweeps take at most one part in so many of the time. */
  private static final int FACTOR = 10;

  /** At most so much time without sweeps counts as rest for later ones. */
  private static final long SAVED_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  private long end;

  SweepRest(long now) {
    end = now - SAVED_NANOS_MAX;
  }

  /** Notes a sweep that has just ended. */
  void swept(long now, long workNanos) {
    // Regular sweeps do not wait, so they must not add up to a long rest.
    long saved = Math.clamp(now - workNanos - end, 0, SAVED_NANOS_MAX);
    end = now + (FACTOR - 1) * workNanos - saved;
  }

  boolean isOver(long now) {
    return now - end >= 0;
  }
}
