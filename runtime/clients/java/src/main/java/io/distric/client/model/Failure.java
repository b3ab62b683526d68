package io.distric.client.model;

import io.distric.client.json.JsonMap;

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
}
