package io.distric.worker;

import io.distric.client.json.Json;
import io.distric.client.json.JsonMap;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Fails an attempt with a code that the workflow can handle. Immutable. */
public final class TaskException extends RuntimeException {

  private static final long serialVersionUID = 1L;
  private static final int CODE_LENGTH_MAX = 128;

  private final String code;
  private final @Nullable Duration retryAfter;
  private final String details;

  /**
   * Creates a final failure: the task gets no other attempt. With your own code, it is a refusal,
   * which runs the block {@code on refusal} of the task.
   *
   * @param code 1 to 128 characters, for example {@code out_of_stock}
   */
  public TaskException(String code, String message) {
    this(code, message, null, "{}");
  }

  private TaskException(
      String code, String message, @Nullable Duration retryAfter, String details) {
    super(message);
    if (code.isBlank() || code.length() > CODE_LENGTH_MAX) {
      throw new IllegalArgumentException(
          "the code of a failure needs 1 to %d characters".formatted(CODE_LENGTH_MAX));
    }
    this.code = code;
    this.retryAfter = retryAfter;
    this.details = details;
  }

  /** Returns a copy after which the task runs again, if its option {@code retry} allows it. */
  public TaskException retryable() {
    return retryAfter(Duration.ZERO);
  }

  /** Returns a retryable copy with the shortest wait before the next attempt. */
  public TaskException retryAfter(Duration wait) {
    return new TaskException(code, getMessage(), wait.isNegative() ? Duration.ZERO : wait, details);
  }

  /**
   * Returns a copy with more fields, which the workflow can read.
   *
   * @param fields a record or a map; it is left out if it has more than 64 KiB as JSON
   */
  public TaskException details(Object fields) {
    return new TaskException(
        code, getMessage(), retryAfter, Json.parseObject(Json.write(fields)).toString());
  }

  /** Returns the additional fields. */
  public JsonMap details() {
    return Json.parseObject(details);
  }

  /** Returns the code. */
  public String code() {
    return code;
  }

  /** Returns whether another attempt can succeed. */
  public boolean isRetryable() {
    return retryAfter != null;
  }

  /** Returns the shortest wait before the next attempt. */
  public Duration retryAfter() {
    return retryAfter == null ? Duration.ZERO : retryAfter;
  }

  @Override
  public String getMessage() {
    return String.valueOf(super.getMessage());
  }
}
