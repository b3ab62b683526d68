package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * Something that the end of an instance has left wrong.
 *
 * @param json the object as the node sent it
 */
public record Trouble(JsonMap json) implements View {

  /**
   * One of {@code doubt}, {@code failed_undo}, {@code failed_handler}, {@code prevented_undo},
   * {@code effect_remains} and {@code escalated}.
   */
  public String kind() {
    return json.text("kind");
  }

  /** The place of the step, such as {@code each[3].charge}. */
  public String step() {
    return json.text("step");
  }

  /** One sentence for the operator. */
  public String text() {
    return json.text("text");
  }
}
