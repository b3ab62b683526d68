package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * A missing value or a wrong type that the condition of a step has read.
 *
 * @param json the object as the node sent it
 */
public record ConditionFault(JsonMap json) implements View {

  /** The id of the step. */
  public String step() {
    return json.text("task_definition_id");
  }

  /** {@code missing_value} or {@code wrong_type}. */
  public String kind() {
    return json.text("kind");
  }

  /** Names the expression and the types, but no values. */
  public String message() {
    return json.text("message");
  }
}
