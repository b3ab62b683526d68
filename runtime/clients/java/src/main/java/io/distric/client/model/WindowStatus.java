package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * Since when a time window has all messages.
 *
 * @param json the object as the node sent it
 */
public record WindowStatus(JsonMap json) implements View {

  /** The name of the window. */
  public String window() {
    return json.text("window");
  }

  /** The time from which the window has all messages; empty if the cluster does not know it. */
  public Optional<Instant> completeSince() {
    return json.findTime("complete_since");
  }

  /** Whether this time is known, and at or before the start of the window. */
  public boolean isComplete() {
    return completeSince().isPresent() && json.flag("complete");
  }
}
