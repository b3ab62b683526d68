package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.Entry.AttemptProgress;
import io.distric.command.Entry.Delivery;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.TaskError;
import io.distric.protocol.HostSession;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailureVerdict;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.values.SchedulingValues;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.SuspectTurn;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.Objects;
import java.util.Optional;

/** Handles task attempts that fail, time out or lose their worker. */
public final class Attempts {

  /** Longest delay that a server can request with {@code Retry-After}: 1 hour. */
  private static final long RETRY_AFTER_MILLIS_MAX = 3_600_000;

  /** The code of an attempt whose {@code start_timeout} has passed. */
  private static final String NOT_STARTED = "not_started";

  private static final String COMMITS_ONCE =
      "; it may have changed rows, so it starts again only with the option retry or read_only";

  /**
   * How an attempt has failed.
   *
   * @param exactCode detailed error code, such as {@code http_503}, for {@code retry.on}
   * @param retryable false if another attempt would fail too
   * @param retryAfterMillis the delay that a server has asked for; it also holds the connection
   * @param retry the choice of the author in {@code fail_if}; empty: the policy decides
   * @param delivery how far the request got, as the worker says
   */
  public record Fault(
      Event.Failure cause,
      String exactCode,
      boolean retryable,
      long retryAfterMillis,
      Optional<Boolean> retry,
      Delivery delivery) {

    /** Creates a fault that the engine has found, and about whose retry the policy decides. */
    public Fault(Event.Failure cause, String exactCode, boolean retryable, long retryAfterMillis) {
      this(cause, exactCode, retryable, retryAfterMillis, Optional.empty(), Delivery.UNREPORTED);
    }

    /** Returns a fault that another attempt would have too. */
    public static Fault lasting(TaskError error, String message) {
      return new Fault(new Event.Failure(error.code(), message), error.code(), false, 0);
    }
  }

  private Attempts() {}

  /** Handles a failed attempt: schedules a retry or fails the task. */
  public static void failed(InstanceDraft instance, int ordinal, Fault fault) {
    failed(instance, ordinal, fault, Math.min(fault.retryAfterMillis(), RETRY_AFTER_MILLIS_MAX));
  }

  private static void failed(InstanceDraft instance, int ordinal, Fault fault, long delayMillis) {
    Event.Failure cause = fault.cause();
    String exactCode = fault.exactCode();
    boolean retryable = fault.retryable();
    instance.decision().processes(cause);
    if (exactCode.equals(Causes.TIMEOUT) || exactCode.equals(Causes.WORKER_LOST)) {
      // A worker reports these when it interrupts the attempt, whose code can go on.
      instance.step(ordinal).awaitEnd();
    }
    // The result of a detached attempt can be late only because its agent was away.
    boolean mayHaveCompleted = exactCode.equals(Causes.TIMEOUT) && isDetached(instance, ordinal);
    CommandStops.forget(instance, ordinal);
    PlanNode node = instance.node(ordinal);
    FailureVerdict verdict =
        FailureVerdict.of(instance, node, exactCode, retryable, fault.delivery())
            .withExit(instance, cause.code());
    boolean handles = instance.plan().handlesRefusal(node.id());
    if (handles && !fault.retry().orElse(false)) {
      verdict = Refusals.judge(instance, node, verdict, exactCode);
    }
    boolean isUnjudged =
        verdict.kind() == FailureVerdict.Kind.NOT_PROCESSED
            && instance.has(EngineFeature.REPORTED_DELIVERY);
    boolean earlier =
        (retryable || verdict.isUnsent() || isUnjudged || handles)
            && instance.has(EngineFeature.UNDO_OF_EARLIER_ATTEMPTS)
            && instance.task(ordinal).mayHaveTakenEffect();
    instance.step(ordinal).mayHaveTakenEffect(earlier || verdict.leavesEffect());
    verdict.record(instance, node);
    TaskPolicy policy = instance.header().policy(ordinal);
    boolean selected =
        instance.has(EngineFeature.RETRY_BY_ERROR_CODE)
            ? policy.retries(cause.code(), exactCode, retryable && !mayHaveCompleted)
            : retryable && policy.retries(cause.code());
    if (retryable) {
      BusyServers.holdConnection(instance, ordinal, fault.retryAfterMillis());
    }
    long waitMillisMin = delayMillis;
    boolean isFree = BusyServers.isFree(instance, ordinal, verdict, exactCode);
    if (isFree) {
      long wait = BusyServers.usePatience(instance, ordinal, entropy(instance, ordinal));
      waitMillisMin = Math.max(waitMillisMin, wait);
    }
    boolean repeats =
        fault.retry().orElse(isFree || verdict.repeats(instance, node, retryable, selected));
    if (!repeats || !allowsRetry(instance, ordinal)) {
      cause = Refusals.end(instance, node, verdict, cause);
    }
    if (repeats) {
      retryOrFail(instance, ordinal, cause, waitMillisMin);
    } else {
      Flow.failed(instance, ordinal, cause);
    }
  }

