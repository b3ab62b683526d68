package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A page of past decisions.
 *
 * @param json the object as the node sent it
 */
public record DecisionPage(JsonMap json) implements View {

  /** The decisions, newest first. A page before the last one can be empty too. */
  public List<PastDecision> items() {
    return json.objects("items", PastDecision::new);
  }

  /** Sentences that say which messages are not stored. */
  public List<String> notes() {
    return json.texts("notes");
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
