package io.distric.workflow.decide.effects;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.RetriedWaits;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Computes the state from which a retry continues an instance that has ended. Finished steps keep
 * their results. The others are reset, but loops and child workflows keep their progress where they
 * can.
 */
public final class Resets {

  /** Time in which an interrupted attempt must have ended. */
  public static final long INTERRUPT_MILLIS = 2000;

  private Resets() {}

  /**
   * Returns the steps that must run from their beginning after a limited compensation: those whose
   * results or progress it has undone, and all steps after them.
   */
  public static BitSet undoneSteps(
      WorkflowPlan plan, @Nullable TaskState[] tasks, @Nullable EffectRecord record) {
    BitSet anew = new BitSet();
    UndoLimit limit = record == null ? null : record.limit();
    for (String step : limit == null ? List.<String>of() : limit.steps()) {
      PlanNode node = plan.named(step);
      TaskState task = node == null ? null : tasks[node.ordinal()];
      if (node != null && task != null && (task.isFinished(node) || task.runs() != null)) {
        anew.or(plan.followers(node.ordinal()));
      }
    }
    for (String step : limit == null ? List.<String>of() : limit.continued()) {
      PlanNode node = plan.named(step);
      TaskState task = node == null ? null : tasks[node.ordinal()];
      if (node != null && task != null && task.isFinished(node)) {
        BitSet later = plan.followers(node.ordinal());
        later.clear(node.ordinal());
        anew.or(later);
      }
    }
    return anew;
  }

  /**
   * Returns the state in which the steps run again that have not finished.
   *
   * @param anew steps that run from their beginning, also if they have finished
   */
  public static InstanceState steps(EntryContext context, InstanceState failed, BitSet anew) {
    InstanceHeader header = failed.header;
    @Nullable TaskState[] tasks = failed.tasks.copy();
    AttemptHistory past = failed.attempts;
    UndoLimit limit = Objects.requireNonNull(failed.effects).limit();
    List<String> continued = limit == null ? List.of() : limit.continued();
    for (PlanNode node : header.plan.nodes) {
      TaskState task = tasks[node.ordinal()];
      boolean restarts = anew.get(node.ordinal()) || node.part() != Part.MAIN;
      if (task != null && (restarts || !task.isFinished(node) || continued.contains(node.id()))) {
        past = past.withLastError(node.id(), task);
        tasks[node.ordinal()] =
            hasMissedUntil(header.plan, node, task)
                ? RetriedWaits.reset()
                : task.retried(
                    restarts ? null : progress(context, failed, node, task),
                    earliestRetry(header, node.ordinal(), task));
      }
    }
    EffectRecord record =
        Objects.requireNonNull(failed.effects).withCause(null).handled(false).withoutLimit();
    record = anew.isEmpty() ? record : ofEarlierRun(record, header.plan, anew);
    record = record.decidesOnce() ? FailedUndos.ownRepeated(record) : record;
    return failed.withSteps(tasks).with(past).with(record).retryingSteps();
  }

  /** Returns whether the time-out of a wait with {@code until} has failed its instance. */
  private static boolean hasMissedUntil(WorkflowPlan plan, PlanNode node, TaskState task) {
    Event.Failure error = task.error();
    return plan.has(EngineFeature.TIMELY_SIGNALS)
        && node.part() == Part.MAIN
        && node.work() instanceof PlanNode.Wait wait
        && wait.until() != null
        && task.stage() == Stage.FAILED
        && !task.isTolerated(node)
        && error != null
        && error.code().equals(Causes.TIMEOUT);
  }

  private static EffectRecord ofEarlierRun(EffectRecord record, WorkflowPlan plan, BitSet anew) {
    Set<String> steps = new TreeSet<>();
    anew.stream().forEach(ordinal -> steps.add(plan.node(ordinal).id()));
    return record
        .mapOwn(effect -> steps.contains(effect.step()) ? effect.ofEarlierRun() : effect)
        .mapEnded(
            run ->
                steps.contains(run.place().step())
                    ? run.with(HandOvers.ofEarlierRun(run.record()))
                    : run);
  }

  /** Returns the state in which a dead letter repeats its failed undos. */
  public static InstanceState undos(InstanceState failed) {
    EffectRecord record = FailedUndos.repeated(Objects.requireNonNull(failed.effects));
    // A move can have added 'compensate'.
    return forUndos(failed.with(compensates(failed) ? record.with(Undoing.UNFINISHED) : record));
  }

  /** Returns whether a dead letter compensates. One that a finish has stopped never does. */
  public static boolean compensates(InstanceState failed) {
    EndCause cause = Objects.requireNonNull(failed.effects).cause();
    return failed.header.compensates() && !Causes.wasStopped(Objects.requireNonNull(cause));
  }

  /** Returns the state in which an ended instance compensates, with the cause in its record. */
  public static InstanceState forUndos(InstanceState ended) {
    EffectRecord record = Objects.requireNonNull(ended.effects);
    EndCause cause = Objects.requireNonNull(record.cause());
    WorkflowPlan plan = ended.header.plan;
    @Nullable TaskState[] tasks = ended.tasks.copy();
    for (PlanNode node : plan.nodes) {
      TaskState task = tasks[node.ordinal()];
      Event.Failure own = task == null || task.runs() == null ? null : task.runs().failure();
      // Remove the failed undos from the error of the step.
      if (task != null && own != null && task.stage() == Stage.FAILED && !node.optional()) {
        tasks[node.ordinal()] = task.failed(task.order(), task.completedAt(), own);
      }
    }
    PlanNode failed = plan.withId(cause.step());
    return ended
        .withSteps(tasks)
        .with(record.undoing().isUnfinished() ? record.with(Undoing.UNFINISHED) : record)
        .retryingUndos(cause.failure(), failed == null ? -1 : failed.ordinal());
  }

