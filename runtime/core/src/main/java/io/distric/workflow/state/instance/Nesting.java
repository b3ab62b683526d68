package io.distric.workflow.state.instance;

import io.distric.workflow.plan.PlanNode;
import java.util.UUID;

/**
 * The place of a nested instance: which step of which instance runs it.
 *
 * @param outer instance that contains the step
 * @param ordinal ordinal of the step
 * @param number number of the element, round or run, from 0
 * @param compensates whether tasks of the nested instance must be undone if the outer one fails
 * @param inBlock whether it is the block of a wait, or runs inside one at any depth
 * @param age position of the outermost instance in the order of creation
 * @param workflow the instance that users see as the owner of the tasks: for a loop, the one that
 *     contains the loop; for a child workflow, the nested instance itself
 * @param step the step as users see it, such as {@code each_item[3]}, {@code end[while]} or {@code
 *     hotel}
 * @param depth number of instances around it, from 1
 */
public record Nesting(
    UUID outer,
    int ordinal,
    int number,
    boolean compensates,
    boolean inBlock,
    long age,
    UUID workflow,
    String step,
    int depth) {

  /**
   * Creates the place of an instance.
   *
   * @param outer header of the instance that contains the step
   */
  public static Nesting of(InstanceHeader outer, int ordinal, int number, UUID nested) {
    PlanNode node = outer.plan.node(ordinal);
    boolean body = !(node.work() instanceof PlanNode.RunWorkflow);
    boolean block = node.work() instanceof PlanNode.Block;
    return new Nesting(
        outer.id(),
        ordinal,
        number,
        outer.compensates(),
        block || outer.isInBlock(),
        outer.age(),
        body ? outer.workflowInstance() : nested,
        outer.stepPrefix() + step(node, number),
        outer.depth() + 1);
  }

  /** Names a nested instance in its outer one. */
  public static String step(PlanNode node, int number) {
    boolean loops =
        node.work() instanceof PlanNode.Foreach || node.work() instanceof PlanNode.Repeat;
    return loops ? node.id() + "[" + number + "]" : node.id();
  }
}
