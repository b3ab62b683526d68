package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.command.EngineFeature;
import io.distric.config.NodeConfig;
import io.distric.facts.FactsMachine;
import io.distric.replica.FirstMembers;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.folder.LogCheck;
import io.distric.replica.folder.SoleMember;
import io.distric.replica.folder.StoredLogs;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.link.LinkVerticle;
import io.distric.verticle.link.PeerStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how a coordinator opens its logs. A new cluster is created by one member only, after all
 * others have answered that they have no data. All others join it, including those that lost their
 * data: a member that votes without its data could make the cluster lose acknowledged messages. For
 * the same reason, a member with an old copy of its data joins again, if the others run without it.
 *
 * <p>The logs of a namespace other than {@code default} are only created while the list of
 * namespaces says that it is new. Its coordinators create them together, so that a majority is
 * enough.
 */
final class ClusterStart {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterStart.class);
  private static final long POLL_MILLIS = 50;
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long NAMESPACE_REPORT_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** How long a node waits for coordinators that neither answer nor refuse. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** The same time for old data, which this node must not open beside an older release. */
  private static final long UPGRADE_ANSWER_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final NodeConfig config;
  private final DataFolder folder;
  private final LinkVerticle link;
  private final ClusterMember member;
  private final OtherReplicas replicas;
  private final @Nullable RollCall host;

  /**
   * Decides nothing yet.
   *
   * @param host the roll call of the node; null for {@code default}
   */
  ClusterStart(
      NodeConfig config,
      DataFolder folder,
      LinkVerticle link,
      ClusterMember member,
      OtherReplicas replicas,
      @Nullable RollCall host) {
    this.config = config;
    this.folder = folder;
    this.link = link;
    this.member = member;
    this.replicas = replicas;
    this.host = host;
  }

  /**
   * Waits until the decision is possible, and stores it in the data folder.
   *
   * @throws IOException if the data folder cannot be written, or the other coordinators belong to
   *     another cluster than {@code node.clusterId}, have another number of partitions, or must
   *     stop for their upgrade
   */
  LocalMember.Start decide() throws IOException, InterruptedException {
    DataFolder.Identity identity = folder.identity();
    if (!config.cluster().enabled()) {
      refuseToStartEmpty();
      if (identity.membership() == DataFolder.Membership.CREATING) {
        // Without other coordinators, this node does not wait for a majority.
        folder.setCluster(identity.clusterId(), DataFolder.Membership.FOUNDER);
      }
      return LocalMember.Start.ALONE;
    }
    if (folder.hasLogs()) {
      int level = StoredLogs.level(folder.raft());
      boolean isOld = level > EngineFeature.LEVEL_MIN && level < EngineFeature.LEVEL_WORKING;
      awaitAnswers(isOld && host == null ? UPGRADE_ANSWER_NANOS : ANSWER_NANOS);
      refuseOlderCluster(level, link.peers());
      folder.lineage().store();
      folder.lineage().requireNoSuccessor();
      refuse(member.settings().refusalToRun(replicas.members()));
      if (!setOldCopyAside(identity)) {
        return identity.membership().start();
      }
    } else if (becomeFirstMember(identity)) {
      return LocalMember.Start.JOIN;
    }
    Placement placement = member.placement();
    return placement == null ? joinOrCreate(folder.identity()) : joinOrCreate(placement);
  }

  private void refuseToStartEmpty() throws IOException {
    Placement placement = member.placement();
    if (placement != null && !folder.hasLogs() && !placement.allowsCreation()) {
      throw new IOException(
          ("its data is missing in %s, and there is no other coordinator. Put the folder back, or"
                  + " delete the namespace")
              .formatted(folder.dir()));
    }
  }

  /**
   * Makes this node a voter in the logs of a new namespace, unless it may have voted in them with
   * data that it has lost. All coordinators store the same members, so that only one majority can
   * form. Returns false if a leader has to add this node.
   */
  private boolean becomeFirstMember(DataFolder.Identity own)
      throws IOException, InterruptedException {
    Placement placement = member.placement();
    if (placement == null || host == null || !placement.info().startsTogether()) {
      return false;
    }
    if (own.membership() != DataFolder.Membership.FOUNDER) {
      // The folder is not new. The last start may have ended before it opened the logs.
      return own.membership() == DataFolder.Membership.JOINED
          && FirstMembers.read(folder.raft(), "catalog").isPresent();
    }
    long reportedAt = System.nanoTime();
    while (placement.info().state() == NamespaceInfo.State.CREATING) {
      boolean allowed = placement.allowsCreation();
      if (allowed && host.mayHaveVotedIn(placement.info())) {
        folder.setCluster(own.clusterId(), DataFolder.Membership.JOINING);
        return false;
      }
      List<Member> first = host.members(placement.info());
      if (allowed && first.size() == placement.wanted().size()) {
        for (String log : Partitions.groups(config)) {
          FirstMembers.write(folder.raft(), log, first);
        }
        folder.setCluster(own.clusterId(), DataFolder.Membership.JOINED);
        return true;
      }
      if (allowed && System.nanoTime() - reportedAt > NAMESPACE_REPORT_NANOS) {
        reportedAt = System.nanoTime();
        LOG.warn(
            "Namespace '{}' is not created, because one of its coordinators {} is not a member of"
                + " the cluster. Add it again, or delete the namespace and create it on others",
            placement.info().name(),
            placement.wanted());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return false;
  }

  /** Joins the holders of a namespace, or creates one whose coordinators do not start together. */
  private LocalMember.Start joinOrCreate(Placement placement)
      throws IOException, InterruptedException {
    DataFolder.Identity identity = folder.identity();
    long reportedAt = System.nanoTime();
    while (true) {
      List<PeerStatus> peers = link.peers();
      if (peers.stream().anyMatch(peer -> !peer.cluster().isEmpty() || !peer.leads().isEmpty())) {
        folder.setCluster(identity.clusterId(), DataFolder.Membership.JOINING);
        awaitRemoval(identity.nodeId());
        return LocalMember.Start.JOIN;
      }
      List<String> answered = new ArrayList<>(List.of(identity.nodeId()));
      peers.forEach(peer -> answered.add(peer.node()));
      List<String> wanted = placement.wanted();
      if (placement.allowsCreation()
          && !placement.info().startsTogether()
          && wanted.getFirst().equals(identity.nodeId())
          && answered.containsAll(wanted)) {
        folder.setCluster(identity.clusterId(), DataFolder.Membership.CREATING);
        return LocalMember.Start.CREATE;
      }
      if (System.nanoTime() - reportedAt > NAMESPACE_REPORT_NANOS) {
        reportedAt = System.nanoTime();
        LOG.info(
            "This node has no data of namespace '{}', and waits for its coordinators {}",
            placement.info().name(),
            placement.info().holders());
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Gives the running coordinators time to report, because open logs can vote at once. */
  private void awaitAnswers(long nanos) throws InterruptedException {
    long deadline = System.nanoTime() + nanos;
    while (link.coordinators().awaited() > 0 && System.nanoTime() - deadline < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private void refuseOlderCluster(int level, List<PeerStatus> peers) throws IOException {
    if (host == null) {
      refuse(ClusterUpgrade.refusal(level, member.status().engineLevel(), peers));
    }
  }

  private static void refuse(Optional<String> reason) throws IOException {
    if (reason.isPresent()) {
      throw new IOException(reason.get());
    }
  }

  /**
   * Returns whether the data lacks entries that this node has confirmed, and was moved away. If the
   * others need this node for a majority, the data stays, and its logs heal.
   */
  private boolean setOldCopyAside(DataFolder.Identity own) throws IOException {
    Map<String, Long> confirmed = replicas.confirmed();
    LocalMember local =
        LocalMember.in(folder.dir(), own.clusterId(), own.nodeId(), own.membership().start(), null);
    SoleMember.LastEntry last = StoredLogs.behind(local, confirmed).orElse(null);
    if (last == null) {
      return false;
    }
    // A copy from before the cluster grew would lead alone.
    if (!confirmed.keySet().stream().allMatch(replicas::runWithoutThisNode)
        && LogCheck.members(local).size() > 1) {
      return false;
    }
    member.forgetLogs();
    // If the move is interrupted, the next start completes it.
    folder.setCluster(own.clusterId(), DataFolder.Membership.REMOVED);
    Path old = folder.setAside(config.node());
    replicas.noteOldCopy(old);
    LOG.warn(
        "Replicated log '{}' ends with entry {}, but this node has confirmed entry {} earlier: its"
            + " data folder is an old copy, or its disk has lost writes. The node joins again as a"
            + " new member. Its old data is in {}; delete this folder if you do not need it",
        last.log(),
        last.index(),
        confirmed.get(last.log()),
        old);
    return true;
  }

  private LocalMember.Start joinOrCreate(DataFolder.Identity identity)
      throws IOException, InterruptedException {
    // The first answer can come from a cluster that another one has replaced.
    awaitAnswers(ANSWER_NANOS);
    long reportedAt = System.nanoTime();
    while (true) {
      LinkVerticle.Coordinators others = link.coordinators();
      refuseOlderCluster(0, others.peers());
      for (PeerStatus peer : others.peers()) {
        if (!peer.cluster().isEmpty()) {
          refuse(
              member
                  .settings()
                  .refusalToJoin(
                      others.peers().stream()
                          .filter(it -> it.cluster().equals(peer.cluster()))
                          .toList()));
          folder.join(peer.cluster(), peer.node());
          LOG.info("This node joins cluster {}", peer.cluster());
          awaitRemoval(identity.nodeId());
          return LocalMember.Start.JOIN;
        }
      }
      if (others.unanswered().isEmpty()) {
        refuse(member.settings().refusalToCreate(others.peers()));
      }
      String first = first(identity.nodeId(), others.peers());
      List<String> otherFields = member.settings().otherFields(others.peers());
      if (others.unanswered().isEmpty()
          && otherFields.isEmpty()
          && first.equals(identity.nodeId())) {
        LOG.info("This node creates cluster {}", identity.clusterId());
        folder.setCluster(identity.clusterId(), DataFolder.Membership.CREATING);
        return LocalMember.Start.CREATE;
      }
      if (System.nanoTime() - reportedAt > REPORT_NANOS) {
        reportedAt = System.nanoTime();
        if (!otherFields.isEmpty()) {
          LOG.warn("No cluster is created while coordinate.partitionBy differs: {}", otherFields);
        } else if (others.unanswered().isEmpty()) {
          LOG.info("Waiting for node {} to create the cluster", first);
        } else {
          LOG.info(
              "The cluster is created when all coordinators have answered. Waiting for {}",
              others.unanswered());
        }
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /**
   * Waits until the cluster does not count this node as a member. If it did, then this node has
   * lost its data, and an open log would get a vote before it has all entries again.
   */
  private void awaitRemoval(String node) throws IOException, InterruptedException {
    for (String group : Partitions.groups(config)) {
      awaitRemoval(node, group);
    }
    // The leaders of the other logs are connected by now, so that they would report this log.
    if (replicas.members().stream()
        .anyMatch(peer -> peer.lastEntries().containsKey(FactsMachine.LOG))) {
      member.joinFacts();
      awaitRemoval(node, FactsMachine.LOG);
    }
  }

  private void awaitRemoval(String node, String group) throws IOException, InterruptedException {
    long reportedAt = System.nanoTime();
    while (link.peers().stream().noneMatch(peer -> peer.excludes(node, group))) {
      folder.lineage().store();
      folder.lineage().requireNoSuccessor();
      if (System.nanoTime() - reportedAt > REPORT_NANOS) {
        reportedAt = System.nanoTime();
        LOG.info(
            "Waiting for the leader of replicated log '{}'. If this node was a member before it"
                + " lost its data, the leader removes the old member first. If the log has no"
                + " leader, start the other coordinators",
            group);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  /** Returns the node that creates the cluster. All coordinators make the same choice. */
  private static String first(String node, List<PeerStatus> peers) {
    TreeSet<String> nodes = new TreeSet<>(List.of(node));
    peers.forEach(peer -> nodes.add(peer.node()));
    return nodes.getFirst();
  }
}
