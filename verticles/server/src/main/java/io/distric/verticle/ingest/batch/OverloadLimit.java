package io.distric.verticle.ingest.batch;

import java.util.concurrent.TimeUnit;

/**
 * Limits the messages without a reply while a server is overloaded. A long queue would not make the
 * server faster: its messages fill the memory that the garbage collector copies, and are evaluated
 * again when rules change. Confined to the context of the server.
 */
final class OverloadLimit {

  /** The limit is never lower, so that log entries stay large. */
  static final int MESSAGES_MIN = 4096;

  static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** After this many periods without a request, the overload is over. */
  private static final int IDLE_PERIODS = 4;

  private final int max;
  private int limit;
  private int answered;
  private double answeredPerSecond;
  private boolean reached;
  private long begin;

  /**
   * Creates the limit of a server that is not overloaded.
   *
   * @param max limit without overload
   * @param nanos current time
   */
  OverloadLimit(int max, long nanos) {
    this.max = max;
    this.limit = max;
    this.begin = nanos;
  }

  /** Counts a message that got its reply. */
  void answered() {
    answered++;
  }

  /** Returns the rate of replies in the last period. */
  double answeredPerSecond() {
    return answeredPerSecond;
  }

  /** The server refuses messages, because it is overloaded. */
  void reached() {
    reached = true;
  }

  /**
   * Returns how many messages may be without a reply. While the server refuses messages, this is
   * the number that it answered in the last period. Then it doubles in each period.
   */
  int messages(long nanos) {
    long periods = (nanos - begin) / PERIOD_NANOS;
    if (periods > 0) {
      long next = reached ? Math.max(MESSAGES_MIN, answered / periods) : 2L * limit;
      limit = periods < IDLE_PERIODS ? (int) Math.min(max, next) : max;
      answeredPerSecond = answered * 1e9 / (nanos - begin);
      begin = nanos;
      answered = 0;
      reached = false;
    }
    return limit;
  }
}
