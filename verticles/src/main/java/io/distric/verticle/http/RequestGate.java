package io.distric.verticle.http;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.catalog.Author;
import io.distric.verticle.RefusedException;
import io.distric.verticle.http.Operations.Operation;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a request may continue: checks the key, the roles and the names of parameters,
 * and writes the audit log.
 */
public final class RequestGate {

  private static final String CLIENT = "client";
  private static final String AUDIT_PATH = "/api/v1/audit";
  private static final int NOT_FOUND = 404;
  private static final int METHOD_NOT_ALLOWED = 405;

  private final Function<HttpServerRequest, @Nullable Client> clients;
  private final Supplier<Problem> unauthorized;
  private final Operations operations;
  private final AuditedActions audit;

  public RequestGate(
      Function<HttpServerRequest, @Nullable Client> clients,
      Supplier<Problem> unauthorized,
      AuditLog audit,
      Operations operations) {
    this.clients = clients;
    this.unauthorized = unauthorized;
    this.operations = operations;
    this.audit = new AuditedActions(audit);
  }

  /** Continues with the request, or refuses it. */
  public void check(RoutingContext context) {
    HttpServerRequest request = context.request();
    Client client = clients.apply(request);
    if (client == null) {
      throw new RefusedException(unauthorized.get());
    }
    String path = routed(context.normalizedPath());
    Optional<Operation> found = operations.find(request.method().name(), path);
    if (found.isEmpty()) {
      // The router could still find a route, whose roles would then not be checked.
      context.fail(operations.hasPath(path) ? METHOD_NOT_ALLOWED : NOT_FOUND);
      return;
    }
    Operation operation = found.get();
    RefusedException.ifPresent(client.refusal(operation.roles()));
    Set<String> parameters = context.queryParams().names();
    if (!operation.reads()) {
      RefusedException.ifPresent(QueryNames.refusal(parameters, operation.parameters()));
    }
    QueryNames.warn(parameters, operation.parameters(), warnings(context));
    accept(context, client);
    if (operation.audit() != null) {
      audit.begin(context, author(context), operation.audit(path, request::getParam));
    } else if (path.equals(AUDIT_PATH)) {
      audit.awaitOutcomes(context);
    } else {
      context.next();
    }
  }

  /** Stores the client of a request, for {@link #client} and {@link #author}. */
  public static void accept(RoutingContext context, Client client) {
    context.put(CLIENT, client);
  }

  /** Returns the client of a request that has passed the gate. */
  public static Client client(RoutingContext context) {
    return Objects.requireNonNull(context.get(CLIENT), "the request has not passed the gate");
  }

  /** Returns the client of a request and its address, for the audit log. */
  public static Author author(RoutingContext context) {
    String address = ClientAddress.of(context.request());
    return new Author(client(context).name(), Objects.requireNonNullElse(address, ""));
  }

  /** Returns a path without the slash at its end, which the router ignores. */
  private static String routed(String path) {
    return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /** Returns the warnings for the response to a request. */
  public static Warnings warnings(RoutingContext context) {
    return new Warnings(context.response());
  }
}
