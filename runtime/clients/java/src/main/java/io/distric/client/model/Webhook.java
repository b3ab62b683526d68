package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A URL that gets events.
 *
 * @param json the object as the node sent it
 */
public record Webhook(JsonMap json) implements View {

  public String id() {
    return json.text("webhook_id");
  }

  public String url() {
    return json.text("url");
  }

  public List<String> types() {
    return json.texts("types");
  }

  /** {@code active}, {@code failing}, {@code suspended} or {@code stopped}. */
  public String status() {
    return json.text("status");
  }

  public Optional<Instant> deliveredAt() {
    return json.findTime("delivered_at");
  }

  public long failures() {
    return json.number("failures");
  }

  public Optional<String> error() {
    return json.findText("error");
  }

  /** The secret that signs the requests. Only the answer that creates the webhook has it. */
  public Optional<String> secret() {
    return json.findText("secret");
  }

  /** Leaves out the secret, so that logs do not get it. */
  @Override
  public String toString() {
    return "Webhook[" + json.get("webhook_id") + "]";
  }

  /** In the answer to a change: the position that reads at other coordinators can wait for. */
  public Optional<String> position() {
    return json.findText("position");
  }
}
