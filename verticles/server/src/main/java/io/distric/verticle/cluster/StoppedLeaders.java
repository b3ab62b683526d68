package io.distric.verticle.cluster;

import io.distric.replica.SupervisedGroup;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.reach.Zones;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a leader whose process has stopped, without waiting for the election time-out. The best
 * {@link Candidate} of the remaining members starts the election. Confined to one thread.
 */
final class StoppedLeaders {

  private static final Logger LOG = LoggerFactory.getLogger(StoppedLeaders.class);

  private final ClusterView cluster;
  private final ClusterMember self;
  private final Map<String, Succession> successions = new HashMap<>();

  StoppedLeaders(ClusterView cluster, ClusterMember self) {
    this.cluster = cluster;
    this.self = self;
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
          && isBestCandidate(group, others)) {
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

  private boolean isBestCandidate(SupervisedGroup group, LinkVerticle.Coordinators others) {
    Zones zones = cluster.zones(self);
    Candidate own =
        new Candidate(
            cluster.node(), group.lastEntry(), self.startup(), zones.rank(cluster.node()));
    return others.peers().stream()
        .map(peer -> Candidate.of(peer, group.name(), zones))
        .noneMatch(other -> other.precedes(own));
  }
}
