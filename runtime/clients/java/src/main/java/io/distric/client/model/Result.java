package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The end of a workflow instance.
 *
 * @param json the object as the node sent it
 */
public record Result(JsonMap json) implements View {

  public String instanceId() {
    return json.text("workflow_instance_id");
  }

  public String workflowId() {
    return json.text("workflow_id");
  }

  public Status status() {
    return Status.of(json.text("status"));
  }

  public @Nullable Object output() {
    return json.get("output");
  }

  public Optional<Failure> error() {
    return json.findObject("error").map(Failure::new);
  }
}
