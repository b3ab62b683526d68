package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * The difference of one item between two versions of the catalog.
 *
 * @param json the object as the node sent it
 */
public record ItemDifference(JsonMap json) implements View {

  /** The kind of item, such as {@code rule}. */
  public String kind() {
    return json.text("kind");
  }

  public String id() {
    return json.text("id");
  }

  /** {@code created}, {@code updated} or {@code deleted}. */
  public String change() {
    return json.text("change");
  }

  /** The {@code version} and {@code content} of the item; empty if it was created. */
  public Optional<JsonMap> before() {
    return json.findObject("before");
  }

  /** The {@code version} and {@code content} of the item; empty if it was deleted. */
  public Optional<JsonMap> after() {
    return json.findObject("after");
  }
}
