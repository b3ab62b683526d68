package io.distric.replica.group;

import io.distric.replica.Fault;
import io.distric.replica.LogDamage;
import io.distric.replica.Member;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.StateCopy;
import io.distric.replica.correction.Candidacy;
import io.distric.replica.damage.Acceptance;
import io.distric.replica.damage.Healing;
import io.distric.replica.damage.LiveSegment;
import io.distric.replica.damage.LogCopy;
import io.distric.replica.damage.LogMark;
import io.distric.replica.damage.LogRepair;
import io.distric.replica.damage.MarkFile;
import io.distric.replica.damage.SegmentWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the mark of a running log, watches its files, and keeps it from leading while it heals.
 * Thread-safe; the synchronized methods block.
 */
public final class LogKeeper {

  private static final Logger LOG = LoggerFactory.getLogger(LogKeeper.class);
  private static final long FORCE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(450);

  /** Ratis can rename a segment during a check, so a loss must show several times in a row. */
  private static final int MISSES_MAX = 3;

  private final RatisGroup group;
  private final LogRepair.Repaired log;
  private final SegmentWatch segments;
  private volatile @Nullable Healing healing;
  private volatile @Nullable Fault fault;
  private volatile @Nullable Acceptance acceptance;
  private volatile LogMark mark;
  private @Nullable LogMark written;
  private @Nullable LogMark forced;
  private long forcedAt = System.nanoTime();
  private long watchedAt = System.nanoTime();
  private int misses;
  private boolean isStarted;
  private boolean hasWarned;

  /** Call it before the log opens. */
  public LogKeeper(RatisGroup group, LogRepair.Repaired log) {
    this.group = group;
    this.log = log;
    segments = new SegmentWatch(log.group());
    mark = log.mark();
    healing = mark.healing();
    if (healing != null) {
      group.machine().beforeOpen(division -> Candidacy.allow(division, false));
    }
  }

  /** Begins to write marks. The list of the stored logs must have this log. */
  public synchronized void start() {
    isStarted = true;
  }

  /** Does the regular work. Call it soon after each commit, and twice a second. */
  public synchronized void check() {
    RaftServer.Division division = group.division();
    if (!isStarted || division == null || !division.getInfo().isAlive()) {
      return;
    }
    try {
      TermIndex committed = committed(division);
      endHealing(division, committed);
      watchFiles(committed);
      mark = mark(division, committed, null);
      write(System.nanoTime() - forcedAt >= FORCE_NANOS);
    } catch (IOException failed) {
      warn(failed);
    }
  }

  /** The last committed entry that is on the disk of this node. */
  private TermIndex committed(RaftServer.Division division) {
    RaftLog entries = division.getRaftLog();
    TermIndex applied = group.machine().getLastAppliedTermIndex();
    long index =
        Math.min(entries.getLastCommittedIndex(), group.machine().data().lastOnDisk(entries));
    TermIndex found = applied.getIndex() <= index ? applied : null;
    try {
      // While the machine is paused, the snapshot from the leader may not be on disk.
      if (index > applied.getIndex()
          && group.machine().getLifeCycleState() == LifeCycle.State.RUNNING) {
        found = entries.getTermIndex(index);
      }
    } catch (IllegalArgumentException | IllegalStateException closed) {
      LOG.trace("Replicated log '{}' has closed", group.name(), closed);
    }
    return found != null && found.compareTo(mark.committed()) > 0 ? found : mark.committed();
  }

  private void endHealing(RaftServer.Division division, TermIndex committed) {
    Healing loss = healing;
    if (loss == null || !loss.endsWith(committed)) {
      return;
    }
    synchronized (division) {
      if (division.getInfo().isCandidate()) {
        // Ratis does not begin the election that it has left out.
        fault =
            Fault.ofEnvironment(
                "replicated log '" + group.name() + "' has healed, but has no leader");
      }
      Candidacy.allow(division, true);
    }
    healing = null;
    LOG.warn("Replicated log '{}' has healed: it has all committed entries again", group.name());
  }

  private void watchFiles(TermIndex committed) throws IOException {
    if (System.nanoTime() - watchedAt < WATCH_NANOS) {
      return;
    }
    watchedAt = System.nanoTime();
    Optional<Path> lost = findLoss(committed);
    misses = lost.isEmpty() ? 0 : misses + 1;
    if (misses >= MISSES_MAX) {
      fault =
          Fault.ofEnvironment(
              "entries of replicated log '%s' have vanished from '%s'; check the disk, and what else changes this folder"
                  .formatted(group.name(), lost.orElseThrow()));
    }
  }

  private Optional<Path> findLoss(TermIndex committed) throws IOException {
    if (isFolderAway() || group.machine().getLifeCycleState() == LifeCycle.State.PAUSED) {
      return Optional.empty();
    }
    SnapshotInfo snapshot = group.machine().getLatestSnapshot();
    return segments.findLoss(snapshot == null ? 0 : snapshot.getIndex() + 1, committed.getIndex());
  }

  /** Nothing may take the place of a data folder that can come back. */
  private boolean isFolderAway() {
    return !Files.isDirectory(log.group().resolveSibling(""));
  }

  private LogMark mark(
      RaftServer.Division division, TermIndex committed, @Nullable TermIndex closedAt)
      throws IOException {
    RaftConfiguration members = division.getRaftConf();
    long index = members.getLogEntryIndex();
    LogEntryProto entry = mark.members();
    if (index >= 0
        && index <= committed.getIndex()
        && (entry == null || entry.getIndex() != index)
        && healing == null) {
      entry = LogProtoUtils.toLogEntryProto(members, committed.getTerm(), index);
    }
    return new LogMark(group.name(), election(division), committed, closedAt, entry, healing);
  }

