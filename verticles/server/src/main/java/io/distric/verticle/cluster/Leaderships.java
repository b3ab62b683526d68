package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.placement.WorkerLists;
import io.distric.replica.supervision.SupervisedGroup;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.Startup;
import io.distric.verticle.reach.FailedTransfer;
import io.distric.verticle.reach.InheritedLogs;
import io.distric.verticle.reach.LeaderChoice;
import io.distric.verticle.reach.Links;
import io.distric.verticle.reach.ZoneReturns;
import io.distric.verticle.reach.Zones;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leaderships of replicated logs to other members: all of them while this node should not
 * lead or members are cut off from it, those of partitions while another member has more workers,
 * all of them to members in better {@link Zones}, and one at a time until they are distributed
 * evenly among equal zones, see {@link LeaderShares}. A member that warms up gets none while a warm
 * one can have it. Confined to one thread.
 */
final class Leaderships {

  private static final Logger LOG = LoggerFactory.getLogger(Leaderships.class);

  private static final Duration ISOLATION_PAUSE = Duration.ofMinutes(1);

  private final ClusterView cluster;
  private final ClusterMember self;
  private final long leaseNanos;
  private final InheritedLogs inherited;
  private final ZoneReturns returns;

  /** The last transfer. Its result is empty if it has succeeded. */
  private CompletableFuture<Optional<FailedTransfer>> transfer =
      CompletableFuture.completedFuture(Optional.empty());

  private List<String> leaders = List.of();
  private long steadySince;

  /** When {@link #leaveIsolation} last transferred each log. */
  private final Map<String, Long> leftAt = new HashMap<>();

  private LeaderChoice choice;
  private Zones zones = Zones.NONE;

  /**
   * The coordinators of a new namespace in their order, until its logs have their first leaders.
   */
  private List<String> firstLeaders = List.of();

  Leaderships(ClusterView cluster, ClusterMember self) {
    this.cluster = cluster;
    this.self = self;
    this.leaseNanos = self.lease().toNanos();
    this.inherited = new InheritedLogs(cluster.node());
    this.returns = new ZoneReturns(self.balanceDelay());
    this.choice = new LeaderChoice(cluster.node(), Links.NONE, Links.NONE);
    Placement placement = self.placement();
    if (placement != null && placement.info().state() == NamespaceInfo.State.CREATING) {
      firstLeaders = placement.wanted();
    }
  }

  /** Starts a transfer if one is needed. Call it several times a second. */
  void check() {
    List<String> present =
        cluster.replicas().groups().stream().map(group -> group.status().leader()).toList();
    if (!present.equals(leaders) || !allMembersRun()) {
      leaders = present;
      steadySince = System.nanoTime();
    }
    if (self.startup() != Startup.DONE) {
      List<PeerStatus> able = ablePeers();
      for (SupervisedGroup group : cluster.replicas().groups()) {
        inherited.observe(group.name(), group.status().leader(), able);
      }
    }
    observeZones();
    boolean steady = System.nanoTime() - steadySince > self.balanceDelay().toNanos();
    if (steady && !leaders.contains(cluster.node()) && !leaders.contains("")) {
      firstLeaders = List.of();
    }
    if (!leaders.contains(cluster.node()) || !transfer.isDone() || isAlone()) {
      return;
    }
    choice = cluster.leaderChoice(cluster.node(), self);
    if (isPaused()) {
      return;
    }
    WorkerLists workers = cluster.link().workers();
    Predicate<String> hasWorkers = other -> workers.leftBehind(cluster.node(), other).isEmpty();
    if (self.avoidsLeading()) {
      List<String> successors = choice.successors(warmFirst(shares(_ -> true)).toList());
      if (!transferOne(catalogLast(), successors, hasWorkers)) {
        transferOne(catalogLast(), successors, other -> true);
      }
    } else if (cluster.others().isEmpty()) {
      leaveIsolation();
    } else if (!followLinks(hasWorkers)
        && !followWorkers(workers)
        && !followWarmth(hasWorkers)
        && !followZones(hasWorkers)
        && steady) {
      balance(hasWorkers);
    }
  }

  private boolean isPaused() {
    Optional<FailedTransfer> failed = transfer.resultNow();
    return failed.isPresent() && failed.get().delaysNext(choice.broken(), System.nanoTime());
  }

  /**
   * While only some members are warm, logs move only from the others to them. An even distribution
   * would also take logs from the warm ones.
   */
  private void balance(Predicate<String> hasWorkers) {
    // The catalog is the first log, and no message waits for its transfer.
    List<SupervisedGroup> logs = cluster.replicas().groups();
    if (membersAreEquallyWarm()) {
      if (!followOrder(hasWorkers)) {
        transferOne(logs, receivers(shares()), hasWorkers);
      }
      steadySince = System.nanoTime();
    } else if (self.startup() != Startup.DONE
        && transferOne(logs, receivers(warmShares()), hasWorkers)) {
      steadySince = System.nanoTime();
    }
  }

