package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * Why an instance has ended.
 *
 * @param json the object as the node sent it
 */
public record EndReason(JsonMap json) implements View {

  /**
   * One of {@code finish}, {@code fail}, {@code escalate}, {@code rule}, {@code client} and {@code
   * replaced}; for accidents {@code step}, {@code timeout}, {@code deadline} or {@code error}.
   */
  public String kind() {
    return json.text("kind");
  }

  /** The step, the rule or the client; can be empty. */
  public String name() {
    return json.text("name");
  }

  /** Whether nobody has asked for this end. */
  public boolean accident() {
    return json.flag("accident");
  }

  /** The kind and the name as a filter takes them, such as {@code finish:declined}. */
  public String text() {
    return name().isEmpty() ? kind() : kind() + ":" + name();
  }
}
