package io.distric.workflow.state.effects;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.NestedRuns;
import org.jspecify.annotations.Nullable;

/**
 * The place of a nested instance in the record of the outer one. All runs at a place share one
 * record, whatever their ids are. Immutable.
 *
 * @param step id of the step that runs it
 * @param label tells the places of a step apart, see {@link NestedRuns#label}
 * @param number number of the element or round in its last run, from 0
 * @param workflow id of the workflow that has its steps
 * @param onFailure whether the step is in {@code on_failure}
 */
public record RunPlace(
    String step, String label, int number, Kind kind, String workflow, boolean onFailure) {

  /** Kinds of nested instances. The ordinals are stored: only append constants. */
  public enum Kind {
    ELEMENT,
    ROUND,
    BLOCK,
    CHILD
  }

  /** Creates the place of an instance that a step of a plan runs. */
  public static RunPlace of(WorkflowPlan plan, PlanNode node, String label, int number) {
    PlanNode.RunNested work = (PlanNode.RunNested) node.work();
    Kind kind =
        switch (work) {
          case PlanNode.Foreach _ -> Kind.ELEMENT;
          case PlanNode.Repeat _ -> Kind.ROUND;
          case PlanNode.Block _ -> Kind.BLOCK;
          case PlanNode.RunWorkflow _ -> Kind.CHILD;
        };
    String workflow = work instanceof PlanNode.RunWorkflow child ? child.workflow() : plan.workflow;
    return new RunPlace(
        node.id(), label, number, kind, workflow, node.part() == PlanNode.Part.ON_FAILURE);
  }

  /** Returns the step of a plan that runs such instances, or null. */
  public @Nullable PlanNode in(WorkflowPlan plan) {
    PlanNode node = plan.named(step);
    return node != null
            && node.work() instanceof PlanNode.RunNested
            && of(plan, node, label, number).equals(this)
        ? node
        : null;
  }

  /** Returns the name in the places of steps, such as {@code each[3]}. */
  public String name() {
    return kind == Kind.ELEMENT || kind == Kind.ROUND ? step + "[" + number + "]" : step;
  }

  /** Returns the name in messages, such as {@code element 3 of 'each'}. */
  public String description() {
    return switch (kind) {
      case ELEMENT -> "element " + number + " of '" + step + "'";
      case ROUND -> "round " + number + " of '" + step + "'";
      case BLOCK -> "'" + step + "'";
      case CHILD -> "workflow '" + workflow + "'";
    };
  }

  String key() {
    return label + " " + step;
  }
}
