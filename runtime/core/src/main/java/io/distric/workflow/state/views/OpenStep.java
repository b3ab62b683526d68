package io.distric.workflow.state.views;

import java.util.UUID;

/**
 * A step that keeps an instance from ending. It can belong to a nested instance.
 *
 * @param instance the instance that has the step
 * @param task id of the step's task
 * @param place the step as users see it, such as {@code each_item[3].charge}
 */
public record OpenStep(Kind kind, UUID instance, UUID task, String place) {
  /** What the step does. */
  public enum Kind {
    /** It could not undo a task, and other steps go on. */
    UNDO_FAILED,
    /** Attempts have failed, and another one runs or follows. */
    FAILING,
    /** It needs a worker. */
    READY,
    /** A worker runs it. */
    RUNNING,
    /** It waits for a signal or a time. */
    WAITING
  }
}
