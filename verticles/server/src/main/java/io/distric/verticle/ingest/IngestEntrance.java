package io.distric.verticle.ingest;

import io.distric.config.NodeConfig;
import io.distric.protocol.Addresses;
import io.distric.protocol.EndedInstances;
import io.distric.protocol.EventBatch;
import io.distric.verticle.entrance.Entrance;
import io.distric.verticle.http.KeyGate;
import io.distric.verticle.ingest.batch.ClientQueues;
import io.distric.verticle.ingest.batch.Evaluators;
import io.distric.verticle.ingest.batch.IngestLimits;
import io.distric.verticle.ingest.batch.IngestMeters;
import io.distric.verticle.ingest.batch.IngestParts;
import io.distric.verticle.ingest.batch.MessageBatcher;
import io.distric.verticle.ingest.batch.PendingTable;
import io.distric.verticle.ingest.batch.ResultWaits;
import io.distric.verticle.ingest.http.Explanations;
import io.distric.verticle.ingest.http.FastPath;
import io.distric.verticle.ingest.http.MessageResource;
import io.distric.verticle.ingest.http.RunPath;
import io.distric.verticle.ingest.webhook.EndpointReports;
import io.distric.verticle.ingest.webhook.EndpointResource;
import io.distric.verticle.ingest.websocket.MessageSockets;
import io.distric.verticle.vertx.Drain;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;

/**
 * Takes the messages of one namespace at one server, and passes its other HTTP requests to its
 * routes. Confined to the event loop of the server.
 */
public final class IngestEntrance implements Entrance {

  private final Vertx vertx;
  private final IngestParts parts;
  private final ClientQueues queues;
  private final MessageResource messages;
  private final MessageSockets sockets;
  private final EndpointResource endpoints;
  private final Handler<HttpServerRequest> otherRoute;

  /**
   * Creates the entrance, on the event loop of the server.
   *
   * @param instance number of the server, from 0
   */
  public IngestEntrance(Vertx vertx, Context context, int instance, IngestSetup setup) {
    this.vertx = vertx;
    NodeConfig config = setup.config();
    KeyGate gate = setup.gate();
    PendingTable pending =
        new PendingTable(
            config.ingest().inflightMax(), gate.memory().addServer(setup.evaluators()));
    IngestMeters meters = new IngestMeters(setup.registry());
    setup.overloads().addServer(context);
    queues = new ClientQueues(config, pending, meters, setup.overloads());
    meters.watch(pending, queues, instance);
    String address = Addresses.replies("http-" + instance);
    MessageBatcher batcher =
        new MessageBatcher(
            context,
            address,
            pending,
            queues,
            new Evaluators(
                vertx.eventBus(),
                setup.evaluators(),
                config.ingest().instances(),
                replies -> pending.reply(replies, meters)),
            config.evaluate().slice().toNanos(),
            setup.tracing(),
            config.scope().clock());
    ResultWaits waits =
        new ResultWaits(
            context,
            setup.queries(),
            config.ingest().inflightMax(),
            config.coordinate().partitions());
    pending.listen(vertx, address, meters, config.coordinate().proposalTimeout());
    IngestLimits limits = new IngestLimits(config.ingest(), gate.rates(), pending, queues, meters);
    parts = new IngestParts(config, gate, batcher, pending, limits, meters, waits);
    otherRoute = setup.otherRoutes().apply(vertx);
    endpoints =
        new EndpointResource(
            context,
            parts,
            setup.catalogs(),
            setup.secrets(),
            new EndpointReports(setup.registry(), setup.refusals()),
            setup.inputs());
    messages =
        new MessageResource(
            vertx,
            parts,
            new Explanations(setup.catalogs(), setup.facts(), config, context),
            setup.stateWaits().apply(vertx));
    sockets = new MessageSockets(vertx, parts);
    vertx
        .eventBus()
        .<EventBatch>localConsumer(Addresses.EVENTS, message -> waits.onEvents(message.body()));
    vertx
        .eventBus()
        .<EndedInstances>localConsumer(Addresses.RESULTS, ended -> waits.onEnded(ended.body()));
  }

  @Override
  public void handle(HttpServerRequest request) {
    boolean forMessages = isForMessages(request);
    if (forMessages && MessageSockets.isUpgrade(request)) {
      sockets.open(request);
    } else if (forMessages || RunPath.takes(request)) {
      messages.handle(request);
    } else if (EndpointResource.takes(request)) {
      endpoints.handle(request);
    } else {
      otherRoute.handle(request);
    }
  }

  /** Returns whether a request sends messages or starts a workflow. */
  public static boolean takes(HttpServerRequest request) {
    return isForMessages(request) || RunPath.takes(request) || EndpointResource.takes(request);
  }

  private static boolean isForMessages(HttpServerRequest request) {
    String uri = request.uri();
    return uri.startsWith(MessageResource.PATH)
        && (uri.length() == MessageResource.PATH.length()
            || uri.charAt(MessageResource.PATH.length()) == '?');
  }

  IngestParts parts() {
    return parts;
  }

  /** Lets this namespace take the plain messages of a connection before Vert.x sees them. */
  void openFastPath(HttpConnection connection) {
    FastPath.open(connection, messages, parts.pending().memory());
  }

  /** Closes the fast path. Returns whether its requests have their replies. */
  boolean closeFastPath() {
    queues.stop();
    return messages.closeFastPath();
  }

  @Override
  public Future<?> drain() {
    queues.stop();
    Duration timeout = parts.config().http().drainTimeout();
    return Drain.await(vertx, timeout, () -> parts.pending().size() == 0);
  }
}
