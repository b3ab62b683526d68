package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.EffectRules.Ending;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.LastRound;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.effects.OwnKeys;
import io.distric.workflow.decide.effects.PassedPoints;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.effects.WithheldSignals;
import io.distric.workflow.decide.values.RoundReplies;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.decide.values.UndoValues;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.StartedWorkflows;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import io.distric.workflow.state.views.EffectLists;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reports the end of a nested instance to the step that ran it, see {@link NestedSteps}. */
public final class NestedEnds {

  private static final Event.Failure COMPLETED = new Event.Failure(Causes.CANCELLED, "");

  private NestedEnds() {}

  /** Completes the record of an instance that has ended, and hands it to the outer one. */
  public static void report(InstanceDraft instance, Ending ending) {
    Status status = ending.status();
    Nesting nesting = instance.header().nesting;
    if (nesting != null || status == Status.FAILED) {
      PassedPoints.noteCommits(instance);
      Successors.supersede(instance);
      UndoValues.keepAll(instance);
    }
    if (instance.plan().body == null) {
      instance.amendEnd(ended -> EffectLists.addTo(ended, instance.record()));
    }
    if (nesting != null) {
      StoppedRun stopped = stopped(instance);
      FollowUp.Ended end = summary(instance, ending, stopped);
      CutRounds.ended(instance, end.carried() != null);
      WithheldSignals.noteUnused(instance);
      RoundReplies.plan(instance, end);
      instance.follow(new FollowUp.HandOver(end, HandOvers.of(instance, stopped)));
    } else if (status != Status.COMPLETED) {
      instance.amendEnd(ended -> StartedWorkflows.addTo(ended, instance.record()));
      if (status != Status.FAILED) {
        WithheldSignals.noteEnd(instance);
      }
    }
    if (nesting == null && status != Status.FAILED) {
      OwnKeys.noteEnd(instance);
    }
  }

  /**
   * Returns what the outer instance learns of the end of a nested one.
   *
   * @param stopped the state that its step keeps, or null
   */
  public static FollowUp.Ended summary(
      InstanceDraft instance, Ending ending, @Nullable StoppedRun stopped) {
    Nesting nesting = Objects.requireNonNull(instance.header().nesting);
    WorkflowPlan.Body body = instance.plan().body;
    boolean completed = ending.status() == Status.COMPLETED;
    CompiledExpression until = completed && body != null ? body.until() : null;
    RoundValues next =
        completed || hasFinishedLast(instance)
            ? RoundValues.next(instance)
            : CutRounds.next(instance);
    boolean countsCut = !completed && next.json() != null;
    // Steps after a wait read the steps of its block, however it has ended.
    boolean readable =
        !instance.isAborted()
            && (Blocks.isBlock(instance) || isFinishedRound(instance) || countsCut);

    return new FollowUp.Ended(
        nesting.outer(),
        nesting.ordinal(),
        nesting.number(),
        instance.id(),
        ending.status(),
        readable
            ? LoopResults.ofBody(instance)
            : Objects.requireNonNullElse(ending.output(), InstanceDraft.NOTHING),
        until != null && until.evaluate(next.scope(instance)).equals(Value.Bool.TRUE),
        until == null && !readable ? null : LastRound.steps(instance),
        next.json(),
        completed ? null : instance.error(),
        stopped,
        body == null ? List.of() : instance.attempts().faults());
  }

  /**
   * Returns whether an instance is a round that contains the {@code finish} that has stopped it.
   */
  private static boolean isFinishedRound(InstanceDraft instance) {
    WorkflowPlan.Body body = instance.plan().body;
    Event.Failure error = instance.error();
    return body != null
        && body.until() != null
        && error != null
        && Causes.holdsFinish(Causes.end(instance), error);
  }

  /** A round counts for the carried values if its {@code finish} has stopped none of its steps. */
  private static boolean hasFinishedLast(InstanceDraft round) {
    return isFinishedRound(round)
        && !round.isAborted()
        && Arrays.stream(round.plan().nodes)
            .filter(node -> node.part() == Part.MAIN)
            .allMatch(
                node ->
                    round.isIn(node.ordinal(), Stage.COMPLETED)
                        || round.task(node.ordinal()).isFinished(node));
  }

