package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A page of stored messages.
 *
 * @param json the object as the node sent it
 */
public record StoredPage(JsonMap json) implements View {

  /** The messages. A page before the last one can be empty too. */
  public List<StoredMessage> items() {
    return json.objects("items", StoredMessage::new);
  }

  /** Sentences that say which messages are not stored. */
  public List<String> notes() {
    return json.texts("notes");
  }

  /** Whether messages of the period were deleted or are missing on this node. */
  public boolean hasGap() {
    return Boolean.TRUE.equals(json.get("gap"));
  }

  /** The node has all messages from this time on; empty if it has deleted none. */
  public Optional<Instant> completeSince() {
    return json.findText("complete_since").map(Instant::parse);
  }

  /** The cursor of the next page; empty on the last one. */
  public Optional<String> next() {
    return json.findText("next");
  }
}
