package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskError;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.Request;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.WorkerRef;

/** Handles task attempts that fail, time out or lose their worker. */
final class Attempts {

  static final String TIMEOUT = "timeout";
  static final String WORKER_LOST = "worker_lost";
  static final Event.Failure DEADLINE =
      new Event.Failure("deadline", "the instance did not end by its deadline");

  /** Longest delay that a server can request with {@code Retry-After}: 1 hour. */
  private static final long RETRY_AFTER_MILLIS_MAX = 3_600_000;

  /** Time in which an interrupted attempt must have ended. */
  private static final long INTERRUPT_MILLIS = 2000;

  private Attempts() {}

  /**
   * Handles a failed attempt: schedules a retry or fails the task.
   *
   * @param exactCode detailed error code, such as {@code http_503}, for {@code retry.on}
   * @param retryable false if another attempt would fail too
   * @param retryAfterMillis shortest delay before the next attempt
   */
  static void failed(
      InstanceDraft instance,
      int ordinal,
      Event.Failure cause,
      String exactCode,
      boolean retryable,
      long retryAfterMillis) {
    instance.decision.currentFailure = cause;
    boolean known =
        instance.context.has(EngineFeature.EFFECT_UNKNOWN_CODE)
            || !exactCode.equals(TaskError.EFFECT_UNKNOWN.code());
    boolean earlier =
        retryable
            && instance.context.has(EngineFeature.UNDO_OF_EARLIER_ATTEMPTS)
            && instance.task(ordinal).mayHaveTakenEffect();
    instance.mayHaveTakenEffect(
        ordinal, earlier || known && TaskError.leavesEffectUnknown(exactCode));
    Requests.failed(instance, instance.plan.node(ordinal), exactCode, retryable);
    TaskPolicy policy = instance.header.policy(ordinal);
    boolean mayRetry =
        instance.context.has(EngineFeature.RETRY_BY_ERROR_CODE)
            ? policy.retries(cause.code(), exactCode, retryable)
            : retryable && policy.retries(cause.code());
    if (mayRetry) {
      retryOrFail(instance, ordinal, cause, Math.min(retryAfterMillis, RETRY_AFTER_MILLIS_MAX));
    } else {
      Flow.failed(instance, ordinal, cause);
    }
  }

  /** Schedules the next attempt, or fails the task if it cannot have one. */
  private static void retryOrFail(
      InstanceDraft instance, int ordinal, Event.Failure cause, long waitMillisMin) {
    TaskPolicy policy = instance.header.policy(ordinal);
    int failures = instance.task(ordinal).failures() + 1;
    int attemptsMax = Math.min(policy.retry().attempts(), instance.context.limits().attemptsMax());
    // An instance in the phase SETTLING is ending, and only waits for its running tasks.
    if (failures >= attemptsMax
        || instance.phase == Phase.SETTLING
        || startsOnce(instance, ordinal)) {
      Flow.failed(instance, ordinal, cause);
      return;
    }
    long entropy =
        Mix.mix(instance.context.seed() ^ instance.header.low, (long) ordinal << 32 | failures);
    long wait = TimeOptions.policy(instance, ordinal).waitMillis(failures, entropy);
    if (instance.context.has(EngineFeature.RETRY_AFTER)) {
      wait = Math.max(wait, waitMillisMin);
    }
    instance.keepAttempt(ordinal, cause);
    instance.tasks[ordinal] = instance.task(ordinal).retrying(instance.context.now() + wait, cause);
    instance.emit(ordinal, Status.PENDING, null, cause);
    if (wait == 0) {
      instance.ready(ordinal);
    }
  }

  /**
   * Handles an attempt whose worker was lost: another worker gets the task immediately, or when the
   * lease has ended if the task is exclusive.
   */
  static void lost(InstanceDraft instance, int ordinal, long leaseMillis) {
    instance.decision.currentTask = ordinal;
    TaskState task = instance.task(ordinal);
    WorkerRef worker = task.worker();
    String at = worker == null ? "" : worker.worker();
    Event.Failure cause =
        new Event.Failure(
            WORKER_LOST, "worker '" + at + "' was lost during attempt " + task.attempt());
    instance.decision.currentFailure = cause;
    instance.mayHaveTakenEffect(ordinal, true);
    Requests.ended(instance, instance.plan.node(ordinal), Request.End.UNKNOWN);
    // A task that fails below keeps this delay for a retry by an operator, see earliestRetry.
    delayIfExclusive(instance, ordinal, leaseMillis + INTERRUPT_MILLIS);
    if (startsOnce(instance, ordinal)) {
      String why = "; it does not start again, because it has the option at_most_once";
      Flow.failed(instance, ordinal, new Event.Failure(cause.code(), cause.message() + why));
      return;
    }
    if (task.redeliveries() >= instance.context.limits().redeliveriesMax()
        || instance.phase == Phase.SETTLING) {
      lostTooOften(instance, ordinal, cause, leaseMillis);
      return;
    }
    instance.keepAttempt(ordinal, cause);
    instance.tasks[ordinal] =
        instance.task(ordinal).redelivered(instance.decision.takePosition(), cause);
    // redelivered() has replaced the delay by a position in the ready queue.
    delayIfExclusive(instance, ordinal, leaseMillis + INTERRUPT_MILLIS);
    instance.emit(ordinal, Status.PENDING, null, cause);
  }

