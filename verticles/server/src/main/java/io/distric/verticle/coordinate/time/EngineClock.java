package io.distric.verticle.coordinate.time;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine time that goes into log entries. It follows the monotonic clock plus the time for
 * which the machine was suspended, so that time limits keep their length when somebody sets the
 * wall clock. It never runs backwards. Confined to the partition's context.
 *
 * <p>If the wall clock is less than a second ahead, engine time follows it at once. With any other
 * difference, it runs up to 10 % faster or slower until both agree. It jumps further only if the
 * wall clock has run steadily for some time, no task is running, and the clocks of other
 * coordinators agree, because a jump to a wrong time would end tasks and delete message ids. An
 * operator can confirm the wall clock instead of the wait.
 */
public final class EngineClock {

  private static final Logger LOG = LoggerFactory.getLogger(EngineClock.class);
  private static final long MICROS_PER_MILLI = 1000;
  private static final long NANOS_PER_MICRO = 1000;

  /** Smaller differences between clocks do not count as a jump. */
  private static final long JUMP_MILLIS = 1000;

  /** A node without other members trusts its wall clock after a stop of up to this time. */
  private static final long STOPPED_MILLIS_MAX = TimeUnit.DAYS.toMillis(1);

  /**
   * The same limit for a group with several members. It is shorter, because the group writes an
   * entry at least once an hour.
   */
  private static final long SILENT_MILLIS_MAX = TimeUnit.HOURS.toMillis(2);

  /** Engine time runs faster or slower than the monotonic clock by at most 1/10. */
  private static final long SLEW_PARTS = 10;

  private static final long STEADY_MILLIS_MIN = TimeUnit.MINUTES.toMillis(1);

  /** For each day that the wall clock is ahead, it must run steadily for 5 minutes. */
  private static final long STEADY_PARTS = 24 * 60 / 5;

  /** A smaller lag behind the system clock is not reported. */
  private static final long TOLERANCE_MILLIS = TimeUnit.MINUTES.toMillis(1);

  /** How long an operator can take to confirm a time. */
  private static final long CONFIRMATION_MILLIS_MAX = TimeUnit.MINUTES.toMillis(15);

  private final InstantSource wall;
  private final LongSupplier nanos;
  private final LongSupplier suspendedMillis;
  private final BooleanSupplier wallIsWrong;

  /** Engine time in microseconds, at the monotonic time {@link #lastNanos}. */
  private long micros;

  private long lastNanos;

  /** Wall clock minus monotonic clock, in milliseconds. Changes when somebody sets the clock. */
  private long wallOffset;

  private long lastSuspended;
  private long steadySince;
  private boolean running;

  /** The time that a test has skipped. It is not in {@link #micros}, so it counts as no jump. */
  private long skippedMillis;

  /**
   * Creates a clock that shows 0.
   *
   * @param wall wall clock
   * @param nanos monotonic clock
   * @param suspendedMillis how long the machine has been suspended since it was started
   * @param wallIsWrong whether the wall clock differs too much from those of other coordinators
   */
  public EngineClock(
      InstantSource wall,
      LongSupplier nanos,
      LongSupplier suspendedMillis,
      BooleanSupplier wallIsWrong) {
    this.wall = wall;
    this.nanos = nanos;
    this.suspendedMillis = suspendedMillis;
    this.wallIsWrong = wallIsWrong;
    rememberWall();
  }

  /**
   * Continues from the time of the last log entry, when this node begins to lead. The first call
   * after the start of the process adds the time for which the node was stopped, by the wall clock.
   *
   * @param stamp engine time of the last entry; 0: the log is empty
   * @param onlyMember whether the group has no other members, which could have led in between
   */
  public void restart(long stamp, boolean onlyMember) {
    if (running) {
      micros = Math.max(unskipped(), stamp - skippedMillis) * MICROS_PER_MILLI;
      return;
    }
    running = true;
    micros = (stamp - skippedMillis) * MICROS_PER_MILLI;
    lastNanos = nanos.getAsLong();
    rememberWall();
    long ahead = wall.millis() + skippedMillis - stamp;
    long stoppedMax = onlyMember ? STOPPED_MILLIS_MAX : SILENT_MILLIS_MAX;
    boolean wasStopped = ahead > 0 && ahead <= stoppedMax && !wallIsWrong.getAsBoolean();
    if (stamp == 0 || wasStopped) {
      micros += ahead * MICROS_PER_MILLI;
    } else if (Math.abs(ahead) >= JUMP_MILLIS) {
      warnOfDifference(stamp, ahead);
    }
  }

  /** Engine time in milliseconds since the epoch. */
  public long now() {
    return unskipped() + skippedMillis;
  }

  /**
   * Sets the total time that a test has skipped. No task may be running.
   *
   * @return whether engine time has moved
   */
  public boolean setSkipped(long millis) {
    boolean moves = millis != skippedMillis;
    skippedMillis = millis;
    return moves;
  }

  private long unskipped() {
    long current = nanos.getAsLong();
    long passed = (current - lastNanos) / NANOS_PER_MICRO;
    lastNanos += passed * NANOS_PER_MICRO;
    long difference = wall.millis() * MICROS_PER_MILLI - (micros + passed);
    boolean slightlyAhead = difference >= 0 && difference < JUMP_MILLIS * MICROS_PER_MILLI;
    long slew = passed / SLEW_PARTS;
    micros += passed + (slightlyAhead ? difference : Math.clamp(difference, -slew, slew));
    return micros / MICROS_PER_MILLI;
  }

