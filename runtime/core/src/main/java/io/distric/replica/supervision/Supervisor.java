package io.distric.replica.supervision;

import io.distric.config.ReplicaConfig;
import io.distric.replica.Fault;
import io.distric.replica.FirstMembers;
import io.distric.replica.GroupSpec;
import io.distric.replica.HeapRoom;
import io.distric.replica.LocalMember;
import io.distric.replica.Member;
import io.distric.replica.Peers;
import io.distric.replica.damage.Acceptance;
import io.distric.replica.folder.GroupFolders;
import io.distric.replica.server.LogServer;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftGroupId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the replicated logs, and opens them again after a fault. Gives up if only a restart of the
 * process can help. Confined to one thread, except for methods marked "any thread".
 */
final class Supervisor {

  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);
  private static final Duration WAIT_MIN = Duration.ofMillis(500);
  private static final Duration WAIT_MAX = Duration.ofSeconds(4);

  /**
   * Time after which repeated failures to open the logs are final. Does not apply while the disk is
   * full.
   */
  private static final Duration PATIENCE = Duration.ofMinutes(5);

  /** With less free space on the disk, a log cannot be opened. */
  private static final long FREE_BYTES_MIN = 8L << 20;

  /** How long a fault is reported after the logs work again. */
  private static final Duration REMEMBERED = Duration.ofMinutes(10);

  private final ReplicaConfig config;
  private final LocalMember local;
  private final List<GroupSpec> specs;
  private final Duration proposalTimeout;
  private final Supplier<String> folderFault;
  private final ExecutorService snapshots;
  private final Peers peers;
  private final GroupFolders folders;
  private volatile @Nullable OpenLogs logs;

  /** Supervises the set of logs in whose server these run; null if they have their own. */
  private @Nullable Supervisor host;

  /** The last server until it is closed, also if its logs did not open. */
  private @Nullable OpenLogs toClose;

  private volatile String stopped = "";

  /** The first reason of the last fault, and when the logs were opened again after it. */
  private volatile String lastFault = "";

  private volatile long recoveredAt;
  private volatile boolean gaveUp;
  private volatile boolean removed;
  private volatile boolean hasConflict;
  private volatile boolean lacksHeap;
  private volatile String address = "";
  private int port;

  /** The last entry that could not be applied, see {@link Fault#entry}. */
  private String badEntry = "";

  /** After a fault: for each log, the last index that is certainly on disk. */
  private Map<String, Long> flushed = Map.of();

  private Map<String, Acceptance> acceptances = Map.of();
  private Duration wait = WAIT_MIN;
  private Duration waited = Duration.ZERO;
  private long retryAt;

  /**
   * Creates a supervisor without open logs.
   *
   * @param folderFault returns why the folder of the logs cannot be used; empty if it can
   * @param snapshots writes snapshots, one at a time
   */
  Supervisor(
      ReplicaConfig config,
      LocalMember local,
      List<GroupSpec> specs,
      Duration proposalTimeout,
      Supplier<String> folderFault,
      ExecutorService snapshots,
      Peers peers) {
    this.config = config;
    this.local = local;
    this.specs = new ArrayList<>(specs);
    this.proposalTimeout = proposalTimeout;
    this.folderFault = folderFault;
    this.snapshots = snapshots;
    this.peers = peers;
    this.port = config.port();
    this.folders = new GroupFolders(local);
  }

  /** Lets the logs run in the server of another set. Call it before {@link #open}. */
  void runBeside(Supervisor other) {
    host = other;
  }

  boolean isGuest() {
    return host != null;
  }

  /** The open logs, or null if they are closed. Any thread. */
  @Nullable OpenLogs logs() {
    return logs;
  }

  /** The reason why the logs do not run, or an empty text. Any thread. */
  String stopped() {
    return stopped;
  }

  /** The reason why the logs have stopped within the last minutes, or an empty text. Any thread. */
  String recentFault() {
    boolean recent = !stopped.isEmpty() || System.nanoTime() - recoveredAt < REMEMBERED.toNanos();
    return recent ? lastFault : "";
  }

  /** Whether only a restart of the process can help. Any thread. */
  boolean gaveUp() {
    return gaveUp;
  }

  /** Whether the logs have stopped because the heap is too small. Any thread. */
  boolean lacksHeap() {
    return lacksHeap;
  }

  /** Whether the other members have removed this one. Any thread. */
  boolean removed() {
    return removed;
  }

  /** {@code host:port} under which other members reach this one. Any thread. */
  String address() {
    return address;
  }

  void open() throws IOException {
    List<String> names = specs.stream().map(GroupSpec::name).toList();
    LogServer hosting = host == null ? null : serverOf(host, names);
    folders.prepare(names);
    var seat = new OpenLogs.Seat(hosting == null ? createServer() : hosting, hosting != null);
    OpenLogs opening =
        new OpenLogs(config, seat, local, folders, proposalTimeout, snapshots, peers);
    toClose = opening;
    opening.start(specs);
    folders.remember(names);
    opening.serve();
    port = seat.server().port();
    address = seat.server().address();
    logs = opening;
  }

  /** Returns the server of the host. It must not have these logs, whose files are repaired next. */
  private LogServer serverOf(Supervisor other, List<String> names) throws IOException {
    OpenLogs open = other.logs();
    if (open == null) {
      throw new IOException(
          "the server of the replicated logs of this node does not run: " + other.stopped());
    }
    for (String name : names) {
      if (open.server().has(RaftGroupId.valueOf(folders.id(name)))) {
        throw new IOException(
            "replicated log '%s' in '%s' is still open; try again when it has closed"
                .formatted(name, local.dir()));
      }
    }
    return open.server();
  }

  /**
   * Creates a further log, see {@link Replicas#add}.
   *
   * @throws IOException if the log was not stored, so that the call can be repeated
   */
  void add(GroupSpec spec, List<Member> firstMembers) throws IOException {
    OpenLogs open = logs;
    if (open == null || !stopped.isEmpty()) {
      throw new IOException("the replicated logs do not run: " + stopped);
    }
    folders.prepareAdded(spec.name());
    FirstMembers.write(local.dir(), spec.name(), firstMembers);
    try {
      open.start(spec);
      folders.remember(List.of(spec.name()));
    } catch (IOException | RuntimeException failed) {
      // The server may have a part of the log, and would refuse the next attempt.
      stop(
          Fault.ofEnvironment(
              "replicated log '%s' was not created: %s".formatted(spec.name(), failed), failed));
      throw failed;
    }
    specs.add(spec);
    open.serve();
  }

  /** Opens the logs with the same port as before, unless another process uses it. */
  private LogServer createServer() throws IOException {
    try {
      return new LogServer(config, port, local);
    } catch (IOException taken) {
      if (port == config.port()) {
        throw taken;
      }
      return new LogServer(config, config.port(), local);
    }
  }

  /** Checks the logs, and does the next step to recover from a fault. */
  void checkLogs() throws InterruptedException {
    if (staysClosed()) {
      return;
    }
    if (stopped.isEmpty()) {
      Fault fault = fault();
      if (fault == null) {
        return;
      }
      stop(fault);
    }
    if (System.nanoTime() - retryAt >= 0) {
      recover();
    }
  }

  private boolean staysClosed() {
    return gaveUp || removed || hasConflict;
  }

  /** Whether the logs stay closed, because a leader lacks their committed entries. Any thread. */
  boolean hasConflict() {
    return hasConflict;
  }

  private @Nullable Fault fault() {
    String gone = folderFault.get();
    OpenLogs open = logs;
    if (gone.isEmpty()) {
      return open == null ? null : open.fault();
    }
    return Fault.ofEnvironment(gone);
  }

  private void stop(Fault fault) {
    lacksHeap = fault.lacksHeap();
    stopped = fault.why();
    removed = fault.removed();
    hasConflict = fault.isConflict();
    lastFault = removed ? "" : fault.why();
    wait = WAIT_MIN;
    waited = Duration.ZERO;
    retryAt = System.nanoTime();
    // An error in memory can disappear when the log is opened again. If the same entry fails again,
    // it is permanent.
    gaveUp = !fault.entry().isEmpty() && fault.entry().equals(badEntry);
    gaveUp |= lacksHeap;
    badEntry = fault.entry().isEmpty() ? badEntry : fault.entry();
    if (removed && host != null) {
      stopped = "the other coordinators of the namespace have removed this node from it";
      LOG.info("{} are closed: {}", subject(), stopped);
      return;
    }
    LOG.error(
        "{} stopped: {}. {}",
        subject(),
        fault.why(),
        staysClosed()
            ? "The logs stay closed, and the node accepts no messages" + scope()
            : "The node opens the logs again; until then it accepts no messages" + scope());
  }

  private String subject() {
    return host == null ? "The replicated logs" : "The replicated logs in '" + local.dir() + "'";
  }

  private String scope() {
    return host == null ? "" : " for their namespace";
  }

  private void recover() throws InterruptedException {
    try {
      closeLogs(config.closeTimeout());
      if (!folderFault.get().isEmpty()) {
        throw new IOException(folderFault.get());
      }
      cutUnconfirmed();
      if (staysClosed()) {
        return;
      }
      if (diskIsFull()) {
        throw new IOException("the disk of '" + local.dir() + "' is full; free some space");
      }
      for (Map.Entry<String, Acceptance> log : acceptances.entrySet()) {
        log.getValue().applyTo(folders.inspect(log.getKey()));
      }
      open();
      recoveredAt = System.nanoTime();
      stopped = "";
      LOG.warn("{} are open again", subject());
    } catch (IOException | RuntimeException | Error failed) {
      retryLater(failed);
    }
  }

  private void retryLater(Throwable failed) {
    String gone = folderFault.get();
    String why = gone.isEmpty() ? "opening the logs again failed: " + failed.getMessage() : gone;
    if (!why.equals(stopped)) {
      LOG.warn(
          "{} cannot be opened yet, so that the node accepts no messages{}: {}. The node tries"
              + " again",
          subject(),
          scope(),
          failed.toString());
    }
    stopped = why;
    lacksHeap = HeapRoom.isLack(failed);
    gaveUp |= lacksHeap;
    retryAt = System.nanoTime() + wait.toNanos();
    if (host != null && host.logs() == null) {
      // The host decides how long to try. These logs follow it without a growing delay.
      gaveUp |= host.gaveUp();
      return;
    }
    Duration patience = gone.isEmpty() ? PATIENCE : config.folderAwayMax();
    gaveUp |= waited.compareTo(patience) > 0;
    // The sum of the waits is used instead of a clock, because the process may have been paused.
    waited = diskIsFull() ? Duration.ZERO : waited.plus(wait);
    wait = wait.multipliedBy(2).compareTo(WAIT_MAX) < 0 ? wait.multipliedBy(2) : WAIT_MAX;
  }

  private boolean diskIsFull() {
    try {
      return Files.getFileStore(local.dir()).getUsableSpace() < FREE_BYTES_MIN;
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * Closes the logs for good.
   *
   * @throws IOException if it takes too long, or the end of a log could not be repaired
   */
  void close(Duration timeout) throws IOException, InterruptedException {
    closeLogs(timeout);
    cutUnconfirmed();
  }

  private void closeLogs(Duration timeout) throws IOException, InterruptedException {
    OpenLogs open = toClose;
    if (open == null) {
      return;
    }
    boolean wellWritten = stopped.isEmpty() && open.fault() == null;
    logs = null;
    if (!open.close(timeout)) {
      throw new IOException("the logs do not close within " + timeout.toSeconds() + " s");
    }
    flushed = wellWritten ? Map.of() : open.flushed();
    // A leader with a higher replica.entryBytesMax can send an entry that the buffers do not hold.
    folders.expectEntry(open.longestFailedEntry());
    acceptances = open.acceptances();
    toClose = null;
  }

  /** Deletes the entries of a failed write, because it is unknown whether they are on disk. */
  private void cutUnconfirmed() throws IOException {
    for (Map.Entry<String, Long> group : flushed.entrySet()) {
      folders.cutAfter(group.getKey(), group.getValue());
    }
    flushed = Map.of();
  }
}
