package io.distric.task;

import io.distric.task.api.TaskPlugin;

/**
 * A built-in task whose name is not reserved. Users may have a plugin or a worker with this type,
 * which then runs in its place. Every built-in task that {@link TaskParameters#BUILT_IN} does not
 * list must implement this interface, so that an upgrade changes no workflow.
 */
public interface HideableTask extends TaskPlugin {

  /** Returns the parameters, for warnings about workflows. */
  TaskParameters parameters();
}
