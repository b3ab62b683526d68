package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * A step in the graph of an instance, whether it has run or not.
 *
 * @param json the object as the node sent it
 */
public record GraphStep(JsonMap json) implements View {

  /** The id of the step. */
  public String step() {
    return json.text("task_definition_id");
  }

  /** The task type, or the word for another step, such as {@code switch}. */
  public String type() {
    return json.text("task_type");
  }

  /** The ids of the steps that must end first. */
  public List<String> after() {
    return json.texts("after");
  }

  /** When the step runs, in words for people; empty if it always runs. */
  public List<String> conditions() {
    return json.texts("conditions");
  }
}
