package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * A row of a live table.
 *
 * @param json the object as the node sent it
 */
public record Row(JsonMap json) implements View {

  /** The key; for several key columns a JSON list. */
  public String key() {
    return json.text("key");
  }

  /** The cells, including those of the key. */
  public JsonMap cells() {
    return json.object("row");
  }

  /** The end of its time to live; empty if it has none. */
  public Optional<Instant> expiresAt() {
    return json.findTime("expires_at");
  }
}
