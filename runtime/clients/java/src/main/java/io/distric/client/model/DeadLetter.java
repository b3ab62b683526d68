package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * A failed workflow instance that can be retried.
 *
 * @param json the object as the node sent it
 */
public record DeadLetter(JsonMap json) implements View {

  public String instanceId() {
    return json.text("workflow_instance_id");
  }

  public String workflowId() {
    return json.text("workflow_id");
  }

  public long workflowVersion() {
    return json.number("workflow_version");
  }

  public Optional<String> businessKey() {
    return json.findText("business_key");
  }

  /** The name of the step that failed. */
  public String step() {
    return json.text("task_definition_id");
  }

  /** The step inside loops, blocks and child workflows that failed, or else {@link #step}. */
  public String innermostStep() {
    return json.findText("innermost_step").orElseGet(this::step);
  }

  public Failure error() {
    return new Failure(json.object("error"));
  }

  /** Why the instance has ended; empty if it is older than 3.0.0. */
  public Optional<Instance.EndReason> endReason() {
    return json.findObject("end_reason").map(Instance.EndReason::new);
  }

  public Instant failedAt() {
    return json.time("failed_at");
  }
}
