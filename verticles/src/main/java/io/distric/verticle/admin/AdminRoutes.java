package io.distric.verticle.admin;

import io.distric.api.ProblemCode;
import io.distric.protocol.Addresses;
import io.distric.protocol.WorkerHello;
import io.distric.telemetry.Metrics;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.BlockingReads;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.Operations;
import io.distric.verticle.http.RequestGate;
import io.distric.verticle.stream.EventCall;
import io.distric.verticle.stream.StreamHub;
import io.distric.verticle.stream.StreamRoute;
import io.distric.workflow.InstanceQueries;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All HTTP routes of a node except those that send messages or start workflows. One object for each
 * node; each event loop gets its own router from it.
 */
public final class AdminRoutes {

  private static final Logger LOG = LoggerFactory.getLogger(AdminRoutes.class);

  private final AdminParts parts;
  private final List<Consumer<Router>> routes;
  private final RequestGate gate;
  private final ConnectedWorkers workers;
  private final AtomicInteger streamsOpen = new AtomicInteger();

  public AdminRoutes(AdminParts parts) {
    this.parts = parts;
    BlockingReads reads = new BlockingReads(parts.config().http().readsInflightMax());
    workers = new ConnectedWorkers(parts.config().coordinate().leaseDuration());
    InstanceQueries queries = parts.queries();
    InstanceRoutes instances = new InstanceRoutes(queries, reads, workers, parts.cluster());
    routes =
        List.of(
            new NodeRoutes(parts, reads, workers)::mount,
            instances::mount,
            new CancelRoute(queries, instances, reads)::mount,
            new OperatorRoutes(queries, instances, parts.workflows(), parts.signals(), reads)
                ::mount,
            new DeadLetterRoutes(queries, reads)::mount,
            new TaskLimitRoutes(queries, parts.config().coordinate().partitions(), reads)::mount,
            new ReleaseRoute(parts.cluster(), parts.config().coordinate().partitions(), reads)
                ::mount,
            new WorkerRoutes(workers)::mount,
            parts.catalog());
    Operations operations = new Operations(new JsonObject(NodeRoutes.resource("openapi.json")));
    gate = new RequestGate(parts.clients(), parts.unauthorized(), parts.audit(), operations);
    parts.registry().gauge(Metrics.STREAMS_OPEN, streamsOpen);
    parts.registry().gauge(Metrics.WORKERS_SLOTS, workers, it -> it.sum(WorkerHello::capacity));
    parts.registry().gauge(Metrics.WORKERS_RUNNING, workers, it -> it.sum(WorkerHello::running));
  }

  /** Creates the router of the calling event loop. */
  public Router router(Vertx vertx) {
    Router router = Router.router(vertx);
    router.route("/api/*").handler(gate::check);
    routes.forEach(each -> each.accept(router));
    vertx
        .eventBus()
        .<WorkerHello>localConsumer(
            Addresses.WORKERS, hello -> workers.hello(hello.body(), System.nanoTime()));
    StreamRoute streams =
        new StreamRoute(vertx, parts.streams(), new StreamHub(vertx, parts.streams(), streamsOpen));
    router.get("/api/v1/stream").handler(streams::handle);
    // The ingest verticle handles these requests. The routes are here so that other methods get
    // 405.
    router.post("/api/v1/messages").handler(RoutingContext::next);
    router.post("/api/v1/workflows/:id/run").handler(RoutingContext::next);
    for (Route route : router.getRoutes()) {
      if (route.methods() != null && route.methods().contains(HttpMethod.GET)) {
        route.method(HttpMethod.HEAD);
      }
    }
    router.errorHandler(404, this::notFound);
    router.errorHandler(405, context -> notAllowed(router, context));
    router.errorHandler(400, this::badRequest);
    router.errorHandler(500, this::failed);
    return router;
  }

  /**
   * Adds the gRPC service for events to a server on the calling event loop.
   *
   * @param allowed whether the key of a call is still valid
   */
  public void mount(Vertx vertx, GrpcServer server, Predicate<GrpcServerRequest<?, ?>> allowed) {
    StreamHub hub = new StreamHub(vertx, parts.streams(), streamsOpen);
    server.callHandler(
        EventCall.SUBSCRIBE,
        request -> new EventCall(vertx, request, () -> allowed.test(request), hub).open());
  }

  private void notFound(RoutingContext context) {
    String path = HttpResponses.path(context.request());
    HttpResponses.problem(
        context.request(), ProblemCode.PATH_NOT_FOUND.problem("the HTTP API has no path " + path));
  }

  private void notAllowed(Router router, RoutingContext context) {
    String path = HttpResponses.path(context.request());
    TreeSet<String> methods = new TreeSet<>();
    for (Route route : router.getRoutes()) {
      String pattern = route.getPath();
      if (route.methods() != null && pattern != null && Operations.fits(pattern, path)) {
        route.methods().stream().map(HttpMethod::name).forEach(methods::add);
      }
    }
    String allowed = String.join(", ", methods);
    context.response().putHeader(HttpHeaders.ALLOW, allowed);
    String method = context.request().method().name();
    HttpResponses.problem(
        context.request(),
        ProblemCode.METHOD_NOT_ALLOWED.problem(path + " allows " + allowed + ", not " + method));
  }

  private void badRequest(RoutingContext context) {
    String path = HttpResponses.path(context.request());
    HttpResponses.problem(
        context.request(),
        ProblemCode.BAD_PARAMETER.problem(
            "the path or query of "
                + path
                + " is not valid; write two hexadecimal digits after each %"));
  }

  private void failed(RoutingContext context) {
    if (context.failure() instanceof RefusedException refused) {
      HttpResponses.problem(context.request(), refused.problem());
      return;
    }
    LOG.error(
        "The request for {} failed because of a bug; the client gets status 500",
        HttpResponses.path(context.request()),
        context.failure());
    HttpResponses.problem(
        context.request(),
        ProblemCode.INTERNAL.problem("internal error; the log of the node has the cause"));
  }
}
