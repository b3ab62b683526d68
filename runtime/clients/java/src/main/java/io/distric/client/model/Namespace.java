package io.distric.client.model;

import io.distric.client.json.JsonMap;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A namespace with its placement and its limits.
 *
 * @param json the object as the node sent it
 */
public record Namespace(JsonMap json) implements View {

  /** The name of the namespace that each cluster has. */
  public static final String DEFAULT = "default";

  public String name() {
    return json.text("name");
  }

  /** {@code creating}, {@code ready} or {@code moving}. */
  public String state() {
    return json.text("state");
  }

  /** The node ids of the coordinators on which it is placed. */
  public List<String> coordinators() {
    return json.texts("coordinators");
  }

  /** The node ids of the coordinators that hold it until a placement ends. */
  public List<String> leaving() {
    return json.texts("leaving");
  }

  /** Its part of the memory of each of its coordinators. */
  public int memoryPercent() {
    return (int) json.number("memory_percent");
  }

  /** Messages a second at each of its coordinators; 0: no limit. */
  public int ratePerSecond() {
    return (int) json.number("rate_per_second");
  }

  /** Its number of partitions. */
  public OptionalLong partitions() {
    return json.findNumber("partitions");
  }

  /**
   * The secrets, settings and folders of the coordinators that apply to it because of its name.
   * Only the answer to its creation describes them.
   */
  public List<String> inherits() {
    return json.containsKey("inherits") ? json.texts("inherits") : List.of();
  }

  /** Empty for {@code default}. */
  public Optional<Instant> createdAt() {
    return json.findTime("created_at");
  }

  /** The number of further coordinators that can fail; -1: a log has no majority. */
  public OptionalLong survivesFailures() {
    return json.findNumber("survives_failures");
  }

  /** The zones of the members that answer; empty if none of them has a zone. */
  public List<ClusterStatus.Zone> zones() {
    return json.objects("zones", ClusterStatus.Zone::new);
  }

  /** The node ids of the members that do not answer, or cannot vote. */
  public List<String> notVoting() {
    return json.texts("not_voting");
  }
}
