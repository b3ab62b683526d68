package io.distric.verticle.data;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time by which stored data expires on this node. It is engine time, which does not jump when
 * somebody sets a wrong time, but it also runs between log entries. Thread-safe.
 */
final class RetentionClock implements InstantSource {

  /** A leader writes an entry each hour, so a wall clock that is further ahead may be wrong. */
  private static final long TRUSTED_MILLIS_MAX = TimeUnit.HOURS.toMillis(2);

  private final LongSupplier engineTime;
  private final LongSupplier nanos;
  private final long startNanos;
  private final long startWall;

  /** The time of this clock at {@link #startNanos}, as far as it is known. It only rises. */
  private long start;

  /**
   * Creates a clock that shows 0 until the engine has a time.
   *
   * @param engineTime returns the time of the last log entry
   * @param wall the wall clock in milliseconds since the epoch
   * @param nanos monotonic clock
   */
  RetentionClock(LongSupplier engineTime, long wall, LongSupplier nanos) {
    this.engineTime = engineTime;
    this.nanos = nanos;
    this.startNanos = nanos.getAsLong();
    this.startWall = wall;
  }

  @Override
  public synchronized Instant instant() {
    long engine = engineTime.getAsLong();
    long passed = TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - startNanos);
    start = Math.max(start, engine - passed);
    if (startWall + passed - engine <= TRUSTED_MILLIS_MAX) {
      start = Math.max(start, startWall);
    }
    return Instant.ofEpochMilli(start == 0 ? 0 : start + passed);
  }
}
