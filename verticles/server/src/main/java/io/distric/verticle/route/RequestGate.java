package io.distric.verticle.route;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.verticle.http.Clients;
import io.distric.verticle.http.NamespaceHeader;
import io.distric.verticle.refusal.RefusedException;
import io.distric.verticle.route.Operations.Operation;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Decides whether a request may continue: checks the key, the namespace, the roles, the right to
 * read data and the names of parameters, waits for the position of a read, and writes the audit
 * log.
 */
public final class RequestGate {

  /** Open to each valid client, who learns from it which namespaces to name. */
  private static final String LIST_NAMESPACES = "listNamespaces";

  private static final String LIST_AUDIT = "listAudit";
  private static final String POSITION = "position";

  private final Clients clients;
  private final Function<HttpServerRequest, Problem> unauthorized;
  private final Function<String, CompletableFuture<Optional<Problem>>> positions;
  private final Operations operations;
  private final AuditedActions audit;

  /**
   * Creates the gate of a node.
   *
   * @param clients returns the client that sent a request; null if its key is invalid
   * @param unauthorized returns the error for requests without a valid key
   * @param positions waits until this node has reached a position, or returns why it has not
   */
  public RequestGate(
      Clients clients,
      Function<HttpServerRequest, Problem> unauthorized,
      AuditLog audit,
      Function<String, CompletableFuture<Optional<Problem>>> positions,
      Operations operations) {
    this.clients = clients;
    this.unauthorized = unauthorized;
    this.positions = positions;
    this.operations = operations;
    this.audit = new AuditedActions(audit);
  }

  Operations operations() {
    return operations;
  }

  /** Calls the handler of an operation, or refuses the request. */
  void pass(
      RoutingContext context,
      Operation operation,
      BiConsumer<Call, Runnable> preparation,
      Consumer<Call> handler) {
    if (!operation.needsKey()) {
      handler.accept(Call.withoutKey(context));
      return;
    }
    Call call = new Call(context, identify(context.request()), operations);
    if (operation.id().equals(LIST_NAMESPACES) && !call.client().isUnchecked()) {
      handle(call, handler);
      return;
    }
    RefusedException.ifPresent(call.client().refusal(operation.roles()));

    String named = context.pathParams().getOrDefault("id", "");
    RefusedException.ifPresent(operation.scope().refusal(call.client(), operation.id(), named));
    if (call.client().hidesData()) {
      operation.data().applyTo(call, operation);
    }
    Set<String> parameters = parameters(context);
    if (!operation.reads()) {
      RefusedException.ifPresent(
          QueryNames.refusal(operation.id(), parameters, operation.parameters()));
    }
    QueryNames.warn(parameters, operation.parameters(), call.warningsWithoutData());
    Runnable handle = () -> handle(call, handler);
    if (operation.audit() != null) {
      var what = operation.audit(context.pathParams(), context.queryParams()::get);
      call.pauseBody();
      preparation.accept(
          call,
          () -> {
            audit.begin(call, what, handle);
            call.resumeBody();
          });
    } else if (operation.id().equals(LIST_AUDIT)) {
      audit.awaitOutcomes(call, handle);
    } else if (operation.parameters().contains(POSITION)) {
      awaitPosition(call, handle);
    } else {
      handle.run();
    }
  }

  /** Returns the names of the query parameters, except {@code namespace} on a stream. */
  private static Set<String> parameters(RoutingContext context) {
    Set<String> names = context.queryParams().names();
    if (!NamespaceHeader.isInUrl(context.request())) {
      return names;
    }
    Set<String> others = new LinkedHashSet<>(names);
    others.remove(NamespaceHeader.NAME);
    return others;
  }

  /** Continues when this node has the position that a read names. Occupies no thread meanwhile. */
  private void awaitPosition(Call call, Runnable handle) {
    String position = call.request().getParam(POSITION);
    if (position == null || position.isEmpty()) {
      handle.run();
      return;
    }
    Future.fromCompletionStage(positions.apply(position), call.vertx().getOrCreateContext())
        .onSuccess(
            problem -> problem.map(RefusedException::new).ifPresentOrElse(call::fail, handle))
        .onFailure(call::fail);
  }

  /** Returns the client that sent a request. Throws if it has no valid key. */
  Client identify(HttpServerRequest request) {
    Client client = clients.identify(request);
    if (client == null) {
      throw new RefusedException(unauthorized.apply(request));
    }
    return client;
  }

  /** The router does not catch the exceptions of handlers that have waited for the audit log. */
  static void handle(Call call, Consumer<Call> handler) {
    try {
      handler.accept(call);
    } catch (RuntimeException | Error e) {
      call.fail(e);
    }
  }
}
