package io.distric.replica.server;

import io.distric.replica.AddressBook;
import io.distric.replica.LocalMember;
import io.distric.replica.correction.Addressee;
import io.distric.replica.correction.RatisChannels;
import io.distric.security.NodePort;
import io.distric.security.NodeTls;
import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSession;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.Grpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC filter that only accepts requests of other cluster members. Ratis would also accept
 * unauthenticated requests of clients and administrators on the same port. If one of these wrote an
 * invalid entry, the log would stop.
 */
final class PeersOnly implements GrpcServices.Customizer, ServerInterceptor {

  private static final String PEER_SERVICE = "ratis.grpc.RaftServerProtocolService";

  private static final long KEEP_ALIVE_SECONDS = 60;

  private final boolean alone;
  private final @Nullable NodeTls tls;
  private final Addressee addressee;
  private final PeerGuard accepted;

  /**
   * Creates the filter.
   *
   * @param local this member; if it is alone, all requests are refused
   * @param accepted gets the requests of members
   */
  PeersOnly(LocalMember local, AddressBook addresses, PeerGuard accepted) {
    this.accepted = accepted;
    this.alone = local.alone();
    this.tls = local.tls();
    this.addressee = new Addressee(local, addresses);
  }

  @Override
  public NettyServerBuilder customize(
      NettyServerBuilder builder, EnumSet<GrpcServices.Type> types) {
    if (tls != null) {
      builder.protocolNegotiator(new NamedHandshakes(RatisSettings.tls(tls)));
    }
    // Otherwise this side would keep a connection for ever that a firewall has forgotten.
    builder
        .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
        .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
        .addService(CopyService.of(accepted))
        .intercept(this);
    addressee.addTo(builder);
    return builder;
  }

  @Override
  public <Q, A> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
    String service = call.getMethodDescriptor().getServiceName();
    if (RatisChannels.PING_SERVICE.equals(service)) {
      return next.startCall(call, headers);
    }
    if (alone || !(PEER_SERVICE.equals(service) || CopyService.NAME.equals(service))) {
      return refuse(call, "this port is for the members of the cluster");
    }
    SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    if (tls != null && !tls.isCoordinator(session)) {
      String peer = NamedHandshakes.host(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
      tls.refuseRole(peer, NodePort.RAFT, session);
      return refuse(
          call,
          "the certificate of %s is not in tls.coordinators".formatted(NodeTls.names(session)));
    }
    return accepted.interceptCall(call, headers, next);
  }

  private static <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, String why) {
    call.close(Status.PERMISSION_DENIED.withDescription(why), new Metadata());
    return new ServerCall.Listener<>() {};
  }
}
