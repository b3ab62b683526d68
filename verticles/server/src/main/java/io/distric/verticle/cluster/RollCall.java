package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.catalog.keys.AccessService;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.replica.Member;
import io.vertx.core.eventbus.EventBus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which coordinators can be first members of a new namespace. A connection does not prove
 * this, because it outlasts a stopped or frozen coordinator by some seconds. Thread-safe.
 */
final class RollCall {

  /** Longer than the link needs to give up a silent coordinator. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_MILLIS = 10;

  private final ClusterView cluster;
  private final ClusterMember self;
  private final AccessService access;

  /**
   * Ids of the namespaces in which this node may have voted before it lost its data; null until it
   * has had a current list.
   */
  private final AtomicReference<@Nullable Set<String>> older = new AtomicReference<>();

  /**
   * The result of a roll call, which includes this node.
   *
   * @param running the coordinators that have answered, or have stayed connected
   * @param able those that have answered. The others are starting, or run an older release.
   */
  record Answers(Set<String> running, Set<String> able) {}

  /**
   * Begins to answer the roll calls of other coordinators.
   *
   * @param cluster the members of {@code default}
   * @param access has the list of namespaces
   */
  RollCall(ClusterView cluster, ClusterMember self, AccessService access, EventBus bus) {
    this.cluster = cluster;
    this.self = self;
    this.access = access;
    bus.localConsumer(
        Addresses.question(Question.ROLL_CALL),
        question -> {
          if (prepare()) {
            question.reply(new byte[0]);
          }
        });
  }

  /** Returns whether this node can be a first member of the namespaces that are created next. */
  boolean prepare() {
    if (older.get() == null && access.isCurrent()) {
      Set<String> listed = Set.copyOf(access.state().namespaceList().copied().keySet());
      older.compareAndSet(null, self.hadLogs() ? Set.of() : listed);
    }
    return older.get() != null;
  }

  /** Asks the connected coordinators, and waits until each has answered or is disconnected. */
  Answers call() throws InterruptedException {
    Map<String, CompletableFuture<byte[]>> asked = new HashMap<>();
    for (String node : cluster.others()) {
      asked.put(node, cluster.link().ask(node, new Question(Question.ROLL_CALL)));
    }
    long deadline = System.nanoTime() + ANSWER_NANOS;
    while (!asked.values().stream().allMatch(RollCall::isAnswered)
        && System.nanoTime() - deadline < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      asked.keySet().retainAll(cluster.others());
    }
    Set<String> running = new HashSet<>(asked.keySet());
    running.add(cluster.node());
    // The link keeps a question until it is complete.
    asked.values().forEach(answer -> answer.cancel(false));
    asked.values().removeIf(answer -> !isAnswered(answer));
    Set<String> able = new HashSet<>(asked.keySet());
    if (prepare()) {
      able.add(cluster.node());
    }
    return new Answers(running, able);
  }

  private static boolean isAnswered(Future<?> answer) {
    return answer.state() == Future.State.SUCCESS;
  }

  /** Whether a namespace can be older than the data folder of this node. Needs a current list. */
  boolean mayHaveVotedIn(NamespaceInfo namespace) {
    Set<String> ids = prepare() ? older.get() : null;
    return ids == null || ids.contains(namespace.id());
  }

  /** Returns those coordinators of a namespace that are members of the cluster. */
  List<Member> members(NamespaceInfo namespace) {
    return cluster.replicas().group("catalog").members().stream()
        .filter(member -> namespace.coordinators().contains(member.nodeId()))
        .toList();
  }
}
