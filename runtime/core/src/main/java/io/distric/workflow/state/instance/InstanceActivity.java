package io.distric.workflow.state.instance;

import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;

/** How soon an instance is going to change. Only one that waits is worth moving to disk. */
public enum InstanceActivity {
  WAITS,
  /** It needs a worker, or has many nested instances. */
  CHANGES_SOON,
  BUSY;

  /** An instance with more nested ones normally stays, because the end of each changes it. */
  public static final int NESTED_MAX = 64;

  /** On disk, its record and the rest of the segment must fit into an {@code int}. */
  public static final long INSTANCE_BYTES_MAX = 512 << 20;

  public static InstanceActivity of(InstanceState instance) {
    InstanceActivity activity = hasManyEnded(instance) ? CHANGES_SOON : WAITS;
    activity = instance.bytes > INSTANCE_BYTES_MAX ? BUSY : activity;
    for (TaskState task : instance.tasks) {
      if (task == null) {
        continue;
      }
      if (task.stage() == TaskState.Stage.RUNNING) {
        return BUSY;
      }
      if (activity == WAITS && (task.stage() == TaskState.Stage.READY || hasManyNested(task))) {
        activity = CHANGES_SOON;
      }
    }
    return activity;
  }

  /** Returns whether an instance moves to the disk when it has not changed for some time. */
  public static boolean waits(InstanceState instance) {
    return of(instance) == WAITS;
  }

  private static boolean hasManyEnded(InstanceState instance) {
    return instance.effects != null && instance.effects.ended().runs() > NESTED_MAX;
  }

  private static boolean hasManyNested(TaskState task) {
    NestedRuns runs = task.runs();
    return runs != null
        && (runs.open().size() + runs.held().size() > NESTED_MAX
            || (task.stage() == TaskState.Stage.NESTED && runs.items().size() > NESTED_MAX));
  }
}
