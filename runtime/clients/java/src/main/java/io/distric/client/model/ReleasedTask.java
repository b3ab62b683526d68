package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * A task whose hanging attempts count for no limit any longer.
 *
 * @param json the object as the node sent it
 */
public record ReleasedTask(JsonMap json) implements View {

  /** The id of the task. */
  public String id() {
    return json.text("task_instance_id");
  }

  /** The position that reads at other coordinators can wait for. */
  public String position() {
    return json.text("position");
  }
}
