package io.distric.backup.store;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Deletes objects, and goes on after those that the store refuses. Confined to one thread. */
final class Deletions {

  /** A store that lets each request time out must not delay the next backup for hours. */
  private static final Duration FAILING_MAX = Duration.ofMinutes(1);

  private static final int SLOW_FAILURES_MAX = 3;

  private final BackupTarget target;
  private final LongSupplier nanos;
  private @Nullable IOException first;
  private int failures;
  private int failuresInRow;

  /** The time in the failed calls of this row. Listings between them do not count. */
  private long failingNanos;

  Deletions(BackupTarget target, LongSupplier nanos) {
    this.target = target;
    this.nanos = nanos;
  }

  /**
   * Returns whether the object is gone.
   *
   * @throws IOException if the store seems to delete nothing
   */
  boolean delete(String object) throws IOException {
    long start = nanos.getAsLong();
    try {
      target.delete(object);
      failuresInRow = 0;
      failingNanos = 0;
      return true;
    } catch (IOException failed) {
      first = first == null ? failed : first;
      failures++;
      failuresInRow++;
      failingNanos += nanos.getAsLong() - start;
      boolean slow = failingNanos > FAILING_MAX.toNanos();
      if (Thread.currentThread().isInterrupted() || (slow && failuresInRow >= SLOW_FAILURES_MAX)) {
        throw failed;
      }
      return false;
    }
  }

  /** Throws if an object has stayed. */
  void requireAll() throws IOException {
    if (first != null) {
      String more =
          failures == 1 ? "" : ". In all, %d objects could not be deleted".formatted(failures);
      throw new IOException(first.getMessage() + more, first);
    }
  }
}