  private static boolean isDetached(InstanceDraft instance, int ordinal) {
    WorkerRef worker = instance.task(ordinal).worker();
    return worker != null && HostSession.is(worker.session());
  }

  /** Interrupts an attempt that has not ended in time. */
  static void timeOut(InstanceDraft instance, int ordinal) {
    instance.step(ordinal).interrupt();
    String message = "attempt " + instance.task(ordinal).attempt() + " did not end in time";
    Event.Failure cause = new Event.Failure(Causes.TIMEOUT, message);
    long wait = isExclusive(instance, ordinal) ? Resets.INTERRUPT_MILLIS : 0;
    failed(instance, ordinal, new Fault(cause, Causes.TIMEOUT, true, 0), wait);
  }

  /** Fails the attempt of a ready task that has waited for too long. No worker has got it. */
  static void notStarted(InstanceDraft instance, int ordinal) {
    TaskState task = instance.task(ordinal);
    Locality labels = instance.header().demand(ordinal, task, false).locality();
    Scheduling values = Objects.requireNonNull(task.scheduling());
    String message =
        "the task did not start within its start_timeout"
            + (task.mayHaveTakenEffect() && instance.has(EngineFeature.HANDED_BACK)
                ? ", and an earlier attempt may have had its effect"
                : ", so this attempt has had no effect")
            + ". It needed a free worker for '"
            + instance.node(ordinal).task().type()
            + "'"
            + (labels != null && labels.required() ? " with the labels of " + labels : "")
            + (values.max() > 0 ? ", and a turn for its concurrency key" : "")
            + "; 'distric doctor' names missing workers and attempts that hang";
    Event.Failure cause = new Event.Failure(NOT_STARTED, message);
    if (instance.header().policy(ordinal).retries(NOT_STARTED, NOT_STARTED, true)
        && hasAttemptsLeft(instance, ordinal)) {
      retry(instance, ordinal, cause, 0);
    } else {
      Flow.failedBeforeAttempt(instance, ordinal, cause);
    }
  }

  /** Schedules the next attempt, or fails the task if it cannot have one. */
  private static void retryOrFail(
      InstanceDraft instance, int ordinal, Event.Failure cause, long waitMillisMin) {
    if (hasAttemptsLeft(instance, ordinal)) {
      retry(instance, ordinal, cause, waitMillisMin);
    } else {
      if (allowsRetry(instance, ordinal)) {
        notePreventedAttempt(instance, ordinal, cause);
      }
      Flow.failed(instance, ordinal, cause);
    }
  }

  /** Lets {@link CutRounds} tell a stopped optional task from one that has failed for good. */
  private static void notePreventedAttempt(
      InstanceDraft instance, int ordinal, Event.Failure cause) {
    if (instance.has(EngineFeature.CUT_ROUNDS)
        && instance.node(ordinal).tolerates(cause)
        && instance.isIn(ordinal, TaskState.Stage.RUNNING)) {
      instance.step(ordinal).delay(instance.now());
    }
  }

