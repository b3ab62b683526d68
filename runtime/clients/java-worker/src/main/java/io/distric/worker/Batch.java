package io.distric.worker;

import io.distric.grpc.v1.Failure;
import io.distric.grpc.v1.Report;
import io.distric.grpc.v1.Reports;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A message with reports, until it is acknowledged. Confined to the loop. Times are those of {@link
 * System#nanoTime}.
 *
 * <p>A single large report that has broken a stream gets a <em>strike</em> if a stream that carries
 * nothing else is reset within 2 s after it was sent. After three strikes on successive streams, it
 * counts as too large. It waits 3 s on the last one, to show that streams work without it.
 */
final class Batch {

  private static final int LARGE_BYTES = 64 << 10;
  private static final int STRIKES_MAX = 3;
  private static final long STRIKE_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long LAST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Reports message;
  private @Nullable StreamUsage stream;
  private long sentAt;
  private long repeatAt;
  private boolean suspect;
  private @Nullable StreamUsage lastStruck;
  private int strikes;
  private boolean needsOwnStream;

  /**
   * Creates a batch that is not sent yet.
   *
   * @param suspect whether its reports may have broken a stream
   */
  Batch(Reports message, boolean suspect) {
    this.message = message;
    this.suspect = suspect;
  }

  Reports message() {
    return message;
  }

  /** Whether the batch may have broken a stream, and has not passed one since then. */
  boolean isSuspect() {
    return suspect;
  }

  boolean isOneLargeReport() {
    return message.getReportsCount() == 1 && message.getSerializedSize() > LARGE_BYTES;
  }

  /** Whether the batch was sent on this stream, and is not due for a repetition. */
  boolean isInFlight(StreamUsage current, long nanos) {
    return current.equals(stream) && nanos - repeatAt < 0;
  }

  /** Whether the batch has waited long enough on this stream. */
  boolean mayUse(StreamUsage current, long nanos) {
    return strikesBefore(current) < STRIKES_MAX - 1
        || nanos - current.welcomedAt() >= LAST_WAIT_NANOS;
  }

  private int strikesBefore(StreamUsage current) {
    return lastStruck != null && current.follows(lastStruck) ? strikes : 0;
  }

  void sent(StreamUsage current, long nanos) {
    // A repetition on the same stream shows that the batch does not break it.
    suspect &= !current.equals(stream);
    stream = current;
    sentAt = nanos;
    repeatAt = nanos + ANSWER_NANOS;
  }

  /** Notes that the batch has reached a coordinator, which could not store it. */
  void refused(long nanos) {
    suspect = false;
    lastStruck = null;
    repeatAt = nanos + RETRY_NANOS;
  }

  /** Returns whether the stream of the batch has ended. If so, the batch becomes a suspect. */
  boolean noteBreak() {
    StreamUsage used = stream;
    if (used == null || !used.hasEnded()) {
      return false;
    }
    boolean resetSoon = used.wasReset() && used.endedAt() - sentAt < STRIKE_NANOS;
    needsOwnStream = resetSoon && (lastStruck == null || used.follows(lastStruck));
    if (suspect && isOneLargeReport() && resetSoon && used.payloads() == 1) {
      strikes = strikesBefore(used) + 1;
      lastStruck = used;
    } else {
      lastStruck = null;
    }
    stream = null;
    suspect = true;
    return true;
  }

  /**
   * Whether the last break can begin or continue a series of strikes. Other reports on the next
   * stream would end the series.
   */
  boolean needsOwnStream() {
    return needsOwnStream;
  }

  boolean isTooLarge() {
    return strikes >= STRIKES_MAX;
  }

  /** Returns the report that replaces one that is too large. */
  Report failure() {
    Report report = message.getReports(0);
    String text =
        "the task has ended, but its report of %d bytes broke %d streams in a row and did not reach the coordinator; probably a proxy limits the size of a request; remove this limit (nginx: client_max_body_size 0), or return a smaller result"
            .formatted(report.getSerializedSize(), strikes);
    return report.toBuilder()
        .setFailed(Failure.newBuilder().setCode("result_too_large").setMessage(text))
        .build();
  }
}
