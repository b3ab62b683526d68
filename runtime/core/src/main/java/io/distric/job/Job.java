package io.distric.job;

import io.distric.packages.PackageFaults;
import io.distric.telemetry.LogNamespace;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A job that {@link Jobs} has started. Thread-safe. */
public final class Job implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Job.class);
  private static final Duration CLOSE_MAX = Duration.ofSeconds(2);
  private static final long RETRY_MILLIS_MIN = 100;
  private static final long RETRY_MILLIS_MAX = 5000;

  /** A job logs at most one error in this time. */
  private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(1);

  private static final String IDLE = "job-idle";
  private static final ScheduledThreadPoolExecutor TIMER = timer();
  private static final Executor POOL =
      Executors.newCachedThreadPool(Thread.ofPlatform().name(IDLE).daemon().factory());

  private final String name;
  private final @Nullable String namespace;
  private final Executor threads;
  private final Jobs.Round round;
  private final Consumer<Job> onEnd;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /** Whether the job was woken since its last round began. */
  private volatile boolean woken;

  private volatile boolean closed;

  /** Set while the job sleeps. */
  private @Nullable Future<?> alarm;

  /** Tells the current alarm from one that was cancelled too late. */
  private long alarms;

  private NextRound next = NextRound.NEVER;
  private long plannedAt;
  private @Nullable Thread thread;
  private long retryMillis;
  private long loggedAt = System.nanoTime() - QUIET_NANOS;

  Job(
      String name,
      @Nullable String namespace,
      RunsOn runsOn,
      Jobs.Round round,
      Consumer<Job> onEnd) {
    this.name = name;
    this.namespace = namespace;
    this.round = round;
    this.onEnd = onEnd;
    this.threads =
        switch (runsOn) {
          case VIRTUAL_THREAD -> Thread::startVirtualThread;
          case PLATFORM_THREAD -> POOL;
          case OWN_THREAD -> QueueThreads.inOrder(name);
        };
  }

  private static ScheduledThreadPoolExecutor timer() {
    var timer =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("job-timer").daemon().factory());
    timer.setRemoveOnCancelPolicy(true);
    timer.setKeepAliveTime(QueueThreads.IDLE_SECONDS, TimeUnit.SECONDS);
    timer.allowCoreThreadTimeOut(true);
    return timer;
  }

  /** Runs a task that does not block on the thread of the timer. */
  static void later(Duration pause, Runnable task) {
    var _ = TIMER.schedule(task, pause.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Lets a round begin after this call, as early as {@link NextRound#min} allows. */
  public void wake() {
    if (woken) {
      return;
    }
    synchronized (this) {
      woken = true;
      if (alarm != null && !next.min().equals(next.max())) {
        alarm.cancel(false);
        setAlarm(next.min().toNanos() - (System.nanoTime() - plannedAt));
      }
    }
  }

  synchronized void plan(NextRound when) {
    if (closed || when.equals(NextRound.NEVER)) {
      end();
      return;
    }
    next = when;
    plannedAt = System.nanoTime();
    setAlarm((woken ? when.min() : when.max()).toNanos());
  }

  private void setAlarm(long nanos) {
    long number = ++alarms;
    alarm = TIMER.schedule(() -> begin(number), nanos, TimeUnit.NANOSECONDS);
  }

  private void begin(long number) {
    synchronized (this) {
      if (alarm == null || number != alarms) {
        return;
      }
      alarm = null;
      woken = false;
    }
    try {
      threads.execute(this::run);
    } catch (RuntimeException | Error noThread) {
      plan(retry(noThread));
    }
  }

  private void run() {
    Thread.currentThread().setName(name);
    LogNamespace.set(namespace);
    NextRound when = NextRound.after(Duration.ofMillis(RETRY_MILLIS_MAX));
    try {
      setThread(Thread.currentThread());
      when = closed ? NextRound.NEVER : round.run();
      retryMillis = 0;
    } catch (Exception | Error failed) {
      when = retry(failed);
    } finally {
      setThread(null);
      LogNamespace.set(null);
      Thread.currentThread().setName(IDLE);
      plan(when);
    }
  }

  /** The lock keeps an interrupt from reaching a thread that has gone on to another job. */
  private synchronized void setThread(@Nullable Thread current) {
    thread = current;
  }

  private NextRound retry(Throwable failed) {
    var _ = PackageFaults.note(failed);
    String advice =
        failed instanceof IOException ? ". If this goes on, check the disk of the data folder" : "";
    String line = "The job '" + name + "' failed, and is repeated" + advice;
    // Each error is passed without placeholders, so that the log filter for a full heap sees it.
    if (closed || System.nanoTime() - loggedAt < QUIET_NANOS) {
      LOG.debug(line, failed);
    } else {
      loggedAt = System.nanoTime();
      LOG.error(line, failed);
    }
    retryMillis = Math.clamp(2 * retryMillis, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
    return NextRound.after(Duration.ofMillis(retryMillis));
  }

  private void end() {
    onEnd.accept(this);
    ended.complete(true);
  }

  /**
   * Ends the job. Interrupts a running round, and waits for it. The interrupt closes a {@code
   * FileChannel} that the round uses, so a round must not share one with other threads.
   *
   * @return false if the round still runs after the time-out
   */
  public boolean stop(Duration timeout) {
    synchronized (this) {
      if (alarm != null) {
        alarm.cancel(false);
        alarm = null;
        end();
      }
      boolean first = !closed;
      closed = true;
      if (first && thread != null) {
        thread.interrupt();
      }
    }
    return awaitEnd(timeout);
  }

  /** Returns whether the job has ended within a time. An interrupt does not end the wait. */
  public boolean awaitEnd(Duration timeout) {
    long nanos = TimeUnit.NANOSECONDS.convert(timeout);
    return ended.copy().completeOnTimeout(false, nanos, TimeUnit.NANOSECONDS).join();
  }

  /** Does the same as {@link #stop}, and waits without a limit. */
  public void stopAndWait() {
    stop(Duration.ZERO);
    ended.join();
  }

  /** Does the same as {@link #stop}, and waits up to two seconds. */
  @Override
  public void close() {
    if (!stop(CLOSE_MAX)) {
      LOG.info("The job '{}' is still waiting, and ends in the background", name);
    }
  }
}
