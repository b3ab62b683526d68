package io.distric.worker;

import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The thread that owns the state of a worker. It never runs the code of a task, so tasks cannot
 * delay heartbeats. Thread-safe.
 */
final class Loop implements Executor {

  private final ScheduledThreadPoolExecutor thread =
      new ScheduledThreadPoolExecutor(
          1, daemons("distric-worker"), new ThreadPoolExecutor.DiscardPolicy());
  private final Consumer<Throwable> onBug;

  Loop(Consumer<Throwable> onBug) {
    this.onBug = onBug;
  }

  /**
   * Creates threads that do not keep the JVM alive, so that a stuck task cannot prevent its end.
   */
  static ThreadFactory daemons(String name) {
    return work -> {
      Thread created = Executors.defaultThreadFactory().newThread(work);
      created.setName(name);
      created.setDaemon(true);
      return created;
    };
  }

  @Override
  public void execute(Runnable work) {
    thread.execute(guarded(work));
  }

  void repeat(long pauseMillis, Runnable work) {
    var unused =
        thread.scheduleWithFixedDelay(guarded(work), 0, pauseMillis, TimeUnit.MILLISECONDS);
  }

  private Runnable guarded(Runnable work) {
    return () -> {
      try {
        work.run();
      } catch (RuntimeException | Error e) {
        onBug.accept(e);
      }
    };
  }

  /** Discards all later work. */
  void close() {
    thread.shutdown();
  }
}
