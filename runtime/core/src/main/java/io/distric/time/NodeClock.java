package io.distric.time;

import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The time that rules and workflows see: the wall clock, plus the time that a test has skipped.
 * Thread-safe.
 *
 * <p>Use the wall clock instead for times that other programs compare with their own clocks, such
 * as those of keys, signatures and running tasks.
 */
public sealed interface NodeClock extends InstantSource {

  /** Returns how far this clock is ahead of the wall clock. */
  long skippedMillis();

  @Override
  default long millis() {
    return InstantSource.system().millis() + skippedMillis();
  }

  @Override
  default Instant instant() {
    return InstantSource.system().instant().plusMillis(skippedMillis());
  }

  /** The clock of all nodes that are not started for tests. */
  record Wall() implements NodeClock {

    @Override
    public long skippedMillis() {
      return 0;
    }
  }

  /** The clock of a test node. */
  final class Skipping implements NodeClock {

    private final AtomicLong skipped = new AtomicLong();

    /** Moves the clock forward. */
    public void skip(long millis) {
      skipped.addAndGet(millis);
    }

    @Override
    public long skippedMillis() {
      return skipped.get();
    }
  }
}
