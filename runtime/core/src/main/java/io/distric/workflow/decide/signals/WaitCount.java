package io.distric.workflow.decide.signals;

import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Counts the waits that an instance can open in its life, also in loops and child workflows. */
final class WaitCount {

  /** The count of two or more waits. */
  static final int SEVERAL = 2;

  private final ChildPlans children;
  private final Predicate<PlanNode.Wait> wanted;
  private final Map<String, Integer> ofChildren = new TreeMap<>();

  private WaitCount(ChildPlans children, Predicate<PlanNode.Wait> wanted) {
    this.children = children;
    this.wanted = wanted;
  }

  /** Returns 0, 1 or {@link #SEVERAL}. Steps that the instance has skipped do not count. */
  static int of(Decision decision, InstanceState instance, Predicate<PlanNode.Wait> wanted) {
    WaitCount count =
        new WaitCount(decision.context().definitions().childrenOf(instance.header.fields), wanted);
    int sum = 0;
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks[node.ordinal()];
      if (task == null || task.stage() != TaskState.Stage.SKIPPED || task.startedAt() != 0) {
        sum += count.in(node);
      }
    }
    return Math.min(sum, SEVERAL);
  }

  private int in(PlanNode node) {
    if (node.work() instanceof PlanNode.Wait wait) {
      return wanted.test(wait) ? 1 : 0;
    }
    WorkflowPlan inner = node.innerPlan(children);
    if (inner == null) {
      return 0;
    }
    // The 0 ends the recursion if versions of two workflows run each other.
    Integer known = inner.body == null ? ofChildren.putIfAbsent(inner.workflow, 0) : null;
    if (known != null) {
      return known;
    }
    int sum = 0;
    for (PlanNode each : inner.nodes) {
      sum += in(each);
    }
    sum = Math.min(node.isLoop() ? SEVERAL * sum : sum, SEVERAL);
    if (inner.body == null) {
      ofChildren.put(inner.workflow, sum);
    }
    return sum;
  }
}
