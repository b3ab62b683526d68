package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.api.ClusterStatus;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.placement.WorkerLists;
import io.distric.protocol.MemberChange;
import io.distric.protocol.MemberChange.Action;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.link.names.Claim;
import io.distric.verticle.majority.Departure;
import io.distric.verticle.majority.Majorities;
import io.distric.verticle.majority.Survival;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.reach.Links;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the members of the cluster on request. Sends each change to the coordinator that can
 * carry it out, and repeats it until it has an effect. Thread-safe; the methods block.
 *
 * @param namespaces returns the namespaces other than {@code default}
 */
record ClusterCommands(
    ClusterView cluster, ClusterMember self, Supplier<Collection<NamespaceInfo>> namespaces)
    implements MemberCommands {

  private static final Logger LOG = LoggerFactory.getLogger(ClusterCommands.class);
  private static final long TIMEOUT_SECONDS = 30;

  /** Time for which a request waits for the votes of members that start. */
  private static final Duration VOTES_TIMEOUT = Duration.ofSeconds(15);

  /** Time in which the coordinators report a change of their votes. */
  static final Duration REPORT_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration CLAIMS_TIMEOUT = Duration.ofSeconds(4);
  private static final long POLL_MILLIS = 100;
  private static final int RETRY_SECONDS = 5;

  /** Time in which workers connect to a coordinator that has just started or joined. */
  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(5);

  @Override
  public @Nullable Problem run(Action action, String node, Set<String> confirmed)
      throws InterruptedException {
    if (action != Action.ADD && groupsOf(node).isEmpty()) {
      // Accepting the loss of a member has removed it already.
      if (action == Action.REMOVE && self.lineage().lostMembers().list().contains(node)) {
        return null;
      }
      return ProblemCode.COORDINATOR_NOT_FOUND.problem(
          "'%s' is not a member of the cluster; see 'distric cluster status'".formatted(node));
    }
    if (action != Action.REMOVE && !cluster.connected().contains(node)) {
      return ProblemCode.COORDINATOR_NOT_FOUND.problem(
          "there is no connection to a coordinator '%s'; start it with the addresses of this cluster"
                  .formatted(node)
              + " in cluster.coordinators, and with the same coordinate.partitions. If it has"
              + " stopped, its log gives the reason");
    }
    return switch (action) {
      case ADD -> add(node);
      case REMOVE -> remove(node, confirmed);
      case LEAD -> lead(node);
      case DRAIN -> drain(node, confirmed);
    };
  }

  @Override
  public boolean restoreMajority(String node, String client) throws InterruptedException {
    BooleanSupplier hasLeader = () -> !leader("catalog").isEmpty();
    if (hasLeader.getAsBoolean() || groupsOf(node).isEmpty() || statedAddresses(node).size() != 1) {
      return hasLeader.getAsBoolean();
    }
    LOG.warn(
        "Client '{}' approves the address {} of coordinator {}. The catalog has no leader, so the"
            + " audit log gets its record later",
        client,
        statedAddresses(node),
        node);
    return await(
        () -> {
          allow(node);
          return hasLeader.getAsBoolean();
        },
        VOTES_TIMEOUT);
  }

  private @Nullable Problem add(String node) throws InterruptedException {
    for (PeerStatus peer : cluster.link().peers()) {
      if (peer.node().equals(node) && self.settings().hasOtherPartitions(peer)) {
        return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
            ("coordinate.partitions is %d on '%s', but %d in the cluster. Set the number of the"
                    + " cluster there, and start the node with an empty data folder")
                .formatted(SharedSettings.partitions(peer), node, self.partitions()));
      }
    }
    // The streams of a coordinator that has lost its power stay for some seconds.
    if (!await(() -> statedAddresses(node).size() < 2, CLAIMS_TIMEOUT)) {
      return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
          ("several coordinators state the id '%s', with their logs at %s. Stop all but one, and"
                  + " repeat the command")
              .formatted(node, statedAddresses(node)));
    }
    allow(node);
    // The leaders add the node themselves, see MemberChanges.
    return repeat(
        () ->
            groupsOf(node).size() == cluster.replicas().groups().size()
                && majorities().own().votes(node)
                && misdirected(node).isEmpty(),
        () -> {
          allow(node);
          List<String> callers = misdirected(node);
          if (!callers.isEmpty()) {
            return "the coordinators %s still call '%s' at its old address; see 'distric doctor'"
                .formatted(callers, node);
          }
          return ("'%s' has not copied all data and cannot vote yet; check that the other"
                  + " coordinators can reach its replica.advertise and replica.port")
              .formatted(node);
        });
  }

  private List<String> statedAddresses(String node) {
    return cluster.link().coordinators().claims().stream()
        .filter(claim -> claim.node().equals(node))
        .map(Claim::raftAddress)
        .distinct()
        .sorted()
        .toList();
  }

  /** The coordinators that get no answer from a node, because they call a former address. */
  private List<String> misdirected(String node) {
    List<PeerStatus> all =
        Stream.concat(Stream.of(self.status()), cluster.link().peers().stream()).toList();
    String stated =
        all.stream()
            .filter(it -> it.node().equals(node))
            .map(PeerStatus::raftAddress)
            .findAny()
            .orElse("");
    return all.stream()
        .flatMap(status -> status.contacts().silent().stream())
        .filter(link -> link.to().equals(node) && Links.missesAddress(link, stated))
        .map(ClusterStatus.Link::from)
        .toList();
  }

  /**
   * Tells all coordinators that a node may join or move. Any of them may lead a log, or begin to.
   */
  private void allow(String node) {
    for (String coordinator : cluster.connected()) {
      var _ = send(coordinator, new MemberChange(Action.ADD, "", node));
    }
  }

  private @Nullable Problem remove(String node, Set<String> confirmed) throws InterruptedException {
    Problem refusal = departure(node, confirmed).refusalToRemove();
    if (refusal != null) {
      return refusal;
    }
    if (!await(() -> majorities().own().survivesRemovalOf(node), REPORT_TIMEOUT)) {
      Survival survival = majorities().own();
      return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
          ("a majority of the members of each replicated log must be reachable before and after"
               + " '%s' is removed. The members are %s, of which %s do not answer or cannot vote%s."
               + " Start or add others first, or repair the links")
              .formatted(node, survival.members(), survival.notVoting(), survival.describeLinks()));
    }
    for (String group : groupsOf(node)) {
      Problem problem =
          repeat(
              () -> !cluster.members(group).contains(node),
              () -> {
                String leader = leader(group);
                return leader.equals(node)
                    ? send(leader, new MemberChange(Action.LEAD, group, other(group, node)))
                    : send(leader, new MemberChange(Action.REMOVE, group, node));
              });
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }

  private Majorities majorities() {
    return cluster.majorities(self);
  }

  private Departure departure(String node, Set<String> confirmed) {
    List<NamespaceInfo> held =
        namespaces.get().stream().filter(it -> it.holders().contains(node)).toList();
    return new Departure(node, majorities(), held, confirmed);
  }

  /** A member other than the leader that can lead a log instead. */
  private String other(String group, String leader) {
    List<String> connected = cluster.connected();
    List<String> unable =
        Stream.concat(Stream.of(self.status()), cluster.link().peers().stream())
            .filter(peer -> !Leaderships.canLead(peer))
            .map(PeerStatus::node)
            .toList();
    return cluster.members(group).stream()
        .filter(member -> !member.equals(leader) && connected.contains(member))
        .min(
            cluster
                .leaderChoice(leader, self)
                .bestFirst()
                .thenComparing(unable::contains)
                .thenComparingInt(it -> cluster.link().workers().leftBehind(leader, it).size())
                .thenComparing(cluster.warmFirst(self)))
        .orElse("");
  }

  /** The workers that get tasks from a leader, and are not connected to a node. */
  private List<String> leftBehind(String node) {
    WorkerLists workers = cluster.link().workers();
    return groupsOf(node).stream()
        .filter(Partitions::isGroup)
        .flatMap(group -> workers.leftBehind(leader(group), node).stream())
        .distinct()
        .toList();
  }

  private @Nullable Problem lead(String node) throws InterruptedException {
    long deadline = System.nanoTime() + CONNECT_NANOS;
    for (List<String> left = leftBehind(node); !left.isEmpty(); left = leftBehind(node)) {
      if (System.nanoTime() - deadline > 0) {
        return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
            ("'%s' cannot lead, because the workers %s are not connected to it and would get no"
                    + " tasks. Check that they can reach it, or add its address to their"
                    + " coordinators")
                .formatted(node, left));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    for (String group : groupsOf(node)) {
      Problem problem =
          repeat(
              () -> leader(group).equals(node),
              () -> send(leader(group), new MemberChange(Action.LEAD, group, node)));
      if (problem != null) {
        return problem;
      }
    }
    return null;
  }

  private @Nullable Problem drain(String node, Set<String> confirmed) throws InterruptedException {
    Problem refusal = departure(node, confirmed).refusalToDrain();
    if (refusal != null) {
      return refusal;
    }
    Supplier<String> danger = () -> departure(node, confirmed).whyNotYet();
    String reason = await(() -> danger.get().isEmpty(), VOTES_TIMEOUT) ? "" : danger.get();
    if (!reason.isEmpty()) {
      return ProblemCode.NOT_READY.retry(
          "'%s' was not drained: %s".formatted(node, reason), RETRY_SECONDS);
    }
    String failure = send(node, new MemberChange(Action.DRAIN, "", node));
    if (!failure.isEmpty()) {
      return incomplete(failure);
    }
    // Another coordinator can have been drained at the same time.
    return repeat(
        () -> othersLead(node) && ledBy(node).isEmpty() && danger.get().isEmpty(),
        () ->
            ledBy(node).isEmpty()
                ? danger.get()
                : "no other coordinator has taken over the namespaces " + ledBy(node));
  }

  /** The namespaces with a log that a node leads, or that has no leader. */
  private List<String> ledBy(String node) {
    Map<String, Hosting.State> states =
        cluster.link().peers().stream()
            .filter(peer -> peer.node().equals(node))
            .map(PeerStatus::hosting)
            .findFirst()
            .orElse(node.equals(cluster.node()) ? self.hosting() : Hosting.NONE)
            .namespaces();
    return namespaces.get().stream()
        .filter(it -> states.getOrDefault(it.id(), Hosting.State.KNOWN).leads() > 0)
        .map(NamespaceInfo::name)
        .toList();
  }

  /** Whether other members lead all logs of a node. During a transfer, a log has no leader. */
  private boolean othersLead(String node) {
    return groupsOf(node).stream()
        .map(this::leader)
        .noneMatch(leader -> leader.isEmpty() || leader.equals(node));
  }

  /**
   * Repeats an attempt until a condition holds.
   *
   * @param attempt returns why it failed; empty: it succeeded
   */
  private static @Nullable Problem repeat(BooleanSupplier done, Supplier<String> attempt)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    String failure = "";
    while (!done.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return incomplete(failure.isEmpty() ? "it takes longer than usual" : failure);
      }
      failure = attempt.get();
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return null;
  }

  /** Returns whether a condition holds within a time. */
  static boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return true;
  }

  private static Problem incomplete(String why) {
    return ProblemCode.NOT_READY.retry(
        "the change is not complete: " + why + "; repeat the request", RETRY_SECONDS);
  }

  /** Sends a change to a coordinator. Returns why it failed; empty if it succeeded. */
  private String send(String coordinator, MemberChange change) {
    if (coordinator.isEmpty()) {
      return "the replicated log '%s' has no leader".formatted(change.group());
    }
    CompletableFuture<Void> sent =
        coordinator.equals(cluster.node())
            ? self.change(change)
            : cluster.link().send(coordinator, change);
    try {
      sent.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      return "";
    } catch (ExecutionException failed) {
      return FailureText.of(Objects.requireNonNullElse(failed.getCause(), failed));
    } catch (TimeoutException late) {
      return "coordinator '%s' has not answered".formatted(coordinator);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }

  /** The replicated logs of which a node is a member. */
  private List<String> groupsOf(String node) {
    return cluster.replicas().groups().stream()
        .map(ReplicaGroup::name)
        .filter(group -> cluster.members(group).contains(node))
        .toList();
  }

  private String leader(String group) {
    return cluster.replicas().group(group).status().leader();
  }
}
