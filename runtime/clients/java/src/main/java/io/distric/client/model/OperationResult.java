package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * The result for one instance of an operation on several.
 *
 * @param json the object as the node sent it
 */
public record OperationResult(JsonMap json) implements View {

  public String instanceId() {
    return json.text("workflow_instance_id");
  }

  /** {@code done} or {@code refused}. A dry run has {@code possible} in place of {@code done}. */
  public String status() {
    return json.text("status");
  }

  /** The effects that the dry run has found. */
  public List<MoveEffect> effects() {
    return json.objects("effects", MoveEffect::new);
  }

  /** The reason for a refusal. */
  public Optional<Failure> error() {
    return json.findObject("error").map(Failure::new);
  }
}
