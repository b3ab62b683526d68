package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * An event of the cluster.
 *
 * @param json the object as the node sent it
 */
public record Event(JsonMap json) implements StreamItem {

  /** The type, such as {@code instance.completed}. */
  public String type() {
    return json.text("type");
  }

  /** The id of the instance, task, message or node that the event describes. */
  public Optional<String> subject() {
    return json.findText("subject");
  }

  public Instant time() {
    return json.time("time");
  }

  public JsonMap data() {
    return json.object("data");
  }

  /** The position after the event; empty for events that are not stored. */
  public Optional<String> cursor() {
    return json.findText("cursor");
  }
}
