package io.distric.workflow.state.steps;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * State of a step in a workflow instance. A step has no state until its predecessors have ended.
 * Immutable.
 *
 * @param stage progress of the task
 * @param attempt number of the current or last attempt, from 1; 0: none yet
 * @param failures number of failed attempts; for a wait, see {@link RetriedWaits}
 * @param redeliveries number of attempts that lost their worker; for a wait, see {@link
 *     #extensionMillis}
 * @param order position among the ended tasks of its instance, from 1; 0: not ended
 * @param branch for a completed switch, the index of the chosen branch; for a task without a
 *     result, twice its {@link #connection}, plus {@link #MAY_HAVE_TAKEN_EFFECT} or 0, plus {@link
 *     #REFUSED} or 0; for an open wait, twice its {@link #opening}; for a failed loop or child,
 *     {@link #CONTESTED} or 0
 * @param mark depends on the stage. Ready: position in the queue. Waiting: time of the next
 *     attempt. Running: time at which the attempt times out. Paused: end of the wait. Nested: start
 *     of the next round. Reset: earliest start. Ended: planned time of an attempt that did not
 *     start. {@link Long#MAX_VALUE}: never
 * @param worker worker of the last attempt, or null; for a signal, its sender
 * @param startedAt start of the last attempt in milliseconds since the epoch; 0: not started
 * @param completedAt end of the task in milliseconds since the epoch; 0: not ended
 * @param json its {@link #result}, or what an open wait has {@link #shown}
 * @param error last failure, or null
 * @param runs progress of a step with nested instances, or null
 * @param scheduling of a task that has not ended, or null
 */
public record TaskState(
    Stage stage,
    int attempt,
    int failures,
    int redeliveries,
    int order,
    int branch,
    long mark,
    @Nullable WorkerRef worker,
    long startedAt,
    long completedAt,
    byte @Nullable [] json,
    Event.@Nullable Failure error,
    @Nullable NestedRuns runs,
    @Nullable Scheduling scheduling) {

  /** Value of {@code branch}: the last attempt returned no result, but may have had an effect. */
  static final int MAY_HAVE_TAKEN_EFFECT = 1;

  /**
   * Part of {@code branch}: the task has failed by a refusal that its {@code on refusal} handles.
   */
  private static final int REFUSED = 1 << 24;

  /** Value of {@code branch}: a task inside the step was refused behind a doubt. */
  private static final int CONTESTED = 1 << 25;

  /** Estimated memory of a task without its result, in bytes. */
  private static final long OVERHEAD = 80;

  /**
   * Estimated memory of a running attempt at the worker, in bytes: mainly the thread's stack. It
   * counts here because the worker is usually the same node.
   */
  private static final long ATTEMPT = 4000;

  /** State of a step that has not started. */
  public static final TaskState NEW =
      new TaskState(Stage.WAITING, 0, 0, 0, 0, 0, 0, null, 0, 0, null, null, null, null);

  /** Progress of a task. The ordinals are part of the snapshot format: only append constants. */
  public enum Stage {
    /** In the ready queue, until a worker has a free slot. */
    READY(Status.PENDING),
    /** Until the delay before the next attempt has passed, or a pause has ended. */
    WAITING(Status.PENDING),
    /** Assigned to a worker. */
    RUNNING(Status.RUNNING),
    /** Ended with a result. */
    COMPLETED(Status.COMPLETED),
    /** Ended with an error, without further attempts. */
    FAILED(Status.FAILED),
    /** Stopped or not started, because the instance ends. */
    CANCELLED(Status.CANCELLED),
    /** Not run, because of a condition, a switch or a failed predecessor. */
    SKIPPED(Status.SKIPPED),
    /** Until a signal arrives or a time has passed. */
    PAUSED(Status.PENDING),
    /** Runs nested instances. */
    NESTED(Status.RUNNING),
    /** Not started again yet, after an operator has retried the instance. */
    RESET(Status.PENDING);

    public final Status status;

    Stage(Status status) {
      this.status = status;
    }

    public boolean ended() {
      return status.terminal();
    }
  }

  /** Returns the result as JSON, or null. */
  public byte @Nullable [] result() {
    return stage == Stage.PAUSED ? null : json;
  }

  /** Returns the values in {@code show} of an open wait as JSON, or null. */
  public byte @Nullable [] shown() {
    return stage == Stage.PAUSED ? json : null;
  }

  /** Returns the number that tells apart the openings of a wait with the same start time. */
  public int opening() {
    return branch / 2;
  }

  /** Returns an open wait with another {@link #opening} and other {@link #shown} values. */
  public TaskState opened(int opening, byte @Nullable [] shown) {
    return new TaskState(
        stage,
        attempt,
        failures,
        redeliveries,
        order,
        2 * opening,
        mark,
        worker,
        startedAt,
        completedAt,
        shown,
        error,
        runs,
        scheduling);
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    return OVERHEAD
        + (stage == Stage.RUNNING ? ATTEMPT : 0)
        + (json == null ? 0 : json.length)
        + (error == null ? 0 : error.message().length() + error.details().length())
        + (runs == null ? 0 : runs.bytes())
        + (scheduling == null ? 0 : scheduling.bytes());
  }

  /** Returns the time of its timer, or {@link Long#MAX_VALUE} if it has none. */
  public long due() {
    return switch (stage) {
      case WAITING, PAUSED, NESTED -> mark;
      case RUNNING -> scheduling == null ? mark : Math.min(mark, scheduling.due());
      case READY -> scheduling == null ? Long.MAX_VALUE : scheduling.due();
      case COMPLETED, FAILED, CANCELLED, SKIPPED, RESET -> Long.MAX_VALUE;
    };
  }

  /** Returns whether the step has ended, and a retry without {@code from} does not run it again. */
  public boolean isFinished(PlanNode node) {
    return switch (stage) {
      // A retry must not go on behind a finish.
      case COMPLETED -> !(node.work() instanceof PlanNode.Finish);
      case SKIPPED -> error == null;
      case FAILED -> isTolerated(node);
      case READY, WAITING, RUNNING, CANCELLED, PAUSED, NESTED, RESET -> false;
    };
  }

  /** Returns whether the workflow goes on although the step has failed. */
  public boolean isTolerated(PlanNode node) {
    return isRefused() || (node.tolerates(error) && !isContested());
  }

  /** Returns whether a loop or child has failed in a way that {@code optional} does not cover. */
  public boolean isContested() {
    return stage == Stage.FAILED && runs != null && branch == CONTESTED;
  }

  public TaskState contested(boolean is) {
    return copy(attempt, order, is ? CONTESTED : 0, runs);
  }

  /** Returns whether a refusal has sent the instance into the {@code on refusal} of this task. */
  public boolean isRefused() {
    return stage == Stage.FAILED && (branch & REFUSED) != 0;
  }

  /** Returns a running task that is about to fail in this way. */
  public TaskState refused() {
    return copy(attempt, order, 2 * connection() + REFUSED, runs);
  }

  public static TaskState ready(@Nullable TaskState before, long position) {
    TaskState task = before == null ? NEW : before;
    return task.next(
        Stage.READY,
        task.attempt,
        task.failures,
        task.redeliveries,
        position,
        task.worker,
        task.startedAt,
        task.error);
  }

  /** Returns whether the last attempt may have had an effect, although it returned no result. */
  public boolean mayHaveTakenEffect() {
    return stage != Stage.COMPLETED && (branch & MAY_HAVE_TAKEN_EFFECT) != 0;
  }

  public TaskState mayHaveTakenEffect(boolean may) {
    return copy(attempt, order, 2 * connection() + (may ? MAY_HAVE_TAKEN_EFFECT : 0), runs);
  }

  /** Returns which of its connections a task without a result has chosen, from 0. */
  public int connection() {
    return (branch & ~REFUSED) / 2;
  }

  public TaskState withConnection(int choice) {
    return copy(attempt, order, 2 * choice + branch % 2, runs);
  }

  /** Returns a ready task that has left the ready queue until the end of a pause. */
  public TaskState parked() {
    return delayed(Long.MAX_VALUE);
  }

  public boolean isParked() {
    return stage == Stage.WAITING && mark == Long.MAX_VALUE;
  }

  /** Returns by how much pauses have extended the time-out of a wait, rounded up to seconds. */
  public long extensionMillis() {
    return 1000L * redeliveries;
  }

  /** Returns a wait with a later time-out, because a pause has lasted for some time. */
  public TaskState extendedTo(long time, long pausedMillis) {
    int seconds = Math.clamp(redeliveries + Math.ceilDiv(pausedMillis, 1000), 0, Integer.MAX_VALUE);
    return next(stage, attempt, failures, seconds, time, worker, startedAt, error);
  }

  /** Returns a step that waits. */
  public static TaskState paused(long now, long until) {
    return NEW.next(Stage.PAUSED, 0, 0, 0, until, null, now, null);
  }

  /** Returns the state of a step that runs nested instances, with their progress. */
  public TaskState nested(NestedRuns progress, long now, long nextRound) {
    long started = startedAt == 0 ? now : startedAt;
    return NEW.next(Stage.NESTED, 0, 0, 0, nextRound, null, started, null).with(progress);
  }

  /** Returns the state with another progress of its nested instances, in the same stage. */
  public TaskState with(NestedRuns progress) {
    return copy(attempt, order, branch, progress);
  }

  /**
   * Returns the state of a step that will run again after a retry by an operator. The numbers of
   * its attempts continue, so that late reports of earlier attempts are still rejected.
   *
   * @param progress completed elements of a {@code foreach} to keep, or null
   * @param earliest earliest start in engine time; 0: immediately
   */
  public TaskState reset(@Nullable NestedRuns progress, long earliest) {
    return new TaskState(
        Stage.RESET, attempt, 0, 0, 0, 0, earliest, worker, 0, 0, null, null, progress, null);
  }

  /** Does the same, but returns null if nothing is left of the step. */
  public @Nullable TaskState retried(@Nullable NestedRuns progress, long earliest) {
    return attempt == 0 && progress == null ? null : reset(progress, earliest);
  }

  /** Returns the same state after at least this number of attempts. */
  public TaskState withAttempts(int attemptsMin) {
    return copy(Math.max(attempt, attemptsMin), order, branch, runs);
  }

  /**
   * Continues the numbers of the attempts for each task id. Otherwise a worker would ignore the
   * first attempt of a task whose id belonged to another one, because it has run it before.
   */
  public static void continueAttempts(
      WorkflowPlan plan, @Nullable TaskState[] before, @Nullable TaskState[] tasks) {
    for (int i = 0; i < Math.min(before.length, tasks.length); i++) {
      TaskState old = before[i];
      if (old != null && old.attempt() > 0 && plan.node(i).work() instanceof PlanNode.RunTask) {
        TaskState task = tasks[i];
        tasks[i] = (task == null ? NEW.reset(null, 0) : task).withAttempts(old.attempt());
      }
    }
  }

  /** Returns the same state with another position among the ended tasks. */
  public TaskState withOrder(int position) {
    return copy(attempt, position, branch, runs);
  }

  /** Closes the gaps in the order of the ended tasks. Returns their number. */
  public static int renumber(@Nullable TaskState[] tasks) {
    List<Integer> ended =
        IntStream.range(0, tasks.length)
            .filter(i -> orderOf(tasks[i]) > 0)
            .boxed()
            .sorted(Comparator.comparingInt(i -> orderOf(tasks[i])))
            .toList();
    for (int i = 0; i < ended.size(); i++) {
      int ordinal = ended.get(i);
      tasks[ordinal] = Objects.requireNonNull(tasks[ordinal]).withOrder(i + 1);
    }
    return ended.size();
  }

  private static int orderOf(@Nullable TaskState task) {
    return task == null ? 0 : task.order();
  }

  /**
   * Returns a step that got a signal. The sender is stored as its worker.
   *
   * @param name name of the signal, which is stored as the session; empty at older engine levels
   */
  public TaskState signalled(String sender, String name) {
    return next(Stage.PAUSED, 0, 0, 0, mark, new WorkerRef(sender, name), startedAt, null);
  }

  public static TaskState skipped(int order, long now, Event.@Nullable Failure cause) {
    return NEW.ended(Stage.SKIPPED, order, now, 0, null, cause);
  }

  public static TaskState chosen(int order, int branch, long now, byte @Nullable [] result) {
    return NEW.ended(Stage.COMPLETED, order, now, branch, result, null);
  }

  public static TaskState cancelled(@Nullable TaskState before, int order, long now) {
    TaskState task = before == null ? NEW : before;
    return task.ended(Stage.CANCELLED, order, now, task.branch, null, task.error);
  }

  public TaskState running(WorkerRef at, long now, long timesOut) {
    TaskState running =
        next(Stage.RUNNING, attempt + 1, failures, redeliveries, timesOut, at, now, error);
    return scheduling == null ? running : running.scheduled(scheduling.startedAt(now));
  }

  public TaskState completed(int position, long now, byte[] output) {
    return ended(Stage.COMPLETED, position, now, 0, output, null);
  }

  public TaskState failed(int position, long now, Event.Failure cause) {
    return ended(Stage.FAILED, position, now, branch, null, cause);
  }

  public TaskState retrying(long at, Event.Failure cause) {
    return next(Stage.WAITING, attempt, failures + 1, redeliveries, at, worker, startedAt, cause);
  }

  public TaskState redelivered(long position, Event.Failure cause) {
    return next(
        Stage.READY, attempt, failures, redeliveries + 1, position, worker, startedAt, cause);
  }

  /** Returns the same state with another time of its timer. */
  public TaskState dueAt(long time) {
    return next(stage, attempt, failures, redeliveries, time, worker, startedAt, error);
  }

  /**
   * Returns a failed step whose failure an operator has replaced. The operator is stored as its
   * worker. A skipped task whose effect is unknown can still be undone.
   *
   * @param output null: the step is skipped
   */
  public TaskState repaired(String operator, long now, byte @Nullable [] output) {
    return new TaskState(
        output == null ? Stage.SKIPPED : Stage.COMPLETED,
        attempt,
        failures,
        redeliveries,
        order,
        output == null ? branch : 0,
        0,
        new WorkerRef(operator, ""),
        startedAt,
        now,
        output,
        null,
        null,
        null);
  }

  /** Returns a ready task that starts later. */
  public TaskState delayed(long until) {
    return next(Stage.WAITING, attempt, failures, redeliveries, until, worker, startedAt, error);
  }

  /** Returns the same state with other values that decide its start. */
  public TaskState scheduled(@Nullable Scheduling values) {
    return new TaskState(
        stage,
        attempt,
        failures,
        redeliveries,
        order,
        branch,
        mark,
        worker,
        startedAt,
        completedAt,
        json,
        error,
        runs,
        values);
  }

  public @Nullable SuspectTurn turn() {
    return scheduling == null ? null : scheduling.turn();
  }

  private TaskState copy(int attempts, int position, int taken, @Nullable NestedRuns progress) {
    return new TaskState(
        stage,
        attempts,
        failures,
        redeliveries,
        position,
        taken,
        mark,
        worker,
        startedAt,
        completedAt,
        json,
        error,
        progress,
        scheduling);
  }

  private TaskState next(
      Stage next,
      int attempts,
      int failed,
      int redelivered,
      long nextMark,
      @Nullable WorkerRef at,
      long started,
      Event.@Nullable Failure cause) {
    return new TaskState(
        next,
        attempts,
        failed,
        redelivered,
        0,
        branch,
        nextMark,
        at,
        started,
        0,
        next == Stage.PAUSED ? shown() : null,
        cause,
        runs,
        scheduling);
  }

  private TaskState ended(
      Stage end,
      int position,
      long now,
      int taken,
      byte @Nullable [] output,
      Event.@Nullable Failure cause) {
    return new TaskState(
        end,
        attempt,
        failures,
        redeliveries,
        position,
        taken,
        (stage == Stage.WAITING && !isParked()) || stage == Stage.RESET ? mark : 0,
        worker,
        startedAt,
        now,
        output,
        cause,
        runs,
        null);
  }
}
