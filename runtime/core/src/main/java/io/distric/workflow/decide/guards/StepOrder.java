package io.distric.workflow.decide.guards;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the steps that wait for a guarded step, or for a gate that reads its answer. */
final class StepOrder {

  private StepOrder() {}

  /** Returns the ordinals of a step and of the steps that wait for its end. */
  static BitSet behind(WorkflowPlan plan, PlanNode step) {
    BitSet behind = plan.followers(step.ordinal());
    if (step.work() instanceof PlanNode.Wait wait && wait.block() >= 0) {
      // The block ends after its wait, but its steps run before the answer.
      behind.clear(wait.block());
    }
    return behind;
  }

  /** Names a step that waits for a gate, but runs without it in another plan; or returns null. */
  static @Nullable String lostFollower(WorkflowPlan before, PlanNode gate, WorkflowPlan after) {
    PlanNode same = after.counterpart(gate);
    if (same == null || (gate.endsWorkflow() && !same.kind().equals(gate.kind()))) {
      return "it removes or replaces step '" + gate.shownId() + "'";
    }
    BitSet waiting = after.followers(same.ordinal());
    return before.followers(gate.ordinal()).stream()
        .mapToObj(before::node)
        .flatMap(follower -> successors(before, follower, after))
        .filter(node -> !waiting.get(node.ordinal()))
        .findFirst()
        .map(node -> "step '" + node.shownId() + "' does not wait for '" + gate.shownId() + "'")
        .orElse(null);
  }

  /** Returns the same step in another plan, or else the new steps that do the same work. */
  private static Stream<PlanNode> successors(
      WorkflowPlan before, PlanNode step, WorkflowPlan after) {
    PlanNode same = after.counterpart(step);
    return same != null
        ? Stream.of(same)
        : Arrays.stream(after.nodes)
            .filter(it -> it.part() == step.part() && it.kind().equals(step.kind()))
            .filter(it -> before.counterpart(it) == null);
  }

  /** Returns whether a gate has let the instance pass. */
  static boolean isBehind(PlanNode gate, @Nullable TaskState task) {
    if (task == null) {
      return false;
    }
    boolean runsTask = gate.work() instanceof PlanNode.RunTask;
    return switch (task.stage()) {
      case COMPLETED -> !(gate.work() instanceof PlanNode.Finish);
      case SKIPPED -> task.error() == null;
      case READY, WAITING, RUNNING, FAILED -> runsTask;
      case PAUSED, NESTED -> !gate.endsWorkflow();
      case CANCELLED, RESET -> false;
    };
  }
}
