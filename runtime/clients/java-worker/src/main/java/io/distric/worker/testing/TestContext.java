package io.distric.worker.testing;

import io.distric.worker.Context;
import io.distric.worker.TaskLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** A context for calling a task as a plain function. It always has a minute left. Thread-safe. */
public final class TestContext implements Context {

  private final String taskId = UUID.randomUUID().toString();
  private final String instanceId = UUID.randomUUID().toString();
  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final List<Runnable> cancelActions = new ArrayList<>();
  private volatile int attempt = 1;
  private volatile boolean cancelled;

  /** Creates the context of the first attempt of a new task. */
  public TestContext() {}

  /** Continues with the next attempt of the same task. */
  public synchronized TestContext nextAttempt() {
    attempt++;
    cancelled = false;
    cancelActions.clear();
    return this;
  }

  /**
   * Makes {@link #isCancelled} true, and runs the actions of {@link #onCancel}. It interrupts no
   * thread.
   */
  public TestContext cancel() {
    List<Runnable> actions;
    synchronized (this) {
      cancelled = true;
      actions = List.copyOf(cancelActions);
      cancelActions.clear();
    }
    actions.forEach(Runnable::run);
    return this;
  }

  @Override
  public void onCancel(Runnable action) {
    synchronized (this) {
      if (!cancelled) {
        cancelActions.add(action);
        return;
      }
    }
    action.run();
  }

  /** Returns the texts that the task has logged. */
  public List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public String taskId() {
    return taskId;
  }

  @Override
  public String instanceId() {
    return instanceId;
  }

  @Override
  public String step() {
    return "test";
  }

  @Override
  public int attempt() {
    return attempt;
  }

  @Override
  public String idempotencyKey() {
    return taskId;
  }

  @Override
  public Duration timeLeft() {
    return Duration.ofMinutes(1);
  }

  @Override
  public boolean isCancelled() {
    return cancelled;
  }

  @Override
  public Optional<String> traceparent() {
    return Optional.empty();
  }

  @Override
  public Optional<String> tracestate() {
    return Optional.empty();
  }

  @Override
  public TaskLog log() {
    return (level, text) -> lines.add(text);
  }
}
