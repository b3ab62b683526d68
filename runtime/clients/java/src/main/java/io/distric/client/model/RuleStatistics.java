package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How often a rule has matched at the coordinators, since each of them has started.
 *
 * @param json the object as the node sent it
 */
public record RuleStatistics(JsonMap json) implements View {

  /** The id of the rule. */
  public String id() {
    return json.text("id");
  }

  /** Whether it is a shadow rule. */
  public boolean isShadow() {
    return json.flag("shadow");
  }

  /** The number of matches. */
  public long matches() {
    return json.number("matches");
  }

  /** The time of the last match. */
  public Optional<Instant> lastMatch() {
    return json.findTime("last_match");
  }

  /** The latest matches of a shadow rule, if only this rule was requested. */
  public List<JsonMap> examples() {
    return json.objects("examples", example -> example);
  }
}
