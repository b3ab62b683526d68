package io.distric.replica.server;

import io.distric.replica.AddressBook;
import io.distric.replica.correction.Addressee;
import io.distric.replica.correction.DurableReplies;
import io.distric.replica.correction.SnapshotLeftovers;
import io.distric.replica.damage.LogCopy;
import io.distric.replica.damage.TermHistory;
import io.distric.replica.group.LogKeeper;
import io.distric.replica.group.RatisGroup;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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
 * because Ratis would log an error for each. It refuses the requests that the {@link LogKeeper} or
 * an address do not allow, and passes all replies through {@link DurableReplies}. When a call with
 * a snapshot ends, it deletes the files that were not installed. Thread-safe.
 */
public final class PeerGuard implements ServerInterceptor {

  private static final String NOT_OPEN = "the replicated log is not open on this node";

  private final Map<RaftGroupId, LogKeeper> groups = new ConcurrentHashMap<>();
  private final AddressBook addresses;
  private volatile boolean closed;

  PeerGuard(AddressBook addresses) {
    this.addresses = addresses;
  }

  /** Accepts requests for a log. */
  public void serve(RaftGroupId id, LogKeeper keeper) {
    groups.put(id, keeper);
  }

  /** Ends what {@link #serve} began. */
  public void refuse(RaftGroupId id, RatisGroup group) {
    groups.computeIfPresent(id, (_, served) -> served.group().equals(group) ? null : served);
  }

  /** The logs that accept requests, of all sets. */
  public Map<RaftGroupId, LogKeeper> logs() {
    return Map.copyOf(groups);
  }

  /** The log to which a request belongs; null if it is not open. */
  @Nullable LogKeeper log(RaftRpcRequestProto header) {
    return closed ? null : groups.get(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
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
    return new SimpleForwardingServerCallListener<>(next.startCall(replies, headers)) {
      private boolean refused;
      private TermHistory history = TermHistory.EMPTY;
      private Runnable cleanUp = () -> {};

      @Override
      public void onMessage(Q request) {
        RaftRpcRequestProto header = header(request);
        LogKeeper served = header == null ? null : log(header);
        history = RequestNotes.history(request).orElse(history);
        if (request instanceof AppendEntriesRequestProto append
            && (served == null ? !closed : !served.admits(append, history))) {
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
          cleanUp = () -> SnapshotLeftovers.deleteTransfer(served.group(), transfer);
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
      @Nullable LogKeeper served,
      DurableReplies<?, ?> replies) {
    if (served == null
        || (request instanceof InstallSnapshotRequestProto snapshot
            && !served.admits(snapshot, history))) {
      replies.refuse(NOT_OPEN);
      return false;
    }
    RatisGroup group = served.group();
    if (request instanceof RequestVoteRequestProto vote) {
      TermIndex last = TermIndex.valueOf(vote.getCandidateLastEntry());
      String candidate = vote.getServerRequest().getRequestorId().toStringUtf8();
      if (isElsewhere(group, candidate, headers)) {
        replies.refuse("this node has not adopted the address of the candidate");
        return false;
      }
      TermIndex confirmed = RequestNotes.confirmed(vote);
      if (!served.allowsVote(candidate, last, confirmed, () -> isMostComplete(served, candidate))) {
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
