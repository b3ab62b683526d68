package io.distric.verticle.namespace;

import io.distric.access.NamespaceInfo;
import io.distric.access.TokenChange;
import io.distric.catalog.log.Author;
import io.distric.config.NamespaceSettings;
import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.telemetry.Health;
import io.distric.telemetry.LogNamespace;
import io.distric.verticle.cluster.Placement;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.StoredData;
import io.distric.verticle.link.Hosting;
import io.distric.verticle.node.FailureText;
import io.distric.verticle.running.RunningNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to run a namespace on this node. A thread of its own opens the namespace, reports the
 * end of its creation or move, and closes it. Thread-safe.
 */
final class HeldNamespace {

  private static final Logger LOG = LoggerFactory.getLogger(HeldNamespace.class);
  private static final long POLL_MILLIS = 200;

  /** A namespace that is at rest looks for a new watched folder after this time. */
  private static final long IDLE_MILLIS = 2000;

  /**
   * Time in which the other coordinators learn that they should not pass requests on to this one.
   */
  private static final long NEWS_MILLIS = 800;

  /** A node that has left its clients returns to them if the move has stalled for this time. */
  private static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** A longer start is reported. */
  private static final long OPEN_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final long STABLE_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final NamespaceHost host;
  private final Placement placement;
  private final String name;
  private final Health health = new Health();
  private final Thread thread;

  /** Wakes the thread while the namespace is created, moved or drained. */
  private final Semaphore changing = new Semaphore(0);

  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private final long startedAt = System.nanoTime();

  /** Keeps an interrupt from reaching the thread while it closes the namespace. */
  private final ReentrantLock interrupting = new ReentrantLock();

  /** Set, with the lock, when the thread closes parts and then only polls. */
  private boolean uninterruptible;

  private volatile @Nullable DataFolder folder;
  private volatile @Nullable Namespace open;
  private volatile boolean closing;
  private volatile boolean withdrawn;
  private volatile boolean handsOver;
  private volatile String fault = "";

