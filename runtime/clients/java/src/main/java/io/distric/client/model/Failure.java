package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The error of a task, of a workflow instance, or of an operation on one.
 *
 * @param json the object as the node sent it
 */
public record Failure(JsonMap json) implements View {

  /** The kind of error, such as {@code timeout}. */
  public String code() {
    return json.text("code");
  }

  public String message() {
    return json.text("message");
  }

  /** In the error of an HTTP task: the status of the response. Other workers can report one too. */
  public OptionalLong status() {
    return json.get("status") instanceof Number status
        ? OptionalLong.of(status.longValue())
        : OptionalLong.empty();
  }

  /** In the error of an HTTP task: the body of the response, as a JSON value or a text; or null. */
  public @Nullable Object body() {
    return json.get("body");
  }
}
