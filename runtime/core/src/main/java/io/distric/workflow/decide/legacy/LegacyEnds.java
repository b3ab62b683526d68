package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EffectRules.Ending;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.LoopResults;
import io.distric.workflow.decide.flow.NestedEnds;
import io.distric.workflow.decide.flow.NestedSteps;
import io.distric.workflow.decide.guards.HeldAnswers;
import io.distric.workflow.decide.legacy.LegacyFollowUps.RepeatUndo;
import io.distric.workflow.decide.legacy.LegacyFollowUps.Report;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The {@link NestedEnds} of instances without a record. */
final class LegacyEnds {

  private LegacyEnds() {}

  /** Holds or releases an instance that has ended, and reports its end to the outer one. */
  static void end(InstanceDraft instance, Ending ending) {
    Status status = ending.status();
    Nesting nesting = instance.header().nesting;
    boolean held =
        nesting != null
            && status == Status.COMPLETED
            && nesting.compensates()
            && !nesting.inBlock()
            && !LegacyCompensation.notUndone(instance).isEmpty();
    if (held) {
      instance.hold();
    } else {
      releaseNested(instance);
    }
    if (nesting == null) {
      return;
    }
    // No key suits the retry of an instance that was undone only in part.
    boolean needsUndo =
        nesting.compensates()
            || nesting.inBlock()
            || (instance.isCompensating() && instance.has(EngineFeature.NESTED_UNDOS));
    StoppedRun stopped =
        status == Status.COMPLETED
            ? LegacyResets.completedRun(instance)
            : LegacyResets.stoppedRun(instance);
    instance.follow(
        new Report(
            NestedEnds.summary(instance, ending, stopped),
            held,
            !ending.notUndone().isEmpty() && needsUndo,
            LegacyNestedUndos.dropsEffects(instance),
            LegacyNestedUndos.keys(instance)));
  }

  /** Removes a held instance. */
  static void release(InstanceDraft instance) {
    instance.release();
    releaseNested(instance);
  }

  private static void releaseNested(InstanceDraft instance) {
    Consumer<UUID> cancel = id -> instance.follow(new FollowUp.Abort(id, FollowUp.OUTER_END));
    for (TaskState task : instance.tasks()) {
      if (task != null && task.runs() != null) {
        task.runs().held().forEach(cancel);
        // An instance that repeats its undo tasks is open, although its step has ended.
        if (task.runs().stopped().failedUndos() > 0) {
          task.runs().open().forEach(cancel);
        }
      }
    }
  }

  /** Opens a stopped instance again, to undo its tasks. */
  static void repeatUndo(InstanceDraft outer, RepeatUndo undo) {
    outer.decision().processes(undo.ordinal());
    NestedRuns runs = outer.runs(undo.ordinal());
    StoppedRun stopped = Objects.requireNonNull(runs.stopped().get(undo.number()));
    InstanceHeader header = NestedHeaders.of(outer, undo.ordinal(), undo.number(), stopped.id());
    if (header == null) {
      // The undo still counts as failed.
      LegacyCompensation.undoNext(outer);
    } else {
      outer.step(undo.ordinal()).progress(runs.reopened(stopped.id()));
      resume(outer.decision(), stopped, header, undo.first());
    }
  }

  static void resume(
      Decision decision, StoppedRun stopped, InstanceHeader header, boolean firstUndo) {
    LegacyResets resets =
        new LegacyResets(
            decision.context(),
            HeldAnswers.dropped(decision, InstanceState.of(stopped, header), new BitSet()));
    InstanceState next =
        stopped.undoFailure() == null ? resets.unfinished() : resets.undos(firstUndo);
    Flow.retry(decision.draft(next, null));
  }

  /**
   * Continues after a nested instance has ended.
   *
   * @param turn when the next elements of a {@code foreach} start
   */
  static void ended(InstanceDraft instance, Report report, Turn turn) {
    FollowUp.Ended end = report.end();
    int ordinal = end.ordinal();
    TaskState task = instance.find(ordinal);
    NestedRuns before = NestedRuns.of(task);
    if (task == null || before == null) {
      return;
    }
    PlanNode node = instance.node(ordinal);
    if (instance.phase() == Phase.COMPENSATION) {
      instance.step(ordinal).progress(afterUndo(instance, node, before, report));
      LegacyCompensation.undoNext(instance);
      return;
    }
    if (node.work() instanceof PlanNode.Block && task.stage() == TaskState.Stage.NESTED) {
      LegacyBlocks.ended(instance, node, report);
      return;
    }
    NestedRuns runs = afterRun(instance, node, before, report);
    instance.step(ordinal).progress(runs);
    if (task.stage() == TaskState.Stage.NESTED) {
      if (before.failure() == null && runs.failure() != null) {
        NestedSteps.cancelOpen(instance, ordinal);
      }
      NestedSteps.continueStep(instance, node, end.last(), turn);
    }
  }