  private LogMark.Election election(RaftServer.Division division) throws IOException {
    RaftStorageMetadata stored = division.getRaftStorage().getMetadataFile().getMetadata();
    LogMark.Election last = mark.election();
    String leader = last.term() == stored.getTerm() ? last.leader() : "";
    if (leader.isEmpty()) {
      synchronized (division) {
        DivisionInfo info = division.getInfo();
        leader =
            info.getCurrentTerm() == stored.getTerm()
                ? Objects.toString(info.getLeaderId(), "")
                : "";
      }
    }
    // After a power failure, the term must not be lower than that of the mark in both its files.
    group.machine().term().keep();
    return new LogMark.Election(
        stored.getTerm(), Objects.toString(stored.getVotedFor(), ""), leader);
  }

  private void write(boolean force) throws IOException {
    boolean isDue = log.file().exists() ? !mark.equals(force ? forced : written) : !isFolderAway();
    if (!isDue) {
      return;
    }
    log.file().write(mark, force);
    written = mark;
    hasWarned = false;
    if (force) {
      forced = mark;
      forcedAt = System.nanoTime();
    }
  }

  /** Writes the last mark, after Ratis has closed the log. */
  public synchronized void close(RaftServer.Division division) {
    if (!isStarted) {
      return;
    }
    isStarted = false;
    try {
      TermIndex committed = committed(division);
      long last = group.machine().data().lastOnDisk(division.getRaftLog());
      TermIndex end =
          last <= committed.getIndex()
              ? committed
              : TermIndex.valueOf(division.getInfo().getCurrentTerm(), last);
      // After a failed write, Ratis may be wrong about the end of the log.
      mark = mark(division, committed, group.machine().fault() == null ? end : null);
      write(true);
      if (findLoss(committed).isPresent()) {
        saveState();
      }
      if (Files.isDirectory(log.group())) {
        Path seal = MarkFile.seal(log.group());
        Files.createDirectories(seal.resolveSibling(""));
        Files.write(seal, new byte[0]);
      }
    } catch (IOException | RuntimeException failed) {
      warn(failed);
    }
  }

  /** The memory still has the effect of the entries that the disk has lost. */
  private void saveState() throws IOException {
    Files.createDirectories(log.group().resolve("sm"));
    try (StateCopy copy = group.machine().copy()) {
      group.machine().getStateMachineStorage().write(copy);
    }
    LOG.warn(
        "Replicated log '{}' has lost files while it ran. A snapshot replaces them", group.name());
  }

  private void warn(Exception failed) {
    if (!hasWarned && !Thread.currentThread().isInterrupted()) {
      hasWarned = true;
      LOG.warn(
          "Recording the progress of replicated log '{}' failed, so that a loss of its newest"
              + " entries could go unseen: {}. Check the disk",
          group.name(),
          failed.toString());
    }
  }

  /** Describes this copy; empty while the log stops. */
  public Optional<LogCopy> describe() {
    RaftServer.Division division = group.division();
    ReplicaGroup.Status status = group.status();
    if (division == null || fault != null || !status.running() || !division.getInfo().isAlive()) {
      return Optional.empty();
    }
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    if (last == null) {
      SnapshotInfo snapshot = group.machine().getLatestSnapshot();
      last = snapshot == null ? LogMark.START : snapshot.getTermIndex();
    }
    String node = division.getId().toString();
    return Optional.of(
        new LogCopy(node, status.term(), last, status.elected(), status.members(), healing));
  }

  /** Stops the log, so that the decision can change its files. */
  public void accept(Acceptance decision) {
    acceptance = decision;
    fault =
        Fault.ofEnvironment(
            "an operator has accepted a loss in replicated log '%s', which continues with the copy of this node"
                .formatted(group.name()));
  }

  /**
   * Begins to remove some members, if this node leads. The caller repeats it until they are gone.
   */
  public void remove(Set<String> nodes) {
    List<Member> all = group.members().list();
    List<Member> rest = all.stream().filter(it -> !nodes.contains(it.nodeId())).toList();
    if (rest.size() < all.size() && group.status().leads()) {
      var _ = group.setMembers(rest);
    }
  }

  public Optional<Acceptance> acceptance() {
    return Optional.ofNullable(acceptance);
  }

  /** Returns the segments with committed entries. Blocks. */
  public List<LiveSegment> segments() {
    try {
      return LiveSegment.in(log.group(), mark.committed().getIndex());
    } catch (IOException unreadable) {
      // The regular check reports a folder that is gone.
      return List.of();
    }
  }

  public Path folder() {
    return log.group();
  }

  public RatisGroup group() {
    return group;
  }

  /** Whether the loss of this log, if it has one, allows a vote for a candidate. */
  public boolean allowsVote(String candidate, TermIndex last) {
    Healing loss = healing;
    return loss == null || loss.trusts(candidate, last);
  }

  /**
   * The last entry that this node has, and knows as committed. After a restart, the log applies
   * nothing until it has a leader, but its mark has this entry.
   */
  public TermIndex lastCommitted() {
    TermIndex applied = group.machine().getLastAppliedTermIndex();
    boolean isComplete = healing == null && fault == null;
    TermIndex marked = mark.committed();
    return isComplete && marked.compareTo(applied) > 0 ? marked : applied;
  }

  /** The loss that is not healed yet; null if the log is complete. */
  public @Nullable Healing healing() {
    return healing;
  }

  /** The reason why the log must be opened again, or null. */
  public @Nullable Fault fault() {
    return fault;
  }

  /** The damage with which the log has opened, without a loss that has healed. */
  public List<LogDamage> damages() {
    return log.damages().stream()
        .filter(it -> healing != null || it.outcome() != LogDamage.Outcome.HEALS)
        .toList();
  }
}
