package io.distric.replica.group;

import io.distric.replica.EntrySharing;
import io.distric.replica.Relay;
import io.distric.replica.RelayedEntry;
import io.distric.replica.RelayedEntry.Answer;
import io.distric.replica.ReplicaGroup.NotLeadingException;
import io.distric.replica.ReplicaGroup.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the entries of a follower to the leader of its log, and answers them there. {@code
 * SupervisedGroup} describes the methods. Thread-safe.
 */
public final class LeaderRequests {

  /** An entry without effect. */
  static final byte[] EMPTY = {};

  private final RatisGroup log;
  private final Proposals proposals;
  private final byte[] client;
  private final Relay relay;
  private final @Nullable SharedEntries shared;

  /** The highest index from which the leader has answered a client of this node. */
  private final AtomicLong answered = new AtomicLong(-1);

  LeaderRequests(
      RatisGroup log,
      Proposals proposals,
      ClientId client,
      @Nullable EntrySharing sharing,
      Relay relay) {
    this.log = log;
    this.proposals = proposals;
    this.client = client.toByteString().toByteArray();
    this.relay = relay;
    this.shared = sharing == null ? null : new SharedEntries(sharing, log::submit, new JvmTimer());
  }

  private static final class JvmTimer implements SharedEntries.Timer {
    @Override
    public long nanos() {
      return System.nanoTime();
    }

    @Override
    public void schedule(long nanos, Runnable task) {
      CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, Runnable::run).execute(task);
    }
  }

  /** Proposes an entry on the leader. This replica recognises its call id when applying it. */
  public CompletableFuture<Object> submitToLeader(byte[] entry) {
    String leader = log.status().leader();
    return isOther(leader)
        ? log.propose(entry, leader, call -> send(leader, call, entry, false))
        : log.submit(entry);
  }

  /** Proposes an entry whose result comes from the leader. */
  public CompletableFuture<Object> submitShared(byte[] entry) {
    SharedEntries entries = shared;
    if (entries == null) {
      return submitToLeader(entry);
    }
    Status status = log.status();
    String leader = status.leader();
    if (isOther(leader)) {
      return log.propose(
          entry,
          leader,
          call -> send(leader, call, entry, true).thenAccept(it -> take(call, it, entries)));
    }
    // Without followers, an entry is so cheap that waiting for others gains nothing.
    return status.members().size() > 1 ? entries.submit(entry) : log.submit(entry);
  }

  private void take(long call, Answer answer, SharedEntries entries) {
    if (answer.result().length > 0) {
      noteAnswer(answer.index());
      proposals.answered(call, entries.sharing().decode(answer.result()), answer.requiredIndex());
    }
  }

  public CompletableFuture<?> catchUp() {
    Status status = log.status();
    if (status.leads() && status.members().size() == 1) {
      return CompletableFuture.completedFuture(null);
    }
    String leader = status.leader();
    if (leader.isEmpty() || status.elected()) {
      return log.submit(EMPTY);
    }
    return log.propose(EMPTY, leader, call -> send(leader, call, EMPTY, false));
  }

  private boolean isOther(String leader) {
    return !leader.isEmpty() && !leader.equals(log.nodeId());
  }

  private CompletableFuture<Answer> send(String leader, long call, byte[] entry, boolean share) {
    return relay.send(leader, new RelayedEntry(log.name(), client, call, entry, share));
  }

  /** Proposes an entry for another member. Completes when it is committed. */
  public CompletableFuture<Answer> submitFor(RelayedEntry entry) {
    if (!log.status().leads()) {
      return CompletableFuture.failedFuture(
          new NotLeadingException(
              "node '" + log.nodeId() + "' does not lead replicated log '" + log.name() + "'"));
    }
    SharedEntries entries = shared;
    if (entry.shared() && entries != null) {
      return entries.submit(entry.bytes()).thenApply(result -> answer(result, entries.sharing()));
    }
    return log.writeFor(entry)
        .thenApply(
            _ -> {
              RaftServer.Division division = log.division();
              long commit = division == null ? 0 : division.getRaftLog().getLastCommittedIndex();
              log.machine().commitNotice().sendNow(commit);
              return new Answer(commit, EMPTY, 0);
            });
  }

  private Answer answer(Object result, EntrySharing sharing) {
    long required = sharing.requiredIndex();
    log.machine().commitNotice().sendNow(required);
    return new Answer(proposals.lastApplied(), sharing.encode(result), required);
  }

  public void noteAnswer(long index) {
    answered.accumulateAndGet(index, Math::max);
  }

  public boolean lacksAnswers() {
    return proposals.lastApplied() < answered.get();
  }
}
