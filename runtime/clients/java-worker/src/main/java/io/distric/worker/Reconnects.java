package io.distric.worker;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Notices that the streams to one address keep breaking. Confined to the loop. */
final class Reconnects {

  private static final int BREAKS_MIN = 3;
  private static final long STABLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** A stream with fewer bytes has probably not reached a size limit. */
  private static final int LIMITED_BYTES_MIN = 64 << 10;

  private int breaks;
  private long brokenAt;

  /**
   * Counts the end of a stream on which the coordinator had answered. Returns one warning for each
   * series of breaks.
   */
  Optional<String> broken(StreamUsage stream, String reason) {
    breaks = stream.endedAt() - brokenAt < STABLE_NANOS ? breaks + 1 : 1;
    brokenAt = stream.endedAt();
    if (breaks != BREAKS_MIN) {
      return Optional.empty();
    }
    return Optional.of(
        "The worker keeps reconnecting to the coordinator at %s: %d streams in a row broke, the last one after %d bytes with: %s. %s"
            .formatted(stream.address(), breaks, stream.bytes(), reason, cause(stream)));
  }

  /** Whether a series of breaks has had its warning, and goes on. */
  boolean areFrequent(long nanos) {
    return breaks >= BREAKS_MIN && nanos - brokenAt < STABLE_NANOS;
  }

  private static String cause(StreamUsage stream) {
    if (!stream.wasReset()) {
      return "Probably the network is unstable, or the coordinator is overloaded or restarts. Check"
          + " both";
    }
    return stream.bytes() >= LIMITED_BYTES_MIN
        ? "Probably a proxy limits the size of a request, and counts the whole stream. For nginx,"
            + " set client_max_body_size 0"
        : "Probably a proxy limits the duration of a request, or loses its connection to the"
            + " coordinator. Check its log";
  }
}
