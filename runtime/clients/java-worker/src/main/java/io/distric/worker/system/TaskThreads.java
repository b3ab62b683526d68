package io.distric.worker.system;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Runs jobs that may block, without letting one wait for the end of another. Waking a thread costs
 * more than a short task. So only one thread is woken at a time: it wakes the next one before it
 * begins a job, and takes further jobs afterwards. The slots limit the jobs. Thread-safe.
 */
public final class TaskThreads {
  private final Executor pool;
  private final Deque<Job> waiting = new ArrayDeque<>();

  /** Whether a thread is on its way. True whenever a job waits. */
  private boolean waking;

  private record Job(Runnable work, Runnable refuse) {}

  /** Uses a pool that has no queue. */
  public TaskThreads(Executor pool) {
    this.pool = pool;
  }

  /** Runs {@code work}, or {@code refuse} if there is no thread for it. */
  public void execute(Runnable work, Runnable refuse) {
    synchronized (this) {
      waiting.add(new Job(work, refuse));
      if (waking) {
        return;
      }
      waking = true;
    }
    wake();
  }

  private void wake() {
    try {
      pool.execute(this::work);
    } catch (OutOfMemoryError | RejectedExecutionException e) {
      // The JVM also throws this error at the thread limit of the system or container.
      takeAll().forEach(job -> job.refuse().run());
    }
  }

  private void work() {
    Job job;
    boolean more;
    synchronized (this) {
      job = waiting.poll();
      more = !waiting.isEmpty();
      waking = more;
    }
    if (more) {
      wake();
    }
    while (job != null) {
      job.work().run();
      // The cancellation of a task must not reach the next one.
      var unused = Thread.interrupted();
      job = take();
    }
  }

  private synchronized @Nullable Job take() {
    return waiting.poll();
  }

  private synchronized List<Job> takeAll() {
    List<Job> all = List.copyOf(waiting);
    waiting.clear();
    waking = false;
    return all;
  }
}
