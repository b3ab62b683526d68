package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * An effect of a task that was not undone.
 *
 * @param json the object as the node sent it
 */
public record StandingEffect(JsonMap json) implements View {

  /** The place of the task, such as {@code each[3].charge}. */
  public String step() {
    return json.text("step");
  }

  /** The key of the request; empty if none was sent, or if the entry represents several effects. */
  public Optional<String> idempotencyKey() {
    return json.findText("idempotency_key");
  }

  /** Whether the task has a result. Otherwise the effect is only possible. */
  public boolean certain() {
    return json.flag("certain");
  }

  /** The id of the undo task; empty if the task has none. */
  public Optional<String> undo() {
    return json.findText("undo");
  }

  /** Why the undo has failed; empty if it has not. */
  public Optional<String> undoError() {
    return json.findText("undo_error");
  }
}
