package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.Optional;

/**
 * The result for one instance of a move of all instances of a workflow.
 *
 * @param json the object as the node sent it
 */
public record MoveResult(JsonMap json) implements View {

  public String instanceId() {
    return json.text("workflow_instance_id");
  }

  public long fromVersion() {
    return json.number("from_version");
  }

  /** {@code done}, {@code unchanged}, {@code refused}, or in a dry run {@code possible}. */
  public String status() {
    return json.text("status");
  }

  /** Returns the immediate effects of the move. They are predicted just before it. */
  public List<MoveEffect> effects() {
    return json.objects("effects", MoveEffect::new);
  }

  /** The reason for a refusal. */
  public Optional<Failure> error() {
    return json.findObject("error").map(Failure::new);
  }
}
