package io.distric.verticle.reach;

import io.distric.verticle.link.PeerStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells the logs that a coordinator leads because their leader has failed or drains from those that
 * it was given on purpose. A leader that gave a log away reports that it no longer leads it, and
 * could still do so. Confined to one thread.
 */
public final class InheritedLogs {

  private final String node;

  /** The last other leader of each log, or this node if it got the log on purpose. */
  private final Map<String, String> formerLeaders = new HashMap<>();

  private final Set<String> passedOn = new HashSet<>();

  /** Creates the memory of the coordinator with this node id. */
  public InheritedLogs(String node) {
    this.node = node;
  }

  /**
   * Notes the leader of a log. Call it several times a second.
   *
   * @param leader empty if the log has none
   * @param able the other members that can lead
   */
  public void observe(String log, String leader, List<PeerStatus> able) {
    String former = formerLeaders.get(log);
    if (leader.equals(node)) {
      if (able.stream().anyMatch(it -> it.node().equals(former) && !it.leads().containsKey(log))) {
        formerLeaders.put(log, node);
      }
    } else if (!leader.isEmpty()) {
      formerLeaders.put(log, leader);
    }
  }

  /**
   * Returns whether a log that this node leads is inherited, and has never been passed on.
   *
   * @param able the other members that can lead
   */
  public boolean mayPassOn(String log, List<PeerStatus> able) {
    String former = formerLeaders.get(log);
    return !passedOn.contains(log)
        && !node.equals(former)
        && able.stream().noneMatch(it -> it.node().equals(former));
  }

  /** Notes that this node passes a log on. If the log comes back, it stays. */
  public void passOn(String log) {
    passedOn.add(log);
  }
}
