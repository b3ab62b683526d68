package io.distric.workflow.decide.guards;

import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a move that adds {@code separate: "round"} too late. Without the option, a round does not
 * note who has sent the signals of its children, inner loops and blocks.
 */
public record UnknownSenders(Decision decision) {

  /** Returns why an instance, round or element cannot move, or null. */
  public @Nullable String obstacle(InstanceState before, InstanceState after) {
    boolean inRound =
        before.header.plan.nodes.length > 0
            && Lineage.of(before, decision.instances::get).steps(0).stream()
                .skip(1)
                .anyMatch(PlanNode::isLoop);
    List<PlanNode> old = separating(before, inRound);
    List<PlanNode> ahead =
        separating(after, inRound).stream().filter(it -> !isCompleted(after, it)).toList();
    for (PlanNode step : before.header.plan.nodes) {
      if (!(step.work() instanceof PlanNode.Wait)
          && hasOther(ahead, step)
          && !hasOther(old, step)
          && mayHaveTaken(before, step)) {
        return "that version adds separate: \"round\", but the senders of the signals inside '"
            + step.id()
            + "' are not recorded; move it before this step takes a signal, such as in the next"
            + " round";
      }
    }
    return null;
  }

  private static boolean isCompleted(InstanceState instance, PlanNode step) {
    TaskState task = instance.tasks.get(step.ordinal());
    return task != null && task.stage() == TaskState.Stage.COMPLETED;
  }

  private static boolean hasOther(List<PlanNode> steps, PlanNode step) {
    return steps.stream().anyMatch(it -> !it.id().equals(step.id()));
  }

  /** Returns the steps with a wait that refuses the senders of this instance. */
  private List<PlanNode> separating(InstanceState instance, boolean inRound) {
    return Arrays.stream(instance.header.plan.nodes)
        .filter(
            step ->
                waits(instance, step, inRound).stream().anyMatch(it -> it.rule().separateInRound()))
        .toList();
  }

  private boolean mayHaveTaken(InstanceState instance, PlanNode step) {
    TaskState task = instance.tasks.get(step.ordinal());
    if (task == null || task.startedAt() == 0 || waits(instance, step, true).isEmpty()) {
      return false;
    }
    if (step.work() instanceof PlanNode.Wait) {
      return task.worker() != null;
    }
    NestedRuns runs = task.runs();
    if (runs == null || runs.open().isEmpty() || runs.results().size() > 0) {
      return true;
    }
    for (UUID id : runs.open()) {
      InstanceState inner = decision.instances.get(id);
      if (inner == null
          || Objects.requireNonNull(inner.header.nesting).number() >= runs.open().size()
          || Arrays.stream(inner.header.plan.nodes).anyMatch(it -> mayHaveTaken(inner, it))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the waits for signals that a step is or contains. */
  private List<PlanNode.Wait> waits(InstanceState instance, PlanNode step, boolean withLoops) {
    var children = decision.context().definitions().childrenOf(instance.header.fields);
    List<PlanNode.Wait> found = new ArrayList<>();
    Set<String> visited = new TreeSet<>();
    List<PlanNode> left = new ArrayList<>(List.of(step));
    while (!left.isEmpty()) {
      PlanNode node = left.removeLast();
      WorkflowPlan inner = withLoops || !node.isLoop() ? node.innerPlan(children) : null;
      if (node.work() instanceof PlanNode.Wait wait && !wait.signals().isEmpty()) {
        found.add(wait);
      } else if (inner != null && (inner.body != null || visited.add(inner.workflow))) {
        left.addAll(Arrays.asList(inner.nodes));
      }
    }
    return found;
  }
}
