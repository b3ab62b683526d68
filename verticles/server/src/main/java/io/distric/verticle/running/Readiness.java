package io.distric.verticle.running;

import io.distric.catalog.folder.CatalogFolder;
import io.distric.replica.ReplicaGroup;
import io.distric.telemetry.Health;
import io.distric.verticle.cluster.LeaderChange;
import io.distric.verticle.data.DataFolder;
import io.distric.verticle.data.DiskWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until a new node is ready: its logs are open and applied, and its rules are loaded. There
 * is no time limit for this, but a fault that needs an operator ends the start.
 */
public final class Readiness {

  private static final Logger LOG = LoggerFactory.getLogger(Readiness.class);
  private static final Duration FIRST_REPORT = Duration.ofSeconds(10);
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(1);
  private static final long POLL_MILLIS = 20;
  private static final long ELECTION_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

  private final Health health;
  private final DiskWatch disk;
  private final List<ReplicaGroup> groups;
  private final BooleanSupplier awaitsReopening;
  private final DataFolder folder;
  private final Refusal refusal;
  private final LongSupplier nanoTime;

  /** Finds out why the node must not run in its cluster. */
  @FunctionalInterface
  interface Refusal {
    Optional<String> find() throws InterruptedException;
  }

  Readiness(
      Health health,
      DiskWatch disk,
      List<? extends ReplicaGroup> groups,
      BooleanSupplier awaitsReopening,
      DataFolder folder,
      Refusal refusal,
      LongSupplier nanoTime) {
    this.health = health;
    this.disk = disk;
    this.groups = List.copyOf(groups);
    this.awaitsReopening = awaitsReopening;
    this.folder = folder;
    this.refusal = refusal;
    this.nanoTime = nanoTime;
  }

  /** The node was removed from the cluster while it was stopped. Another start joins again. */
  public static final class RemovedException extends IOException {
    private static final long serialVersionUID = 1L;

    RemovedException() {
      super(
          "the other coordinators have removed this node from the cluster; start it again, so that"
              + " it joins as a new member");
    }
  }

  /**
   * Waits until all health checks are up.
   *
   * @param faultTimeout how long the disk may be full, or a log stopped for good, before the start
   *     fails
   * @throws IOException if the start fails; its message is for the operator
   */
  public void await(Duration faultTimeout) throws IOException, InterruptedException {
    await(faultTimeout, check -> false);
  }

  /**
   * Waits until commands can reach the node: all health checks are up, except that of a watched
   * folder that was refused.
   *
   * @param folderRead completes when the watched folder was read for the first time
   */
  public void awaitReachable(Duration faultTimeout, Future<?> folderRead)
      throws IOException, InterruptedException {
    await(faultTimeout, check -> check.equals(CatalogFolder.CHECK) && folderRead.isDone());
  }

  /**
   * Waits until a node has applied the logs of which it is the only member. It raises its engine
   * level after that, so the older release can still open data that does not fit into the heap.
   *
   * @throws IOException if the heap is too small; the message is for the operator
   */
  static void awaitReplay(List<? extends ReplicaGroup> logs, String node)
      throws IOException, InterruptedException {
    long startedAt = System.nanoTime();
    for (ReplicaGroup log : logs) {
      for (var status = log.status(); !status.leads(); status = log.status()) {
        if (status.lacksHeap()) {
          throw new IOException(status.detail());
        }
        boolean elects = status.elected() || System.nanoTime() - startedAt < ELECTION_NANOS_MAX;
        if (!status.running() || !elects || !status.members().equals(List.of(node))) {
          break;
        }
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      }
    }
  }

  /** Runs an action if the watched folder keeps the node from being ready. */
  public void ifFolderIsAwaited(Runnable action) {
    if (health.report().checks().stream()
        .anyMatch(check -> check.name().equals(CatalogFolder.CHECK) && !check.result().up())) {
      action.run();
    }
  }

  private void await(Duration faultTimeout, Predicate<String> ignored)
      throws IOException, InterruptedException {
    long startedAt = nanoTime.getAsLong();
    long lastWithoutFault = startedAt;
    Duration nextReport = FIRST_REPORT;
    for (var awaited = awaited(ignored); !awaited.isEmpty(); awaited = awaited(ignored)) {
      folder.lineage().requireNoSuccessor();
      if (folder.identity().membership() == DataFolder.Membership.REMOVED) {
        throw new RemovedException();
      }
      Optional<String> refused = refusal.find();
      if (refused.isPresent()) {
        throw new IOException(refused.get());
      }
      Optional<String> fault = disk.shortage().or(this::stoppedLog);
      long now = nanoTime.getAsLong();
      if (fault.isEmpty()) {
        lastWithoutFault = now;
      } else if (now - lastWithoutFault > faultTimeout.toNanos()) {
        throw new IOException(fault.get());
      }
      Duration waited = Duration.ofNanos(now - startedAt);
      if (waited.compareTo(nextReport) >= 0) {
        report(waited, awaited);
        nextReport = waited.plus(REPORT_INTERVAL);
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private List<Health.Check> awaited(Predicate<String> ignored) {
    return health.report().checks().stream()
        .filter(check -> !isUpWithLeader(check.result()) && !ignored.test(check.name()))
        .toList();
  }

  private static void report(Duration waited, List<Health.Check> awaited) {
    LOG.info(
        "The start has waited {} s, and still waits for these health checks: {}",
        waited.toSeconds(),
        awaited.stream()
            .map(check -> "%s (%s)".formatted(check.name(), check.result().detail()))
            .collect(Collectors.joining(", ")));
  }

  /** Commands that follow a start expect that each log has a leader. */
  private static boolean isUpWithLeader(Health.Result result) {
    return result.up() && !result.equals(LeaderChange.TOLERATED);
  }

  private Optional<String> stoppedLog() {
    return groups.stream()
        .filter(group -> !group.status().running() && !awaitsReopening.getAsBoolean())
        .map(
            group ->
                "replicated log '%s' does not run: %s"
                    .formatted(group.name(), group.status().detail()))
        .findFirst();
  }
}
