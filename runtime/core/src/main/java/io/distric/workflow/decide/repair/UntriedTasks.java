package io.distric.workflow.decide.repair;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.steps.RetriedWaits;
import io.distric.workflow.state.steps.TaskState;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a move may replace or drop a task that has become ready. It may if no worker has
 * ever got the task, because such an untried task has had no effect.
 */
final class UntriedTasks {
  private UntriedTasks() {}

  /**
   * Returns whether a step is an untried task, and can become a step of the new version.
   *
   * @param node null: the new version does not have the step
   */
  static boolean mayBecome(PlanNode old, TaskState task, @Nullable PlanNode node) {
    boolean staysTask = node != null && node.work() instanceof PlanNode.RunTask;
    return staysTask ? isUntried(old, task) : isDropped(old, task, node);
  }

  /** Returns whether a move forgets a waiting task, because its step is gone or is no task. */
  static boolean isDropped(PlanNode old, @Nullable TaskState task, @Nullable PlanNode node) {
    if (task != null && task.stage() == TaskState.Stage.RESET && isChangedWait(old, node)) {
      // As a task, it would take the mark of a retried wait for a failed attempt.
      return RetriedWaits.isMarked(task);
    }
    // A compensation waits for the end of its undo task, and would not go on without it.
    return task != null
        && isUntried(old, task)
        && (task.stage() == TaskState.Stage.READY || task.stage() == TaskState.Stage.WAITING)
        && old.part() != PlanNode.Part.UNDO
        && (node == null || !(node.work() instanceof PlanNode.RunTask));
  }

  private static boolean isChangedWait(PlanNode old, @Nullable PlanNode node) {
    return old.work() instanceof PlanNode.Wait
        && node != null
        && node.work() instanceof PlanNode.RunTask;
  }

  /**
   * Each attempt stores its worker. The count of attempts would not do: after a move, a task
   * continues the count of the task that had its position.
   */
  private static boolean isUntried(PlanNode old, TaskState task) {
    return old.work() instanceof PlanNode.RunTask && task.worker() == null;
  }
}
