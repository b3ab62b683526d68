package io.distric.verticle.process;

import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Regular work whose interval changes, so that it costs little while there is nothing to do. */
public final class Repeating {

  private Repeating() {}

  /**
   * Runs work now, and repeats it until the thread is shut down or the work throws.
   *
   * @param pauseMillis returns the time until the next run; called on the thread after each run
   */
  public static void start(
      ScheduledExecutorService thread, Runnable work, LongSupplier pauseMillis) {
    repeat(thread, work, pauseMillis, 0);
  }

  private static void repeat(
      ScheduledExecutorService thread, Runnable work, LongSupplier pauseMillis, long millis) {
    Runnable run =
        () -> {
          work.run();
          repeat(thread, work, pauseMillis, pauseMillis.getAsLong());
        };
    var _ = thread.schedule(run, millis, TimeUnit.MILLISECONDS);
  }
}
