package io.distric.verticle.stream;

import io.distric.access.Client;
import io.distric.access.Role;
import io.distric.api.Problem;
import io.distric.telemetry.Metrics;
import io.distric.verticle.refusal.GrpcResponses;
import io.distric.verticle.route.Handlers;
import io.distric.verticle.route.Routes;
import io.vertx.core.Vertx;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The event streams of a node, over HTTP and gRPC. They share one limit. Thread-safe. */
final class EventStreams implements Routes {

  private final StreamParts parts;
  private final AtomicInteger open = new AtomicInteger();

  EventStreams(StreamParts parts) {
    this.parts = parts;
    VisibleEvents.load();
    parts.registry().gauge(Metrics.STREAMS_OPEN, open);
  }

  @Override
  public void bind(Handlers handlers) {
    Vertx vertx = handlers.vertx();
    StreamRoute route = new StreamRoute(vertx, parts, new StreamHub(vertx, parts, open));
    handlers.on("openStream", route::handle);
  }

  /**
   * Adds the gRPC service for events to a server on the calling event loop.
   *
   * @param clients returns the client of a call, or null if its key is invalid
   */
  void mount(
      Vertx vertx, GrpcServer server, Function<GrpcServerRequest<?, ?>, @Nullable Client> clients) {
    StreamHub hub = new StreamHub(vertx, parts, open);
    server.callHandler(
        EventCall.SUBSCRIBE,
        request -> {
          // The key can have become invalid since the server has checked it.
          Client client = Objects.requireNonNullElse(clients.apply(request), Client.UNCHECKED);
          Problem refusal = client.refusal(Role.READERS);
          if (refusal == null) {
            BooleanSupplier allowed = () -> Client.isStillValid(clients.apply(request));
            new EventCall(vertx, request, StreamFilter.of(client), allowed, hub).open();
          } else {
            GrpcResponses.problem(request.response(), refusal);
          }
        });
  }
}
