package io.distric.verticle.link;

import io.distric.access.Client;
import io.distric.api.ProblemCode;
import io.distric.config.ClusterConfig;
import io.distric.config.ServerConfig;
import io.distric.security.NodeTls;
import io.distric.verticle.refusal.GrpcResponses;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.grpc.server.GrpcServerRequest;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for gRPC. Passes the streams of other nodes to the link, and all other calls to the
 * services for clients. Confined to the context of the link, except for {@link #actualPort}.
 */
final class GrpcPort {

  private static final Logger LOG = LoggerFactory.getLogger(GrpcPort.class);
  private static final List<String> FOR_NODES =
      List.of("/distric.v1.Workers/", "/distric.v1.Coordinators/");
  private static final int UNSUPPORTED_MEDIA_TYPE = 415;

  private final Vertx vertx;
  private final ClusterConfig config;
  private final int port;
  private final @Nullable NodeTls tls;
  private final Admission admission;
  private final Handler<HttpServerRequest> nodes;
  private final ClientConnections connections;
  private @Nullable Handler<HttpServerRequest> clients;
  private volatile @Nullable HttpServer server;

  /**
   * Creates a port that is not open yet.
   *
   * @param port port to bind, 0 picks a free one
   * @param admission decides which nodes may connect
   * @param nodes serves other nodes
   */
  GrpcPort(
      Vertx vertx,
      ClusterConfig config,
      int port,
      @Nullable NodeTls tls,
      Admission admission,
      Handler<HttpServerRequest> nodes) {
    this.vertx = vertx;
    this.config = config;
    this.port = port;
    this.tls = tls;
    this.admission = admission;
    this.nodes = nodes;
    this.connections = new ClientConnections(vertx);
  }

  Future<?> open() {
    return listen(port).recover(this::listenElsewhere);
  }

  /** The port that is open, or 0. */
  int actualPort() {
    HttpServer opened = server;
    return opened == null ? 0 : opened.actualPort();
  }

  /**
   * Sets the services for clients. Until then, their calls get the status {@code UNAVAILABLE}.
   *
   * @param limits limits for the connections of clients
   * @param identify finds the client of a request. Workers can use the access key of a client, see
   *     {@link Admission#identifyBy}
   */
  void serveClients(
      Handler<HttpServerRequest> services,
      ServerConfig limits,
      Function<GrpcServerRequest<?, ?>, @Nullable Client> identify) {
    clients = services;
    admission.identifyBy(identify);
    connections.limit(limits);
  }

  private void handle(HttpServerRequest request) {
    String path = String.valueOf(request.path());
    if (FOR_NODES.stream().anyMatch(path::startsWith)) {
      connections.count(request);
      nodes.handle(request);
    } else if (!isGrpc(request)) {
      request
          .response()
          .setStatusCode(UNSUPPORTED_MEDIA_TYPE)
          .end("this port is only for gRPC; send HTTP requests to the port of http.port\n");
    } else if (clients != null) {
      if (connections.admits(request)) {
        GrpcResponses.acceptOnlyPlain(request.response());
        clients.handle(request);
      }
    } else {
      GrpcResponses.problem(
          request, ProblemCode.NOT_READY.retry("the node is starting; try again", 1));
    }
  }

  private static boolean isGrpc(HttpServerRequest request) {
    String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
    return request.version() == HttpVersion.HTTP_2
        && type != null
        && type.startsWith("application/grpc");
  }

  private Future<HttpServer> listen(int wanted) {
    return vertx
        .createHttpServer(LinkOptions.server(tls).setHost(config.host()).setPort(wanted))
        .connectionHandler(connections::opened)
        .requestHandler(this::handle)
        .listen()
        .onSuccess(opened -> server = opened);
  }

  /** Nodes of a cluster know each other's ports. Any free port is good enough for a single node. */
  private Future<HttpServer> listenElsewhere(Throwable failure) {
    if (config.enabled()) {
      return Future.failedFuture(
          new IOException(
              "%s:%d cannot be opened for gRPC (%s); correct ports.grpc or cluster.host"
                  .formatted(config.host(), port, failure.getMessage()),
              failure));
    }
    return listen(0)
        .onSuccess(
            opened ->
                LOG.warn(
                    "Port {} cannot be opened ({}), so that workers and gRPC clients have to"
                        + " connect to port {}; to choose another one, set ports.grpc",
                    port,
                    failure.getMessage(),
                    opened.actualPort()));
  }
}
