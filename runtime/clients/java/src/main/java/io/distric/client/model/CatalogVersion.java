package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.Optional;

/**
 * A version of the catalog.
 *
 * @param json the object as the node sent it
 */
public record CatalogVersion(JsonMap json) implements View {

  public long number() {
    return json.number("catalog_version");
  }

  public Instant createdAt() {
    return json.time("created_at");
  }

  public String who() {
    return json.text("who");
  }

  public String what() {
    return json.text("what");
  }

  public long ruleCount() {
    return json.number("rule_count");
  }

  public long workflowCount() {
    return json.number("workflow_count");
  }

  /** The rules, workflows and schedules; empty in lists. */
  public JsonMap content() {
    return json.object("content");
  }

  /** The versions of the descriptor sets, by their ids. */
  public JsonMap descriptors() {
    return json.object("descriptors");
  }

  /**
   * The items that do not have the meaning of the stored data, as {@code KIND/ID}, with the engine
   * level of their own. Empty if there are none.
   */
  public Optional<JsonMap> meanings() {
    return json.findObject("meanings");
  }
}
