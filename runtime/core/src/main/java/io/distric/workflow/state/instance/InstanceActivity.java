package io.distric.workflow.state.instance;

import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;

/** How soon an instance is going to change. Only one that waits is worth moving to disk. */
public enum InstanceActivity {
  WAITS,
  /** It needs a worker, or has many nested instances. */
  CHANGES_SOON,
  BUSY;

  /** On disk, its record and the rest of the segment must fit into an {@code int}. */
  public static final long INSTANCE_BYTES_MAX = 512 << 20;

  public static InstanceActivity of(InstanceState instance) {
    if (instance.bytes > INSTANCE_BYTES_MAX
        || instance.tasks.has(TaskStates.in(TaskState.Stage.RUNNING))) {
      return BUSY;
    }
    int changing = TaskStates.in(TaskState.Stage.READY) | TaskStates.WITH_MANY_RUNS;
    return hasManyEnded(instance) || instance.tasks.has(changing) ? CHANGES_SOON : WAITS;
  }

  /** Returns whether an instance moves to the disk when it has not changed for some time. */
  public static boolean waits(InstanceState instance) {
    return of(instance) == WAITS;
  }

  private static boolean hasManyEnded(InstanceState instance) {
    return instance.effects != null && instance.effects.ended().runs() > TaskStates.NESTED_MAX;
  }
}
