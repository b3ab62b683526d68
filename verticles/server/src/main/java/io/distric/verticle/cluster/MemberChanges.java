package io.distric.verticle.cluster;

import io.distric.facts.FactsMachine;
import io.distric.replica.CalledAddress;
import io.distric.replica.Member;
import io.distric.replica.supervision.SupervisedGroup;
import io.distric.verticle.link.PeerStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the members of the logs that this node leads: adds the coordinators that want to join,
 * one after the other. A member that has lost its data is removed first, so that it cannot vote
 * before it has all entries again. Confined to one thread.
 */
final class MemberChanges {

  private static final Logger LOG = LoggerFactory.getLogger(MemberChanges.class);
  private static final long RETRY_MILLIS = 1000;

  private final ClusterView cluster;
  private final String clusterId;

  private final ClusterMember self;

  /** How often the members were changed for each coordinator. */
  private final Map<String, Integer> turns = new HashMap<>();

  /** The logs with a change under way. Any thread. */
  private final Set<String> changing = ConcurrentHashMap.newKeySet();

  MemberChanges(ClusterView cluster, String clusterId, ClusterMember self) {
    this.cluster = cluster;
    this.clusterId = clusterId;
    this.self = self;
  }

  /** Starts the changes that are needed. Call it several times a second. */
  void check() {
    for (SupervisedGroup group : cluster.replicas().groups()) {
      if (group.status().leads() && !changing.contains(group.name())) {
        List<String> members = cluster.members(group.name());
        cluster.link().peers().stream()
            .filter(peer -> peer.joining().contains(group.name()))
            // A coordinator can also want to join another cluster.
            .filter(peer -> peer.proposedCluster().equals(clusterId))
            // A member that wants to join, but has no address, has lost its data.
            .filter(
                peer ->
                    members.contains(peer.node())
                        ? peer.raftAddress().isEmpty()
                        : mayJoin(peer, group))
            // They take turns, because one that cannot be added must not block the others.
            .min(Comparator.comparing(peer -> turns.getOrDefault(peer.node(), 0)))
            .ifPresent(peer -> change(group, peer));
      }
    }
  }

  private boolean mayJoin(PeerStatus peer, SupervisedGroup group) {
    boolean follows =
        group.name().equals(FactsMachine.LOG) && cluster.members("catalog").contains(peer.node());
    return !peer.raftAddress().isEmpty()
        && !awaitsAdoption(peer)
        && (follows || self.mayJoin(peer));
  }

  /** A copy of a member that has given up its data must not replace the member at any address. */
  private boolean awaitsAdoption(PeerStatus peer) {
    CalledAddress called = cluster.replicas().calledAddresses().get(peer.node());
    return called != null && called.abandoned() && !called.address().equals(peer.raftAddress());
  }

  /** Adds a coordinator, or removes it if it has lost its data and so has no address. */
  private void change(SupervisedGroup log, PeerStatus peer) {
    change(log, peer.node(), peer.raftAddress());
  }

  /** Removes another member from a log that this node leads, unless the log is being changed. */
  void remove(SupervisedGroup log, String node) {
    if (!changing.contains(log.name())) {
      change(log, node, "");
    }
  }

  /** Whether no change is under way. */
  boolean isIdle() {
    return changing.isEmpty();
  }

  private void change(SupervisedGroup log, String node, String raftAddress) {
    List<Member> members = new ArrayList<>();
    // The stored address of a node that was alone may be out of date.
    members.add(new Member(cluster.node(), cluster.replicas().address()));
    for (Member member : log.members()) {
      if (!member.nodeId().equals(cluster.node()) && !member.nodeId().equals(node)) {
        members.add(member);
      }
    }
    if (!raftAddress.isEmpty()) {
      members.add(new Member(node, raftAddress));
    }
    LOG.info(
        "Changing the members of replicated log '{}' to nodes {}",
        self.describe(log),
        members.stream().map(Member::nodeId).toList());
    changing.add(log.name());
    turns.merge(node, 1, Integer::sum);
    var _ = log.setMembers(members).whenComplete((done, failure) -> changed(log.name(), failure));
  }

  private void changed(String group, @Nullable Throwable failure) {
    if (failure == null) {
      changing.remove(group);
      return;
    }
    LOG.warn(
        "Changing the members of replicated log '{}' failed, and is tried again: {}",
        group,
        failure.toString());
    CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> changing.remove(group));
  }
}
