package io.distric.verticle.ingest;

import io.distric.catalog.CatalogReference;
import io.distric.config.NodeConfig;
import io.distric.protocol.Evaluator;
import io.distric.secret.Secrets;
import io.distric.tracing.Tracing;
import io.distric.verticle.facts.FactsReads;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.ingest.batch.OverloadReport;
import io.distric.verticle.ingest.webhook.RecentRefusals;
import io.distric.verticle.instances.StateWaits;
import io.distric.verticle.running.InvalidInputs;
import io.distric.workflow.InstanceQueries;
import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.function.Function;

/**
 * The parts from which each server creates the {@link IngestEntrance} of a namespace. Thread-safe.
 *
 * @param config configuration of the namespace
 * @param gate identifies its clients by their keys
 * @param evaluators already deployed. One on the same event loop is called directly
 * @param overloads reports the clients that send too much
 * @param refusals reports the endpoints that refuse requests
 * @param inputs keeps the invalid elements that endpoints confirm
 * @param queries finds workflow instances that have ended
 * @param catalogs current catalog for explanations and endpoints
 * @param secrets verify the requests of endpoints
 * @param otherRoutes creates the handler for all other paths on an event loop
 * @param tracing creates the spans of messages
 */
public record IngestSetup(
    NodeConfig config,
    KeyGate gate,
    List<? extends Evaluator> evaluators,
    OverloadReport overloads,
    RecentRefusals refusals,
    InvalidInputs inputs,
    InstanceQueries queries,
    Function<Vertx, StateWaits> stateWaits,
    CatalogReference catalogs,
    Secrets secrets,
    FactsReads facts,
    Function<Vertx, ? extends Handler<HttpServerRequest>> otherRoutes,
    MeterRegistry registry,
    Tracing tracing) {

  public IngestSetup {
    evaluators = List.copyOf(evaluators);
  }
}
