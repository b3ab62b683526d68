package io.distric.replica.correction;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.protobuf.ProtoUtils;
import org.apache.ratis.util.PeerProxyMap;

/**
 * The two connections of Ratis to one member. Ratis has no settings for them, so this class reads
 * its private fields.
 *
 * @param entries carries entries, snapshots and votes
 */
public record RatisChannels(
    ManagedChannel entries, ManagedChannel heartbeats, CheckedReplies replies) {

  public static final String PING_SERVICE = "distric.Replica";

  /**
   * The answer is {@code UNIMPLEMENTED}. The keep-alive of gRPC is no alternative: it waits at
   * least 10 s.
   */
  static final MethodDescriptor<RaftPeerProto, RaftPeerProto> PING =
      MethodDescriptor.newBuilder(
              ProtoUtils.marshaller(RaftPeerProto.getDefaultInstance()),
              ProtoUtils.marshaller(RaftPeerProto.getDefaultInstance()))
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName(PING_SERVICE + "/Ping")
          .build();

  /** Returns the connections that Ratis uses at the moment; nothing while the server closes. */
  public static Optional<RatisChannels> of(RaftServer server, RaftPeer member) {
    try {
      Object client = clients(server).computeIfAbsent(member).get();
      return Optional.of(
          new RatisChannels(
              (ManagedChannel) PrivateMember.CHANNEL.of(client),
              (ManagedChannel) PrivateMember.HEARTBEAT_CHANNEL.of(client),
              CheckedReplies.of(client)));
    } catch (IOException closed) {
      return Optional.empty();
    }
  }

  static PeerProxyMap<?> clients(RaftServer server) {
    return ((GrpcServicesImpl) server.getServerRpc()).getProxies();
  }

  /** Sends a ping. The result is true after an answer, and false after a failure or a refusal. */
  public CompletableFuture<Boolean> ping(ManagedChannel channel) {
    // After failed attempts, gRPC would wait for up to two minutes before it connects again.
    channel.resetConnectBackoff();
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    ClientCall<RaftPeerProto, RaftPeerProto> call =
        replies.interceptCall(PING, CallOptions.DEFAULT, channel);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            answered.complete(status.getCode() == Status.Code.UNIMPLEMENTED);
          }
        },
        new Metadata());
    call.halfClose();
    return answered;
  }

  /** Asks for a vote without blocking. The result is false after a refusal or a failure. */
  public CompletableFuture<Boolean> requestVote(RequestVoteRequestProto request, long millisMax) {
    CompletableFuture<Boolean> granted = new CompletableFuture<>();
    ClientCall<RequestVoteRequestProto, RequestVoteReplyProto> call =
        replies.interceptCall(
            RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
            CallOptions.DEFAULT.withDeadlineAfter(millisMax, TimeUnit.MILLISECONDS),
            entries);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(RequestVoteReplyProto reply) {
            granted.complete(
                reply.getServerReply().getSuccess()
                    && reply.getTerm() <= request.getCandidateTerm());
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            granted.complete(false);
          }
        },
        new Metadata());
    call.request(1);
    call.sendMessage(request);
    call.halfClose();
    return granted;
  }

  /** Ends all calls, and lets Ratis open new connections. */
  public void replace(RaftServer server, RaftPeer member) {
    // Ratis would wait 3 s for the calls of each connection.
    entries.shutdownNow();
    heartbeats.shutdownNow();
    clients(server).resetProxy(member.getId());
  }
}