  private List<String> receivers(LeaderShares shares) {
    return shares.among(zones::isEqual).receivers();
  }

  private void observeZones() {
    zones = cluster.zones(self);
    List<String> led =
        cluster.replicas().groups().stream()
            .filter(group -> group.status().leads())
            .map(SupervisedGroup::name)
            .toList();
    List<String> better =
        ablePeers().stream().map(PeerStatus::node).filter(zones::isBetter).toList();
    returns.observe(led, better, System.nanoTime());
  }

  /**
   * Transfers a log to a better zone. Unlike {@link #balance}, it does not wait for missing
   * members, because their site can be down for days.
   *
   * @return whether a transfer has begun
   */
  private boolean followZones(Predicate<String> hasWorkers) {
    if (cluster.others().stream().noneMatch(zones::isBetter)) {
      return false;
    }
    LeaderShares able = self.startup() == Startup.DONE ? warmShares() : shares();
    List<String> successors =
        able.successors().stream().filter(this::isInAllLogs).sorted(zones.bestFirst()).toList();
    long now = System.nanoTime();
    for (SupervisedGroup group : catalogLast()) {
      List<String> due =
          successors.stream().filter(other -> returns.isDue(group.name(), other, now)).toList();
      if (transferOne(List.of(group), due, hasWorkers)) {
        returns.transferBegins(group.name());
        return true;
      }
    }
    return false;
  }

  private List<SupervisedGroup> catalogLast() {
    return cluster.replicas().groups().reversed();
  }

  /**
   * Transfers a log if fewer members are cut off from another leader. Workers are only left behind
   * if no other member can work with this node.
   *
   * @return whether a transfer has begun
   */
  private boolean followLinks(Predicate<String> hasWorkers) {
    List<String> cutOff = choice.cutOff();
    if (cutOff.isEmpty()) {
      return false;
    }
    List<String> better =
        warmFirst(shares()).filter(choice::isBetter).sorted(choice.bestFirst()).toList();
    boolean begun =
        transferOne(catalogLast(), better, hasWorkers)
            || (cutOff.containsAll(cluster.others())
                && transferOne(catalogLast(), better, other -> true));
    if (begun) {
      LOG.warn(
          "Another coordinator takes over, because the links to {} are broken; see 'distric"
              + " doctor'",
          cutOff);
    }
    return begun;
  }

  /**
   * Transfers a log although no member can say that it would be a better leader: all gRPC
   * connections of this node are dead, and only the logs work. Each log is transferred at most once
   * a minute, because the others may be in the same state.
   */
  private void leaveIsolation() {
    List<String> running = choice.unreached();
    long now = System.nanoTime();
    leftAt.values().removeIf(at -> now - at > ISOLATION_PAUSE.toNanos());
    for (SupervisedGroup group : catalogLast()) {
      if (!leftAt.containsKey(group.name()) && transfer(group, running)) {
        leftAt.put(group.name(), now);
        return;
      }
    }
  }

  /**
   * Gives the logs of a new namespace to its coordinators in their order, once. The order spreads
   * the leaders of all namespaces evenly, which the first elections do not.
   *
   * @return whether a transfer has begun
   */
  private boolean followOrder(Predicate<String> forPartitions) {
    List<SupervisedGroup> groups = cluster.replicas().groups();
    List<String> order = firstLeaders.stream().filter(zones::isEqual).toList();
    for (int i = 0; i < groups.size() && !order.isEmpty(); i++) {
      String next = order.get(i % order.size());
      if (shares().successors().contains(next)
          && (!isPartition(groups.get(i)) || forPartitions.test(next))
          && transfer(groups.get(i), List.of(next))) {
        return true;
      }
    }
    firstLeaders = List.of();
    return false;
  }

  /** Transfers a partition if a worker has been connected only to other members for a lease. */
  private boolean followWorkers(WorkerLists workers) {
    long since = System.nanoTime() - leaseNanos;
    List<String> missing = workers.missing(cluster.node(), since);
    if (missing.isEmpty()) {
      return false;
    }
    List<String> better =
        warmFirst(shares()).filter(other -> workers.hasMore(other, cluster.node(), since)).toList();
    for (SupervisedGroup group : cluster.replicas().groups()) {
      if (isPartition(group) && transfer(group, better)) {
        LOG.warn(
            "Workers {} are not connected to this node, so that another coordinator takes over its"
                + " partitions. Check that they can reach its address in cluster.coordinators",
            missing);
        return true;
      }
    }
    return false;
  }

