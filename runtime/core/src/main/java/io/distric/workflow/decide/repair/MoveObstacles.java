package io.distric.workflow.decide.repair;

import io.distric.command.EngineFeature;
import io.distric.dsl.order.Unnamed;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.effects.MoveRefusals;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import org.jspecify.annotations.Nullable;

/** Finds the reasons for which an instance does not fit another version of its workflow. */
public final class MoveObstacles {

  private MoveObstacles() {}

  /** Returns why an instance cannot continue with another plan, whatever its steps are; or null. */
  static @Nullable String ofInstance(InstanceState instance, boolean readsMessage) {
    if (instance.header.nesting != null) {
      return belongsTo(instance.header.nesting);
    }
    if (readsMessage && instance.header.message == null) {
      return "that version reads the message of the instance, which was not kept";
    }
    return null;
  }

  public static String belongsTo(Nesting nesting) {
    return "it belongs to instance " + nesting.outer() + "; move that one";
  }

  /** Returns why a step of an instance cannot continue with another plan, or null if all can. */
  static @Nullable String ofSteps(
      EngineState state, InstanceState instance, WorkflowPlan plan, boolean open) {
    boolean movesNested = state.has(EngineFeature.SAFE_MOVES);
    for (PlanNode old : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(old.ordinal());
      if (task == null
          || old.isUnnamedChoice()
          || (!open && mayChange(old, task))
          || (movesNested && hasNeverRun(task))) {
        continue;
      }
      PlanNode node = plan.counterpart(old);
      if (node == null && old.unnamed() == Unnamed.COMMIT) {
        return MoveRefusals.LOST_COMMIT;
      }
      boolean replaceable =
          state.has(EngineFeature.MOVES_BEFORE_ATTEMPTS) && UntriedTasks.mayBecome(old, task, node);
      String why = replaceable ? null : ofStep(state, old, task, node, open);
      if (why != null) {
        return "step '" + old.id() + "' " + why;
      }
    }
    return null;
  }

  private static @Nullable String ofStep(
      EngineState state, PlanNode old, TaskState task, @Nullable PlanNode node, boolean open) {
    boolean movesNested = state.has(EngineFeature.SAFE_MOVES);
    if (node == null) {
      return "has started, but does not exist in that version";
    }
    if (!node.kind().equals(old.kind())) {
      return "has started as " + old.kind() + ", but is " + node.kind() + " in that version";
    }
    if (task.stage() == Stage.NESTED && !movesNested) {
      return "is running other steps; try again when the step has ended";
    }
    if (open && task.runs() != null && task.runs().hasHeld() && !movesNested) {
      // The nested instances refer to the step by its position, and have the steps of its body.
      return "has run tasks that may have to be undone with the old version";
    }
    if (state.has(EngineFeature.REDUCED_LOOP_RESULTS) && lacksResults(old, task, node)) {
      return "has not kept the parts of its results that this version reads";
    }
    return task.stage() == Stage.RUNNING && node.ordinal() != old.ordinal()
        ? "is running, and has another position in that version; try again when the step has ended"
        : null;
  }

  /**
   * Returns why the failure of a task would mean something else in the new version, or null.
   *
   * @param running whether the steps are running; if not, only a retry continues them
   */
  static @Nullable String ofRefusals(StepSet steps, Part part, boolean running) {
    for (PlanNode node : steps.plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      if (task == null || task.stage() != Stage.FAILED || node.part() != part) {
        continue;
      }
      String step = "step '" + steps.prefix + node.id() + "' ";
      boolean handles = steps.plan.handlesRefusal(node.id());
      if (task.isRefused() && !handles) {
        return step + "was refused, and has no 'on refusal' in that version; keep the block";
      }
      if (handles && !task.isRefused() && part == Part.MAIN && (running || isPassed(steps, node))) {
        return step
            + "has failed as an optional task, and has 'on refusal' in that version; let the"
            + " instance end in its version";
      }
    }
    return null;
  }

  private static boolean isPassed(StepSet steps, PlanNode node) {
    return steps.plan.followers(node.ordinal()).stream()
        .filter(it -> it != node.ordinal())
        .mapToObj(it -> steps.tasks[it])
        .anyMatch(it -> it != null && (it.startedAt() != 0 || it.stage() == Stage.COMPLETED));
  }

  private static boolean hasNeverRun(TaskState task) {
    boolean unused =
        task.stage() == Stage.SKIPPED
            || task.stage() == Stage.CANCELLED
            || task.stage() == Stage.RESET;
    return unused && task.startedAt() == 0 && task.worker() == null && task.runs() == null;
  }

  /** Returns whether another version reads results of a {@code foreach} that were not kept. */
  private static boolean lacksResults(PlanNode old, TaskState task, PlanNode node) {
    NestedRuns runs = task.runs();
    return runs != null
        && runs.results().size() > 0
        && old.work() instanceof PlanNode.Foreach before
        && node.work() instanceof PlanNode.Foreach after
        && (runs.isReduced() || !before.reads().isRead())
        && !before.reads().result().contains(after.reads().result());
  }

  /** Returns whether a step of a failed instance has not started, or runs again after any retry. */
  private static boolean mayChange(PlanNode old, TaskState task) {
    boolean unused = task.stage() == Stage.CANCELLED || task.stage() == Stage.SKIPPED;
    return old.part() == Part.ON_FAILURE
        || (old.part() == Part.MAIN && unused && task.startedAt() == 0);
  }
}
