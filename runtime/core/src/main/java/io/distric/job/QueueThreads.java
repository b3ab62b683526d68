package io.distric.job;

import io.distric.telemetry.LogNamespace;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Creates executors that run one task at a time on a platform thread. The thread ends while it has
 * no work, and its log lines name the namespace of the thread that created the executor.
 */
public final class QueueThreads {

  static final long IDLE_SECONDS = 30;

  private static final Duration RETRY = Duration.ofMillis(100);

  private QueueThreads() {}

  /** Returns an executor that keeps the order of its tasks. The caller limits their number. */
  public static ThreadPoolExecutor inOrder(String name) {
    // A new core thread would begin with its own task, and could overtake one in the queue.
    return create(threads(name), 0, new LinkedBlockingQueue<>());
  }

  /**
   * Returns an executor for a task that is requested repeatedly. It ignores requests while another
   * one waits, and after the shutdown.
   */
  public static ThreadPoolExecutor repeating(String name) {
    ThreadPoolExecutor executor = create(threads(name), 0, new ArrayBlockingQueue<>(1));
    executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    return executor;
  }

  /** Returns an executor that refuses a task while a number of others wait. */
  public static ThreadPoolExecutor bounded(String name, int waitingMax) {
    return create(threads(name), 1, new ArrayBlockingQueue<>(waitingMax));
  }

  private static ThreadFactory threads(String name) {
    return LogNamespace.inheriting(Thread.ofPlatform().name(name).daemon().factory());
  }

  static ThreadPoolExecutor create(ThreadFactory threads, int core, BlockingQueue<Runnable> queue) {
    var executor =
        new ThreadPoolExecutor(core, 1, IDLE_SECONDS, TimeUnit.SECONDS, queue, threads) {
          private final AtomicBoolean retrying = new AtomicBoolean();

          @Override
          public void execute(Runnable task) {
            try {
              super.execute(task);
            } catch (OutOfMemoryError noThread) {
              if (core > 0 || !String.valueOf(noThread.getMessage()).contains("native thread")) {
                throw noThread;
              }
              // The system has refused a thread. The task waits in the queue, so the caller, which
              // can be the apply thread of a log, goes on.
              startLater();
            }
          }

          private void startLater() {
            if (!retrying.getAndSet(true)) {
              Job.later(RETRY, this::start);
            }
          }

          // An empty task starts the thread for the waiting ones. It must not displace one.
          private void start() {
            retrying.set(false);
            if (!queue.isEmpty() && !isShutdown()) {
              Runnable nothing = () -> {};
              execute(nothing);
              remove(nothing);
            }
          }
        };
    executor.allowCoreThreadTimeOut(true);
    return executor;
  }
}
