package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;

/**
 * An endpoint, which receives webhooks from another system.
 *
 * @param json the object as the node sent it
 */
public record Endpoint(JsonMap json) implements View {

  public String name() {
    return json.text("name");
  }

  /** The path of its requests, which is also its client name. */
  public String path() {
    return json.text("path");
  }

  /** The form of its signatures, such as {@code stripe}. */
  public String scheme() {
    return json.text("scheme");
  }

  /** The roles that it has as the sender of its messages. */
  public List<String> roles() {
    return json.containsKey("roles") ? json.texts("roles") : List.of();
  }

  /** Whether the coordinator has at least one of its secrets. */
  public boolean isReady() {
    return json.flag("ready");
  }

  /** A sentence for each secret that the coordinator cannot use. */
  public List<String> faults() {
    return json.texts("faults");
  }
}
