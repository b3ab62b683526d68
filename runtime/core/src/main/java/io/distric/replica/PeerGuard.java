package io.distric.replica;

import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC filter for the requests of other members. It refuses them while the logs open or close,
 * because Ratis would log an error for each. It refuses votes that {@link Peers} does not allow,
 * and passes all replies through {@link DurableReplies}. Thread-safe.
 */
final class PeerGuard implements ServerInterceptor {

  private static final String NOT_OPEN = "the replicated log is not open on this node";

  private final Peers peers;
  private volatile Map<RaftGroupId, RatisGroup> groups = Map.of();

  PeerGuard(Peers peers) {
    this.peers = peers;
  }

  /** Accepts requests for these logs, and for no others. */
  void serve(Map<RaftGroupId, RatisGroup> open) {
    groups = Map.copyOf(open);
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    DurableReplies<Q, A> replies = new DurableReplies<>(call);
    if (groups.isEmpty()) {
      // A leader opens two streams. After an error on one, it would leave the other one open.
      replies.refuse(NOT_OPEN);
      return new ServerCall.Listener<>() {};
    }
    return new SimpleForwardingServerCallListener<>(next.startCall(replies, headers)) {
      private boolean refused;

      @Override
      public void onMessage(Q request) {
        refused = refused || !admit(request, replies);
        if (!refused) {
          super.onMessage(request);
        }
      }

      @Override
      public void onHalfClose() {
        if (!refused) {
          super.onHalfClose();
        }
      }
    };
  }

  /** Returns whether Ratis gets a request. If not, the call is ended. */
  private boolean admit(Object request, DurableReplies<?, ?> replies) {
    RaftRpcRequestProto header = header(request);
    if (header == null) {
      return true;
    }
    RatisGroup group = groups.get(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
    if (group == null) {
      replies.refuse(NOT_OPEN);
      return false;
    }
    if (request instanceof RequestVoteRequestProto vote) {
      TermIndexProto last = vote.getCandidateLastEntry();
      if (!peers.allowVote(group.name(), last.getTerm(), last.getIndex())) {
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

  private static @Nullable RaftRpcRequestProto header(Object request) {
    return switch (request) {
      case AppendEntriesRequestProto append -> append.getServerRequest();
      case RequestVoteRequestProto vote -> vote.getServerRequest();
      case InstallSnapshotRequestProto snapshot -> snapshot.getServerRequest();
      default -> null;
    };
  }
}
