package io.distric.verticle.reach;

import io.distric.verticle.link.ReplicaReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The zones of the coordinators that run, and which of them should lead. Immutable.
 *
 * @param node id of this coordinator
 * @param reports the reports of this coordinator and of the others, by node id
 */
public record Zones(String node, Map<String, ReplicaReport> reports) {

  /** The configuration key of the preferred zones. */
  public static final String SETTING = "cluster.leaderZones";

  public static final Zones NONE = new Zones("", Map.of());

  public Zones {
    reports = Map.copyOf(reports);
  }

  /** The zone of a coordinator; empty if it is unknown. */
  public String of(String member) {
    return report(member).zone();
  }

  /** The zones that this coordinator prefers for leaders, the best first. */
  public List<String> preferred() {
    return preferredBy(node);
  }

  /**
   * A coordinator with a lower rank is a better leader. The rank depends only on the settings of
   * that coordinator, so that logs do not move back and forth while the settings differ.
   */
  public int rank(String member) {
    int index = preferredBy(member).indexOf(of(member));
    return index < 0 ? Integer.MAX_VALUE : index;
  }

  /** Whether a coordinator is in a better zone than this one. */
  public boolean isBetter(String other) {
    return rank(other) < rank(node);
  }

  /** Whether the zone of a coordinator is neither better nor worse than that of this one. */
  public boolean isEqual(String other) {
    return rank(other) == rank(node);
  }

  public Comparator<String> bestFirst() {
    return Comparator.comparingInt(this::rank);
  }

  private List<String> preferredBy(String member) {
    String list = report(member).settings().getOrDefault(SETTING, "");
    return list.isEmpty() ? List.of() : List.of(list.split(",", -1));
  }

  private ReplicaReport report(String member) {
    return reports.getOrDefault(member, ReplicaReport.NONE);
  }
}
