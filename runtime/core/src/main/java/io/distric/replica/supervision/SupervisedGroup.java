package io.distric.replica.supervision;

import io.distric.replica.LogProgress;
import io.distric.replica.Member;
import io.distric.replica.Peers;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup;
import io.distric.replica.correction.Candidacy;
import io.distric.replica.damage.LiveSegment;
import io.distric.replica.files.SnapshotFiles;
import io.distric.replica.group.LogRenewal;
import io.distric.replica.group.RatisGroup;
import io.distric.replica.group.RatisMembers;
import io.distric.replica.ping.PreVotes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Gives access to a replicated log of this node, also after the log was closed and opened again
 * because of a fault. Thread-safe.
 */
public final class SupervisedGroup implements ReplicaGroup {

  private final String name;
  private final List<String> members;
  private final Supervisor supervisor;
  private final Supplier<String> refusal;
  private final Peers peers;
  private final HangingWrites hangingWrites;
  private final PreVotes preVotes = new PreVotes();

  /**
   * Creates the access to a log, which does not have to be open.
   *
   * @param members node ids for the {@link #status} while the log is closed
   * @param supervisor opens and closes the log
   * @param refusal returns why the log refuses entries, or an empty text
   * @param peers knows the limits of the other members
   * @param hangingWrites notices that the disk does not finish the writes of the log
   */
  SupervisedGroup(
      String name,
      List<String> members,
      Supervisor supervisor,
      Supplier<String> refusal,
      Peers peers,
      HangingWrites hangingWrites) {
    this.name = name;
    this.members = members;
    this.supervisor = supervisor;
    this.refusal = refusal;
    this.peers = peers;
    this.hangingWrites = hangingWrites;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public CompletableFuture<Object> submit(byte[] entry) {
    return propose(entry, group -> group.submit(entry));
  }

  @Override
  public CompletableFuture<Object> submitToLeader(byte[] entry) {
    return propose(entry, group -> group.requests().submitToLeader(entry));
  }

  /**
   * Does the same as {@link #submitToLeader}, but the leader may join the entry with others, and
   * returns its result. So this replica need not have applied it, see {@link #lacksAnswers}.
   */
  public CompletableFuture<Object> submitShared(byte[] entry) {
    return propose(entry, group -> group.requests().submitShared(entry));
  }

  /**
   * Completes on a thread of the replica when this replica has applied all entries that were
   * committed before the call. Fails as {@link #submit} does.
   *
   * <p>The leader commits an empty entry for this, which a replaced leader cannot do. The only
   * member of a log needs no entry.
   */
  public CompletableFuture<Void> catchUp() {
    return ask(group -> group.requests().catchUp().thenRun(() -> {}));
  }

  /**
   * Proposes an entry for another member. Completes when the entry is committed, and fails as
   * {@link ReplicaGroup#submit} does.
   */
  public CompletableFuture<RelayedEntry.Answer> submitFor(RelayedEntry entry) {
    return propose(entry.bytes(), group -> group.requests().submitFor(entry));
  }

  /**
   * The members, or an empty list if the log does not run or the leader has not added this node.
   */
  public List<Member> members() {
    RatisGroup group = group();
    return group == null ? List.of() : group.members().list();
  }

  /**
   * Node ids of the other members that have nearly all committed entries. Only the leader knows
   * them.
   */
  public List<String> upToDate() {
    RatisGroup group = group();
    return group == null ? List.of() : group.members().upToDate();
  }

  /**
   * Replaces the members. Only the leader can do this. Completes when new members have all entries.
   *
   * @param wanted may differ from the present ones by one member
   */
  public CompletableFuture<Void> setMembers(List<Member> wanted) {
    return ask(group -> group.setMembers(wanted));
  }

  /**
   * Lets another member lead, when the entries in flight are applied. Only the leader can do this.
   * While a transfer runs, a further call returns the result of that transfer.
   */
  public CompletableFuture<Void> transferLeadership(String nodeId) {
    return ask(group -> group.transferLeadership(nodeId));
  }

  /** Index of the last entry in the log of this node; -1 if the log does not run. */
  public long lastEntry() {
    RatisGroup group = group();
    return group == null ? -1 : group.members().lastEntry();
  }

  /** The progress of this node and the others; empty if the log does not run. */
  public Optional<LogProgress> progress() {
    RatisGroup group = group();
    OpenLogs logs = supervisor.logs();
    return group == null || logs == null ? Optional.empty() : logs.progress(group);
  }

  private boolean heals() {
    RatisGroup group = group();
    RaftServer.Division log = group == null ? null : group.division();
    return log != null && !Candidacy.isAllowed(log);
  }

  /**
   * Whether this node and another member have applied different entries, which Raft excludes as
   * long as no member loses entries that it has confirmed.
   */
  public boolean contradicts(LogProgress other) {
    RatisGroup group = group();
    return group != null
        && group.members().contradicts(group.machine().getLastAppliedTermIndex(), other);
  }

  /**
   * Whether entries wait, and the disk of this node has finished no write for three times {@code
   * replica.electionTimeoutMax}. False for a leader while the disks of all other members hang, too:
   * nobody could lead instead. Call it several times a second.
   */
  public boolean writesHang() {
    RatisGroup group = group();
    if (group == null) {
      return false;
    }
    RatisMembers open = group.members();
    long onDisk = open.lastEntryOnDisk();
    return hangingWrites.check(open.lastEntry(), onDisk, System.nanoTime())
        && open.othersStore(onDisk);
  }

  /**
   * Starts an election without waiting for the time-out of the leader. Call this only if the
   * process of the leader has stopped, or after {@link #majorityMisses}.
   *
   * @return false if this node does not follow that leader, or the log does not run
   */
  public boolean replaceLeader(String stopped) {
    RatisGroup group = group();
    return group != null && !heals() && group.members().replaceLeader(stopped);
  }

  /**
   * Completes with whether a majority has not heard the leader for the minimum election time-out,
   * and would elect this follower.
   */
  public CompletableFuture<Boolean> majorityMisses(String leader) {
    RatisGroup group = group();
    RaftServer.Division log = group == null || !group.votes() ? null : group.division();
    return log == null ? CompletableFuture.completedFuture(false) : preVotes.ask(log, leader);
  }

  /** Stops waiting for the entries that were sent to a former leader. Their outcome is unknown. */
  public void abandonEntriesAt(String formerLeader) {
    RatisGroup group = group();
    if (group != null) {
      group.abandonEntriesAt(formerLeader);
    }
  }

  @Override
  public boolean isOverdue(String member) {
    return peers.isOverdue(member);
  }

  @Override
  public boolean isSilent(String member) {
    return peers.isSilent(member);
  }

  @Override
  public Status status() {
    RatisGroup group = group();
    return group == null
        ? Status.stopped(members, supervisor.stopped(), supervisor.lacksHeap())
        : group.status();
  }

  @Override
  public boolean votes() {
    RatisGroup group = group();
    return group != null && group.votes();
  }

  @Override
  public boolean knowsCommit() {
    RatisGroup group = group();
    RaftServer.Division log = group == null ? null : group.division();
    return log != null
        && log.getCommitInfos().stream()
            .anyMatch(info -> !info.getServer().getId().equals(log.getId().toByteString()));
  }

  @Override
  public void noteAnswer(long index) {
    RatisGroup group = group();
    if (group != null) {
      group.requests().noteAnswer(index);
    }
  }

  /** Whether this replica lacks an entry from which this node has answered a client. */
  public boolean lacksAnswers() {
    RatisGroup group = group();
    return group != null && group.requests().lacksAnswers();
  }

  @Override
  public boolean expectsLeader() {
    Status status = status();
    long others = status.members().stream().filter(peers::isConnected).count();
    return status.running()
        && others > 0
        && 2 * (others + 1) > status.members().size()
        && refusal.get().isEmpty();
  }

  @Override
  public CompletableFuture<Long> takeSnapshot() {
    return ask(RatisGroup::takeSnapshot);
  }

  /**
   * Begins to replace all files of the log on this node: closes the segment that is being written,
   * and writes new snapshots. The old files are deleted soon afterwards. Blocks.
   *
   * @return an index for {@link #finishRenewal}, not below that of any entry committed before
   * @throws ExecutionException if the log has no leader, or a snapshot was not written
   */
  public long renewFiles() throws IOException, ExecutionException, InterruptedException {
    return renewal().begin();
  }

  /**
   * Returns whether the entries up to an index and the snapshots before it are gone from the disk.
   * A leader keeps entries while a member that gets a snapshot needs them. Blocks.
   */
  public boolean finishRenewal(long index) throws IOException {
    // The bytes that a repair has cut stay until the log has healed.
    return !heals() && renewal().finish(index);
  }

  /**
   * Returns whether a snapshot on this node has a file from before an index. After a renewal, the
   * leader can have sent one. Blocks.
   */
  public boolean hasSnapshotBefore(long index) {
    return snapshots().filter(it -> it.hasFileBefore(index)).isPresent();
  }

  /** Returns the snapshots on this node; empty while the log is not open. */
  public Optional<SnapshotFiles> snapshots() {
    return Optional.ofNullable(group()).map(it -> it.machine().getStateMachineStorage());
  }

  /** Returns the segments with committed entries; none while the log is not open. Blocks. */
  public List<LiveSegment> segments() {
    OpenLogs open = supervisor.logs();
    return open == null ? List.of() : open.segments(name);
  }

  private LogRenewal renewal() throws IOException {
    RatisGroup group = group();
    if (group == null) {
      throw new IOException(notOpen().getMessage());
    }
    return new LogRenewal(group);
  }

  private <T> CompletableFuture<T> propose(
      byte[] entry, Function<RatisGroup, CompletableFuture<T>> proposal) {
    for (Map.Entry<String, Integer> limit : peers.entryLimits().entrySet()) {
      if (entry.length > limit.getValue() && isMember(limit.getKey())) {
        return CompletableFuture.failedFuture(
            new EntryTooLargeException(
                ("an entry of %d bytes for replicated log '%s' exceeds the limit of %d bytes of"
                        + " coordinator '%s' (replica.entryBytesMax); set the same value on all"
                        + " coordinators")
                    .formatted(entry.length, name, limit.getValue(), limit.getKey())));
      }
    }
    String refused = refusal.get();
    return refused.isEmpty()
        ? ask(proposal)
        : CompletableFuture.failedFuture(new NotLeadingException(refused));
  }

  private boolean isMember(String node) {
    return members().stream().anyMatch(member -> member.nodeId().equals(node));
  }

  private <T> CompletableFuture<T> ask(Function<RatisGroup, CompletableFuture<T>> question) {
    RatisGroup group = group();
    return group == null ? CompletableFuture.failedFuture(notOpen()) : question.apply(group);
  }

  private NotLeadingException notOpen() {
    return new NotLeadingException(
        "replicated log '%s' does not run: %s".formatted(name, supervisor.stopped()));
  }

  public @Nullable RatisGroup group() {
    OpenLogs open = supervisor.logs();
    return open == null ? null : open.group(name);
  }
}
