package io.distric.replica.group;

import io.distric.config.ReplicaConfig;
import io.distric.replica.Fault;
import io.distric.replica.GroupSpec;
import io.distric.replica.Member;
import io.distric.replica.Relay;
import io.distric.replica.RelayedEntry;
import io.distric.replica.ReplicaGroup.EntryTooLargeException;
import io.distric.replica.ReplicaGroup.NotLeadingException;
import io.distric.replica.ReplicaGroup.OutcomeUnknownException;
import io.distric.replica.ReplicaGroup.Status;
import io.distric.replica.correction.LaggingMembers;
import io.distric.replica.correction.OwnVote;
import io.distric.replica.correction.RoleThread;
import io.distric.replica.correction.RunningLog;
import io.distric.replica.files.SnapshotPolicy;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongFunction;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/**
 * A replicated log in a running Ratis server: proposes entries, and reports the status of the log.
 * Thread-safe.
 */
public final class RatisGroup implements RunningLog {

  private final String name;
  private final RaftGroupId id;
  private final RaftServer server;
  private final ClientId client;
  private final int entryBytesMax;
  private final Duration proposalTimeout;
  private final Executor submitter;
  private final Proposals proposals = new Proposals();
  private final ReplicatedMachine machine;
  private final RatisMembers members;
  private final LeaderTransfer transfer;
  private final LogSnapshots snapshots;
  private final LeaderRequests requests;
  private final OwnVote vote;
  private final RoleThread role = new RoleThread();
  private volatile CompletableFuture<Void> membersChange = CompletableFuture.completedFuture(null);

  /**
   * Creates the group. The server opens it when the id is added.
   *
   * @param submitter a single thread, so that entries are in the log in the order of their
   *     submission
   * @param snapshots one thread
   */
  public RatisGroup(
      GroupSpec spec,
      RaftGroupId id,
      RaftServer server,
      ClientId client,
      ReplicaConfig config,
      Duration proposalTimeout,
      Executor submitter,
      Executor snapshots,
      Relay relay) {
    this.name = spec.name();
    this.id = id;
    this.server = server;
    this.client = client;
    this.entryBytesMax = config.entryBytesMax();
    this.proposalTimeout = proposalTimeout;
    this.submitter = submitter;
    SnapshotPolicy policy = new SnapshotPolicy(config);
    this.machine =
        new ReplicatedMachine(
            spec, proposals, client.toByteString(), policy, config.skippedEntries(name));
    this.members = new RatisMembers(server, id, client, proposals, proposalTimeout);
    this.transfer = new LeaderTransfer(name, members, this::status, submitter);
    // The delay of deletions ends before the disk is so full that the node refuses messages.
    var lagging =
        new LaggingMembers(
            name, this::division, () -> !membersChange.isDone(), 2 * config.freeSpaceMin());
    this.snapshots =
        new LogSnapshots(name, machine, policy, lagging, snapshots, this::requestDeletion);
    this.vote = new OwnVote(name);
    this.requests = new LeaderRequests(this, proposals, client, spec.machine().sharing(), relay);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public ReplicatedMachine machine() {
    return machine;
  }

  public CompletableFuture<Object> submit(byte[] entry) {
    return propose(entry, "", call -> write(client, call, entry));
  }

  /** The way to the leader, for the entries of any member. */
  public LeaderRequests requests() {
    return requests;
  }

  /** Sends an entry with its call id. The apply thread completes the proposal. */
  CompletableFuture<Object> propose(
      byte[] entry, String relayedTo, LongFunction<CompletableFuture<?>> sender) {
    if (entry.length > entryBytesMax) {
      return CompletableFuture.failedFuture(tooLarge(entry));
    }
    Proposals.Proposal proposal = proposals.begin();
    proposal.relayedTo = relayedTo;
    var _ =
        sender
            .apply(proposal.callId)
            .whenComplete(
                (_, error) -> {
                  if (error != null) {
                    failed(proposal, cause(error));
                  }
                });
    return proposal.result;
  }

  public void abandonEntriesAt(String formerLeader) {
    proposals.abandon(formerLeader, name);
  }

  private void failed(Proposals.Proposal proposal, Throwable cause) {
    if (cause instanceof OutcomeUnknownException) {
      proposal.taken = true;
    }
    proposals.refused(proposal, name, String.valueOf(cause.getMessage()), cause);
  }

  /** Writes an entry with the call id of another member. Completes when it is committed. */
  CompletableFuture<Void> writeFor(RelayedEntry entry) {
    if (entry.bytes().length > entryBytesMax) {
      return CompletableFuture.failedFuture(tooLarge(entry.bytes()));
    }
    ClientId sender = ClientId.valueOf(ByteString.copyFrom(entry.client()));
    return write(sender, entry.call(), entry.bytes())
        .exceptionallyCompose(
            error ->
                CompletableFuture.failedFuture(
                    cause(error) instanceof NotLeadingException refused
                        ? refused
                        : new OutcomeUnknownException(String.valueOf(cause(error)), error)));
  }

  String nodeId() {
    return server.getId().toString();
  }

  private EntryTooLargeException tooLarge(byte[] entry) {
    return new EntryTooLargeException(
        "an entry of %d bytes for replicated log '%s' exceeds the limit of %d bytes (replica.entryBytesMax)"
            .formatted(entry.length, name, entryBytesMax));
  }

  private CompletableFuture<Void> write(ClientId sender, long call, byte[] entry) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(sender)
            .setServerId(server.getId())
            .setGroupId(id)
            .setCallId(call)
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(entry)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    CompletableFuture<Void> written = new CompletableFuture<>();
    try {
      submitter.execute(() -> transfer.write(() -> write(request, written), written));
    } catch (RejectedExecutionException closed) {
      written.completeExceptionally(new IOException("this node is shutting down", closed));
    }
    return written;
  }

