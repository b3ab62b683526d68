package io.distric.workflow.decide.guards;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Drops the unused answers to the approvals that a retry repeats, because their senders have not
 * seen the new values. See {@link EngineFeature#APPROVED_VALUES}.
 */
public final class HeldAnswers {

  private HeldAnswers() {}

  /**
   * Returns a failed instance without these answers.
   *
   * @param anew the steps that run again although they may have finished
   */
  public static InstanceState dropped(Decision decision, InstanceState failed, BitSet anew) {
    if (failed.signals.isEmpty() || !decision.has(EngineFeature.APPROVED_VALUES)) {
      return failed;
    }
    ChildPlans children = decision.context().definitions().childrenOf(failed.header.fields);
    WorkflowPlan plan = failed.header.plan;
    SortedMap<String, PlanNode.Wait> repeated = new TreeMap<>();
    anew.stream().forEach(it -> repeated.putAll(approvals(plan, plan.node(it), children)));
    for (PlanNode node : plan.nodes) {
      addRepeated(plan, node, failed.tasks.get(node.ordinal()), children, repeated);
    }
    return failed.withSignals(
        failed.signals.stream()
            .filter(signal -> repeated.values().stream().noneMatch(it -> answers(signal, it)))
            .toList());
  }

  /** Adds the approvals in a step that have begun, and that each retry begins again. */
  private static void addRepeated(
      WorkflowPlan plan,
      PlanNode node,
      @Nullable TaskState task,
      ChildPlans children,
      Map<String, PlanNode.Wait> repeated) {
    if (task == null || task.isFinished(node)) {
      return;
    }
    WorkflowPlan inner = node.innerPlan(children);
    NestedRuns runs = task.runs();
    if (inner == null || runs == null) {
      if (task.startedAt() != 0) {
        repeated.putAll(approvals(plan, node, children));
      }
      return;
    }
    boolean isForeach = node.work() instanceof PlanNode.Foreach;
    boolean startsAgain = false;
    for (int number = isForeach ? 0 : Math.max(0, runs.next() - 1);
        number < runs.next();
        number++) {
      StoppedRun stopped = runs.stopped().get(number);
      if (stopped == null) {
        startsAgain |= !isForeach || runs.results().get(number) == null;
      } else {
        List<@Nullable TaskState> tasks = tasks(stopped, inner);
        for (PlanNode each : inner.nodes) {
          addRepeated(inner, each, tasks.get(each.ordinal()), children, repeated);
        }
      }
    }
    if (startsAgain) {
      repeated.putAll(approvals(plan, node, children));
    }
  }

  /** Returns the states of a stopped run in the order of a plan. */
  static List<@Nullable TaskState> tasks(StoppedRun run, WorkflowPlan plan) {
    Map<String, StoppedRun.Step> byName = new TreeMap<>();
    run.steps().forEach(step -> byName.put(step.name(), step));
    List<@Nullable TaskState> tasks = new ArrayList<>();
    for (PlanNode node : plan.nodes) {
      StoppedRun.Step step = byName.get(StoppedRun.name(plan, node));
      tasks.add(step == null ? null : step.task());
    }
    return tasks;
  }

  /** Returns the approvals that a step is or contains, by their {@link Protection#key}s. */
  static SortedMap<String, PlanNode.Wait> approvals(
      WorkflowPlan plan, PlanNode node, ChildPlans children) {
    SortedMap<String, PlanNode.Wait> found = new TreeMap<>();
    addApprovals(plan, node, children, new TreeSet<>(), found);
    return found;
  }

  private static void addApprovals(
      WorkflowPlan plan,
      PlanNode node,
      ChildPlans children,
      Set<String> visited,
      Map<String, PlanNode.Wait> found) {
    if (node.work() instanceof PlanNode.Wait wait && wait.rule().isApproval()) {
      found.put(Protection.key(plan.workflow, node.id()), wait);
    }
    WorkflowPlan inner = node.innerPlan(children);
    if (inner != null && (inner.body != null || visited.add(inner.workflow))) {
      Arrays.stream(inner.nodes).forEach(it -> addApprovals(inner, it, children, visited, found));
    }
  }

  /** Returns whether a signal has the name and the role that an approval needs. */
  static boolean answers(Signal signal, PlanNode.Wait approval) {
    List<String> roles = approval.rule().roles();
    return !approval.rule().exact()
        && approval.signals().contains(signal.name())
        && (roles.isEmpty() || Senders.hasRole(roles, signal.requester()));
  }
}
