package io.distric.worker;

import com.google.protobuf.ByteString;
import io.distric.grpc.v1.Assignment;
import io.distric.grpc.v1.Failure;
import io.distric.grpc.v1.Released;
import io.distric.grpc.v1.Report;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** An assigned attempt, as its task and the worker see it. Thread-safe. */
final class Attempt implements Context {

  /** Identifies an attempt. */
  record Id(ByteString task, int number) {}

  private final int partition;
  private final Assignment assignment;
  private final long startNanos = System.nanoTime();
  private final AttemptLog log = new AttemptLog();
  private final List<Runnable> cancelActions = new ArrayList<>();
  private Executor notifier = Runnable::run;
  private volatile boolean cancelled;
  private @Nullable Thread thread;

  Attempt(int partition, Assignment assignment) {
    this.partition = partition;
    this.assignment = assignment;
  }

  Id id() {
    return new Id(assignment.getTask(), assignment.getAttempt());
  }

  int partition() {
    return partition;
  }

  Assignment assignment() {
    return assignment;
  }

  /** Sets the thread that {@link #cancel} interrupts; null when the task has ended. */
  synchronized void runsOn(@Nullable Thread runner) {
    thread = runner;
  }

  /** Sets the executor for the actions of {@link #onCancel}. */
  synchronized void notifiesOn(Executor executor) {
    notifier = executor;
  }

  synchronized void cancel() {
    cancelled = true;
    if (thread != null) {
      thread.interrupt();
    }
    for (Runnable action : cancelActions) {
      notifier.execute(() -> runCancelAction(action));
    }
    cancelActions.clear();
  }

  @Override
  public void onCancel(Runnable action) {
    synchronized (this) {
      if (!cancelled) {
        cancelActions.add(action);
        return;
      }
    }
    runCancelAction(action);
  }

  private void runCancelAction(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      log.error("an action of onCancel threw " + e);
    }
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** Returns the report for an attempt that has started, and that this worker cannot finish. */
  Report handedBack(String reason) {
    String lost =
        "the attempt was interrupted: "
            + reason
            + "; the task does not start again, because it has the option at_most_once";
    return assignment.getAtMostOnce()
        ? failed("worker_lost", lost, false)
        : released(reason, Released.Progress.PROGRESS_BEGUN);
  }

  Report completed(ByteString result) {
    return report().setCompleted(result).build();
  }

  Report failed(Failure.Builder failure) {
    return report().setFailed(failure).build();
  }

  Report failed(String code, String message, boolean retryable) {
    return failed(Failure.newBuilder().setCode(code).setMessage(message).setRetryable(retryable));
  }

  /** Returns the report of an attempt whose code has not begun. */
  Report released(String reason) {
    return released(reason, Released.Progress.PROGRESS_REFUSED);
  }

  private Report released(String reason, Released.Progress progress) {
    return report()
        .setReleased(Released.newBuilder().setReason(reason).setProgress(progress))
        .build();
  }

  private Report.Builder report() {
    Report.Builder report = Report.newBuilder().setTask(assignment.getTask()).setAttempt(attempt());
    log.lines().ifPresent(report::setLog);
    return report;
  }

  @Override
  public String taskId() {
    return text(assignment.getTask());
  }

  @Override
  public String instanceId() {
    return text(assignment.getInstance());
  }

  /** Returns an id as the HTTP API shows it. */
  static String text(ByteString id) {
    ByteBuffer bytes = id.asReadOnlyByteBuffer();
    return new UUID(bytes.getLong(), bytes.getLong()).toString();
  }

  @Override
  public String step() {
    return assignment.getStep();
  }

  @Override
  public int attempt() {
    return assignment.getAttempt();
  }

  @Override
  public String idempotencyKey() {
    return assignment.getIdempotencyKey();
  }

  @Override
  public Duration timeLeft() {
    Duration left =
        Duration.ofMillis(assignment.getMillisLeft()).minusNanos(System.nanoTime() - startNanos);
    return left.isNegative() ? Duration.ZERO : left;
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public Optional<String> traceparent() {
    return Optional.of(assignment.getTraceparent()).filter(header -> !header.isEmpty());
  }

  @Override
  public Optional<String> tracestate() {
    return Optional.of(assignment.getTracestate()).filter(header -> !header.isEmpty());
  }

  @Override
  public AttemptLog log() {
    return log;
  }
}
