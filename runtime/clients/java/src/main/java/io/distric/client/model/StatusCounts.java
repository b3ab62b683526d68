package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;

/**
 * The numbers of instances of one workflow, or of all, by their status.
 *
 * @param json the object as the node sent it
 */
public record StatusCounts(JsonMap json) implements View {

  /** The workflow; empty for the total. */
  public Optional<String> workflowId() {
    return json.findText("workflow_id");
  }

  public long pending() {
    return json.number("pending");
  }

  public long running() {
    return json.number("running");
  }

  public long compensating() {
    return json.number("compensating");
  }

  public long deadLetters() {
    return json.number("dead_letters");
  }
}
