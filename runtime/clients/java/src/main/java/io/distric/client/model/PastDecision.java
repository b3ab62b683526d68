package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A stored message with its matches and its reply.
 *
 * @param json the object as the node sent it
 */
public record PastDecision(JsonMap json) implements View {

  /** The id of the message. */
  public String messageId() {
    return json.text("message_id");
  }

  /** The client that sent it. */
  public String client() {
    return json.text("client");
  }

  /** When it was received; if only a journal has it, when it was accepted. */
  public Instant time() {
    return json.time("time");
  }

  /** The rules that matched. */
  public List<String> matched() {
    return json.texts("matched");
  }

  /** The reply, if the message got one and it is still kept. */
  public Optional<JsonMap> reply() {
    return json.findObject("reply");
  }

  /** The beginning of the message as JSON, with the changes of the rules. */
  public String preview() {
    return json.text("preview");
  }
}