  private static boolean hasAttemptsLeft(InstanceDraft instance, int ordinal) {
    return !isLastAttempt(instance, ordinal) && allowsRetry(instance, ordinal);
  }

  /** An instance that is ending only waits for its running tasks, and for undos that have begun. */
  private static boolean isLastAttempt(InstanceDraft instance, int ordinal) {
    return instance.phase() == Phase.SETTLING
        && !Compensation.undoesDoubt(instance, instance.node(ordinal));
  }

  private static boolean allowsRetry(InstanceDraft instance, int ordinal) {
    int failures = instance.task(ordinal).failures() + 1;
    int counted = failures - BusyServers.patience(instance, ordinal).answers();
    return counted < instance.header().policy(ordinal).retry().attempts()
        && failures < instance.context().limits().attemptsMax()
        && !startsOnce(instance, ordinal);
  }

  private static void retry(
      InstanceDraft instance, int ordinal, Event.Failure cause, long waitMillisMin) {
    int failures = instance.task(ordinal).failures() + 1;
    long wait =
        TimeOptions.policy(instance, ordinal).waitMillis(failures, entropy(instance, ordinal));
    if (instance.has(EngineFeature.RETRY_AFTER)) {
      wait = Math.max(wait, waitMillisMin);
    }
    instance.step(ordinal).retryAt(instance.now() + wait, cause);
    if (wait == 0) {
      Steps.ready(instance, ordinal);
    }
  }

  /** Returns the random number for the jitter after the current attempt. */
  private static long entropy(InstanceDraft instance, int ordinal) {
    int failures = instance.task(ordinal).failures() + 1;
    return Mix.mix(
        instance.context().seed() ^ instance.header().low, (long) ordinal << 32 | failures);
  }

  /**
   * Handles an attempt whose worker was lost: another worker gets the task immediately, or when the
   * lease has ended if the task is exclusive.
   */
  public static void lost(
      InstanceDraft instance, int ordinal, long leaseMillis, Suspects suspects) {
    instance.decision().processes(ordinal);
    TaskState task = instance.task(ordinal);
    WorkerRef worker = task.worker();
    String at = worker == null ? "" : worker.worker();
    Event.Failure cause =
        new Event.Failure(
            Causes.WORKER_LOST, "worker '" + at + "' was lost during attempt " + task.attempt());
    instance.decision().processes(cause);
    instance.step(ordinal).giveUp(instance.now() + leaseMillis + Resets.INTERRUPT_MILLIS);
    instance.step(ordinal).mayHaveTakenEffect(true);
    Requests.ended(instance, instance.node(ordinal), Request.End.UNKNOWN);
    // A task that fails below keeps this delay for a retry by an operator, see Resets.
    delayIfExclusive(instance, ordinal, leaseMillis + Resets.INTERRUPT_MILLIS);
    if (startsOnce(instance, ordinal) || commitsOnce(instance, ordinal)) {
      String why =
          startsOnce(instance, ordinal)
              ? "; it does not start again, because it has the option at_most_once"
              : COMMITS_ONCE;
      Flow.failed(instance, ordinal, new Event.Failure(cause.code(), cause.message() + why));
      return;
    }
    SuspectTurn turn = suspects.of(instance.header().taskId(ordinal));
    if (turn != null) {
      instance
          .step(ordinal)
          .schedule(Objects.requireNonNullElse(task.scheduling(), Scheduling.NONE).with(turn));
    }
    if (isLastAttempt(instance, ordinal)) {
      notePreventedAttempt(instance, ordinal, cause);
      lostTooOften(instance, ordinal, cause, leaseMillis);
      return;
    }
    if (suspects.convicts(task, turn, instance.context().limits().redeliveriesMax())) {
      lostTooOften(
          instance,
          ordinal,
          new Event.Failure(cause.code(), cause.message() + suspects.evidence(task, turn)),
          leaseMillis);
      return;
    }
    instance.step(ordinal).redeliver(cause);
    SchedulingValues.compute(instance, ordinal);
    // The task has a position in the ready queue instead of its delay.
    delayIfExclusive(instance, ordinal, leaseMillis + Resets.INTERRUPT_MILLIS);
  }

