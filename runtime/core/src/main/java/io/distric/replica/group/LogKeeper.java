package io.distric.replica.group;

import io.distric.replica.Fault;
import io.distric.replica.LogDamage;
import io.distric.replica.LogProgress;
import io.distric.replica.Member;
import io.distric.replica.Peers;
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
import io.distric.replica.damage.TermHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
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
 * Writes the mark of a running log, watches its files, keeps it from leading while it heals, and
 * keeps leaders from replacing its committed entries. Thread-safe; the synchronized methods block.
 */
public final class LogKeeper {

  private static final Logger LOG = LoggerFactory.getLogger(LogKeeper.class);
  private static final long FORCE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long WATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(450);

  /** Ratis can rename a segment during a check, so a loss must show several times in a row. */
  private static final int MISSES_MAX = 3;

  private final RatisGroup group;
  private final LogRepair.Repaired log;
  private final Witnesses witnesses;
  private final SegmentWatch segments;
  private final CommittedEntries entries = new CommittedEntries();
  private volatile @Nullable Healing healing;
  private volatile @Nullable Fault fault;
  private volatile @Nullable Acceptance acceptance;
  private volatile LogMark mark;

  /** Whether the log takes no requests, because it has to close. */
  private volatile boolean isHalted;

  private @Nullable LogMark written;
  private @Nullable LogMark forced;
  private long forcedAt = System.nanoTime();
  private long watchedAt = System.nanoTime();
  private int misses;
  private boolean isStarted;
  private boolean hasWarned;

  /** Call it before the log opens. */
  public LogKeeper(RatisGroup group, LogRepair.Repaired log, Peers peers) {
    this.group = group;
    this.log = log;
    witnesses = new Witnesses(log, peers);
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
      witnesses.ask(division).ifPresent(loss -> heal(division, loss));
      watchFiles(committed);
      mark = mark(division, committed, null);
      write(System.nanoTime() - forcedAt >= FORCE_NANOS);
    } catch (IOException failed) {
      warn(failed);
    }
  }

  /** The last committed entry that is on the disk of this node. */
  private TermIndex committed(RaftServer.Division division) {
    RaftLog stored = division.getRaftLog();
    TermIndex applied = group.machine().getLastAppliedTermIndex();
    long index =
        Math.min(stored.getLastCommittedIndex(), group.machine().data().lastOnDisk(stored));
    TermIndex found = applied.getIndex() <= index ? applied : null;
    try {
      // While the machine is paused, the snapshot from the leader may not be on disk. Up to this
      // snapshot, Ratis can keep entries that were never committed.
      if (index > applied.getIndex()
          && group.machine().getLifeCycleState() == LifeCycle.State.RUNNING
          && index > CommittedEntries.snapshot(division).getIndex()) {
        found = stored.getTermIndex(index);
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

  /** The log opens again to heal, because it needs a higher term. */
  private void heal(RaftServer.Division division, Healing loss) {
    if (!isHalted) {
      healing = loss;
      String why = "replicated log '%s' has to heal: %s".formatted(group.name(), loss.loss());
      halt(division, Fault.ofEnvironment(why));
    }
  }

  private void halt(RaftServer.Division division, Fault reason) {
    isHalted = true;
    Candidacy.allow(division, false);
    fault = reason;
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
    // After a restore of all members, the most complete log must reach each stored index.
    Map<String, Long> confirmed = new HashMap<>(group.members().confirmed(mark.confirmed()));
    confirmed.replaceAll((_, seen) -> Math.min(seen, committed.getIndex()));
    return new LogMark(
        group.name(),
        election(division),
        committed,
        closedAt,
        entry,
        healing,
        entries.history(division, mark.history(), committed),
        confirmed);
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
    return Optional.of(
        new LogCopy(
            division.getId().toString(),
            status.term(),
            CommittedEntries.last(division),
            status.elected(),
            status.members(),
            healing,
            progress().confirmed().values().stream().reduce(-1L, Math::max)));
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

  /**
   * Whether the entries of a leader may reach the log. If not, the log closes.
   *
   * @param history that of the leader; empty if it has sent none
   */
  public boolean admits(AppendEntriesRequestProto request, TermHistory history) {
    LogMark known = mark;
    return admits(known, LeaderLog.of(request, history, known.committed().getIndex()));
  }

  /** Does the same for a part of a snapshot. */
  public boolean admits(InstallSnapshotRequestProto request, TermHistory history) {
    LeaderLog leader = LeaderLog.of(request, history);
    boolean fits = admits(mark, leader);
    if (fits) {
      entries.expect(leader);
    }
    return fits;
  }

  private boolean admits(LogMark known, LeaderLog leader) {
    RaftServer.Division division = group.division();
    if (division == null || isHalted || !division.getInfo().isAlive()) {
      return !isHalted;
    }
    if (CommittedEntries.areMissing(division, known, leader)) {
      Path folder = log.group().resolveSibling("").resolveSibling("");
      halt(
          division,
          Fault.ofConflict(group.name(), leader.node(), known.committed().getIndex(), folder));
    }
    witnesses
        .compare(division, TermIndex.valueOf(leader.term(), leader.confirmed()))
        .ifPresent(loss -> heal(division, loss));
    return !isHalted;
  }

  /**
   * The history of all entries, for the followers in a term; empty if the log is closed. Blocks.
   */
  public Optional<TermHistory> historyAsLeader(long term) {
    RaftServer.Division division = group.division();
    if (division == null || !division.getInfo().isAlive()) {
      return Optional.empty();
    }
    TermHistory known = mark.history();
    TermIndex last = CommittedEntries.last(division);
    TermHistory all = entries.history(division, known, last);
    return all.end() == last.getIndex() ? Optional.of(all.leading(term)) : Optional.empty();
  }

  /**
   * Begins to heal if a candidate or the report of another member shows an old copy.
   *
   * @param confirmed how far the candidate has seen this node, see {@link Witnesses#compare}
   */
  void hear(TermIndex confirmed) {
    RaftServer.Division division = group.division();
    if (division != null) {
      witnesses
          .compare(division, confirmed)
          .or(() -> witnesses.ask(division))
          .ifPresent(loss -> heal(division, loss));
    }
  }

  /** The last entry with which the log has opened, as long as it can turn out as an old copy. */
  Optional<TermIndex> unchangedEnd() {
    return Optional.ofNullable(group.division())
        .filter(witnesses::mayBeOldCopy)
        .map(_ -> log.last());
  }

  boolean isHalted() {
    return isHalted;
  }

  /**
   * The progress of this node and the others. After a restart, the log applies nothing and hears of
   * nobody until it has a leader, but its mark has both.
   */
  public LogProgress progress() {
    TermIndex applied = group.machine().getLastAppliedTermIndex();
    boolean isComplete = healing == null && fault == null;
    LogMark known = mark;
    TermIndex last =
        isComplete && known.committed().compareTo(applied) > 0 ? known.committed() : applied;
    return new LogProgress(
        last.getTerm(), last.getIndex(), group.members().confirmed(known.confirmed()));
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