  /** Fails a task that has lost too many workers, unless {@code retry.on} names this error. */
  private static void lostTooOften(
      InstanceDraft instance, int ordinal, Event.Failure cause, long leaseMillis) {
    if (instance.context.has(EngineFeature.RETRY_AFTER_LOST_WORKERS)
        && instance.header.policy(ordinal).retry().on().contains(WORKER_LOST)) {
      long waitMillisMin = isExclusive(instance, ordinal) ? leaseMillis + INTERRUPT_MILLIS : 0;
      retryOrFail(instance, ordinal, cause, waitMillisMin);
    } else {
      Flow.failed(instance, ordinal, cause);
    }
  }

  /** Returns whether only an operator can start a task again, because of {@code at_most_once}. */
  static boolean startsOnce(InstanceDraft instance, int ordinal) {
    return instance.context.has(EngineFeature.AT_MOST_ONCE)
        && instance.plan.node(ordinal).work() instanceof PlanNode.RunTask task
        && task.options().isSet(Options.AT_MOST_ONCE);
  }

  /** Handles an attempt that the worker did not start. This does not count as a failure. */
  static void released(InstanceDraft instance, int ordinal) {
    Requests.ended(instance, instance.plan.node(ordinal), Request.End.NO_EFFECT);
    if (instance.phase == Phase.SETTLING) {
      instance.cancel(ordinal);
      Compensation.begin(instance);
      return;
    }
    instance.ready(ordinal);
    delayIfExclusive(instance, ordinal, INTERRUPT_MILLIS);
    instance.emit(ordinal, Status.PENDING, null, null);
  }

  /** Delays a ready task whose last attempt may still run. */
  private static void delayIfExclusive(InstanceDraft instance, int ordinal, long millis) {
    if (isExclusive(instance, ordinal)) {
      instance.tasks[ordinal] = instance.task(ordinal).delayed(instance.context.now() + millis);
    }
  }

  /**
   * Returns the earliest time at which a task can start again after a retry by an operator: when
   * the last attempt of an exclusive task must have ended. Returns 0 for other tasks.
   */
  static long earliestRetry(InstanceHeader instance, int ordinal, TaskState task) {
    if (!instance.policy(ordinal).exclusive()) {
      return 0;
    }
    Event.Failure error = task.error();
    // task.mark() is the planned start of the next attempt. After an error of the task itself, it
    // is only the end of a retry delay, which an operator can skip.
    boolean mayStillRun = error == null || error.code().equals(WORKER_LOST);
    return Math.max(task.completedAt() + INTERRUPT_MILLIS, mayStillRun ? task.mark() : 0);
  }

  private static boolean isExclusive(InstanceDraft instance, int ordinal) {
    return instance.context.has(EngineFeature.EXCLUSIVE_TASKS)
        && instance.header.policy(ordinal).exclusive();
  }

  /** Handles all timers of an instance that are due. */
  static void timersFire(InstanceDraft instance) {
    long now = instance.context.now();
    if (failIfOverdue(instance)) {
      return;
    }
    if (instance.phase.isPending()) {
      Starts.timerFires(instance);
      return;
    }
    for (int ordinal = 0; ordinal < instance.tasks.length; ordinal++) {
      TaskState task = instance.tasks[ordinal];
      if (instance.finished == null
          && task != null
          && task.due() <= now
          && !instance.header.holdsTimer(instance.header.pause, ordinal, task)) {
        timerFires(instance, ordinal, task);
      }
    }
  }

  /** Fails a running instance if its deadline has passed. Returns whether it did. */
  static boolean failIfOverdue(InstanceDraft instance) {
    if (instance.phase != Phase.MAIN
        || instance.header.timesOutAt() > instance.context.now()
        || PauseMarks.stops(instance)) {
      return false;
    }
    instance.decision.currentFailure = DEADLINE;
    Flow.failInstance(instance, -1, DEADLINE);
    return true;
  }

  private static void timerFires(InstanceDraft instance, int ordinal, TaskState task) {
    instance.decision.currentTask = ordinal;
    if (task.stage() == TaskState.Stage.WAITING) {
      instance.ready(ordinal);
      return;
    }
    if (task.stage() == TaskState.Stage.NESTED) {
      NestedSteps.nextRound(instance, ordinal);
      return;
    }
    if (instance.plan.node(ordinal).work() instanceof PlanNode.Wait wait) {
      Waits.timeOut(instance, ordinal, wait);
      return;
    }
    if (instance.plan.node(ordinal).work() instanceof PlanNode.Detach) {
      DetachedStarts.timerFires(instance, ordinal);
      return;
    }
    instance.interrupt(ordinal);
    Event.Failure cause =
        new Event.Failure(TIMEOUT, "attempt " + task.attempt() + " did not end in time");
    long wait = isExclusive(instance, ordinal) ? INTERRUPT_MILLIS : 0;
    failed(instance, ordinal, cause, TIMEOUT, true, wait);
  }
}
