package io.distric.job;

import io.distric.telemetry.LogNamespace;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates executors that run one task at a time on a platform thread. The thread ends while it has
 * no work, and its log lines name the namespace of the thread that created the executor.
 */
public final class QueueThreads {

  static final long IDLE_SECONDS = 30;

  private QueueThreads() {}

  /** Returns an executor that keeps the order of its tasks. The caller limits their number. */
  public static ThreadPoolExecutor inOrder(String name) {
    // A new core thread would begin with its own task, and could overtake one in the queue.
    return create(name, 0, new LinkedBlockingQueue<>());
  }

  /** Returns an executor that refuses a task while a number of others wait. */
  public static ThreadPoolExecutor bounded(String name, int waitingMax) {
    return create(name, 1, new ArrayBlockingQueue<>(waitingMax));
  }

  private static ThreadPoolExecutor create(String name, int core, BlockingQueue<Runnable> queue) {
    var threads = LogNamespace.inheriting(Thread.ofPlatform().name(name).daemon().factory());
    var executor = new ThreadPoolExecutor(core, 1, IDLE_SECONDS, TimeUnit.SECONDS, queue, threads);
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }
}
