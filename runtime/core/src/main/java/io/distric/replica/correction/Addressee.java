package io.distric.replica.correction;

import io.distric.replica.AddressBook;
import io.distric.replica.LocalMember;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Attributes;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.ServerTransportFilter;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Refuses requests on the Raft port that are meant for another member. They arrive if this node has
 * the former address of that member. Ratis would answer them, and the leader would count this node
 * twice. Thread-safe.
 */
public final class Addressee implements ServerInterceptor {

  /** The addressee in the headers of a call, and this member in the trailers of a refusal. */
  static final Metadata.Key<byte[]> MEMBER =
      Metadata.Key.of("distric-member-bin", Metadata.BINARY_BYTE_MARSHALLER);

  /** The address of the caller in the headers, and that of this member in the answer to a ping. */
  static final Metadata.Key<byte[]> ADDRESS =
      Metadata.Key.of("distric-address-bin", Metadata.BINARY_BYTE_MARSHALLER);

  /** Whether a connection has carried a request for another member. */
  private static final Attributes.Key<AtomicBoolean> MISLED = Attributes.Key.create("misled");

  private final ByteString node;
  private final byte[] identity;
  private final AddressBook addresses;

  public Addressee(LocalMember local, AddressBook addresses) {
    this.addresses = addresses;
    this.node = ByteString.copyFromUtf8(local.nodeId());
    this.identity = identity(local.clusterId(), local.nodeId());
  }

  /** Two clusters in one network can have the same node ids. */
  static byte[] identity(String cluster, String node) {
    return (cluster + "/" + node).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the address that the sender of headers or trailers states; older releases omit it. */
  public static Optional<String> statedAddress(Metadata sent) {
    return Optional.ofNullable(sent.get(ADDRESS)).map(it -> new String(it, StandardCharsets.UTF_8));
  }

  static void stateAddress(Metadata sent, AddressBook addresses) {
    sent.put(ADDRESS, addresses.own().getBytes(StandardCharsets.UTF_8));
  }

  /** Adds this filter and the method for pings. The filter runs before those that a server has. */
  public void addTo(ServerBuilder<?> server) {
    server.intercept(this);
    server.addService(
        ServerServiceDefinition.builder(RatisChannels.PING_SERVICE)
            .addMethod(RatisChannels.PING, (call, _) -> answerPing(call))
            .build());
    server.addTransportFilter(
        new ServerTransportFilter() {
          @Override
          public Attributes transportReady(Attributes connection) {
            return connection.toBuilder().set(MISLED, new AtomicBoolean()).build();
          }
        });
  }

  /**
   * Older releases keep a connection after a refusal. They replace it when a ping gets no answer.
   */
  private <Q> ServerCall.Listener<Q> answerPing(ServerCall<Q, ?> call) {
    if (!misled(call).get()) {
      Metadata trailers = new Metadata();
      stateAddress(trailers, addresses);
      call.close(Status.UNIMPLEMENTED, trailers);
    }
    return new ServerCall.Listener<>() {};
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    byte[] wanted = headers.get(MEMBER);
    if (wanted != null && !Arrays.equals(wanted, identity)) {
      refuse(call);
      return new ServerCall.Listener<>() {};
    }
    return filter(call, next.startCall(call, headers));
  }

  /** Older releases name the addressee only in their requests. */
  private <Q> ServerCall.Listener<Q> filter(ServerCall<Q, ?> call, ServerCall.Listener<Q> next) {
    return new SimpleForwardingServerCallListener<>(next) {
      private boolean refused;

      @Override
      public void onMessage(Q request) {
        if (refused) {
          return;
        }
        ByteString wanted = header(request).getReplyId();
        refused = !wanted.isEmpty() && !wanted.equals(node);
        if (refused) {
          refuse(call);
        } else {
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

  private void refuse(ServerCall<?, ?> call) {
    misled(call).set(true);
    Metadata trailers = new Metadata();
    trailers.put(MEMBER, identity);
    String why =
        "the request is for another member, but its address leads to '%s'"
            .formatted(node.toStringUtf8());
    call.close(Status.UNAVAILABLE.withDescription(why), trailers);
  }

  private static AtomicBoolean misled(ServerCall<?, ?> call) {
    return Objects.requireNonNull(call.getAttributes().get(MISLED));
  }

  private static RaftRpcRequestProto header(Object request) {
    return switch (request) {
      case AppendEntriesRequestProto append -> append.getServerRequest();
      case RequestVoteRequestProto vote -> vote.getServerRequest();
      case InstallSnapshotRequestProto snapshot -> snapshot.getServerRequest();
      case StartLeaderElectionRequestProto election -> election.getServerRequest();
      default -> RaftRpcRequestProto.getDefaultInstance();
    };
  }
}
