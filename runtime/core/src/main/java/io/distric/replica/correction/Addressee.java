package io.distric.replica.correction;

import io.distric.replica.AddressBook;
import io.distric.replica.LocalMember;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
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

  private final String node;
  private final byte[] identity;
  private final AddressBook addresses;

  public Addressee(LocalMember local, AddressBook addresses) {
    this.addresses = addresses;
    this.node = local.nodeId();
    this.identity = identity(local.clusterId(), local.nodeId());
  }

  /** Two clusters in one network can have the same node ids. */
  static byte[] identity(String cluster, String node) {
    return (cluster + "/" + node).getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the address that the sender of headers or trailers states. */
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
  }

  private <Q> ServerCall.Listener<Q> answerPing(ServerCall<Q, ?> call) {
    Metadata trailers = new Metadata();
    stateAddress(trailers, addresses);
    call.close(Status.UNIMPLEMENTED, trailers);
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
    return next.startCall(call, headers);
  }

  private void refuse(ServerCall<?, ?> call) {
    Metadata trailers = new Metadata();
    trailers.put(MEMBER, identity);
    String why = "the request is for another member, but its address leads to '%s'".formatted(node);
    call.close(Status.UNAVAILABLE.withDescription(why), trailers);
  }
}
