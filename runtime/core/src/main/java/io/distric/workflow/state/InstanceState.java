package io.distric.workflow.state;

import io.distric.api.Event;
import io.distric.api.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** State of an open workflow instance. Immutable, because views share it with the engine. */
public final class InstanceState implements InstanceSlot {

  public final long high;
  public final long low;
  public final InstanceHeader header;
  public final Phase phase;

  /** Whether compensation has begun. */
  public final boolean compensating;

  /** The failure because of which the instance is ending, or null. */
  public final Event.@Nullable Failure error;

  /** Ordinal of the task that failed, or -1. */
  public final int failedTask;

  /** Number of tasks that have ended. */
  public final int ended;

  /** One for each node of the plan. Must not be changed. */
  public final @Nullable TaskState[] tasks;

  /** Signals that no step has taken, in the order of their arrival. */
  public final List<Signal> signals;

  public final AttemptHistory attempts;

  /** Estimated memory in bytes. Decisions depend on it, so it is equal on all replicas. */
  public final long bytes;

  /** Part of the workflow that runs. Ordinals are part of the snapshot format: only append. */
  public enum Phase {
    /** The steps of the workflow. */
    MAIN,
    /** The steps that undo tasks after a failure or cancellation. */
    COMPENSATION,
    /** The steps of {@code on_failure}. */
    ON_FAILURE,
    /** The instance has failed, and compensation waits for running tasks. */
    SETTLING,
    /** A nested instance has completed, but its tasks may have to be undone. */
    HELD,
    /** The instance waits for the time of its start. */
    DELAYED,
    /** The instance waits for others with the same business key. */
    QUEUED,
    /** The instance has waited for others, and starts with a later log entry. */
    STARTING;

    /** Returns whether the instance still waits for its start. */
    public boolean isPending() {
      return this == DELAYED || this == QUEUED || this == STARTING;
    }
  }

  public InstanceState(
      InstanceHeader header,
      Phase phase,
      boolean compensating,
      Event.@Nullable Failure error,
      int failedTask,
      int ended,
      @Nullable TaskState[] tasks,
      List<Signal> signals,
      AttemptHistory attempts) {
    this.high = header.high;
    this.low = header.low;
    this.header = header;
    this.phase = phase;
    this.compensating = compensating;
    this.error = error;
    this.failedTask = failedTask;
    this.ended = ended;
    this.tasks = tasks;
    this.signals = signals;
    this.attempts = attempts;
    this.bytes = header.bytes() + bytes(tasks) + bytes(signals) + attempts.bytes();
  }

  /** Returns the same state with other constant properties. */
  public InstanceState with(InstanceHeader other) {
    return new InstanceState(
        other, phase, compensating, error, failedTask, ended, tasks, signals, attempts);
  }

  /** Returns the same state with other data about its attempts. */
  public InstanceState with(AttemptHistory history) {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, signals, history);
  }

  /** Returns the same state with other unused signals. */
  public InstanceState withSignals(List<Signal> unused) {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, unused, attempts);
  }

  private static long bytes(@Nullable TaskState[] tasks) {
    long bytes = 0;
    for (TaskState task : tasks) {
      bytes += task == null ? 0 : task.bytes();
    }
    return bytes;
  }

  private static long bytes(List<Signal> signals) {
    return signals.isEmpty() ? 0 : signals.stream().mapToLong(Signal::bytes).sum();
  }

  public Status status() {
    if (phase == Phase.HELD) {
      return Status.COMPLETED;
    }
    if (phase.isPending()) {
      return Status.PENDING;
    }
    return compensating ? Status.COMPENSATING : Status.RUNNING;
  }

  /** Returns the time of its first timer, or {@link Long#MAX_VALUE} if it has none. */
  long due() {
    if (header.isStopped() && phase.isPending()) {
      return Long.MAX_VALUE;
    }
    if (phase == Phase.STARTING) {
      // This time has passed, so that the instance starts with one of the next log entries.
      return header.createdAt;
    }
    long due = phase == Phase.MAIN || phase.isPending() ? header.timesOutAt() : Long.MAX_VALUE;
    if (phase == Phase.DELAYED) {
      due = Math.min(due, header.start.notBefore());
    }
    for (int ordinal = 0; ordinal < tasks.length; ordinal++) {
      TaskState task = tasks[ordinal];
      if (task != null && task.due() < due && !header.holdsTimer(header.pause, ordinal, task)) {
        due = task.due();
      }
    }
    return due;
  }
}