  /** Fails a task that has lost too many workers, unless {@code retry.on} names this error. */
  private static void lostTooOften(
      InstanceDraft instance, int ordinal, Event.Failure cause, long leaseMillis) {
    if (instance.has(EngineFeature.RETRY_AFTER_LOST_WORKERS)
        && instance.header().policy(ordinal).retry().on().contains(Causes.WORKER_LOST)) {
      long waitMillisMin =
          isExclusive(instance, ordinal) ? leaseMillis + Resets.INTERRUPT_MILLIS : 0;
      retryOrFail(instance, ordinal, cause, waitMillisMin);
    } else {
      Flow.failed(instance, ordinal, cause);
    }
  }

  /** Returns whether only an operator can start a task again, because of {@code at_most_once}. */
  public static boolean startsOnce(InstanceDraft instance, int ordinal) {
    return instance.has(EngineFeature.AT_MOST_ONCE)
        && instance.node(ordinal).work() instanceof PlanNode.RunTask task
        && task.options().isSet(Options.AT_MOST_ONCE);
  }

  /** Returns whether an SQL task fails with its worker. After other errors it can be repeated. */
  private static boolean commitsOnce(InstanceDraft instance, int ordinal) {
    PlanNode node = instance.node(ordinal);
    return Requests.commits(instance, node)
        && !node.task().options().allowsRepeatInDoubt(instance.header().policy(ordinal).retry());
  }

  /** Handles an attempt that its worker hands back. This does not count as a failure. */
  public static void released(InstanceDraft instance, int ordinal, AttemptProgress progress) {
    boolean begun = progress != AttemptProgress.REFUSED && instance.has(EngineFeature.HANDED_BACK);
    instance.step(ordinal).awaitEnd();
    if (begun) {
      instance.step(ordinal).mayHaveTakenEffect(true);
    }
    Requests.ended(
        instance, instance.node(ordinal), begun ? Request.End.UNKNOWN : Request.End.NO_EFFECT);
    if (isLastAttempt(instance, ordinal)) {
      Compensation.settled(instance, ordinal);
      return;
    }
    // Older workers hand such a task back only if it has not begun.
    if (begun && progress != AttemptProgress.UNKNOWN && startsOnce(instance, ordinal)) {
      String message =
          "attempt "
              + instance.task(ordinal).attempt()
              + " was interrupted; the task does not start again, because it has the option"
              + " at_most_once";
      Flow.failed(instance, ordinal, new Event.Failure(Causes.WORKER_LOST, message));
      return;
    }
    if (begun && !startsOnce(instance, ordinal) && commitsOnce(instance, ordinal)) {
      String message = "attempt " + instance.task(ordinal).attempt() + " was interrupted";
      Flow.failed(instance, ordinal, new Event.Failure(Causes.WORKER_LOST, message + COMMITS_ONCE));
      return;
    }
    Event.Failure loop =
        begun && progress == AttemptProgress.COMMAND_STOPPED
            ? CommandStops.count(instance, ordinal)
            : null;
    if (loop != null) {
      lostTooOften(instance, ordinal, loop, 0);
      return;
    }
    Steps.ready(instance, ordinal);
    delayIfExclusive(instance, ordinal, Resets.INTERRUPT_MILLIS);
    instance.step(ordinal).publish(Status.PENDING, null);
  }

  /** Delays a ready task whose last attempt may still run. */
  private static void delayIfExclusive(InstanceDraft instance, int ordinal, long millis) {
    if (isExclusive(instance, ordinal)) {
      instance.step(ordinal).delay(instance.now() + millis);
    }
  }

  private static boolean isExclusive(InstanceDraft instance, int ordinal) {
    return instance.has(EngineFeature.EXCLUSIVE_TASKS)
        && instance.header().policy(ordinal).exclusive();
  }
}
