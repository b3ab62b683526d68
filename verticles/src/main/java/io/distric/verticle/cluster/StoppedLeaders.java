package io.distric.verticle.cluster;

import io.distric.replica.SupervisedGroup;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a leader whose process has stopped, without waiting for the election time-out. Of the
 * remaining members, the one with the longest log starts the election, because all others vote for
 * it. Confined to one thread.
 */
final class StoppedLeaders {

  private static final Logger LOG = LoggerFactory.getLogger(StoppedLeaders.class);

  private final ClusterView cluster;

  private final Map<String, Succession> successions = new HashMap<>();

  StoppedLeaders(ClusterView cluster) {
    this.cluster = cluster;
  }

  /** Starts an election if one is needed. Call it several times a second. */
  void check(long now) {
    LinkVerticle.Coordinators others = cluster.link().coordinators();
    Map<String, Long> sentAt = new HashMap<>();
    others.peers().forEach(peer -> sentAt.put(peer.node(), peer.millis()));
    for (SupervisedGroup group : cluster.replicas().groups()) {
      String name = group.name();
      Succession succession = successions.computeIfAbsent(name, _ -> new Succession());
      if (succession.isDue(group.status().leader(), others.stopped(), sentAt, now)
          && hasLongestLog(group, others)) {
        succession.electionStarts(now);
        if (group.replaceLeader(succession.stoppedLeader())) {
          LOG.info(
              "Coordinator {} has stopped; this node wants to lead replicated log '{}'",
              succession.stoppedLeader(),
              name);
        }
      }
    }
  }

  /** Of several members with equally long logs, the one with the lowest id counts. */
  private boolean hasLongestLog(SupervisedGroup group, LinkVerticle.Coordinators others) {
    long own = group.lastEntry();
    for (PeerStatus peer : others.peers()) {
      long last = peer.lastEntries().getOrDefault(group.name(), 0L);
      if (last > own || (last == own && peer.node().compareTo(cluster.node()) < 0)) {
        return false;
      }
    }
    return true;
  }
}
