package io.distric.workflow.decide.flow;

import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.UncountedRounds;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectCounts;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a round that is cut short counts for the values that its loop carries. If it does
 * not, the record of effects marks it, and the instance names its effects.
 */
final class CutRounds {

  private CutRounds() {}

  /**
   * Returns the values that follow from a round that has not completed; none if it does not count.
   */
  static RoundValues next(InstanceDraft round) {
    if (!UncountedRounds.isCarrying(round) || round.isAborted() || !isCutForGood(round)) {
      return RoundValues.NONE;
    }
    EffectCounts counts = round.record().counts();
    try {
      return counts.standing() > 0
              && counts.undone() + counts.failed() == 0
              && hasDoneItsTasks(round)
              && ConditionChecks.refusal(round, round.plan().values) == null
          ? RoundValues.next(round)
          : RoundValues.NONE;
    } catch (ValueTooLargeException _) {
      return RoundValues.NONE;
    }
  }

  /** Returns false if a round has failed, waits for a retry, or is going to be undone. */
  private static boolean isCutForGood(InstanceDraft round) {
    if (Causes.isStopping(round)) {
      return !Causes.isUndoneByWait(round);
    }
    return Causes.isCancelled(round)
        && !Causes.compensates(round)
        && Causes.isCancelled(round.decision().view(round.lineage().outermost()));
  }

  private static boolean hasDoneItsTasks(InstanceDraft round) {
    return Arrays.stream(round.plan().nodes).allMatch(node -> isDone(round, node));
  }

  private static boolean isDone(InstanceDraft round, PlanNode node) {
    TaskState task = round.find(node.ordinal());
    if (isNotChosen(round, node)) {
      return true;
    }
    boolean wasNext =
        round.isIn(node.ordinal(), Stage.CANCELLED)
            && round.task(node.ordinal()).attempt() == 0
            && NestedRuns.of(task) == null
            && Arrays.stream(node.before())
                .allMatch(it -> round.task(it).isFinished(round.node(it)));
    if (wasNext
        && node.condition() != null
        && node.condition().evaluate(round.scope()).equals(Value.Bool.FALSE)) {
      return true;
    }
    return !(wasNext && node.work() instanceof PlanNode.Fail) && losesNoTask(node, task);
  }

  private static boolean isNotChosen(InstanceDraft round, PlanNode node) {
    PlanNode.Branch within = node.within();
    if (within == null) {
      return false;
    }
    return round.isIn(within.choice(), Stage.COMPLETED)
        ? round.task(within.choice()).branch() != within.number()
        : isNotChosen(round, round.node(within.choice()));
  }

  private static boolean losesNoTask(PlanNode node, @Nullable TaskState task) {
    if (node.part() != PlanNode.Part.MAIN) {
      return true;
    }
    if (task != null && task.stage() == Stage.FAILED) {
      // The cut awaits the attempt of a task with an undo. The mark is a retry that it prevented.
      return task.isFinished(node) && (node.undo() < 0 || task.mark() == 0);
    }
    if (task != null && task.isFinished(node)) {
      return true;
    }
    return switch (node.work()) {
      case PlanNode.RunTask _, PlanNode.Detach _, PlanNode.RunWorkflow _ -> false;
      case PlanNode.WithBody step -> losesNoTask(step, NestedRuns.of(task));
      case PlanNode.Wait _, PlanNode.Choose _, PlanNode.Fail _, PlanNode.Finish _ -> true;
    };
  }

  /** A loop that has not ended leaves out the tasks of its further rounds or elements. */
  private static boolean losesNoTask(PlanNode.WithBody step, @Nullable NestedRuns runs) {
    StoppedRun run =
        runs != null && step instanceof PlanNode.Block ? runs.stopped().get(Blocks.RUN) : null;
    Map<String, @Nullable TaskState> tasks = new TreeMap<>();
    if (run != null) {
      run.steps().forEach(it -> tasks.put(it.id(), it.task()));
    }
    return Arrays.stream(step.body().nodes).allMatch(it -> losesNoTask(it, tasks.get(it.id())));
  }

  /** Records whether a round that has ended counts. If not, the senders of its signals learn it. */
  static void ended(InstanceDraft round, boolean counts) {
    if (!UncountedRounds.isCarrying(round) || counts) {
      return;
    }
    UncountedRounds.mark(round);
    if (Causes.isStopping(round)
        && (round.plan().replies()
            || round.record().counts().standing() > 0
            || hasTriedUndoable(round.record()))) {
      SignalWork.losesAll(round);
    }
  }

  private static boolean hasTriedUndoable(EffectRecord record) {
    return record.own().stream().anyMatch(it -> it.undo() != null)
        || !record.ended().allMatch(run -> !hasTriedUndoable(run.record()));
  }

  /**
   * Returns whether the end of a stopped round decides about its signals: it can still finish a
   * task, or reply.
   */
  static boolean canStillCount(InstanceDraft round) {
    return UncountedRounds.isCarrying(round)
        && (round.plan().replies() || runsUndoable(round.toState(), round.decision()));
  }

  private static boolean runsUndoable(InstanceState instance, Decision decision) {
    InstanceDraft view = decision.view(instance);
    return Arrays.stream(view.plan().nodes)
            .anyMatch(it -> it.undo() >= 0 && view.isIn(it.ordinal(), Stage.RUNNING))
        || instance.openNested(decision.instances::get).stream()
            .anyMatch(it -> runsUndoable(it, decision));
  }
}
