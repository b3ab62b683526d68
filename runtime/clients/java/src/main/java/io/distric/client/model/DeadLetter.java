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

  /**
   * A confirmed signal, cancellation, start or input that nothing has used.
   *
   * @param json the object as the node sent it
   */
  public record Request(JsonMap json) implements View {

    public String id() {
      return json.text("id");
    }

    /** {@code signal}, {@code cancellation}, {@code start} or {@code input}. */
    public String kind() {
      return json.text("kind");
    }

    public Instant failedAt() {
      return json.time("failed_at");
    }

    public Failure error() {
      return new Failure(json.object("error"));
    }

    /** False if it can only be discarded, such as the answer to an approval. */
    public boolean isDeliverable() {
      return json.flag("deliverable");
    }

    public Optional<String> client() {
      return json.findText("client");
    }

    public Optional<String> messageId() {
      return json.findText("message_id");
    }

    public Optional<String> ruleId() {
      return json.findText("rule_id");
    }

    public Optional<String> workflowId() {
      return json.findText("workflow_id");
    }

    public Optional<String> businessKey() {
      return json.findText("business_key");
    }

    public Optional<String> instanceId() {
      return json.findText("workflow_instance_id");
    }

    public Optional<String> signal() {
      return json.findText("signal");
    }

    /**
     * The content of input that is UTF-8. The field {@code payload} has that of the other kinds.
     */
    public Optional<String> text() {
      return json.findText("text");
    }
  }

  /**
   * The result of delivering or discarding a {@link Request}.
   *
   * @param json the object as the node sent it
   */
  public record Result(JsonMap json) implements View {

    public String id() {
      return json.text("id");
    }

    /** {@code done} or {@code refused}. */
    public String status() {
      return json.text("status");
    }

    /** The reason for a refusal. */
    public Optional<Failure> error() {
      return json.findObject("error").map(Failure::new);
    }
  }
}