  /**
   * Returns the state from which a retry can continue an instance, or that of a completed block.
   * Returns null if the instance would start from its beginning.
   */
  private static @Nullable StoppedRun stopped(InstanceDraft instance) {
    EndCause cause = instance.record().cause();
    if (cause == null
        ? !Blocks.isBlock(instance)
        : instance.isAborted() || instance.record().isUndoneWhole()) {
      return null;
    }
    int effects = Compensation.leavesEffects(instance) ? StoppedRun.EFFECTS : 0;
    if (cause == null) {
      return HandOvers.stopped(instance, COMPLETED, null, effects + StoppedRun.COMPLETED);
    }
    StoppedRun run = HandOvers.stopped(instance, cause.failure(), null, effects);
    return instance.decision().growth.keepsStopped(instance) || !canStartAnew(instance, run)
        ? run
        : null;
  }

  /**
   * Returns whether an instance was cancelled before anything happened in it. Without the state of
   * its round, a loop would begin with the first one.
   */
  private static boolean canStartAnew(InstanceDraft instance, StoppedRun run) {
    RunPlace.Kind kind = Objects.requireNonNull(instance.record().place()).kind();
    return (kind == RunPlace.Kind.ELEMENT || kind == RunPlace.Kind.CHILD)
        && isUntouched(run)
        && isUntouched(instance.record());
  }

  private static boolean isUntouched(StoppedRun run) {
    return isCancellation(run.cause())
        && run.flags() == 0
        && run.signals().isEmpty()
        && run.attempts().hasNoAnswers()
        && run.steps().stream().allMatch(step -> step.task() == null || isUntouched(step.task()));
  }

  /** An attempt, a signal and a repair each leave their sender as the worker of the step. */
  private static boolean isUntouched(TaskState task) {
    Stage stage = task.stage();
    return (stage == Stage.CANCELLED || stage == Stage.SKIPPED || stage == Stage.RESET)
        && task.attempt() == 0
        && task.worker() == null
        && (task.runs() == null || isUntouched(task.runs()));
  }

  private static boolean isUntouched(NestedRuns runs) {
    return runs.results().size() == 0
        && runs.failedElements().isNone()
        && (runs.failure() == null || isCancellation(runs.failure()))
        && IntStream.range(0, runs.stopped().byNumber().size())
            .mapToObj(runs.stopped()::get)
            .allMatch(run -> run == null || isUntouched(run));
  }

  /** The record also has the effects of earlier runs, and those that were undone. */
  private static boolean isUntouched(EffectRecord record) {
    return record.own().isEmpty()
        && record.counted().isEmpty()
        && record.ended().list().stream().allMatch(run -> isUntouched(run.record()));
  }

  private static boolean isCancellation(Event.Failure failure) {
    return failure.code().equals(Causes.CANCELLED);
  }

  /**
   * Continues after a nested instance has ended.
   *
   * @param turn when the next elements of a {@code foreach} start
   */
  public static void ended(InstanceDraft instance, FollowUp.HandOver report, Turn turn) {
    FollowUp.Ended end = report.end();
    int ordinal = end.ordinal();
    instance.decision().processes(ordinal);
    instance.keep(end.faults());
    HandOvers.add(
        instance,
        instance.rules().handedOver(instance, instance.node(ordinal), report.run()),
        end.nested());
    TaskState task = instance.find(ordinal);
    NestedRuns before = NestedRuns.of(task);
    if (task == null || before == null) {
      return;
    }
    PlanNode node = instance.node(ordinal);
    EffectRecord record = report.run().record();
    NestedRuns runs =
        record.isReopened()
            ? afterUndo(instance, before, report)
            : afterRun(instance, node, before, report);
    instance.step(ordinal).progress(runs);
    if (task.stage() != Stage.NESTED) {
      if (record.isReopened()) {
        instance.rules().undoNext(instance);
      }
    } else if (node.work() instanceof PlanNode.Block) {
      Blocks.advance(instance, ordinal);
    } else {
      if (before.failure() == null && runs.failure() != null) {
        NestedSteps.cancelOpen(instance, ordinal);
      }
      NestedSteps.continueStep(instance, node, end.last(), turn);
    }
  }

  /** Counts a round for its loop, although an exception has discarded the rest of its end. */
  public static void rescueCarried(InstanceDraft instance, FollowUp.Ended end) {
    NestedRuns runs = NestedRuns.of(instance.find(end.ordinal()));
    if (runs != null && end.carried() != null && end.status() == Status.COMPLETED) {
      instance.step(end.ordinal()).progress(LastRound.keep(LastRound.keepCarried(runs, end), end));
    }
  }

