package io.distric.verticle.cluster;

import io.distric.replica.ReplicaGroup;
import io.distric.replica.supervision.SupervisedGroup;
import io.distric.verticle.link.PeerStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers all leaderships of a coordinator that stops, so that clients of the other coordinators
 * get no errors. Confined to the thread that stops the node.
 */
final class HandOver {

  private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);
  private static final long POLL_MILLIS = 20;

  /** A member that is far behind must not delay the stop by more than this time. */
  private static final long FOLLOW_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  private final ClusterView cluster;
  private final ClusterMember self;

  /** The last transfer of each log. */
  private final Map<String, CompletableFuture<Void>> transfers = new HashMap<>();

  /** Number of transfers to each member. */
  private final Map<String, Integer> received = new HashMap<>();

  /** Prepares the hand-over of the coordinator of this process. */
  HandOver(ClusterView cluster, ClusterMember self) {
    this.cluster = cluster;
    this.self = self;
  }

  /**
   * Blocks until other members lead, or the time is over. Does not wait for a log that has no
   * majority without this node.
   */
  void run(Duration timeout) throws InterruptedException {
    self.announceStop();
    long deadline = System.nanoTime() + timeout.toNanos();
    for (List<SupervisedGroup> open = open(); !open.isEmpty(); open = open()) {
      if (System.nanoTime() - deadline > 0) {
        LOG.warn(
            "No other coordinator took over the replicated logs {} within {} ms (half of"
                + " http.drainTimeout). This node stops, and the others elect a leader",
            open.stream().map(ReplicaGroup::name).toList(),
            timeout.toMillis());
        return;
      }
      open.forEach(this::transfer);
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    awaitFollowers(Math.min(FOLLOW_NANOS_MAX, deadline - System.nanoTime()));
  }

  /** The logs that another member can take over, and has not taken over yet. */
  private List<SupervisedGroup> open() {
    return cluster.replicas().groups().stream()
        .filter(group -> group.status().elected() || isTransferring(group))
        .filter(group -> 2 * others(group).size() > group.members().size())
        .filter(group -> others(group).stream().anyMatch(Leaderships::canLead))
        .toList();
  }

  private boolean isTransferring(SupervisedGroup group) {
    CompletableFuture<Void> transfer = transfers.get(group.name());
    return transfer != null && !transfer.isDone();
  }

  /** The other members of a log that answer. */
  private List<PeerStatus> others(SupervisedGroup group) {
    List<String> members = cluster.members(group.name());
    return cluster.link().peers().stream().filter(peer -> members.contains(peer.node())).toList();
  }

  private void transfer(SupervisedGroup group) {
    if (isTransferring(group) || !group.status().leads()) {
      return;
    }
    List<PeerStatus> able = others(group).stream().filter(Leaderships::canLead).toList();
    List<String> successors =
        cluster
            .leaderChoice(cluster.node(), self)
            .successors(able.stream().map(PeerStatus::node).toList());
    able.stream()
        .filter(peer -> successors.contains(peer.node()) && group.upToDate().contains(peer.node()))
        .min(
            Comparator.comparingInt((PeerStatus peer) -> workersMissing(group, peer))
                .thenComparing(PeerStatus::node, cluster.warmFirst(self))
                .thenComparingInt(peer -> received.getOrDefault(peer.node(), 0))
                .thenComparing(PeerStatus::node, self.order()))
        .ifPresent(peer -> transfer(group, peer.node()));
  }

  private int workersMissing(SupervisedGroup group, PeerStatus peer) {
    return Leaderships.isPartition(group)
        ? cluster.link().workers().leftBehind(cluster.node(), peer.node()).size()
        : 0;
  }

  private void transfer(SupervisedGroup group, String successor) {
    if (!transfers.containsKey(group.name())) {
      LOG.info(
          "Transferring the leadership of log '{}' to node {}", self.describe(group), successor);
    }
    received.merge(successor, 1, Integer::sum);
    transfers.put(group.name(), group.transferLeadership(successor));
  }

  /**
   * Waits until the other members have entries of the new leaders. Until then they may send
   * requests to this node, and a closed connection would leave their outcome unknown.
   */
  private void awaitFollowers(long nanosMax) throws InterruptedException {
    long deadline = System.nanoTime() + nanosMax;
    for (String name : transfers.keySet()) {
      SupervisedGroup group = cluster.replicas().group(name);
      long last = group.lastEntry();
      while (System.nanoTime() - deadline < 0
          && others(group).stream()
              .anyMatch(peer -> peer.lastEntries().getOrDefault(name, last) < last)) {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
  }
}
