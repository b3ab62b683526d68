package io.distric.task;

import io.distric.task.api.TaskPlugin;

/**
 * A built-in task whose name is not reserved. Users may have a plugin or a worker with this type,
 * which then runs in its place. Every new built-in task must implement this interface, and have a
 * description with the origin {@code HIDEABLE}, so that an upgrade changes no workflow.
 */
public interface HideableTask extends TaskPlugin {}
