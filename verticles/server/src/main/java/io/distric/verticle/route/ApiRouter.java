package io.distric.verticle.route;

import io.distric.api.ProblemCode;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.protocol.Refusals;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the operations of the OpenAPI document with their handlers. One object for each node;
 * each event loop gets its own router from it. Thread-safe.
 */
public final class ApiRouter {

  private static final Logger LOG = LoggerFactory.getLogger(ApiRouter.class);

  private final Operations operations;
  private final RequestGate gate;
  private final @Nullable CatalogGate catalog;
  private final ReplayGate replay;
  private final List<Routes> routes;

  /** Creates a router that takes the catalog of its node as the newest one. */
  public ApiRouter(RequestGate gate, List<Routes> routes) {
    this(gate, null, routes);
  }

  public ApiRouter(RequestGate gate, @Nullable CatalogGate catalog, List<Routes> routes) {
    this(gate, catalog, new ReplayGate(List.of()), routes);
  }

  public ApiRouter(
      RequestGate gate, @Nullable CatalogGate catalog, ReplayGate replay, List<Routes> routes) {
    this.replay = replay;
    this.catalog = catalog;
    this.operations = gate.operations();
    this.gate = gate;
    this.routes = List.copyOf(routes);
  }

  /**
   * Creates the router of the calling event loop.
   *
   * @throws IllegalStateException if an operation has no handler, or a handler no operation
   */
  public Router create(Vertx vertx) {
    Handlers handlers = bind(vertx);
    Router router = Router.router(vertx);
    Map<String, Set<String>> methodsByPath = new LinkedHashMap<>();
    for (Operation operation : operations.all()) {
      Route route = router.route(pattern(operation.path()));
      Set<String> methods = methodsByPath.computeIfAbsent(operation.path(), _ -> new TreeSet<>());
      for (String method : operation.methods()) {
        route.method(HttpMethod.valueOf(method));
        methods.add(method);
      }
      Consumer<Call> own = replay.around(operation, handlers.of(operation));
      Consumer<Call> handler = catalog == null ? own : catalog.around(operation, own);
      var preparation = handlers.preparationOf(operation);
      route.handler(context -> gate.pass(context, operation, preparation, handler));
      if (catalog != null) {
        route.failureHandler(catalog::failed);
      }
    }
    // Clients without a key do not learn which paths and methods exist.
    router.route(Operations.WITH_KEY + "*").handler(this::requireKey);
    methodsByPath.forEach(
        (path, methods) ->
            router.route(pattern(path)).handler(context -> notAllowed(context, methods)));
    router.route().handler(context -> context.fail(notFound(context.request())));
    router.errorHandler(404, context -> refuse(context, notFound(context.request())));
    router.errorHandler(400, ApiRouter::badRequest);
    router.errorHandler(500, ApiRouter::failed);
    return router;
  }

  private Handlers bind(Vertx vertx) {
    Handlers handlers = new Handlers(vertx, operations);
    routes.forEach(each -> each.bind(handlers));
    List<String> missing = handlers.missing();
    if (!missing.isEmpty()) {
      throw new IllegalStateException("operations of openapi.json have no handler: " + missing);
    }
    return handlers;
  }

  /** Returns a path with its parameters in the notation of Vert.x. */
  private static String pattern(String path) {
    return path.replace('{', ':').replace("}", "");
  }

  private void requireKey(RoutingContext context) {
    var _ = gate.identify(context.request());
    context.next();
  }

  static RefusedException notFound(HttpServerRequest request) {
    return new RefusedException(
        ProblemCode.PATH_NOT_FOUND.problem(
            "the HTTP API has no path " + HttpResponses.path(request)));
  }

  private static void notAllowed(RoutingContext context, Set<String> methods) {
    String path = HttpResponses.path(context.request());
    String allowed = String.join(", ", methods);
    context.response().putHeader(HttpHeaders.ALLOW, allowed);
    String method = context.request().method().name();
    HttpResponses.problem(
        context.request(),
        ProblemCode.METHOD_NOT_ALLOWED.problem(path + " allows " + allowed + ", not " + method));
  }

  private static void badRequest(RoutingContext context) {
    String path = HttpResponses.path(context.request());
    HttpResponses.problem(
        context.request(),
        ProblemCode.BAD_PARAMETER.problem(
            "the path or query of "
                + path
                + " is not valid; write two hexadecimal digits after each %"));
  }

  private static void failed(RoutingContext context) {
    if (context.failure() instanceof RefusedException refused) {
      refuse(context, refused);
      return;
    }
    // Trials, explanations, fills and runs of schedules evaluate rules.
    if (context.failure() instanceof ValueTooLargeException large) {
      refuse(context, new RefusedException(Refusals.of(large)));
      return;
    }
    boolean io =
        context.failure() instanceof IOException
            || context.failure() instanceof UncheckedIOException;
    LOG.error(
        "The request for {} failed because of {}; the client gets status 500",
        HttpResponses.path(context.request()),
        io ? "an error in reading or writing" : "a bug",
        context.failure());
    String what = io ? "the node could not read or write data" : "internal error";
    HttpResponses.problem(
        context.request(),
        ProblemCode.INTERNAL.problem(what + "; the log of the node has the cause"));
  }

  private static void refuse(RoutingContext context, RefusedException refused) {
    HttpResponses.problem(Call.request(context), refused.problem());
  }
}
