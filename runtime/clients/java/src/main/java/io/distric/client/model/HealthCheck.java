package io.distric.client.model;

import io.distric.client.json.JsonMap;

/**
 * One check of the health of a node.
 *
 * @param json the object as the node sent it
 */
public record HealthCheck(JsonMap json) implements View {

  public String name() {
    return json.text("name");
  }

  public String detail() {
    return json.text("detail");
  }

  /** Whether the check has passed. */
  public boolean isUp() {
    return json.text("status").equals("up");
  }
}
