package io.distric.verticle.ingest.http;

import java.util.concurrent.TimeUnit;

/**
 * Notices if a client ignores {@code Retry-After} on a connection. Confined to the event loop of
 * the connection.
 */
final class RetryWatch {

  /** {@code Retry-After} of messages that an overloaded node refuses. */
  static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private boolean refused;
  private long refusedAt;

  /** A request on the connection was refused because of a limit. */
  void refused(long nanos) {
    refused = true;
    refusedAt = nanos;
  }

  /** Returns how long before the end of {@code Retry-After} a request arrives; 0: after it. */
  long earlyNanos(long nanos) {
    long early = refused ? RETRY_NANOS - (nanos - refusedAt) : 0;
    refused = early > 0;
    return Math.max(0, early);
  }
}
