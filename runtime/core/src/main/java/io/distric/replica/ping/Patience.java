package io.distric.replica.ping;

import java.time.Duration;

/** How long a ping may take before its connection counts as dead. Immutable. */
record Patience(Duration usual) {

  /** The slowest network that the replicated logs support: 0.5 Mbit/s. */
  private static final long BYTES_PER_SECOND_MIN = 64 << 10;

  private static final Duration BACKLOG_MAX = Duration.ofSeconds(64);
  private static final int DOUBLINGS_MAX = 3;

  /**
   * Returns the time limit on an idle connection.
   *
   * @param replacements number of new connections since the last answer. Each one doubles the
   *     limit, because a TLS handshake can take seconds on a busy machine
   */
  Duration after(int replacements) {
    return usual.multipliedBy(1L << Math.min(replacements, DOUBLINGS_MAX));
  }

  /** Returns how long a ping may wait behind data. A slow network must be able to deliver it. */
  static Duration behind(long bytes) {
    Duration delivery = Duration.ofSeconds(bytes).dividedBy(BYTES_PER_SECOND_MIN);
    return delivery.compareTo(BACKLOG_MAX) < 0 ? delivery : BACKLOG_MAX;
  }
}
