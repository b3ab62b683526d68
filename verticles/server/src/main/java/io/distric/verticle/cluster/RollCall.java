package io.distric.verticle.cluster;

import io.distric.access.NamespaceInfo;
import io.distric.catalog.keys.AccessService;
import io.distric.job.NextRound;
import io.distric.protocol.Addresses;
import io.distric.protocol.Question;
import io.distric.replica.Member;
import io.distric.verticle.data.DataFolder;
import io.vertx.core.eventbus.EventBus;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which coordinators can be first members of a new namespace. A connection does not prove
 * this, because it outlasts a stopped or frozen coordinator by some seconds. Thread-safe.
 */
final class RollCall {

  /** Longer than the link needs to give up a silent coordinator. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final long POLL_MILLIS = 10;
  private static final Duration REPEAT = Duration.ofMillis(200);

  private final ClusterView cluster;
  private final DataFolder folder;

  /** Whether this node may have lost an earlier data folder while namespaces were created. */
  private final boolean isNew;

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
   * @param able those that have answered. The others are starting.
   */
  record Answers(Set<String> running, Set<String> able) {}

  /**
   * Begins to answer the roll calls of other coordinators.
   *
   * @param cluster the members of {@code default}
   * @param access has the list of namespaces
   */
  RollCall(ClusterView cluster, DataFolder folder, AccessService access, EventBus bus) {
    this.cluster = cluster;
    this.folder = folder;
    this.isNew = folder.isMarkedNew();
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
      older.compareAndSet(null, isNew ? listed : Set.of());
    }
    return older.get() != null;
  }

  /** Removes the mark of a new data folder when no older namespace is being created. */
  NextRound removeMark() throws IOException {
    boolean needed =
        !prepare()
            || access.state().namespaces().values().stream()
                .anyMatch(it -> it.state() == NamespaceInfo.State.CREATING && mayHaveVotedIn(it));
    if (needed) {
      return NextRound.after(REPEAT);
    }
    folder.markNew(false);
    return NextRound.NEVER;
  }

  /**
   * Asks the connected coordinators, and waits until each has answered or is disconnected. It
   * repeats the question, because a coordinator does not answer while it starts.
   */
  Answers call() throws InterruptedException {
    Set<String> able = ConcurrentHashMap.newKeySet();
    List<CompletableFuture<byte[]>> asked = new ArrayList<>();
    long askAt = System.nanoTime();
    long deadline = askAt + ANSWER_NANOS;
    try {
      while (true) {
        if (prepare()) {
          able.add(cluster.node());
        }
        Set<String> running = Set.copyOf(cluster.connected());
        if (able.containsAll(running) || System.nanoTime() - deadline >= 0) {
          return new Answers(
              running, running.stream().filter(able::contains).collect(Collectors.toSet()));
        }
        if (System.nanoTime() - askAt >= 0) {
          askAt = System.nanoTime() + REPEAT.toNanos();
          for (String node : cluster.others()) {
            if (!able.contains(node)) {
              asked.add(cluster.link().ask(node, new Question(Question.ROLL_CALL)));
              var _ = asked.getLast().thenRun(() -> able.add(node));
            }
          }
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    } finally {
      // The link keeps a question until it is complete.
      asked.forEach(answer -> answer.cancel(false));
    }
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
