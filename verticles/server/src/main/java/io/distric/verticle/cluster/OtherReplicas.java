package io.distric.verticle.cluster;

import io.distric.replica.LogProgress;
import io.distric.replica.Peers;
import io.distric.replica.Relay;
import io.distric.replica.RelayedEntry;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.LogSeat;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.ReplicaReport;
import io.distric.verticle.reach.Silences;
import io.distric.verticle.reach.WayToLeaders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the other coordinators that answer report about their replicas. Thread-safe. */
final class OtherReplicas implements Peers {

  private final DataFolder folder;
  private final Supplier<LinkVerticle.Coordinators> coordinators;
  private final Relay relay;
  private final Silences silences;

  /** Includes members that do not answer, because they have to store the entries later. */
  private final Map<String, Integer> entryLimits = new ConcurrentHashMap<>();

  private volatile @Nullable Path oldCopy;

  OtherReplicas(
      DataFolder folder,
      Supplier<LinkVerticle.Coordinators> coordinators,
      Relay relay,
      Silences silences) {
    this.folder = folder;
    this.coordinators = coordinators;
    this.relay = relay;
    this.silences = silences;
  }

  /** All namespaces of the node share this object. */
  Silences silences() {
    return silences;
  }

  @Override
  public boolean isOverdue(String node) {
    return silences.isOverdue(node);
  }

  @Override
  public boolean isSilent(String node) {
    return silences.silent().contains(node);
  }

  /** The coordinators that have data of the cluster of this node. */
  List<PeerStatus> members() {
    String cluster = folder.identity().clusterId();
    return coordinators.get().peers().stream()
        .filter(peer -> peer.cluster().equals(cluster))
        .toList();
  }

  /** The coordinators that have data of the cluster of this node, or want to join it. */
  List<PeerStatus> membersAndJoining() {
    String cluster = folder.identity().clusterId();
    return coordinators.get().peers().stream()
        .filter(peer -> peer.proposedCluster().equals(cluster))
        .toList();
  }

  /**
   * For each log, the last entry that this node has confirmed, as far as the others know. Empty
   * while the node joins, because their knowledge can be about a former member with its name.
   */
  Map<String, Long> confirmed() {
    DataFolder.Identity own = folder.identity();
    Map<String, Long> confirmed = new HashMap<>();
    for (PeerStatus peer : own.membership().hasData() ? members() : List.<PeerStatus>of()) {
      peer.replicas()
          .logs()
          .forEach(
              (log, replica) -> {
                long index = replica.progress().confirmedBy(own.nodeId());
                confirmed.merge(log, index, Math::max);
              });
    }
    return confirmed;
  }

  /** Whether a log has a leader, and a majority of members that vote, without this node. */
  boolean runWithoutThisNode(String log) {
    List<LogSeat> voting =
        members().stream()
            .flatMap(peer -> peer.hosting().seats().stream())
            .filter(seat -> seat.log().equals(log) && seat.votes())
            .toList();
    return voting.stream().anyMatch(it -> it.leads() && 2 * voting.size() > it.members().size());
  }

  /** Notes where this node has moved its data, because it lacked confirmed entries. */
  void noteOldCopy(Path moved) {
    oldCopy = moved;
  }

  /** The folder of {@link #noteOldCopy}, until an operator deletes it. */
  Optional<Path> oldCopy() {
    return Optional.ofNullable(oldCopy).filter(Files::exists);
  }

  /** Notes the limits that the coordinators report. Call it regularly. */
  void noteLimits() {
    for (PeerStatus peer : coordinators.get().peers()) {
      String limit = peer.replicas().settings().get(SharedSettings.ENTRY_BYTES_MAX);
      if (limit == null) {
        entryLimits.remove(peer.node());
      } else {
        entryLimits.put(peer.node(), Integer.valueOf(limit));
      }
    }
  }

  @Override
  public Map<String, Integer> entryLimits() {
    return entryLimits;
  }

  /**
   * A coordinator whose connection has gone silent counts for a moment longer. So requests wait,
   * and all coordinators stay ready, while connections that a firewall has forgotten are replaced.
   */
  @Override
  public boolean isConnected(String node) {
    LinkVerticle.Coordinators others = coordinators.get();
    if (others.peers().stream().anyMatch(peer -> peer.node().equals(node))) {
      return members().stream().anyMatch(peer -> peer.node().equals(node));
    }
    return !others.stopped().contains(node)
        && WayToLeaders.hasJustAnswered(node, others, System.nanoTime());
  }

  @Override
  public List<LogProgress> progress(String log) {
    return members().stream()
        .map(peer -> peer.replicas().logs().get(log))
        .filter(Objects::nonNull)
        .map(ReplicaReport.Replica::progress)
        .toList();
  }

  @Override
  public boolean isJoining() {
    return !folder.identity().membership().hasData();
  }

  /** A candidate without a committed entry only wins if a voter has lost this entry. */
  @Override
  public boolean allowVote(String log, long term, long index) {
    return progress(log).stream().noneMatch(other -> other.isAheadOf(term, index));
  }

  @Override
  public CompletableFuture<RelayedEntry.Answer> send(String leader, RelayedEntry entry) {
    return relay.send(leader, entry);
  }
}
