package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.placement.WorkerLists;
import io.distric.protocol.MemberChange;
import io.distric.protocol.MemberChange.Action;
import io.distric.replica.ReplicaGroup;
import io.distric.verticle.data.Partitions;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.link.PeerStatus;
import io.distric.verticle.node.FailureText;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Changes the members of the cluster on request. Sends each change to the coordinator that can
 * carry it out, and repeats it until it has an effect. Thread-safe; the methods block.
 *
 * @param namespaces returns the namespaces other than {@code default}
 */
record ClusterCommands(
    ClusterView cluster, ClusterMember self, Supplier<Collection<NamespaceInfo>> namespaces)
    implements MemberCommands {

  private static final long TIMEOUT_SECONDS = 30;
  private static final long POLL_MILLIS = 100;
  private static final int RETRY_SECONDS = 5;

  /** Time in which workers connect to a coordinator that has just started or joined. */
  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(5);

  @Override
  public @Nullable Problem run(Action action, String node) throws InterruptedException {
    if (action != Action.ADD && groupsOf(node).isEmpty()) {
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
      case REMOVE -> remove(node);
      case LEAD -> lead(node);
      case DRAIN -> drain(node);
    };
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
    allow(node);
    // The leaders add the node themselves, see MemberChanges.
    return repeat(
        () -> groupsOf(node).size() == cluster.replicas().groups().size(),
        () -> {
          allow(node);
          return ("'%s' has not copied all data yet; check that the other coordinators can reach"
                  + " its replica.advertise and replica.port")
              .formatted(node);
        });
  }

  /** Tells all coordinators that a node may join. Any of them may lead a log, or begin to. */
  private void allow(String node) {
    for (String coordinator : cluster.connected()) {
      var _ = send(coordinator, new MemberChange(Action.ADD, "", node));
    }
  }

  private @Nullable Problem remove(String node) throws InterruptedException {
    List<String> connected = cluster.connected();
    List<String> held = namespaces(namespace -> namespace.holders().contains(node));
    if (!held.isEmpty() && connected.contains(node)) {
      return placeFirst("'%s' holds the namespaces %s".formatted(node, held), held);
    }
    for (String group : groupsOf(node)) {
      List<String> members = cluster.members(group);
      List<String> rest = members.stream().filter(member -> !member.equals(node)).toList();
      if (!cluster.reachesMajority(members) || !cluster.reachesMajority(rest)) {
        return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
            ("a majority of the members of the replicated log '%s' must be reachable before and"
                    + " after '%s' is removed. Its members are %s, and reachable are %s. Start or"
                    + " add others first")
                .formatted(group, node, members, connected));
      }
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

  private List<String> namespaces(Predicate<NamespaceInfo> condition) {
    return namespaces.get().stream().filter(condition).map(NamespaceInfo::name).toList();
  }

  private static Problem placeFirst(String why, List<String> names) {
    return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
        ("%s; first move each to other coordinators, for example with 'distric namespace place %s"
                + " --on NODE,NODE,NODE', and wait until its state is ready")
            .formatted(why, names.getFirst()));
  }

  /** A member other than the leader that can lead a log instead. */
  private String other(String group, String leader) {
    List<String> connected = cluster.connected();
    return cluster.members(group).stream()
        .filter(member -> !member.equals(leader) && connected.contains(member))
        .min(Comparator.comparingInt(it -> cluster.link().workers().leftBehind(leader, it).size()))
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

  private @Nullable Problem drain(String node) throws InterruptedException {
    if (cluster.members("catalog").size() == 1) {
      return ProblemCode.MEMBER_CHANGE_REFUSED.problem(
          "'%s' is the only member of the cluster; add others first".formatted(node));
    }
    List<String> only = namespaces(namespace -> namespace.coordinators().equals(List.of(node)));
    if (!only.isEmpty()) {
      return placeFirst(
          "'%s' is the only coordinator of the namespaces %s".formatted(node, only), only);
    }
    String failure = send(node, new MemberChange(Action.DRAIN, "", node));
    return failure.isEmpty()
        ? repeat(() -> othersLead(node) && ledBy(node).isEmpty(), () -> whyStillLeads(node))
        : incomplete(failure);
  }

  private String whyStillLeads(String node) {
    List<String> led = ledBy(node);
    return led.isEmpty() ? "" : "no other coordinator has taken over the namespaces " + led;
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
    return namespaces(it -> states.getOrDefault(it.id(), Hosting.State.KNOWN).leads() > 0);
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
