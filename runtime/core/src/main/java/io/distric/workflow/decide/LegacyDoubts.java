package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.StepTerms;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.TaskState.Stage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the retries and moves that would need a record, for an instance whose record {@link
 * LegacyRecords} cannot derive.
 */
final class LegacyDoubts {

  private static final String UNKNOWN =
      "it has started before engine level 8, and has no record of its effects, so ";

  private LegacyDoubts() {}

  /** Returns why a retry could repeat an effect, or go on from one that was undone; or null. */
  static @Nullable String ofRetry(InstanceDraft failed, BitSet anew) {
    if (LegacyResets.hasUndone(failed.toState())) {
      return null;
    }
    String advice = "; check its effects, then restart or discard it";
    Event.Failure error = failed.error;
    if (failed.header.compensates()
        && error != null
        && error.code().equals(Compensation.COMPENSATION_FAILED)) {
      return UNKNOWN + "a retry could go on from an effect that was undone" + advice;
    }
    for (PlanNode node : failed.plan.nodes) {
      TaskState task = failed.tasks[node.ordinal()];
      if (task == null || node.part() != Part.MAIN) {
        continue;
      }
      boolean again = anew.get(node.ordinal());
      if (again && hasUndo(node, failed.scope(), new TreeSet<>()) && hasRun(task)) {
        return UNKNOWN + "it would forget what '" + node.id() + "' has to undo" + advice;
      }
      if ((again || !Resets.isFinished(node, task))
          && !LegacyNestedUndos.keys(new TaskState[] {task}).isEmpty()
          && hasTaskBehindUndo(node, failed.scope(), new TreeSet<>())) {
        return UNKNOWN + "it cannot tell which tasks of '" + node.id() + "' need new keys" + advice;
      }
    }
    return null;
  }

  private static boolean hasRun(TaskState task) {
    return task.attempt() > 0 || task.runs() != null || task.stage() == Stage.COMPLETED;
  }

  /** Returns why a move could change what the undos do, or null. */
  static @Nullable String ofMove(InstanceDraft old, InstanceDraft moved) {
    return undoTerms(old).equals(undoTerms(moved))
        ? null
        : UNKNOWN
            + "its undo tasks could get other values than their tasks had; move it to a version"
            + " with the same undo tasks, constants and 'compensate'";
  }

  /** Returns everything that decides what the undos of an instance and its children do. */
  private static Set<String> undoTerms(InstanceDraft instance) {
    List<WorkflowPlan> plans = new ArrayList<>(List.of(instance.plan));
    ChildWorkflows.of(instance.header.fields).versions().keySet().stream()
        .flatMap(child -> Stream.ofNullable(instance.scope().child(child)))
        .forEach(plans::add);
    Set<String> terms = new TreeSet<>();
    for (WorkflowPlan plan : plans) {
      if (Arrays.stream(plan.nodes)
          .anyMatch(it -> hasUndo(it, instance.scope(), new TreeSet<>()))) {
        long hash = new StepTerms(plan, instance.context.language()).undos();
        terms.add(plan.workflow + " " + plan.compensates + " " + hash);
      }
    }
    return terms;
  }

  /**
   * Returns whether a step, or one inside it, has an undo.
   *
   * @param visited the child workflows that were searched
   */
  static boolean hasUndo(PlanNode node, ChildPlans children, Set<String> visited) {
    return Compensation.undo(node) >= 0
        || inside(node, children, visited).anyMatch(it -> hasUndo(it, children, visited));
  }

  private static boolean hasTaskBehindUndo(
      PlanNode node, ChildPlans children, Set<String> visited) {
    WorkflowPlan plan = StepSet.innerPlan(node, children);
    List<PlanNode> steps = inside(node, children, visited).toList();
    return plan != null
        && steps.stream()
            .anyMatch(
                step ->
                    hasTaskBehindUndo(step, children, visited)
                        || (hasUndo(step, children, new TreeSet<>())
                            && plan.followers(step.ordinal()).stream()
                                .filter(it -> it != step.ordinal() || isLoop(step))
                                .mapToObj(plan::node)
                                .anyMatch(it -> lacksUndo(it, children, new TreeSet<>()))));
  }

  private static boolean isLoop(PlanNode node) {
    return node.work() instanceof PlanNode.Repeat;
  }

  private static boolean lacksUndo(PlanNode node, ChildPlans children, Set<String> visited) {
    return (node.work() instanceof PlanNode.RunTask task && task.undo() < 0)
        || inside(node, children, visited).anyMatch(it -> lacksUndo(it, children, visited));
  }

  /** Returns the main steps that a step runs; none for a child workflow that was visited. */
  static Stream<PlanNode> inside(PlanNode node, ChildPlans children, Set<String> visited) {
    WorkflowPlan plan = StepSet.innerPlan(node, children);
    return plan == null || (plan.body == null && !visited.add(plan.workflow))
        ? Stream.empty()
        : Arrays.stream(plan.nodes).filter(it -> it.part() == Part.MAIN);
  }
}
