package io.distric.verticle.coordinate.time;

/**
 * The distance of engine time from the wall clock.
 *
 * @param behindSeconds 0 if engine time is less than a minute behind
 * @param waitSeconds time until engine time may jump without an operator
 */
public record ClockLag(long behindSeconds, long waitSeconds) {

  public static final ClockLag NONE = new ClockLag(0, 0);

  public boolean isBehind() {
    return behindSeconds > 0;
  }

  /** Returns the higher values of two partitions. */
  public ClockLag max(ClockLag other) {
    return new ClockLag(
        Math.max(behindSeconds, other.behindSeconds), Math.max(waitSeconds, other.waitSeconds));
  }
}
