package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;

/**
 * A ticket with which a browser opens a stream.
 *
 * @param json the object as the node sent it
 */
public record Ticket(JsonMap json) implements View {

  public String secret() {
    return json.text("ticket");
  }

  public String path() {
    return json.text("path");
  }

  public Instant expiresAt() {
    return json.time("expires_at");
  }

  /** Leaves out the secret, so that logs do not get it. */
  @Override
  public String toString() {
    return "Ticket[" + json.get("path") + "]";
  }
}
