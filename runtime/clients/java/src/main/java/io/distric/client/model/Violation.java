package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * A field that violates a schema.
 *
 * @param json the object as the node sent it
 */
public record Violation(JsonMap json) implements View {

  /** The position of the field, as a JSON pointer. */
  public String pointer() {
    return json.text("pointer");
  }

  public String reason() {
    return json.text("reason");
  }
}