  private void write(RaftClientRequest request, CompletableFuture<Void> written) {
    try {
      // The division appends the entry on this thread. The server would use another one, and wait.
      var log = (RaftClientAsynchronousProtocol) server.getDivision(id);
      RatisMembers.complete(written, log.submitClientRequestAsync(request));
    } catch (IOException | RuntimeException refused) {
      written.completeExceptionally(refused);
    }
  }

  private static Throwable cause(Throwable error) {
    return error instanceof CompletionException && error.getCause() != null
        ? error.getCause()
        : error;
  }

  public RatisMembers members() {
    return members;
  }

  public CompletableFuture<Void> transferLeadership(String nodeId) {
    return transfer.start(nodeId);
  }

  /** Replaces the members, see {@code SupervisedGroup.setMembers}. */
  public CompletableFuture<Void> setMembers(List<Member> wanted) {
    CompletableFuture<Void> change = members.set(wanted);
    membersChange = change;
    return change;
  }

  public Status status() {
    RaftServer.Division division = division();
    if (division == null) {
      return Status.stopped(List.of(), "the log is being opened", false);
    }
    Fault fault = fault(division);
    DivisionInfo info = division.getInfo();
    RaftPeerId leader = fault == null && !info.isCandidate() ? info.getLeaderId() : null;
    return new Status(
        fault == null,
        division.getId().equals(leader),
        fault == null && info.isLeader() && info.isLeaderReady(),
        leader == null ? "" : leader.toString(),
        info.getCurrentTerm(),
        commit(division, leader),
        info.getLastAppliedIndex(),
        division.getGroup().getPeers().stream()
            .map(peer -> peer.getId().toString())
            .sorted()
            .toList(),
        fault == null ? "" : fault.why(),
        fault != null && fault.lacksHeap());
  }

  /**
   * Index of the last entry that the leader has committed. A follower can lack entries before it.
   * Until a follower has applied an entry of the current term, all entries in its log may be
   * committed: after a restart, Ratis only knows this of those in the last snapshot.
   */
  private long commit(RaftServer.Division division, @Nullable RaftPeerId leader) {
    long commit = division.getRaftLog().getLastCommittedIndex();
    if (leader == null || division.getId().equals(leader)) {
      return commit;
    }
    if (machine.getLastAppliedTermIndex().getTerm() < division.getInfo().getCurrentTerm()) {
      commit = Math.max(commit, division.getRaftLog().getFlushIndex());
    }
    return division.getCommitInfos().stream()
        .filter(info -> info.getServer().getId().equals(leader.toByteString()))
        .mapToLong(CommitInfoProto::getCommitIndex)
        .reduce(commit, Math::max);
  }

  /** See {@code ReplicaGroup.votes}. */
  public boolean votes() {
    RaftServer.Division division = division();
    return division != null && fault(division) == null && OwnVote.counts(division);
  }

  /** Whether this node was elected to lead, and the log has other members. */
  public boolean leadsOthers() {
    Status status = status();
    return status.elected() && status.members().size() > 1;
  }

  @Override
  public RaftServer.@Nullable Division division() {
    try {
      return server.getDivision(id);
    } catch (IOException absent) {
      return null;
    }
  }

  /** Ends the thread that writes the log, if the log is closed. */
  public void endIdleWriter() {
    RaftServer.Division division = division();
    if (division != null) {
      machine.data().endIfIdle(division.getRaftLog());
    }
  }

  /** The reason why the log does not run, or null. */
  public @Nullable Fault fault() {
    RaftServer.Division division = division();
    return division == null
        ? Fault.ofEnvironment("replicated log '" + name + "' is not open")
        : fault(division);
  }

  private @Nullable Fault fault(RaftServer.Division division) {
    LifeCycle.State state = division.getInfo().getLifeCycleState();
    Fault fault = machine.fault();
    if (fault != null) {
      return fault;
    }
    // Ratis gives the reason, for example that this member was removed, after it has closed the
    // log.
    if (state != LifeCycle.State.CLOSING
        && LifeCycle.States.CLOSING_OR_CLOSED_OR_EXCEPTION.contains(state)) {
      return Fault.ofEnvironment("replicated log '" + name + "' closed for an unknown reason");
    }
    return role.fault();
  }

  public CompletableFuture<Long> takeSnapshot() {
    return snapshots.take();
  }

  /** Asks Ratis to delete the entries that {@link ReplicatedMachine#takeSnapshot} allows. */
  private CompletableFuture<RaftClientReply> requestDeletion() {
    long timeoutMillis = proposalTimeout.toMillis();
    return server.snapshotManagementAsync(
        SnapshotManagementRequest.newCreate(
            client, server.getId(), id, proposals.nextCallId(), timeoutMillis, 1));
  }

  /** Does regular work. Call it twice a second. */
  public void tick() {
    proposals.expire(proposalTimeout, name);
    role.check(this);
    RaftServer.Division division = division();
    if (division != null) {
      machine.forgottenMembers().check(name, division);
      vote.check(division);
    }
    if (!membersChange.isDone()) {
      // If a new member already has all entries, for example from an earlier attempt to add it,
      // Ratis notices this only when it receives another one.
      var _ = write(client, proposals.nextCallId(), LeaderRequests.EMPTY);
    }
    snapshots.tick();
  }

  public boolean writesSnapshot() {
    return snapshots.isWriting();
  }

  public void closed() {
    proposals.failAll(name, "the log was closed", null);
  }
}
