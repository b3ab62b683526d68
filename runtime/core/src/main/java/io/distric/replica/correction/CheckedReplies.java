package io.distric.replica.correction;

import io.distric.replica.AddressBook;
import io.distric.replica.Member;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptor;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.AbstractStub;
import org.apache.ratis.util.function.CheckedFunction;

/**
 * Names the addressee in each call to a member, and notes which other member has refused it, see
 * {@link Addressee}. Thread-safe.
 */
public final class CheckedReplies implements ClientInterceptor {

  /** The option of a stub by which {@link #of} finds the check of its client. */
  private static final CallOptions.Key<CheckedReplies> CHECK = CallOptions.Key.create("check");

  private final String cluster;
  private final ByteString member;
  private final String address;
  private final AddressBook addresses;
  private volatile String stranger = "";

  private CheckedReplies(String cluster, RaftPeer member, AddressBook addresses) {
    this.cluster = cluster;
    this.member = member.getId().toByteString();
    this.address = member.getAddress();
    this.addresses = addresses;
  }

  /**
   * Gives each client that a server creates the adopted address of its member, and a check. Ratis
   * would keep the first address that it has seen for an id. Call it before the server starts.
   *
   * @param further a filter that the calls of Ratis pass too
   */
  public static void addTo(
      RaftServer server, String cluster, AddressBook addresses, ClientInterceptor further) {
    Object clients = RatisChannels.clients(server);
    @SuppressWarnings("unchecked") // the declared type of the field
    var plain =
        (CheckedFunction<RaftPeer, Object, IOException>) PrivateMember.CLIENT_FACTORY.of(clients);
    CheckedFunction<RaftPeer, Object, IOException> checked =
        stored -> {
          RaftPeer peer = addresses.resolve(Member.of(stored)).peer();
          return new CheckedReplies(cluster, peer, addresses).intercept(plain.apply(peer), further);
        };
    PrivateMember.CLIENT_FACTORY.set(clients, checked);
  }

  private Object intercept(Object client, ClientInterceptor further) {
    for (PrivateMember field :
        List.of(PrivateMember.ENTRY_STUB, PrivateMember.HEARTBEAT_STUB, PrivateMember.VOTE_STUB)) {
      AbstractStub<?> stub = (AbstractStub<?>) field.of(client);
      field.set(client, stub.withInterceptors(this, further).withOption(CHECK, this));
    }
    return client;
  }

  /** Returns the check of a client of Ratis. */
  static CheckedReplies of(Object client) {
    return ((AbstractStub<?>) PrivateMember.VOTE_STUB.of(client)).getCallOptions().getOption(CHECK);
  }

  /** The address that the client calls. */
  public String address() {
    return address;
  }

  /** The member that has answered in place of the addressee; empty if none has. */
  public String stranger() {
    return stranger;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel channel) {
    return new SimpleForwardingClientCall<>(channel.newCall(method, options)) {
      @Override
      public void start(ClientCall.Listener<A> listener, Metadata headers) {
        headers.put(Addressee.MEMBER, Addressee.identity(cluster, member.toStringUtf8()));
        Addressee.stateAddress(headers, addresses);
        super.start(filter(listener), headers);
      }
    };
  }

  private <A> ClientCall.Listener<A> filter(ClientCall.Listener<A> next) {
    return new SimpleForwardingClientCallListener<>(next) {

      @Override
      public void onClose(Status status, Metadata trailers) {
        Addressee.statedAddress(trailers)
            .ifPresent(it -> addresses.noteAnswer(member.toStringUtf8(), it));
        byte[] refuser = trailers.get(Addressee.MEMBER);
        if (refuser != null) {
          stranger = new String(refuser, StandardCharsets.UTF_8).replace(cluster + "/", "");
        }
        super.onClose(status, trailers);
      }
    };
  }
}
