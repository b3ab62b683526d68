package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;

/**
 * The values of one key of a time window.
 *
 * @param json the object as the node sent it
 */
public record WindowValues(JsonMap json) implements View {

  /** The name of the window. */
  public String window() {
    return json.text("window");
  }

  /** The value of each field of the key. */
  public List<String> key() {
    return json.texts("key");
  }

  /** The time at which the node read the window. */
  public Instant at() {
    return json.time("at");
  }

  /** The number of messages in the window. */
  public long count() {
    return values().number("count");
  }

  /** Since when the window has all messages. */
  public WindowStatus status() {
    return new WindowStatus(json);
  }

  /** The count, and each named value that is not missing. */
  public JsonMap values() {
    return json.object("values");
  }
}