  /** Records an instance that has undone its tasks, or could not undo all of them. */
  static NestedRuns afterUndo(
      InstanceDraft instance, PlanNode node, NestedRuns before, Report report) {
    FollowUp.Ended end = report.end();
    // An instance whose undo was repeated is not held.
    NestedRuns runs = before.hasHeld() ? before.released() : before.ended(end.nested());
    StoppedRun stopped = stopped(instance, node, end);
    runs = runs.with(runs.stopped().with(end.number(), stopped));
    boolean goesOn = instance.phase() != Phase.COMPENSATION;
    // Another undo of this instance can still fail, so that it is not undone as a whole.
    boolean mayBePartial =
        instance.header().nesting != null && instance.has(EngineFeature.KEYS_AFTER_PARTIAL_UNDOS);
    if (!instance.header().compensates() || hasFailedUndo(end) || goesOn || mayBePartial) {
      runs = runs.withUndone(report.undone());
    }
    if (node.work() instanceof PlanNode.Block) {
      runs = withNewKeys(instance, node, runs, end);
    }
    Event.Failure error = end.error();
    boolean failed = end.status() == Status.FAILED || report.leavesEffects();
    return failed && stopped == null && error != null
        ? runs.leavingEffects(undoFailure(instance, node, end, error))
        : runs;
  }

  static NestedRuns afterRun(
      InstanceDraft instance, PlanNode node, NestedRuns before, Report report) {
    FollowUp.Ended end = report.end();
    NestedRuns runs = before.ended(end.nested()).withUndone(report.undone());
    if (end.status() == Status.COMPLETED) {
      runs = report.held() ? runs.holding(end.nested()) : runs;
      StoppedRun kept = stopped(instance, node, end);
      runs = kept == null ? runs : runs.with(runs.stopped().with(end.number(), kept));
      return LoopResults.add(instance, node, runs, end);
    }
    StoppedRun stopped = stopped(instance, node, end);
    Event.Failure error = end.error();
    runs = withNewKeys(instance, node, runs, end);
    runs = report.dropsEffects() ? runs.withDroppedEffects() : runs;
    if (stopped != null) {
      runs = runs.with(runs.stopped().with(end.number(), stopped));
      error = stopped.cause();
    } else if (error != null
        && (report.leavesEffects() || error.code().equals(Causes.COMPENSATION_FAILED))) {
      runs = runs.leavingEffects(undoFailure(instance, node, end, error));
    }
    if (runs.failure() != null) {
      return runs;
    }
    String place = NestedEnds.place(instance, node, end);
    String status = end.status().word();
    return runs.failed(
        error == null
            ? new Event.Failure(status, place + " is " + status)
            : NestedEnds.at(place, error));
  }

  /**
   * A retry starts the steps of {@code on_failure} again. If an instance there was undone in part,
   * its tasks must not keep their keys.
   */
  private static NestedRuns withNewKeys(
      InstanceDraft instance, PlanNode node, NestedRuns runs, FollowUp.Ended end) {
    return node.part() != PlanNode.Part.MAIN
            && hasFailedUndo(end)
            && instance.has(EngineFeature.NESTED_UNDOS)
        ? runs.withUndone(
            List.of(instance.header().nestedKey(node.ordinal(), runs.label(end.number()))))
        : runs;
  }

  private static boolean hasFailedUndo(FollowUp.Ended end) {
    Event.Failure error = end.error();
    return error != null && error.code().equals(Causes.COMPENSATION_FAILED);
  }

  /**
   * A retry runs the steps of {@code on_failure} from their beginning, so they keep nothing, except
   * for {@code undo_on}.
   */
  private static @Nullable StoppedRun stopped(
      InstanceDraft instance, PlanNode node, FollowUp.Ended end) {
    StoppedRun run = end.stopped();
    if (run == null
        || (node.part() != PlanNode.Part.MAIN && !(node.work() instanceof PlanNode.Block))) {
      return null;
    }
    Event.Failure undo = run.undoFailure();
    return undo == null
        ? run
        : run.withUndoFailure(NestedEnds.at(NestedEnds.place(instance, node, end), undo));
  }

  private static Event.Failure undoFailure(
      InstanceDraft instance, PlanNode node, FollowUp.Ended end, Event.Failure error) {
    return instance.has(EngineFeature.NESTED_RETRIES)
        ? NestedEnds.at(NestedEnds.place(instance, node, end), error)
        : error;
  }
}
