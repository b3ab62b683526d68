package io.distric.verticle.ingest.batch;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Notices an overload, and limits the messages without a reply until it ends. A long queue would
 * not make the server faster, but its clients slower. Has no clock. Confined to the context of the
 * server.
 *
 * <p>A pause also lets the queue grow, but ends by itself. So the limit begins to apply only when
 * messages arrive faster than the server can answer them. Rates are numbers of messages for each
 * period, which is a quarter of {@code ingest.queueAgeMax}.
 */
final class OverloadLimit {

  /** The limit is never lower, so that messages share their log entries. */
  static final int MESSAGES_MIN = 256;

  /** A server that has answered nothing takes this burst for each second of the maximum wait. */
  static final int BURST_PER_SECOND = 1024;

  /**
   * An overload ends this long after its last refusal. Clients that all return after {@code
   * Retry-After} would otherwise find a limit that has fallen while the server was idle.
   */
  private static final long END_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final int PERIODS = 4;
  private static final int RECOVERY_PERIODS = 2;

  private final double periodNanos;
  private final double burstMin;

  /** Moving average of the rate of replies. */
  private double rate;

  /** The highest value of {@link #rate} since the server last worked at its limit. */
  private double peak;

  /** The messages that would wait if the server always answered at the rate {@link #peak}. */
  private double excess;

  private boolean overloaded;
  private long refusedAt;
  private long updatedAt;

  /** When the oldest message last got its reply. */
  private long progressAt;

  /** From this time on, {@link #rate} has recovered from the last pause. */
  private long recoveredAt;

  /**
   * Creates the limit of a server that is not overloaded.
   *
   * @param waitMax {@code ingest.queueAgeMax}
   * @param nanos current time
   */
  OverloadLimit(Duration waitMax, long nanos) {
    this.periodNanos = (double) waitMax.toNanos() / PERIODS;
    this.burstMin = Math.max(MESSAGES_MIN, BURST_PER_SECOND * (waitMax.toMillis() / 1000.0));
    this.updatedAt = nanos;
    this.progressAt = nanos;
    this.recoveredAt = nanos;
  }

  /**
   * Returns how much of the limit is in use, in percent. Call it before each request.
   *
   * @param waiting number of messages without a reply
   */
  long percent(int waiting, long nanos) {
    advance(nanos);
    excess = Math.min(excess, waiting);
    return (long) (100 * (overloaded ? waiting : excess) / messages());
  }

  /** Returns the limit: that of the queue during an overload, and otherwise that of a burst. */
  double messages() {
    return overloaded ? Math.max(MESSAGES_MIN, rate) : burstMin + peak;
  }

  double answeredPerSecond() {
    return rate * 1e9 / periodNanos;
  }

  /** Counts the messages of a request. One large request alone is no overload. */
  void admitted(int messages) {
    excess += Math.min(messages, (burstMin + peak) / 2);
  }

  /**
   * Counts messages that got their reply.
   *
   * @param oldestBefore for how many nanoseconds the oldest message had waited before these replies
   * @param oldestAfter the same for the messages that still wait
   */
  void answered(int messages, long oldestBefore, long oldestAfter, long nanos) {
    advance(nanos);
    rate += messages;
    peak = Math.max(peak, rate);
    if (oldestAfter == oldestBefore) {
      return;
    }
    boolean paused = Math.min(oldestBefore, nanos - progressAt) > periodNanos;
    progressAt = nanos;
    if (paused) {
      recoveredAt = nanos + (long) (RECOVERY_PERIODS * periodNanos);
    } else if (oldestAfter > periodNanos / 2 && nanos - recoveredAt >= 0) {
      // The queue moves, but is long: the server cannot answer the current messages faster.
      peak = rate;
    }
  }

  /** The server refuses messages, because it is overloaded. */
  void reached(long nanos) {
    overloaded = true;
    refusedAt = nanos;
  }

  private void advance(long nanos) {
    double periods = (nanos - updatedAt) / periodNanos;
    updatedAt = nanos;
    rate *= Math.exp(-periods);
    excess = Math.max(0, excess - periods * peak);
    overloaded &= nanos - refusedAt < END_NANOS;
  }
}
