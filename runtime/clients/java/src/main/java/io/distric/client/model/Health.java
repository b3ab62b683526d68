package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * The result of a health check.
 *
 * @param json the object as the node sent it
 */
public record Health(JsonMap json) implements View {

  public List<HealthCheck> checks() {
    return json.objects("checks", HealthCheck::new);
  }

  /** Whether all checks have passed. */
  public boolean isUp() {
    return json.text("status").equals("up");
  }
}
