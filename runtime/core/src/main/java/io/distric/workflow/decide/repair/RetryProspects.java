package io.distric.workflow.decide.repair;

import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepReads;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.Request;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds two things that an operator must know before a retry: that it can only fail again, and that
 * a refusal would run a block although an effect is possible. Used once.
 */
final class RetryProspects {

  /** Leaves room for the other entries of a dry run. */
  private static final int LISTED_MAX = 50;

  private static final String RUNS_BLOCK =
      "an earlier attempt may have had its effect; if the task is refused, 'on refusal' runs";

  private final InstanceState failed;
  private final InstanceDraft reset;
  private final List<MoveEffect> effects = new ArrayList<>();

  private RetryProspects(InstanceState failed, InstanceDraft reset) {
    this.failed = failed;
    this.reset = reset;
  }

  /** Compares a dead letter with the state from which its retry continues. */
  static List<MoveEffect> of(InstanceState failed, InstanceDraft reset) {
    RetryProspects found = new RetryProspects(failed, reset);
    StepSet.of(reset.toState()).edit(reset.scope(), found::add);
    return found.effects;
  }

  private void add(StepSet steps) {
    EffectRecord record = ForgottenProgress.record(steps, reset.effects());
    if (record == null || !ForgottenProgress.continues(steps)) {
      return;
    }
    for (PlanNode node : steps.plan.nodes) {
      if (node.part() != PlanNode.Part.MAIN || effects.size() == LISTED_MAX) {
        continue;
      }
      String place = steps.prefix + node.id();
      if (isAskedInDoubt(steps, node, record)) {
        effects.add(new MoveEffect(MoveEffect.Kind.REFUSAL, place, RUNS_BLOCK));
      } else if (failsAgain(steps, node) && !runsAnew(steps, node)) {
        effects.add(new MoveEffect(MoveEffect.Kind.FUTILE, place, remedy(steps, node)));
      }
    }
  }

  private static boolean isAskedInDoubt(StepSet steps, PlanNode node, EffectRecord record) {
    Effect last = steps.plan.handlesRefusal(node.id()) ? record.last(node.id()) : null;
    // Before a move has added the block, a refusal can have denied the effect.
    return last != null
        && last.with(last.request().ended(Request.End.UNKNOWN), last.order()).stands()
        && last.request().isInDoubt()
        && (record.decidesOnce() ? last.is(Effect.ASKED_AGAIN) : !last.keepsDoubt())
        && !isFinished(steps, node.ordinal());
  }

  private boolean failsAgain(StepSet steps, PlanNode node) {
    TaskState before =
        steps.outer == null ? failed.tasks.get(node.ordinal()) : steps.tasks[node.ordinal()];
    return node.work() instanceof PlanNode.Fail
        && before != null
        && before.stage() == TaskState.Stage.FAILED
        && Arrays.stream(node.before()).allMatch(it -> isFinished(steps, it))
        && isChosen(steps, node.within())
        // A move can have changed the condition, and only the instance itself has a scope.
        && (node.condition() == null
            || (steps.outer == null && reset.scope().isTrue(node.condition())));
  }

  static boolean isFinished(StepSet steps, int ordinal) {
    TaskState task = steps.tasks[ordinal];
    return task != null && task.isFinished(steps.plan.node(ordinal));
  }

  private static boolean isChosen(StepSet steps, PlanNode.@Nullable Branch within) {
    TaskState choice = within == null ? null : steps.tasks[within.choice()];
    return within == null || (choice != null && choice.branch() == within.number());
  }

  /** The steps of a stopped run are only reset when it continues. An optional step absorbs it. */
  private boolean runsAnew(StepSet steps, PlanNode node) {
    StepSet.Outer outer = steps.outer;
    EffectRecord record = ForgottenProgress.record(steps, reset.effects());
    return outer != null
        && (Resets.undoneSteps(steps.plan, steps.tasks, record).get(node.ordinal())
            || outer.node().optional()
            || runsAnew(outer.steps(), outer.node()));
  }

  private static String remedy(StepSet steps, PlanNode node) {
    String cause = decider(steps, node).orElse(null);
    if (cause == null) {
      return "the retry fails here again; restart the instance with another input, move it or"
          + " discard it";
    }
    if (keepsGoing(steps.outer)) {
      return "the retry keeps the outcome of '"
          + cause
          + "', and fails here again; --from would also repeat"
          + " the completed elements, so handle this element in a new instance";
    }
    StepSet.Outer outermost = steps.outer;
    while (outermost != null && outermost.steps().outer != null) {
      outermost = outermost.steps().outer;
    }
    String from = outermost == null ? cause : stepId(outermost);
    return "the retry keeps the outcome of '"
        + cause
        + "', and fails here again; to run it again, use --from "
        + from
        + (outermost == null ? "" : ", which starts all of '" + from + "' again");
  }

  private static boolean keepsGoing(StepSet.@Nullable Outer outer) {
    return outer != null
        && ((outer.node().work() instanceof PlanNode.Foreach loop && loop.keepGoing() > 0)
            || keepsGoing(outer.steps().outer));
  }

  private static String stepId(StepSet.Outer outer) {
    return outer.node().work() instanceof PlanNode.Block block
        ? outer.steps().plan.node(block.owner()).id()
        : outer.node().id();
  }

  /** Of the steps on which a {@code fail} depends: the last that has failed, or else the last. */
  private static Optional<String> decider(StepSet steps, PlanNode node) {
    Set<String> read = new StepReads(steps.plan.source).ofConditions(node.id());
    return Arrays.stream(steps.plan.nodes)
        .filter(it -> read.contains(it.id()) && !(it.work() instanceof PlanNode.Choose))
        .filter(
            it ->
                isIn(steps, it, TaskState.Stage.FAILED)
                    || isIn(steps, it, TaskState.Stage.COMPLETED))
        .max(
            Comparator.comparing((PlanNode it) -> isIn(steps, it, TaskState.Stage.FAILED))
                .thenComparingInt(PlanNode::ordinal))
        .map(PlanNode::id);
  }

  private static boolean isIn(StepSet steps, PlanNode node, TaskState.Stage stage) {
    TaskState task = steps.tasks[node.ordinal()];
    return task != null && task.stage() == stage;
  }
}
