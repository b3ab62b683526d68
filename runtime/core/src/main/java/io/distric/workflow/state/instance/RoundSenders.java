package io.distric.workflow.state.instance;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;

/**
 * The senders that a wait with {@code separate: "round"} refuses, besides the starters.
 *
 * @param hasUnidentified whether one of them can have a second name
 */
public record RoundSenders(List<String> names, boolean hasUnidentified) {

  public RoundSenders {
    names = List.copyOf(names);
  }

  /**
   * Collects the senders from the wait out to the outermost round or element around it. Each
   * instance leaves out the step that leads to the wait, and with it the other rounds of that step.
   */
  public static RoundSenders of(Lineage lineage, int ordinal) {
    var plan = lineage.instance().header.plan;
    String place = ApprovalHistory.eachRound(plan.workflow, plan.node(ordinal).id());
    ApprovalHistory whole = lineage.outermost().attempts.approvals();
    List<String> names = new ArrayList<>(whole.weakenedOutside(place).toList());
    boolean hasUnidentified = whole.hasUnidentifiedSupplier();
    List<PlanNode> steps = lineage.steps(ordinal);
    int count = instancesInRound(steps);
    for (int i = 0; i < count; i++) {
      InstanceState instance = lineage.instances().get(i);
      ApprovalHistory history = instance.attempts.approvals();
      for (ApprovalHistory.Answer taken : history.takenOutside(steps.get(i).id()).toList()) {
        names.add(taken.sender());
        hasUnidentified |= history.isUnidentified(taken);
      }
      addOwnWaits(instance, names);
    }
    return new RoundSenders(names, hasUnidentified);
  }

  /** Outside of loops, the whole instance is one round. */
  private static int instancesInRound(List<PlanNode> steps) {
    for (int i = steps.size() - 1; i > 0; i--) {
      if (steps.get(i).isLoop()) {
        return i;
      }
    }
    return steps.size();
  }

  /** The history lacks the signals from before a move that has added the option. */
  private static void addOwnWaits(InstanceState instance, List<String> names) {
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (node.work() instanceof PlanNode.Wait && task != null && task.worker() != null) {
        names.add(task.worker().worker());
      }
    }
  }
}
