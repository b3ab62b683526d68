package io.distric.verticle.coordinate;

import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once an hour that dead letters exceed their limit. Confined to the leader's context. */
final class DeadLetterWarning {

  private static final Logger LOG = LoggerFactory.getLogger(DeadLetterWarning.class);
  private static final long INTERVAL_NANOS = TimeUnit.HOURS.toNanos(1);

  private final String partition;
  private final boolean keepsAll;
  private boolean warned;
  private long warnedAt;

  DeadLetterWarning(String partition, boolean keepsAll) {
    this.partition = partition;
    this.keepsAll = keepsAll;
  }

  /** Compares the memory of the dead letters with its limit, at a {@link System#nanoTime}. */
  void check(long bytes, long bytesMax, long now) {
    if (bytes <= bytesMax || (warned && now - warnedAt < INTERVAL_NANOS)) {
      return;
    }
    warned = true;
    warnedAt = now;
    LOG.warn(
        "The dead letters of '{}' need {} bytes, but coordinate.deadLetterBytesMax allows {}. {};"
            + " raise the limit, or retry or discard dead letters",
        partition,
        bytes,
        bytesMax,
        keepsAll ? "No workflow starts" : "Some are removed and cannot be retried");
  }
}