  /** Ends the steps that an instance has left open, or that a move has added since its end. */
  public static void cancelOpenSteps(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      int ordinal = node.ordinal();
      if (!instance.ended(ordinal) && (node.part() == Part.MAIN || instance.begun(ordinal))) {
        instance.step(ordinal).cancel();
      }
    }
  }

  /** Lets the steps of {@code on_failure} run again. */
  public static void onFailure(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      if (node.part() == Part.ON_FAILURE) {
        again(instance, node);
      }
    }
  }

  /** Lets a step run again, if it has ended. */
  public static void again(InstanceDraft instance, PlanNode node) {
    if (instance.ended(node.ordinal())) {
      instance
          .step(node)
          .reset(earliestRetry(instance.header(), node.ordinal(), instance.task(node.ordinal())));
    }
  }

  /** Returns the progress with which a step continues; null: it starts from its beginning. */
  private static @Nullable NestedRuns progress(
      EntryContext context, InstanceState failed, PlanNode node, TaskState task) {
    NestedRuns runs = task.runs();
    if (runs == null || node.work() instanceof PlanNode.Block) {
      return runs == null ? null : runs.again(0);
    }
    if (node.work() instanceof PlanNode.Foreach) {
      // Without elements, the foreach has not read its list yet.
      return runs.items().size() == 0 ? null : runs.again(0);
    }
    if (runs.next() > 0 && runs.stopped().get(runs.next() - 1) != null) {
      return runs.again(runs.next() - 1);
    }
    if (runs.carried() != null) {
      return runs.again(runs.carried().rounds());
    }
    if (hasUndoneLastRound(failed, node, runs)) {
      return runs.again(runs.next() - 1);
    }
    boolean betweenRounds =
        node.work() instanceof PlanNode.Repeat
            && (task.stage() == Stage.CANCELLED
                || (hasFailedBetweenRounds(task) && keepsRounds(context, failed.header, node)))
            && runs.failure() == null
            && runs.open().isEmpty();
    // An earlier retry may have failed before it could continue the stopped instance.
    return betweenRounds || runs.stopped().get(runs.next()) != null
        ? runs.again(runs.next())
        : null;
  }

  /** Returns whether a loop has undone its last round, while the earlier ones were kept. */
  private static boolean hasUndoneLastRound(InstanceState failed, PlanNode node, NestedRuns runs) {
    EffectRecord record = Objects.requireNonNull(failed.effects);
    int last = runs.next() - 1;
    if (record.limit() == null || last < 0 || !(node.work() instanceof PlanNode.Repeat)) {
      return false;
    }
    EndedRun round =
        record.ended().get(RunPlace.of(failed.header.plan, node, runs.label(last), last));
    return round != null && round.record().cause() != null;
  }

  /**
   * Returns the earliest time at which a task can start again after a retry by an operator: when
   * the last attempt of an exclusive task must have ended. Returns 0 for other tasks.
   */
  public static long earliestRetry(InstanceHeader instance, int ordinal, TaskState task) {
    if (!instance.policy(ordinal).exclusive()) {
      return 0;
    }
    Event.Failure error = task.error();
    // task.mark() is the planned start of the next attempt. After an error of the task itself, it
    // is only the end of a retry delay, which an operator can skip.
    boolean mayStillRun = error == null || error.code().equals(Causes.WORKER_LOST);
    return Math.max(task.completedAt() + INTERRUPT_MILLIS, mayStillRun ? task.mark() : 0);
  }

  /** Returns whether a loop has failed at its limit, or because its pause is invalid. */
  public static boolean hasFailedBetweenRounds(TaskState loop) {
    Event.Failure error = loop.error();
    return error != null
        && (error.code().equals(Causes.REPEAT_MAX) || error.code().equals(TimeOptions.INVALID));
  }

  /**
   * Returns whether a retry continues a {@code repeat} that has failed between two rounds. If the
   * loop began again, it would lose its values and the signals that it has taken, and would repeat
   * its effects. A loop that only reads can begin again.
   */
  public static boolean keepsRounds(InstanceDraft instance, PlanNode loop) {
    return instance.effects() == null
        ? instance.has(EngineFeature.ROUNDS) && ((PlanNode.Repeat) loop.work()).body().waits()
        : keepsRounds(instance.context(), instance.header(), loop);
  }

  private static boolean keepsRounds(EntryContext context, InstanceHeader header, PlanNode node) {
    PlanNode.Repeat loop = (PlanNode.Repeat) node.work();
    if (!context.has(EngineFeature.CONTINUED_ROUNDS)) {
      return loop.body().waits();
    }
    return !loop.first().isEmpty()
        || node.inside(context.definitions().childrenOf(header.fields)).stream()
            .anyMatch(inner -> waitsOrActs(context, inner));
  }

  private static boolean waitsOrActs(EntryContext context, PlanNode node) {
    return node.work() instanceof PlanNode.RunTask task
        ? task.undo() >= 0 || !Requests.isHarmless(context, task)
        : node.work() instanceof PlanNode.Wait || node.work() instanceof PlanNode.Detach;
  }
}
