package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A signal for which a step of an instance waits.
 *
 * @param json the object as the node sent it
 */
public record AwaitedSignal(JsonMap json) implements View {

  public String name() {
    return json.text("name");
  }

  /** The id of the step that waits. */
  public String step() {
    return json.text("task_definition_id");
  }

  /** Names this opening of the wait in a signal. */
  public Optional<String> waitId() {
    return json.findText("wait_id");
  }

  /** The values that the person decides on; empty without {@code show}, or if data is hidden. */
  public Optional<JsonMap> show() {
    return json.findObject("show");
  }

  /** The sender needs one of these roles; empty: any sender. */
  public List<String> roles() {
    return json.texts("roles");
  }

  /** The declared fields with their types. The name of an optional field ends with {@code ?}. */
  public JsonMap payload() {
    return json.object("payload");
  }

  /** When the step began to wait. */
  public Instant since() {
    return json.time("since");
  }

  /** When the step times out; empty if it has no time-out. */
  public Optional<Instant> until() {
    return json.findTime("until");
  }
}
