package io.distric.verticle.stream;

import io.distric.verticle.login.NodeAccess;
import io.distric.verticle.route.Routes;
import io.distric.verticle.running.RunningNamespace;
import io.distric.verticle.running.Subject;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServer;
import java.util.List;

/** Streams the events of a namespace to its clients. */
public final class StreamSubject implements Subject {

  private final NodeAccess clients;
  private final EventStreams streams;

  public StreamSubject(RunningNamespace namespace) {
    clients = namespace.clients;
    streams =
        new EventStreams(
            new StreamParts(
                namespace.config,
                clients.gate()::identifyAgain,
                namespace.queries,
                namespace.partitions.journals(),
                namespace.cursors,
                namespace.gateway,
                namespace.registry));
  }

  @Override
  public List<Routes> routes() {
    return List.of(streams, new TicketRoute(clients.tickets(), clients.gate()::keyOf));
  }

  /** Adds the service for events to a gRPC server, on the event loop of its port. */
  public void mount(Vertx vertx, GrpcServer server) {
    streams.mount(vertx, server, clients.gate()::identify);
  }
}
