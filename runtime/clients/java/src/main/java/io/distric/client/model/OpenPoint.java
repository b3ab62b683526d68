package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * A point of the checklist for production that a coordinator does not meet, or another finding.
 *
 * @param json the object as the node sent it
 */
public record OpenPoint(JsonMap json) implements View {

  /** Whether it is unsafe. Otherwise it is a hint, and there can be a good reason for it. */
  public boolean isProblem() {
    return json.text("kind").equals("problem");
  }

  public String what() {
    return json.text("what");
  }

  /** Says how to meet this point. */
  public String advice() {
    return json.text("advice");
  }

  /** The topic, such as {@code backup} or {@code other}. */
  public Optional<String> topic() {
    return json.findText("topic");
  }
}
