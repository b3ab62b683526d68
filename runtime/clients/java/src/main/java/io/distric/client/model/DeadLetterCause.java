package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * The dead letters with the same workflow, step and error code.
 *
 * @param json the object as the node sent it
 */
public record DeadLetterCause(JsonMap json) implements View {

  public String workflowId() {
    return json.text("workflow_id");
  }

  public String step() {
    return json.text("task_definition_id");
  }

  public String errorCode() {
    return json.text("error_code");
  }

  public long count() {
    return json.number("count");
  }

  public Instant firstFailedAt() {
    return json.time("first_failed_at");
  }

  public Instant lastFailedAt() {
    return json.time("last_failed_at");
  }

  /** The error message of one of the instances. */
  public String message() {
    return json.text("message");
  }

  /**
   * The signals, cancellations, starts or inputs with the same origin and error code.
   *
   * @param json the object as the node sent it
   */
  public record OfRequests(JsonMap json) implements View {

    public String kind() {
      return json.text("kind");
    }

    public String errorCode() {
      return json.text("error_code");
    }

    public Optional<String> workflowId() {
      return json.findText("workflow_id");
    }

    public Optional<String> ruleId() {
      return json.findText("rule_id");
    }

    public long count() {
      return json.number("count");
    }
  }
}
