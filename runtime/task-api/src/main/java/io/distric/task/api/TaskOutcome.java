package io.distric.task.api;

import java.util.Map;

/** The result of one attempt to run a task. */
public sealed interface TaskOutcome {

  /**
   * The attempt succeeded.
   *
   * @param output the result, which later steps of the workflow can read: maps, lists, strings,
   *     numbers, booleans, nulls and byte arrays. The steps get bytes as a text in Base64, which
   *     {@link TaskContext#bytes} decodes
   */
  record Completed(Map<String, ?> output) implements TaskOutcome {}

  /**
   * The attempt failed.
   *
   * @param code stable error code, such as {@code http_5xx}; workflows can select it in {@code
   *     retry.on}
   * @param message description of the error, one sentence
   * @param retryable false if another attempt cannot succeed
   */
  record Failed(String code, String message, boolean retryable) implements TaskOutcome {}

  /** The attempt succeeded. */
  static TaskOutcome completed(Map<String, ?> output) {
    return new Completed(output);
  }

  /** The attempt succeeded without a result. */
  static TaskOutcome completed() {
    return new Completed(Map.of());
  }

  /** The attempt failed, and another one may succeed. */
  static TaskOutcome failed(String code, String message) {
    return new Failed(code, message, true);
  }

  /**
   * The attempt failed, and another one cannot succeed. With your own code, this is a refusal,
   * which runs the block {@code on refusal} of the task.
   */
  static TaskOutcome rejected(String code, String message) {
    return new Failed(code, message, false);
  }
}
