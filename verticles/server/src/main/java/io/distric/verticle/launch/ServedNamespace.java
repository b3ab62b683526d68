package io.distric.verticle.launch;

import io.distric.verticle.entrance.Entrance;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.ingest.IngestSetup;
import io.distric.verticle.route.ApiRouter;
import io.distric.verticle.stream.EventStreams;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.function.Function;

/**
 * What the servers of a node need of a namespace. Thread-safe.
 *
 * @param gate identifies its clients
 */
record ServedNamespace(NamespaceEngine engine, KeyGate gate, ApiRouter api, EventStreams streams) {

  /**
   * Returns the parts for messages.
   *
   * @param otherRoutes creates the handler for all other paths on an event loop
   */
  IngestSetup ingest(Function<Vertx, ? extends Handler<HttpServerRequest>> otherRoutes) {
    return new IngestSetup(
        engine.config,
        gate,
        engine.evaluators,
        engine.partitions.queries(),
        engine.catalog.reference(),
        engine.tasks.secrets(),
        new FactsReads(engine.facts),
        otherRoutes,
        engine.registry,
        engine.tracing);
  }

  /** Creates the services for gRPC, on the event loop of their port. */
  Entrance grpc(Vertx vertx) {
    return new ClientServices(
        vertx, engine.config, gate, engine.evaluators, streams, engine.registry, engine.tracing);
  }
}
