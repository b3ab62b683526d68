package io.distric.verticle.launch;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.config.NodeConfig;
import io.distric.protocol.Evaluator;
import io.distric.verticle.entrance.Entrance;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.ingest.batch.OverloadReport;
import io.distric.verticle.ingest.grpc.GrpcIngest;
import io.distric.verticle.link.Reflection;
import io.distric.verticle.refusal.GrpcResponses;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.stream.StreamSubject;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import java.net.InetAddress;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The gRPC services for clients. Confined to the event loop of their port, except for stopping. */
final class ClientServices implements Entrance {

  /** Space for the fields of a request around the message. */
  private static final int FIELDS_BYTES_MAX = 4 << 10;

  private final KeyGate gate;
  private final GrpcServer server;
  private final GrpcIngest ingest;

  ClientServices(
      Vertx vertx,
      RunningNamespace namespace,
      List<? extends Evaluator> evaluators,
      OverloadReport overloads,
      StreamSubject streams) {
    NodeConfig config = namespace.config;
    gate = namespace.clients.gate();
    GrpcServerOptions options =
        new GrpcServerOptions()
            .setMaxMessageSize(config.ingest().messageBytesMax() + FIELDS_BYTES_MAX)
            .removeEnabledProtocol(GrpcProtocol.WEB)
            .removeEnabledProtocol(GrpcProtocol.WEB_TEXT)
            .removeEnabledProtocol(GrpcProtocol.TRANSCODING);
    server = GrpcServer.server(vertx, options);
    ingest =
        new GrpcIngest(
            vertx,
            config,
            gate,
            evaluators,
            overloads,
            namespace.registry,
            namespace.shared.tracing());
    ingest.mount(server);
    streams.mount(vertx, server);
    Reflection.mount(server);
  }

  @Override
  public void handle(HttpServerRequest request) {
    Client client = gate.identify(request);
    Problem refusal = client == null ? gate.unauthorized(request) : client.refusal(needed(request));
    if (refusal != null) {
      GrpcResponses.problem(request, refusal);
    } else if (!gate.asksForKey() && !isLocal(ClientAddress.of(request))) {
      GrpcResponses.problem(
          request,
          ProblemCode.UNAUTHORIZED.problem(
              "http.insecure allows calls without a key only from the machine of the node; remove"
                  + " the setting and send the key"));
    } else {
      server.handle(ingest.limit(request));
    }
  }

  private static Set<Role> needed(HttpServerRequest request) {
    String path = HttpResponses.path(request);
    if (path.startsWith("/distric.v1.Ingest/")) {
      return Role.SENDERS;
    }
    // All clients may read the descriptions of the services.
    return path.startsWith("/grpc.reflection.") ? Role.CLIENTS : Role.READERS;
  }

  /** Whether the IP address of a client belongs to the machine of the node. */
  static boolean isLocal(@Nullable String address) {
    return address != null && InetAddress.ofLiteral(address).isLoopbackAddress();
  }

  /** Any thread. */
  @Override
  public Future<Void> drain() {
    return ingest.stop();
  }
}