  /**
   * Transfers a log that this node has got in its warm-up, because its leader has failed or drains.
   * An election after a time-out can choose any member, and only a member with a complete log can
   * win one. While all members can lead, {@link #balance} applies instead.
   *
   * @return whether a transfer has begun
   */
  private boolean followWarmth(Predicate<String> hasWorkers) {
    if (self.startup() == Startup.DONE || shares().others().size() == members().size() - 1) {
      return false;
    }
    List<PeerStatus> able = ablePeers();
    List<String> warm = warmFirst(warmShares()).filter(this::isInAllLogs).toList();
    for (SupervisedGroup group : catalogLast()) {
      if (inherited.mayPassOn(group.name(), able)
          && transferOne(List.of(group), warm, hasWorkers)) {
        inherited.passOn(group.name());
        return true;
      }
    }
    return false;
  }

  /** A member that is being removed leaves one log after the other. */
  private boolean isInAllLogs(String member) {
    return cluster.replicas().groups().stream()
        .allMatch(group -> cluster.members(group.name()).contains(member));
  }

  private List<PeerStatus> ablePeers() {
    return cluster.link().peers().stream()
        .filter(peer -> canLead(peer) && peer.startup() != Startup.LOADING)
        .toList();
  }

  private boolean isAlone() {
    return cluster.others().isEmpty() && members().size() == 1;
  }

  private boolean membersAreEquallyWarm() {
    Set<String> members = members();
    Startup own = self.startup();
    return cluster.link().peers().stream()
        .allMatch(peer -> peer.startup() == own || !members.contains(peer.node()));
  }

  private Set<String> members() {
    Set<String> members = new HashSet<>();
    for (SupervisedGroup group : cluster.replicas().groups()) {
      members.addAll(cluster.members(group.name()));
    }
    return members;
  }

  private boolean allMembersRun() {
    Set<String> members = members();
    return cluster.connected().containsAll(members)
        && cluster.link().peers().stream()
            .noneMatch(peer -> peer.startup() == Startup.LOADING && members.contains(peer.node()));
  }

  /** The successors of this node. Those that have just started come last. */
  private Stream<String> warmFirst(LeaderShares shares) {
    return shares.successors().stream().sorted(cluster.warmFirst(self));
  }

  /** The shares of the members that have caught up since their start, and have working links. */
  private LeaderShares shares() {
    return shares(peer -> peer.startup() != Startup.LOADING && choice.isAsGood(peer.node()));
  }

  private LeaderShares warmShares() {
    return shares(peer -> peer.startup() == Startup.DONE && choice.isAsGood(peer.node()));
  }

  private LeaderShares shares(Predicate<PeerStatus> wanted) {
    Set<String> members = members();
    List<String> others =
        cluster.link().peers().stream()
            .filter(peer -> members.contains(peer.node()) && canLead(peer) && wanted.test(peer))
            .map(PeerStatus::node)
            .toList();
    return new LeaderShares(cluster.node(), others, leaders, self.order());
  }

  /** A member that starts has no address until its logs are open. */
  static boolean canLead(PeerStatus peer) {
    return !peer.draining() && !peer.raftAddress().isEmpty() && peer.joining().isEmpty();
  }

  /**
   * Transfers the first of the logs that this node leads to the first candidate that can lead it.
   *
   * @param forPartitions selects the candidates that can lead a partition
   * @return whether a transfer has begun
   */
  private boolean transferOne(
      List<SupervisedGroup> logs, List<String> candidates, Predicate<String> forPartitions) {
    List<String> withWorkers = candidates.stream().filter(forPartitions).toList();
    for (SupervisedGroup group : logs) {
      if (transfer(group, isPartition(group) ? withWorkers : candidates)) {
        return true;
      }
    }
    return false;
  }

  static boolean isPartition(SupervisedGroup group) {
    return Partitions.isGroup(group.name());
  }

  private boolean transfer(SupervisedGroup group, List<String> candidates) {
    List<String> able = group.upToDate();
    String next = candidates.stream().filter(able::contains).findFirst().orElse("");
    if (!group.status().leads() || next.isEmpty()) {
      return false;
    }
    LOG.info("Transferring the leadership of log '{}' to node {}", self.describe(group), next);
    Links known = choice.broken();
    transfer =
        group
            .transferLeadership(next)
            .thenApply(_ -> Optional.<FailedTransfer>empty())
            .exceptionally(failure -> Optional.of(failed(failure, group.name(), known)));
    return true;
  }

  private static FailedTransfer failed(Throwable failure, String group, Links known) {
    LOG.warn(
        "This node still leads replicated log '{}', because the transfer of the leadership failed:"
            + " {}. The next transfer can begin in {} s, or at once if a link has just broken",
        group,
        failure.toString(),
        FailedTransfer.PAUSE.toSeconds());
    return new FailedTransfer(System.nanoTime(), known);
  }
}
