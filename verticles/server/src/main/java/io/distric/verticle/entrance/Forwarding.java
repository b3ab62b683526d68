package io.distric.verticle.entrance;

import io.distric.api.ProblemCode;
import io.distric.config.NodeConfig;
import io.distric.verticle.cluster.NamespaceDirectory;
import io.distric.verticle.cluster.NamespaceDirectory.Holder;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.http.Refused;
import io.distric.verticle.vertx.Requests;
import io.distric.verticle.vertx.ServerTls;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TrustOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes HTTP requests on to a coordinator that serves their namespace. That one checks the key
 * again. Confined to the event loop of its server.
 */
final class Forwarding {

  /** Marks a request that was passed on, and has the address of its client. */
  private static final String HEADER = "distric-forwarded";

  private static final int CONNECT_MILLIS_MAX = 1000;
  private static final int CHECK_MILLIS = 3000;

  /** Shorter than the time after which a server closes an idle connection. */
  private static final int KEEP_ALIVE_SECONDS = 3;

  private final Vertx vertx;
  private final NodeConfig config;
  private final KeyGate gate;
  private final NamespaceDirectory directory;
  private final SignedAddress addresses;
  private @Nullable HttpClient client;

  /**
   * Creates the forwarding of a server.
   *
   * @param clusterKey empty if the cluster needs no keys
   */
  Forwarding(
      Vertx vertx,
      NodeConfig config,
      KeyGate gate,
      NamespaceDirectory directory,
      String clusterKey) {
    this.vertx = vertx;
    this.config = config;
    this.gate = gate;
    this.directory = directory;
    this.addresses = new SignedAddress(clusterKey);
  }

  /** Returns whether a request comes from another coordinator. It is not passed on again. */
  static boolean isForwarded(HttpServerRequest request) {
    return request.headers().contains(HEADER);
  }

  /** Returns a request of another coordinator with the address of the client that sent it. */
  HttpServerRequest withClientAddress(HttpServerRequest request) throws Refused {
    String header = Objects.requireNonNull(request.getHeader(HEADER), "the request was forwarded");
    String address = addresses.read(header, request.uri()).orElse(null);
    if (address == null) {
      throw new Refused(
          ProblemCode.MALFORMED_REQUEST.problem(
              "only coordinators of this cluster can send the header Distric-Forwarded; remove"
                  + " it"));
    }
    return Requests.from(
        request,
        () ->
            SocketAddress.inetSocketAddress(
                new InetSocketAddress(InetAddress.ofLiteral(address.replaceFirst("%.*", "")), 0)));
  }

  /**
   * Sends a request to the first coordinator of its namespace that accepts a connection.
   *
   * @param serving returns the coordinators that serve the namespace at the moment
   */
  void send(HttpServerRequest request, String namespace, Supplier<List<Holder>> serving) {
    request.pause();
    List<Holder> holders = serving.get();
    // The requests of a connection take the same way, so that they see each other's changes.
    int first = System.identityHashCode(request.connection());
    Future<HttpClientRequest> opened = Future.failedFuture("no coordinator was tried");
    for (int i = 0; i < holders.size(); i++) {
      Holder holder = holders.get(Math.floorMod(first + i, holders.size()));
      BooleanSupplier serves = () -> serving.get().contains(holder);
      opened =
          opened.recover(_ -> open(holder, request).onSuccess(it -> copy(request, it, serves)));
    }
    opened.onFailure(
        _ -> {
          request.resume();
          HttpResponses.problem(request, NamespaceDirectory.unreachable(namespace));
        });
  }

  private void copy(HttpServerRequest request, HttpClientRequest onward, BooleanSupplier serves) {
    String address = Objects.requireNonNullElse(ClientAddress.of(request), "0.0.0.0");
    onward.putHeader(HEADER, addresses.write(address, request.uri()));
    // A coordinator that hangs, or whose machine has vanished, does not close its connections.
    long timer =
        vertx.setPeriodic(
            CHECK_MILLIS,
            _ -> {
              if (!serves.getAsBoolean()) {
                var _ = onward.connection().close();
              }
            });
    new ForwardedRequest(request, onward, () -> vertx.cancelTimer(timer)).send();
  }

  private Future<HttpClientRequest> open(Holder holder, HttpServerRequest request) {
    HostAndPort server = HostAndPort.parseAuthority(holder.http(), -1);
    RequestOptions options =
        new RequestOptions()
            .setHost(server.host().replaceAll("[\\[\\]]", ""))
            .setPort(server.port())
            .setSsl(config.http().tls() || config.tls().enabled())
            .setMethod(request.method())
            .setURI(request.uri());
    String ip = directory.ipOf(holder);
    if (!ip.isEmpty()) {
      // A busy client keeps the first address of a name, which another node may have by now.
      options.setServer(SocketAddress.inetSocketAddress(server.port(), ip));
    }
    return client().request(options);
  }

  private HttpClient client() {
    if (client == null) {
      HttpClientOptions options =
          new HttpClientOptions()
              .setConnectTimeout(CONNECT_MILLIS_MAX)
              .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
              .setTcpKeepAlive(true);
      if (config.tls().enabled()) {
        // Without the certificate of this node, so that the request does not get its roles.
        options
            .setSsl(true)
            .setSslEngineOptions(ServerTls.engine())
            .setTrustOptions(TrustOptions.wrap(gate.tls().trustManager()));
      }
      PoolOptions pool =
          new PoolOptions()
              .setHttp1MaxSize(config.http().connectionsMax())
              .setMaxWaitQueueSize(config.http().connectionsMax());
      client = vertx.createHttpClient(options, pool);
    }
    return client;
  }
}
