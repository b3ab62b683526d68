package io.distric.verticle.backup;

import io.distric.backup.store.Upload;
import java.io.InterruptedIOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Limits the processor time of a backup while the node is busy. Confined to the platform thread
 * that creates it.
 */
final class Pace implements Upload.Pause {

  /** Share of all processors that a backup gets on a busy node. */
  private static final double SHARE = 0.04;

  /** The node is busy if its other threads use this share of all processors. */
  private static final double BUSY = 0.2;

  /** The system counts the time of a process in steps of 10 ms. */
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private Reading last = Reading.now();

  /** Nanoseconds of the clock, and processor time of this thread and of all others. */
  record Reading(long clock, long own, long others) {

    static Reading now() {
      long own = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
      long all =
          ProcessHandle.current().info().totalCpuDuration().map(Duration::toNanos).orElse(0L);
      return new Reading(System.nanoTime(), own, all - own);
    }

    /** Returns how long to wait for the work since an earlier reading. */
    long pauseNanos(Reading before, int processors) {
      long passed = clock - before.clock;
      boolean busy = others - before.others > BUSY * processors * passed;
      return busy ? Math.max(0, (long) ((own - before.own) / (SHARE * processors)) - passed) : 0;
    }
  }

  @Override
  public void afterPiece() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the node stops");
    }
    if (System.nanoTime() - last.clock < STEP_NANOS) {
      return;
    }
    try {
      int processors = Runtime.getRuntime().availableProcessors();
      TimeUnit.NANOSECONDS.sleep(Reading.now().pauseNanos(last, processors));
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node stops");
    }
    last = Reading.now();
  }
}
