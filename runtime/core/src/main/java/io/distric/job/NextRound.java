package io.distric.job;

import java.time.Duration;

/**
 * When a job runs again, counted from the end of its last round.
 *
 * @param min earliest time, for a job that is woken
 * @param max time for a job that is not woken
 */
public record NextRound(Duration min, Duration max) {

  /** The job has more to do. */
  public static final NextRound AT_ONCE = after(Duration.ZERO);

  /** The job has finished. */
  public static final NextRound NEVER = after(Duration.ofNanos(Long.MAX_VALUE));

  /** Heals a condition that has changed without a log entry. */
  private static final Duration IDLE_MAX = Duration.ofSeconds(5);

  /** After a fixed time, also if a log changes. */
  public static NextRound after(Duration pause) {
    return new NextRound(pause, pause);
  }

  /**
   * When a log of the namespace has changed, or after five seconds.
   *
   * @param min limits the number of rounds while a log changes all the time
   */
  public static NextRound onChange(Duration min) {
    return new NextRound(min, IDLE_MAX);
  }
}
