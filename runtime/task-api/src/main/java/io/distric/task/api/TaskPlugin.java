package io.distric.task.api;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Implements a task type. Workers find plugins with {@link java.util.ServiceLoader}. Each worker
 * creates one instance, which many threads use at the same time.
 */
public interface TaskPlugin {

  /** The task type that workflows use, such as {@code http.get}. */
  String name();

  /**
   * Declares the parameters of the task type, so that workflows are checked against them. The
   * worker calls this method once, when it loads the plugin.
   *
   * @return empty if the plugin does not declare its parameters
   */
  default Optional<TaskSignature> signature() {
    return Optional.empty();
  }

  /**
   * Checks the constant parameters of a task when its workflow is applied.
   *
   * @param constants parameters whose value is known before any message, as plain maps, lists,
   *     texts, {@link java.math.BigDecimal}s and booleans
   * @return one sentence for each error; empty if there are none
   */
  default List<String> validate(Map<String, Object> constants) {
    return List.of();
  }

  /**
   * Runs one attempt of a task.
   *
   * <p>Each attempt runs on its own thread, so blocking is allowed. The same task may run again
   * after a time-out or a crash. Send {@link TaskContext#idempotencyKey} to external systems, so
   * that they can recognize repeated requests. The thread is interrupted when the attempt times out
   * or the task is cancelled. A plugin that ignores the interrupt keeps its slot until it returns.
   *
   * @return the outcome; return {@link TaskOutcome#failed} for expected failures, throw only for
   *     bugs
   */
  TaskOutcome execute(TaskContext context) throws Exception;

  /**
   * Releases resources of a result after it was sent to the coordinator.
   *
   * @param outcome what {@link #execute} returned
   */
  default void cleanup(TaskOutcome outcome) {}
}