  /** A completed element or child loses its result if a retry is going to continue its step. */
  private static NestedRuns afterUndo(
      InstanceDraft instance, NestedRuns before, FollowUp.HandOver report) {
    FollowUp.Ended end = report.end();
    NestedRuns runs = before.ended(end.nested());
    RunPlace place = report.run().place();
    EffectRecord record = report.run().record();
    UndoLimit limit = instance.record().limit();
    if (limit != null
        && limit.continued().contains(place.step())
        && (place.kind() == RunPlace.Kind.ELEMENT || place.kind() == RunPlace.Kind.CHILD)
        && (record.limit() != null || record.undoing() != Undoing.NONE)
        && runs.results().get(end.number()) != null
        && runs.label(end.number()).equals(place.label())) {
      return runs.withoutResult(end.number())
          .with(runs.stopped().with(end.number(), end.stopped()));
    }

    StoppedRun kept = runs.stopped().get(end.number());
    return kept != null && kept.id().equals(end.nested())
        ? runs.with(runs.stopped().with(end.number(), end.stopped()))
        : runs;
  }

  private static NestedRuns afterRun(
      InstanceDraft instance, PlanNode node, NestedRuns before, FollowUp.HandOver report) {
    FollowUp.Ended end = report.end();
    boolean isBlock = node.work() instanceof PlanNode.Block;
    NestedRuns runs = LastRound.keepCarried(before.ended(end.nested()), end);
    // A retry runs the steps of on_failure from their beginning.
    if (end.stopped() != null && (node.part() == Part.MAIN || isBlock)) {
      runs = runs.with(runs.stopped().with(end.number(), end.stopped()));
    }
    EffectRecord record = report.run().record();
    EndCause cause = record.cause();
    if (cause == null
        || (Causes.wasStopped(cause) && Causes.holdsFinish(cause.end(), cause.failure()))) {
      // An element that has reached a finish has made up for its failure too.
      runs = runs.with(runs.failedElements().without(end.number()));
    }
    if (cause == null) {
      return LoopResults.add(instance, node, runs, end);
    }
    runs =
        isBlock
            ? LastRound.keep(runs, end)
            : LastRound.keepFinished(runs, end, instance.language());
    boolean stoppedByWait =
        isBlock
            && Blocks.hasEnded(instance, node)
            && (end.status() == Status.CANCELLED || record.hasFailedUndo());
    Event.Failure error =
        record.hasFailedUndo() ? cause.failure() : Objects.requireNonNull(end.error());
    if (KeepGoing.putsOff(instance, node, cause)) {
      if (record.hasCommit()) {
        // A finish can wait for a loop in this element.
        new CatchUps(instance).release();
      }
      return runs.with(
          runs.failedElements().with(end.number(), at(place(instance, node, end), error)));
    }
    if (runs.failure() != null || stoppedByWait) {
      return runs;
    }
    String place = place(instance, node, end);
    return runs.failed(
        at(isBlock ? Blocks.placeOfFailure(instance, node, end.stopped(), place) : place, error));
  }

  public static String place(InstanceDraft outer, PlanNode node, FollowUp.Ended end) {
    return place(outer, node, end.number());
  }

  /** Names a nested instance of a step in messages. */
  public static String place(InstanceDraft outer, PlanNode node, int number) {
    int round = number + (outer.has(EngineFeature.ROUNDS) ? 0 : 1);
    return switch (node.work()) {
      case PlanNode.Foreach _ -> "element " + number + " of '" + node.id() + "'";
      case PlanNode.Repeat _ -> "round " + round + " of '" + node.id() + "'";
      case PlanNode.RunWorkflow child -> "workflow '" + child.workflow() + "'";
      case PlanNode.RunTask _,
          PlanNode.Block _,
          PlanNode.Wait _,
          PlanNode.Choose _,
          PlanNode.Fail _,
          PlanNode.Finish _,
          PlanNode.Detach _ ->
          "'" + node.id() + "'";
    };
  }

  /** Returns a failure with the place of the nested instance in which it occurred. */
  public static Event.Failure at(String place, Event.Failure failure) {
    return new Event.Failure(failure.code(), place + ": " + failure.message(), failure.details());
  }
}
