package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * The values that an instance shows of itself.
 *
 * @param json the object as the node sent it
 */
public record InstanceState(JsonMap json) implements View {

  /** The id of the instance. */
  public String instanceId() {
    return json.text("workflow_instance_id");
  }

  /** The status of the instance. */
  public Status status() {
    return Status.of(json.text("status"));
  }

  /** The values of the clause {@code state}; empty if there is a {@link #stateError}. */
  public Optional<JsonMap> state() {
    return json.findObject("state");
  }

  /** Why the state could not be computed. */
  public Optional<String> stateError() {
    return json.findText("state_error");
  }
}
