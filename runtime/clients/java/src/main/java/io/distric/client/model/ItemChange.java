package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * The change of one item of the catalog.
 *
 * @param json the object as the node sent it
 */
public record ItemChange(JsonMap json) implements View {

  /** The kind of item, such as {@code rule}. */
  public String kind() {
    return json.text("kind");
  }

  public String id() {
    return json.text("id");
  }

  /** The kind of change, such as {@code created}. */
  public String change() {
    return json.text("change");
  }

  public long version() {
    return json.number("version");
  }
}
