package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Why rules matched a message that a node has kept, or did not.
 *
 * @param json the object as the node sent it
 */
public record ExplainedMessage(JsonMap json) implements View {

  public String messageId() {
    return json.text("message_id");
  }

  public Instant receivedAt() {
    return json.time("received_at");
  }

  /** The version of the rules that evaluated the message. */
  public long catalogVersion() {
    return json.number("catalog_version");
  }

  /** The ids of the rules that matched. */
  public List<String> matched() {
    return json.texts("matched");
  }

  /** The ids of the workflow instances that the message started. */
  public List<String> instances() {
    return json.texts("instances");
  }

  /** The limits of this explanation. */
  public List<String> notes() {
    return json.texts("notes");
  }

  /** The values of time windows that the rules saw, if the node has kept them. */
  public Optional<JsonMap> windows() {
    return json.findObject("windows");
  }

  /** The reply that the message got, if the node has kept it. */
  public Optional<JsonMap> reply() {
    return json.findObject("reply");
  }

  /** The reason for each rule. */
  public JsonMap explanation() {
    return json.object("explain");
  }
}
