package io.distric.workflow.decide.repair;

import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.ElementLabels;
import io.distric.workflow.decide.flow.LoopLists;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adapts the progress of switches and loops to another version of their workflow. */
final class MovedProgress {

  private MovedProgress() {}

  /** Adapts a step that has a state. Returns why it cannot continue, or null. */
  static @Nullable String update(
      InstanceDraft old, PlanNode oldNode, InstanceDraft moved, PlanNode node) {
    TaskState task = moved.task(node.ordinal());
    if (node.work() instanceof PlanNode.Choose && task.stage() == TaskState.Stage.COMPLETED) {
      int branch = branch(old.plan(), oldNode, task.branch(), moved.plan(), node);
      moved.step(node).renumberBranch(branch);
    }
    if (task.stage() == TaskState.Stage.NESTED
        && oldNode.work() instanceof PlanNode.Foreach before
        && node.work() instanceof PlanNode.Foreach after) {
      Value list = after.in().evaluate(moved.scope());
      return list.equals(before.in().evaluate(old.scope())) ? null : list(moved, node, list);
    }
    return null;
  }

  /** Branches have only numbers. So the steps of the chosen branch identify it. */
  static int branch(
      WorkflowPlan old, PlanNode oldChoice, int chosen, WorkflowPlan plan, PlanNode choice) {
    if (choice.unnamed() != null) {
      return branchOfBlock(old, oldChoice, chosen, plan, choice);
    }
    for (PlanNode step : old.nodes) {
      boolean inBranch = new PlanNode.Branch(oldChoice.ordinal(), chosen).equals(step.within());
      PlanNode same = inBranch ? plan.counterpart(step) : null;
      PlanNode.Branch within = same == null ? null : same.within();
      if (within != null && within.choice() == choice.ordinal()) {
        return within.number();
      }
    }
    return chosen;
  }

  /** A block has two branches. If the chosen one has kept no step, the other one identifies it. */
  private static int branchOfBlock(
      WorkflowPlan old, PlanNode oldChoice, int chosen, WorkflowPlan plan, PlanNode choice) {
    int opposite = chosen;
    for (PlanNode step : old.nodes) {
      int before = branchAround(old, step, oldChoice);
      PlanNode same = before < 0 || step.unnamed() != null ? null : plan.counterpart(step);
      int after = same == null ? -1 : branchAround(plan, same, choice);
      if (after >= 0 && before == chosen) {
        return after;
      }
      opposite = after >= 0 && !choice.id().equals(oldChoice.id()) ? 1 - after : opposite;
    }
    return opposite;
  }

  /** Returns the branch of a switch that contains a step at any depth, or -1. */
  static int branchAround(WorkflowPlan plan, PlanNode step, PlanNode choice) {
    PlanNode.Branch within = step.within();
    while (within != null && within.choice() != choice.ordinal()) {
      within = plan.node(within.choice()).within();
    }
    return within == null ? -1 : within.number();
  }

  /** Gives a running loop another list, which must begin with the elements that have started. */
  private static @Nullable String list(InstanceDraft moved, PlanNode node, Value list) {
    NestedRuns runs = moved.runs(node.ordinal());
    String step = "step '" + node.id() + "' ";
    if (!(list instanceof Value.Items(var elements)) || elements.size() > LoopLists.ITEMS_MAX) {
      return step + "is running, and has no valid list in that version";
    }
    List<byte @Nullable []> items = new ArrayList<>();
    elements.forEach(element -> items.add(moved.language().print(element)));
    ChunkedList<String> labels = ElementLabels.of(moved, node, elements);
    if (labels == null) {
      return step + "has started elements that differ in that version; try again when it has ended";
    }
    NestedRuns changed = runs.withItems(ChunkedList.of(items), labels);
    int started =
        Math.max(runs.next(), Math.max(runs.results().size(), runs.stopped().byNumber().size()));
    started = Math.max(started, runs.failedElements().codes().size());
    for (int i = 0; i < started; i++) {
      if (!Arrays.equals(runs.items().get(i), changed.items().get(i))
          || !runs.label(i).equals(changed.label(i))) {
        return step
            + "has started element "
            + i
            + ", which differs in that version; try again when the step has ended";
      }
    }
    moved.step(node).progress(changed);
    return null;
  }
}
