package io.distric.workflow.decide.signals;

import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Counts the waits that an instance can open in its life, also in loops and child workflows. */
final class WaitCount {

  /** The count of two or more waits. */
  static final int SEVERAL = 2;

  private final ChildPlans children;
  private final Predicate<PlanNode> wanted;
  private final Map<String, Integer> ofChildren = new TreeMap<>();

  private WaitCount(Decision decision, InstanceState instance, Predicate<PlanNode> wanted) {
    this.children = decision.context().definitions().childrenOf(instance.header.fields);
    this.wanted = wanted;
  }

  /** Returns 0, 1 or {@link #SEVERAL}. Steps that the instance has skipped do not count. */
  static int of(Decision decision, InstanceState instance, Predicate<PlanNode.Wait> wanted) {
    return new WaitCount(decision, instance, waits(wanted)).inLife(instance);
  }

  /** Does the same without the block {@code on timeout} of an open wait, which has not begun. */
  static int beside(
      Decision decision, InstanceState instance, OpenWait open, Predicate<PlanNode.Wait> wanted) {
    WorkflowPlan plan = open.instance().header.plan;
    List<PlanNode> later =
        plan.onTimeout(plan.node(open.ordinal()).id()).stream()
            .flatMap(step -> Stream.ofNullable(plan.named(step.id())))
            .toList();
    return new WaitCount(decision, instance, waits(wanted).and(it -> !later.contains(it)))
        .inLife(instance);
  }

  /** Counts the runs of a child workflow in the same way. */
  static int runs(Decision decision, InstanceState instance, String workflow) {
    Predicate<PlanNode> runs =
        it -> it.work() instanceof PlanNode.RunWorkflow child && child.workflow().equals(workflow);
    return new WaitCount(decision, instance, runs).inLife(instance);
  }

  /** Returns whether such a wait is open, or can still open without a retry. */
  static boolean remains(
      Decision decision, InstanceState instance, Predicate<PlanNode.Wait> wanted) {
    WaitCount count = new WaitCount(decision, instance, waits(wanted));
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task != null && task.stage().ended()) {
        continue;
      }
      NestedRuns runs = node.isLoop() ? null : NestedRuns.of(task);
      InstanceState inner =
          runs == null || runs.open().isEmpty()
              ? null
              : decision.instances.get(runs.open().getFirst());
      if (inner == null ? count.in(node) > 0 : remains(decision, inner, wanted)) {
        return true;
      }
    }
    return false;
  }

  private static Predicate<PlanNode> waits(Predicate<PlanNode.Wait> wanted) {
    return it -> it.work() instanceof PlanNode.Wait wait && wanted.test(wait);
  }

  private int inLife(InstanceState instance) {
    int sum = 0;
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task == null || task.stage() != TaskState.Stage.SKIPPED || task.startedAt() != 0) {
        sum += in(node);
      }
    }
    return Math.min(sum, SEVERAL);
  }

  private int in(PlanNode node) {
    if (wanted.test(node)) {
      return 1;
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
