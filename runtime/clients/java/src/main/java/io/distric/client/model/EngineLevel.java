package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.util.List;
import java.util.OptionalLong;

/**
 * The progress of an upgrade.
 *
 * @param json the object as the node sent it
 */
public record EngineLevel(JsonMap json) implements View {

  /** The level of the stored data. */
  public OptionalLong used() {
    return json.findNumber("used");
  }

  /** The highest level of this release. */
  public OptionalLong newest() {
    return json.findNumber("newest");
  }

  /** The coordinators that run an older release. */
  public List<String> older() {
    return json.texts("older");
  }

  /** The coordinators whose release is not known. */
  public List<String> unreachable() {
    return json.texts("unreachable");
  }
}
