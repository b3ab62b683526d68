package io.distric.verticle.process;

import io.distric.job.Jobs;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Shrinks the heap of an agent after a burst of work. The serial collector does this only in a full
 * collection, which an idle process never needs. Confined to its job.
 */
public final class IdleHeap {

  private static final Duration PAUSE = Duration.ofSeconds(30);

  private long bytes;

  private IdleHeap() {}

  /** Starts the job. */
  public static void shrink(Jobs jobs, BooleanSupplier idle) {
    IdleHeap heap = new IdleHeap();
    jobs.every("heap", PAUSE, () -> heap.check(idle.getAsBoolean()));
  }

  private void check(boolean idle) {
    if (idle && Runtime.getRuntime().totalMemory() > bytes) {
      System.gc();
      bytes = Runtime.getRuntime().totalMemory();
    }
  }
}
