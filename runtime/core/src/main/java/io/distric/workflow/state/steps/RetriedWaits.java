package io.distric.workflow.state.steps;

import io.distric.workflow.state.steps.TaskState.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Marks a wait that an operator has retried after its time-out. Such a wait also takes a signal
 * that has missed its {@code until}. The mark is one failure in the state of the wait.
 */
public final class RetriedWaits {

  private RetriedWaits() {}

  /** Returns the marked state of a wait that has not begun again yet. */
  public static TaskState reset() {
    return marked(Stage.RESET, 0, 0);
  }

  /** Returns the state of a wait that begins. If it is overdue, it keeps the mark of its reset. */
  public static TaskState begun(@Nullable TaskState before, long now, long until) {
    return before != null && before.stage() == Stage.RESET && isMarked(before) && until <= now
        ? marked(Stage.PAUSED, now, until)
        : TaskState.paused(now, until);
  }

  public static boolean isMarked(TaskState wait) {
    return wait.failures() > 0;
  }

  private static TaskState marked(Stage stage, long startedAt, long until) {
    return new TaskState(stage, 0, 1, 0, 0, 0, until, null, startedAt, 0, null, null, null, null);
  }
}
