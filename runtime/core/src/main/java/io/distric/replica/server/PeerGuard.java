package io.distric.replica.server;

import io.distric.replica.AddressBook;
import io.distric.replica.correction.Addressee;
import io.distric.replica.correction.DurableReplies;
import io.distric.replica.correction.SnapshotLeftovers;
import io.distric.replica.damage.LogCopy;
import io.distric.replica.damage.TermHistory;
import io.distric.replica.group.LogKeeper;
import io.distric.replica.group.RatisGroup;
import io.distric.replica.group.Testimony;
import io.distric.replica.group.Votes;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC filter for the requests of other members. It refuses them while the logs open or close,
 * because Ratis would log an error for each. It refuses the requests that the {@link LogKeeper},
 * the {@link Votes} or an address do not allow, and passes all replies through {@link
 * DurableReplies}. When a call with a snapshot ends, it deletes the files that were not installed.
 * Thread-safe.
 */
public final class PeerGuard implements ServerInterceptor {

  private static final String NOT_OPEN = "the replicated log is not open on this node";
  private static final long OPENING_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Map<RaftGroupId, Served> groups = new ConcurrentHashMap<>();
  private final AddressBook addresses;
  private volatile boolean closed;

  /** An open log, and the votes of its folder. */
  record Served(LogKeeper keeper, Votes votes) {}

  PeerGuard(AddressBook addresses) {
    this.addresses = addresses;
  }

  /** Accepts requests for a log. */
  public void serve(RaftGroupId id, LogKeeper keeper, Votes votes) {
    groups.put(id, new Served(keeper, votes));
  }

  /** Ends what {@link #serve} began. */
  public void refuse(RaftGroupId id, RatisGroup group) {
    groups.computeIfPresent(id, (_, served) -> served.keeper.group().equals(group) ? null : served);
  }

  /** The logs that accept requests, of all sets. */
  public Map<RaftGroupId, LogKeeper> logs() {
    Map<RaftGroupId, LogKeeper> logs = new HashMap<>();
    groups.forEach((id, served) -> logs.put(id, served.keeper));
    return logs;
  }

  /** The log to which a request belongs; null if it is not open. */
  @Nullable Served log(RaftRpcRequestProto header) {
    return closed ? null : groups.get(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
  }

  /** Does the same, but waits a moment: a log can begin an election while the others open. */
  @Nullable Served awaitLog(RaftRpcRequestProto header) {
    long deadline = System.nanoTime() + OPENING_NANOS_MAX;
    while (log(header) == null
        && !closed
        && !Thread.currentThread().isInterrupted()
        && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    return log(header);
  }

  /** Refuses all further requests, because the server closes. */
  public void refuseAll() {
    closed = true;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    DurableReplies<Q, A> replies = new DurableReplies<>(call);
    if (closed || groups.isEmpty()) {
      // A leader opens two streams. After an error on one, it would leave the other one open.
      replies.refuse(NOT_OPEN);
      return new ServerCall.Listener<>() {};
    }
    String caller = Addressee.statedAddress(headers).orElse(null);
    return new SimpleForwardingServerCallListener<>(next.startCall(replies, headers)) {
      private boolean refused;
      private TermHistory history = TermHistory.EMPTY;
      private Runnable cleanUp = () -> {};

      @Override
      public void onMessage(Q request) {
        RaftRpcRequestProto header = header(request);
        Served served = header == null || isReplaced(header, caller) ? null : log(header);
        history = RequestNotes.history(request).orElse(history);
        if (request instanceof AppendEntriesRequestProto append
            && (served == null ? !closed : !served.keeper.admits(append, history))) {
          // With an error, each attempt of the leader would leave a stream open on the connection
          // that all logs share. Without a reply, it repeats the request on the same streams.
          call.request(1);
          return;
        }
        refused = refused || (header != null && !admit(request, headers, history, served, replies));
        if (refused) {
          return;
        }
        if (served != null && request instanceof InstallSnapshotRequestProto snapshot) {
          // The leader opens a call for each transfer.
          String transfer = snapshot.getSnapshotChunk().getRequestId();
          cleanUp = () -> SnapshotLeftovers.deleteTransfer(served.keeper.group(), transfer);
        }
        super.onMessage(request);
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }

      @Override
      public void onComplete() {
        super.onComplete();
        cleanUp.run();
      }

      @Override
      public void onCancel() {
        super.onCancel();
        cleanUp.run();
      }
    };
  }

  /** Returns whether Ratis gets a request. If not, the call is ended. */
  private boolean admit(
      Object request,
      Metadata headers,
      TermHistory history,
      @Nullable Served served,
      DurableReplies<?, ?> replies) {
    if (served == null
        || (request instanceof InstallSnapshotRequestProto snapshot
            && !served.keeper.admits(snapshot, history))) {
      replies.refuse(NOT_OPEN);
      return false;
    }
    LogKeeper log = served.keeper;
    RatisGroup group = log.group();
    if (request instanceof RequestVoteRequestProto vote) {
      TermIndex last = TermIndex.valueOf(vote.getCandidateLastEntry());
      String candidate = vote.getServerRequest().getRequestorId().toStringUtf8();
      if (isElsewhere(group, candidate, headers)) {
        replies.refuse("this node has not adopted the address of the candidate");
        return false;
      }
      Testimony testimony = RequestNotes.testimony(vote);
      if (!served.votes.allow(
          log, candidate, last, testimony, () -> isMostComplete(log, candidate))) {
        replies.refuse("the candidate or this node lacks committed entries");
        return false;
      }
    }
    if (request instanceof AppendEntriesRequestProto append) {
      replies.useTerm(append.getLeaderTerm());
    }
    replies.use(group);
    return true;
  }

  /** A leader would go on counting itself, although its copy has taken its place. */
  private boolean isReplaced(RaftRpcRequestProto header, @Nullable String address) {
    return address != null && addresses.isReplaced(header.getRequestorId().toStringUtf8(), address);
  }

  /** A member and its copy could both get the vote of this node, and lead in the same term. */
  private boolean isElsewhere(RatisGroup group, String candidate, Metadata headers) {
    String address = Addressee.statedAddress(headers).orElse(null);
    return address != null
        && group.members().list().stream()
            .anyMatch(it -> it.nodeId().equals(candidate) && !addresses.isAt(it, address));
  }

  /** Blocks the thread of the call for some seconds if a member does not answer. */
  private static boolean isMostComplete(LogKeeper log, String candidate) {
    try {
      List<LogCopy> all = CopyService.askAll(log);
      return all.stream().anyMatch(it -> it.node().equals(candidate) && it.isMostComplete(all));
    } catch (IOException unsent) {
      return false;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static @Nullable RaftRpcRequestProto header(Object request) {
    return switch (request) {
      case AppendEntriesRequestProto append -> append.getServerRequest();
      case RequestVoteRequestProto vote -> vote.getServerRequest();
      case InstallSnapshotRequestProto snapshot -> snapshot.getServerRequest();
      default -> null;
    };
  }
}