  /**
   * Detects that somebody set the wall clock, or that the machine was suspended. Call it several
   * times a second.
   *
   * @param mayJump whether engine time may jump forward: no task is running
   */
  public void checkWallClock(boolean mayJump) {
    long jump = jump();
    if (Math.abs(jump) >= JUMP_MILLIS) {
      long before = lastSuspended;
      rememberWall();
      long suspended = Math.max(0, lastSuspended - before);
      micros += suspended * MICROS_PER_MILLI;
      warnOfSetClock(jump - suspended);
    }
    long ahead = wall.millis() - unskipped();
    if (mayJump && isTrusted(ahead)) {
      jumpBy(ahead);
    }
  }

  /** Returns how far engine time is behind the wall clock. */
  public ClockLag lag() {
    long ahead = wall.millis() - unskipped();
    long wait = Math.max(0, steadyMillisMin(ahead) - steadyMillis());
    return ahead < TOLERANCE_MILLIS
        ? ClockLag.NONE
        : new ClockLag(
            TimeUnit.MILLISECONDS.toSeconds(ahead), TimeUnit.MILLISECONDS.toSeconds(wait));
  }

  /** Whether the wall clock fits the time that an operator confirms, and the other coordinators. */
  public boolean agreesWith(long confirmed) {
    long shown = wall.millis();
    return confirmed <= shown + TOLERANCE_MILLIS
        && confirmed >= shown - CONFIRMATION_MILLIS_MAX
        && !wallIsWrong.getAsBoolean();
  }

  /** Jumps forward to the wall clock, if it {@link #agreesWith} a time. */
  public void confirm(long confirmed) {
    // A later check would add the time of a suspension for a second time.
    checkWallClock(false);
    long ahead = wall.millis() - unskipped();
    if (agreesWith(confirmed)) {
      jumpBy(ahead);
    }
  }

  private void jumpBy(long ahead) {
    if (ahead > 0) {
      LOG.info(
          "The clock for the time limits of workflows was behind the wall clock, and was set to {}."
              + " Time limits that have passed in the meantime take effect",
          wall.instant());
      micros += ahead * MICROS_PER_MILLI;
    }
  }

  /**
   * The time for schedules, in milliseconds since the epoch. It is engine time, or the wall clock
   * if that is ahead and has run steadily: unlike time limits, schedules need not wait until no
   * task is running.
   */
  public long scheduleTime() {
    long now = now();
    long ahead = wall.millis() + skippedMillis - now;
    return isTrusted(ahead) ? now + ahead : now;
  }

  /**
   * Whether the wall clock is at least a second ahead, but probably right: it has run steadily for
   * long enough, and agrees with those of other coordinators.
   */
  private boolean isTrusted(long ahead) {
    return ahead >= JUMP_MILLIS
        && steadyMillis() >= steadyMillisMin(ahead)
        && Math.abs(jump()) < JUMP_MILLIS
        && !wallIsWrong.getAsBoolean();
  }

  private long steadyMillis() {
    return TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - steadySince);
  }

  /** By how much the wall clock was set since the last check. */
  private long jump() {
    return wall.millis() - TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong()) - wallOffset;
  }

  /** Wall-clock time in milliseconds since the epoch. */
  public long wallMillis() {
    return wall.millis();
  }

  /** Converts engine time to wall-clock time. */
  public long toWall(long time) {
    return wall.millis() + time - now();
  }

  /** Milliseconds until an engine time, at least 1. */
  public long millisUntil(long time) {
    return Math.max(1, time - now());
  }

  private void rememberWall() {
    steadySince = nanos.getAsLong();
    wallOffset = wall.millis() - TimeUnit.NANOSECONDS.toMillis(steadySince);
    lastSuspended = suspendedMillis.getAsLong();
  }

  private void warnOfDifference(long stamp, long ahead) {
    if (ahead > 0) {
      LOG.warn(
          "The wall clock shows {}, but the last log entry is from {}. If the node was stopped for"
              + " this long, the timers of workflows wait for {} min, or until you run 'distric"
              + " cluster confirm-clock'. Otherwise correct the clock",
          wall.instant(),
          Instant.ofEpochMilli(stamp),
          TimeUnit.MILLISECONDS.toMinutes(steadyMillisMin(ahead)));
    } else {
      LOG.warn(
          "The wall clock shows {}, but the last log entry is from {}, which is later. Correct the"
              + " clock if it is wrong. Until it has caught up, the time limits of workflows last"
              + " 10 % longer",
          wall.instant(), Instant.ofEpochMilli(stamp));
    }
  }

  private void warnOfSetClock(long difference) {
    if (Math.abs(difference) >= JUMP_MILLIS) {
      LOG.warn(
          "The wall clock was set from {} to {}. Running time limits are not affected",
          wall.instant().minusMillis(difference),
          wall.instant());
    }
  }

  private static long steadyMillisMin(long ahead) {
    return Math.max(STEADY_MILLIS_MIN, ahead / STEADY_PARTS);
  }
}
