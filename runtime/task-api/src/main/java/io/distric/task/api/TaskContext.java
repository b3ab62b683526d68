package io.distric.task.api;

import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Describes one attempt to run a task: its ids, its input and its time limit. */
public interface TaskContext {

  /** Id of the task instance, the same for all attempts. */
  String taskId();

  /** Id of the workflow instance. */
  String instanceId();

  /** Id of the step in its workflow. */
  String stepId();

  /** Number of the attempt, starting from 1. */
  int attempt();

  /**
   * Key by which external systems can recognize repeated requests. It is the same for all attempts
   * of a task.
   */
  String idempotencyKey();

  /**
   * Reference to the span of the attempt if it is traced, or else to that of the client. Send it to
   * other systems in the HTTP header {@code traceparent}, so that their spans become part of the
   * trace.
   */
  default Optional<String> traceparent() {
    return Optional.empty();
  }

  /** The header {@code tracestate} of the message. Send it together with {@link #traceparent}. */
  default Optional<String> tracestate() {
    return Optional.empty();
  }

  /** Whether the step has the option {@code at_most_once}. The task must then repeat no request. */
  default boolean atMostOnce() {
    return false;
  }

  /** Time at which the attempt times out. */
  Instant deadline();

  /** The log whose last lines the cluster keeps with this attempt. */
  default TaskLog log() {
    return TaskLog.NONE;
  }

  /**
   * Maximum size of the result as JSON, in bytes: the setting {@code execute.resultBytesMax}. A
   * task can stop to collect data when it has more.
   */
  default int resultBytesMax() {
    return 1 << 20;
  }

  /**
   * The input of the task: its parameters with the values for this run. Values are maps, lists,
   * strings, {@link java.math.BigDecimal}s, booleans and nulls. Unmodifiable.
   */
  Map<String, Object> input();

  /**
   * Returns a parameter with bytes, such as the field {@code message_bytes} of a message. In {@link
   * #input}, it is a text in Base64.
   *
   * @throws IllegalArgumentException if the parameter is missing or is not Base64
   */
  default byte[] bytes(String parameter) {
    if (input().get(parameter) instanceof String base64) {
      return Base64.getDecoder().decode(base64);
    }
    throw new IllegalArgumentException("the task has no parameter '" + parameter + "' with bytes");
  }
}