  /** Creates an attempt that has to be started. */
  HeldNamespace(NamespaceHost host, NamespaceInfo info) {
    this.host = host;
    this.name = info.name();
    this.placement = new Placement(info, host::list, host.access()::isCurrent);
    this.thread = Thread.ofPlatform().name("namespace-" + name).daemon().unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  /** Follows the list, and ends the attempt if the logs cannot continue. Call it regularly. */
  void check() {
    Namespace running = open;
    Optional<String> gaveUp =
        running == null ? Optional.empty() : running.parts().replicas.gaveUp();
    if (gaveUp.isPresent()) {
      fault = gaveUp.get();
    }
    // A start notices a removal itself, and an interrupt would disturb its closing.
    if (gaveUp.isPresent() || (isRemoved() ? running != null : hasLeftLogs())) {
      stop(false);
    }
    boolean atRest =
        placement.standing() == Placement.Standing.MEMBER
            && placement.info().state() == NamespaceInfo.State.READY
            && !host.home().cluster.isDraining();
    if (!atRest && changing.availablePermits() == 0) {
      changing.release();
    }
  }

  private boolean hasLeftLogs() {
    return switch (placement.standing()) {
      case MEMBER, LEAVING -> false;
      case RELEASED, EXCLUDED -> true;
    };
  }

  private boolean isRemoved() {
    DataFolder data = folder;
    return data != null && data.identity().membership() == DataFolder.Membership.REMOVED;
  }

  /**
   * Begins to close the namespace, unless this has begun.
   *
   * @param handOver whether other coordinators should take over its leaderships first
   */
  void stop(boolean handOver) {
    interrupting.lock();
    try {
      if (!closing) {
        handsOver = handOver;
        closing = true;
        if (!uninterruptible) {
          thread.interrupt();
        }
      }
    } finally {
      interrupting.unlock();
    }
  }

  boolean hasEnded() {
    return ended.isDone();
  }

  /** Waits also if the thread is interrupted, because the logs of the node close next. */
  void awaitEnd() {
    ended.join();
  }

  /** Why the attempt has failed; empty if it has not. */
  String fault() {
    return fault;
  }

  /** Whether the namespace has opened, and is not closing. */
  boolean isOpen() {
    return open != null && !closing;
  }

  /** Whether the namespace is open, and each of its logs has a leader. */
  boolean hasLeaders() {
    Namespace running = open;
    return running != null
        && !closing
        && running.parts().replicas.groups().stream()
            .noneMatch(log -> log.status().leader().isEmpty());
  }

  /** Whether the namespace has run for so long that earlier faults do not matter. */
  boolean isStable() {
    return isOpen() && System.nanoTime() - startedAt > STABLE_NANOS;
  }

  /** Returns the state that this node reports to the other coordinators. */
  Hosting.State state() {
    Namespace running = open;
    if (closing) {
      return Hosting.State.KNOWN;
    }
    if (running == null || placement.info().state() == NamespaceInfo.State.CREATING) {
      return new Hosting.State(false, 0, 0, placement.seats());
    }
    long leads =
        running.parts().replicas.groups().stream()
            .map(log -> log.status().leader())
            .filter(leader -> leader.isEmpty() || leader.equals(host.node()))
            .count();
    return new Hosting.State(
        !withdrawn, (int) leads, running.parts().upgrade.usedLevel(), placement.seats());
  }

  /** Whether the namespace does not work on this node, although it has had time to open. */
  boolean isDown() {
    if (closing || withdrawn) {
      return false;
    }
    return open == null ? System.nanoTime() - startedAt > OPEN_NANOS : !health.report().up();
  }

  private void run() {
    LogNamespace.set(name);
    try {
      serve();
    } catch (InterruptedException stopped) {
      // Only stop() interrupts this thread.
    } catch (IOException | RuntimeException | Error failed) {
      if (!closing && !isRemoved()) {
        fault = FailureText.of(failed);
        LOG.debug("Namespace '{}' has failed", name, failed);
      }
    } finally {
      stop(false);
      var _ = Thread.interrupted();
      try {
        close();
      } finally {
        ended.complete(null);
      }
    }
  }

  private void serve() throws IOException, InterruptedException {
    String id = placement.info().id();
    Path dir = host.folders().of(id);
    NodeConfig config =
        NamespaceSettings.derive(
            host.home().config,
            host.budgets().scopeOf(placement.info()),
            dir,
            host.home().config.cluster().addresses(),
            placement.info().partitionBy(),
            placement.info().partitionsIn(host.partitions()));
    host.folders().takeRestored(id);
    DataFolder data = openFolder(id);
    if (isRemoved()) {
      return;
    }
    StoredData.check(data, config, host.home().shared.engineLevelMax());
    data.opening().begin(config);
    Namespace running = new Namespace(host, placement, config, data, health);
    data.opening().end();
    open = running;
    LOG.info("Namespace '{}' is open", name);
    placement.setServes(true);
    follow(running);
  }

  /** Opens the folder. A node that was removed, and is wanted again, starts as a new member. */
  private DataFolder openFolder(String id) throws IOException {
    DataFolder data = DataFolder.open(host.folders().of(id).toString());
    folder = data;
    NodeConfig.Identity ids =
        new NodeConfig.Identity(host.node(), "", data.dir().toString(), id, 0);
    StoredData.inspect(data, host.home().config, ids);
    data.identity(ids);
    if (!isRemoved() || !placement.isCurrent() || !placement.wanted().contains(host.node())) {
      return data;
    }
    folder = null;
    data.close();
    host.folders().deleteCopy(id);
    return openFolder(id);
  }

  private void follow(Namespace running) throws InterruptedException {
    RunningNamespace parts = running.parts();
    boolean drained = false;
    while (!closing) {
      if (placement.standing() == Placement.Standing.LEAVING) {
        leave(running);
        return;
      }
      if (!drained && host.home().cluster.isDraining()) {
        drained = true;
        parts.loops.vertx().eventBus().publish(Addresses.DRAIN, "");
      }
      if (parts.config.catalog().dir().isEmpty()
          && !NamespaceSettings.watchedFolder(parts.config, name).isEmpty()) {
        LOG.info("Namespace '{}' is opened again, to watch its new folder", name);
        stop(true);
        return;
      }
      // Without a cluster, nothing watches the members.
      settle(parts.config.cluster().enabled() ? placement.reached() : List.of(host.node()));
      var _ = changing.tryAcquire(IDLE_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /**
   * Leaves the clients and tasks to the new coordinators, while the logs still need the votes of
   * this node. If the move does not go on, the namespace is opened again, and serves its clients.
   */
  private void leave(Namespace running) throws InterruptedException {
    withdrawn = true;
    running.parts().loops.vertx().eventBus().publish(Addresses.DRAIN, "");
    TimeUnit.MILLISECONDS.sleep(NEWS_MILLIS);
    interrupting.lock();
    try {
      // An interrupt that has already arrived would skip the wait for accepted messages.
      if (closing) {
        return;
      }
      uninterruptible = true;
    } finally {
      interrupting.unlock();
    }
    running.closeEntrances();
    placement.setServes(false);
    long leftAt = System.nanoTime();
    while (!closing && System.nanoTime() - leftAt < RETURN_NANOS) {
      if (placement.standing() == Placement.Standing.LEAVING) {
        leftAt = System.nanoTime();
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    stop(true);
  }

  /** Stores that a creation or a move is complete. The next call repeats a failed change. */
  private void settle(List<String> reached) throws InterruptedException {
    NamespaceInfo info = placement.info();
    if (info.state() != NamespaceInfo.State.READY && reached.equals(info.coordinators())) {
      String what =
          "namespace '%s' is ready on %s".formatted(name, reached.stream().sorted().toList());
      host.access()
          .change(
              new Author("coordinator " + host.node(), ""),
              what,
              new TokenChange.SettleNamespace(info.id(), reached))
          .ifPresent(problem -> LOG.debug("Not stored yet that {}: {}", what, problem.detail()));
    }
  }

  private void close() {
    Namespace running = open;
    if (running != null && handsOver) {
      running.close();
    } else if (running != null) {
      running.closeWithoutHandOver();
    }
    if (running != null) {
      LOG.info("Namespace '{}' is closed", name);
    }
    DataFolder data = folder;
    if (data == null) {
      return;
    }
    try (data) {
      if (placement.standing() == Placement.Standing.EXCLUDED && !isRemoved()) {
        // It keeps its data, because other logs can still count on its votes.
        data.setCluster(data.identity().clusterId(), DataFolder.Membership.JOINING);
      }
    } catch (IOException failed) {
      fault = FailureText.of(failed);
    }
  }

  /** Whether the attempt has ended because the logs have removed this node. */
  boolean wasRemoved() {
    return isRemoved() || placement.standing() == Placement.Standing.RELEASED;
  }
}
