package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The limit of a task type in the whole cluster.
 *
 * @param json the object as the node sent it
 */
public record TaskLimit(JsonMap json) implements View {

  public String taskType() {
    return json.text("task_type");
  }

  /** How many tasks start in a period, such as {@code 10/1s}. */
  public Optional<String> rate() {
    return json.findText("rate");
  }

  /** How many tasks run at once. */
  public OptionalLong running() {
    return json.findNumber("running");
  }

  /** In the answer to a change: the position that reads at other coordinators can wait for. */
  public Optional<String> position() {
    return json.findText("position");
  }
}
