package io.distric.workflow.decide.values;

import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.TaskState;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Says where a value comes from that an undo task reads. An undo runs long after its task, when a
 * retry, a move or the next round may have replaced the value. The source tells {@link UndoValues}
 * when it must be copied.
 *
 * @param owner the instance that has the value
 * @param isStep whether the value belongs to a step, and is no input or element
 * @param isEarlierRound whether it is a result of the round before, which the next round replaces
 */
public record ValueSource(Kind kind, UUID owner, boolean isStep, boolean isEarlierRound) {

  /** Kinds of values. */
  public enum Kind {
    /** Only a move changes it, such as a constant or the input of the outermost instance. */
    FIXED,
    /** It says why the undo runs: the error, or a wait around the task. */
    REASON,
    /** A step that has not finished. */
    OPEN,
    /** The run of the instance itself has it. */
    OWN,
    /** The run of an outer instance has it, which the elements and rounds of its loops share. */
    OUTER
  }

  /** Finds the source of a path that the undo of a step reads, as {@link InstanceScope} would. */
  public static ValueSource of(InstanceDraft instance, String step, List<String> path) {
    String name = path.getFirst();
    InstanceHeader header = instance.header();
    List<@Nullable TaskState> tasks = instance.tasks();
    int around = -1;
    while (true) {
      Kind run = around < 0 ? Kind.OWN : Kind.OUTER;
      WorkflowPlan.Body body = header.plan.body;
      Nesting nesting = header.nesting;
      boolean isItem = body != null && name.equals(body.item());
      if (!isItem && InstanceScope.isFixed(header.plan, name)) {
        return new ValueSource(Kind.FIXED, header.id(), false, false);
      }
      if (isItem || (body == null && InstanceScope.isOfInstance(name))) {
        return new ValueSource(nesting == null ? Kind.FIXED : run, header.id(), false, false);
      }
      boolean isError = name.equals(InstanceScope.ERROR);
      PlanNode node = isError || InstanceScope.isOfInstance(name) ? null : header.plan.named(name);
      if (node != null) {
        boolean itself = around < 0 && name.equals(step);
        return ofStep(header, node, tasks.get(node.ordinal()), around, itself, path);
      }
      InstanceState outer =
          body == null || nesting == null
              ? null
              : instance.decision().instances.get(nesting.outer());
      if (isError || outer == null || nesting == null) {
        return new ValueSource(Kind.REASON, header.id(), false, false);
      }
      header = outer.header;
      tasks = outer.tasks;
      around = nesting.ordinal();
    }
  }

  /**
   * Returns the source of a step.
   *
   * @param around ordinal of the step that contains the undo task; -1 in its own instance
   * @param itself whether the step is the one to undo
   */
  private static ValueSource ofStep(
      InstanceHeader header,
      PlanNode node,
      @Nullable TaskState task,
      int around,
      boolean itself,
      List<String> path) {
    if (node.ordinal() == around && node.work() instanceof PlanNode.Repeat) {
      boolean isNumber = path.size() > 1 && path.get(1).equals(InstanceScope.ROUND);
      return new ValueSource(Kind.OWN, header.id(), !isNumber, !isNumber);
    }
    Kind kind = Kind.OPEN;
    if (node.work() instanceof PlanNode.Wait wait && around >= 0 && wait.block() == around) {
      kind = Kind.REASON;
    } else if (task != null && (itself ? task.stage().ended() : task.isFinished(node))) {
      kind = around < 0 ? Kind.OWN : Kind.OUTER;
    }
    return new ValueSource(kind, header.id(), true, false);
  }
}
