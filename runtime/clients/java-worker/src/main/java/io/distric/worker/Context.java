package io.distric.worker;

import java.time.Duration;
import java.util.Optional;

/** Describes one attempt to run a task. Thread-safe. */
public interface Context {

  /** Id of the task, the same for all attempts. */
  String taskId();

  /** Id of the workflow instance. */
  String instanceId();

  /** Name of the step in its workflow. */
  String step();

  /** Number of the attempt, starting from 1. */
  int attempt();

  /** Key by which other systems can recognize a repetition. It is the same for all attempts. */
  String idempotencyKey();

  /** Time until the attempt reaches its time limit. It is never negative. */
  Duration timeLeft();

  /**
   * Whether the attempt should end, because nobody waits for its result. Code that computes for a
   * long time checks this; code that blocks gets an interrupt.
   */
  boolean isCancelled();

  /**
   * Runs an action once when the attempt is cancelled, reaches its time limit or is handed back. If
   * that has happened, the action runs at once. It must not block.
   *
   * <p>The default is for contexts in tests whose state does not change.
   */
  default void onCancel(Runnable action) {
    if (isCancelled()) {
      action.run();
    }
  }

  /** The value for the HTTP header {@code traceparent} of requests to other systems. */
  Optional<String> traceparent();

  /** The value for the HTTP header {@code tracestate}. */
  Optional<String> tracestate();

  /** The log that is stored with the attempt. */
  TaskLog log();
}
