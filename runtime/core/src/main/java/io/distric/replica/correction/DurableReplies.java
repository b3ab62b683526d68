package io.distric.replica.correction;

import io.distric.replica.Fault;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * Sends the replies of one gRPC call to another member, each after the disk has what it confirms.
 *
 * <p>Ratis puts an entry into its cache before it writes it. If the leader sends the entry again,
 * Ratis finds it there and confirms it at once, although the write has failed or still waits. The
 * leader would count this member for the majority. Thread-safe.
 */
public final class DurableReplies<Q, A> extends SimpleForwardingServerCall<Q, A> {

  /** Only replies to repeated entries have to wait, so polling costs little. */
  private static final Executor LATER = CompletableFuture.delayedExecutor(5, TimeUnit.MILLISECONDS);

  /** The leader waits for at most 8 replies, but sends further entries after each time-out. */
  private static final int WAITING_MAX = 1024;

  private final Deque<A> waiting = new ArrayDeque<>();
  private volatile @Nullable RunningLog group;
  private boolean closed;

  /** Term of the leader that sends entries; -1: none has arrived. Replies can name an older one. */
  private volatile long leaderTerm = -1;

  public DurableReplies(ServerCall<Q, A> call) {
    super(call);
  }

  /** Sets the log to which the requests of the call belong. */
  public void use(RunningLog log) {
    group = log;
  }

  /** Notes the term of a request with entries. A leader opens a new call in each term. */
  public void useTerm(long term) {
    if (leaderTerm < 0) {
      leaderTerm = term;
    }
  }

  @Override
  public synchronized void sendHeaders(Metadata headers) {
    if (!closed) {
      super.sendHeaders(headers);
    }
  }

  @Override
  public synchronized void sendMessage(A reply) {
    if (closed) {
      return;
    }
    waiting.add(reply);
    if (waiting.size() == 1) {
      sendWaiting();
    } else if (waiting.size() > WAITING_MAX) {
      refuse("the disk of this node does not finish its writes");
    }
  }

  private synchronized void sendWaiting() {
    try {
      while (!waiting.isEmpty() && isOnDisk(waiting.getFirst())) {
        super.sendMessage(withDurableCommit(waiting.removeFirst()));
      }
    } catch (IOException never) {
      refuse(String.valueOf(never.getMessage()));
    }
    if (!waiting.isEmpty() && !isCancelled()) {
      LATER.execute(this::sendWaiting);
    }
  }

  /**
   * Ratis can report a commit index that the disk has not reached. The others remember it, and
   * would take this node for an old copy after a crash.
   */
  @SuppressWarnings("unchecked") // the reply keeps its type
  private A withDurableCommit(A reply) {
    RunningLog log = group;
    RaftServer.Division division = log == null ? null : log.division();
    if (log == null || division == null || !(reply instanceof AppendEntriesReplyProto append)) {
      return reply;
    }
    long onDisk = log.machine().data().lastOnDisk(division.getRaftLog());
    return append.getFollowerCommit() <= onDisk
        ? reply
        : (A) append.toBuilder().setFollowerCommit(onDisk).build();
  }

  /**
   * Returns whether the disk has everything that a reply confirms.
   *
   * @throws IOException if the reply must never be sent
   */
  private boolean isOnDisk(A reply) throws IOException {
    RunningLog log = group;
    if (log == null) {
      return true;
    }
    if (reply instanceof RequestVoteReplyProto vote && vote.getServerReply().getSuccess()) {
      log.machine().term().keep();
    }
    if (reply instanceof AppendEntriesReplyProto append
        && append.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS
        && !append.getIsHearbeat()) {
      return hasEntries(log, append);
    }
    return true;
  }

  private boolean hasEntries(RunningLog log, AppendEntriesReplyProto reply) throws IOException {
    RaftServer.Division division = log.division();
    if (division == null || !division.getInfo().isAlive()) {
      throw new IOException("the replicated log is closed");
    }
    RunningLog.Machine machine = log.machine();
    boolean written = machine.data().lastOnDisk(division.getRaftLog()) >= reply.getMatchIndex();
    // The term is read afterwards, because a newer leader can replace the entries.
    if (division.getInfo().getCurrentTerm() != leaderTerm
        || machine.term().stored() != leaderTerm) {
      throw new IOException("the term has changed, or is not on disk");
    }
    Fault fault = written ? null : machine.fault();
    if (fault != null) {
      throw new IOException(fault.why());
    }
    return written;
  }

  /** Ends the call with an error, after which the other member tries again. */
  public void refuse(String why) {
    close(Status.UNAVAILABLE.withDescription(why), new Metadata());
  }

  @Override
  public synchronized void close(Status status, Metadata trailers) {
    waiting.clear();
    if (!closed) {
      closed = true;
      super.close(status, trailers);
    }
  }
}
