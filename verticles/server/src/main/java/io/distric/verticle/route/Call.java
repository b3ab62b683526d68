package io.distric.verticle.route;

import io.distric.access.Client;
import io.distric.access.NamePatterns;
import io.distric.catalog.log.Author;
import io.distric.verticle.http.AnswerFilter;
import io.distric.verticle.http.ClientAddress;
import io.distric.verticle.http.VisibleFields;
import io.distric.verticle.http.Warnings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A request that has passed the {@link RequestGate}, and the client that sent it. */
public final class Call {

  private static final Client UNIDENTIFIED = new Client(Client.ANONYMOUS, Set.of());

  private static final String FILTERED = AnswerFilter.class.getName();

  private final RoutingContext context;
  private final Client client;
  private final Operations operations;

  /** Number of waits before the handler, which can overlap. */
  private int pauses;

  Call(RoutingContext context, Client client, Operations operations) {
    this.operations = operations;
    this.context = context;
    this.client = client;
  }

  /** Returns the call for a route that needs no key. Its client has no roles. */
  public static Call withoutKey(RoutingContext context) {
    return new Call(context, UNIDENTIFIED, Operations.NONE);
  }

  public Client client() {
    return client;
  }

  /** Returns the workflows that the key of the client may use. */
  public NamePatterns workflows() {
    return client.scope().workflows();
  }

  /** Returns the client and its address, for the audit log. */
  public Author author() {
    return new Author(client.who(), Objects.requireNonNullElse(ClientAddress.of(request()), ""));
  }

  /** Returns the ids of the operations that the roles and the scope of the client allow, sorted. */
  public List<String> allowedOperations() {
    return operations.all().stream()
        .filter(operation -> client.has(operation.roles()))
        .filter(operation -> operation.scope().isOpenTo(client))
        .filter(operation -> !client.hidesData() || operation.data().isOpen())
        .map(Operations.Operation::id)
        .sorted()
        .toList();
  }

  /** Returns the decoded value of a parameter in the path of the operation. */
  public String pathParam(String name) {
    return Objects.requireNonNull(context.pathParam(name), name);
  }

  /** Returns the path at which an operation finds the object with an id, for a link. */
  public String pathOf(String operationId, String id) {
    String encoded = URLEncoder.encode(id, StandardCharsets.UTF_8).replace("+", "%20");
    return operations.path(operationId).replace("{id}", encoded);
  }

  /** Returns the request. Answer it with {@code HttpResponses}, which hides data if necessary. */
  public HttpServerRequest request() {
    return request(context);
  }

  /** Does the same for a request whose handler has failed. */
  static HttpServerRequest request(RoutingContext context) {
    return context.get(FILTERED, context.request());
  }

  /** From now on, the answer keeps only some fields, and errors and warnings have no data. */
  void filter(VisibleFields fields) {
    context.put(FILTERED, new AnswerFilter(vertx(), fields).attachTo(context.request()));
  }

  public HttpServerResponse response() {
    return context.response();
  }

  /** Returns the warnings for the response. A filtered answer does not have their texts. */
  public Warnings warnings() {
    return AnswerFilter.of(request()) != null
        ? Warnings.hidden(context.response())
        : warningsWithoutData();
  }

  /** Returns the warnings for texts that consist only of the request and of the catalog. */
  public Warnings warningsWithoutData() {
    return new Warnings(context.response());
  }

  public Vertx vertx() {
    return context.vertx();
  }

  /** Answers with the problem of a refusal. Any other cause is a bug, and gets status 500. */
  public void fail(Throwable cause) {
    context.fail(cause);
  }

  /** Runs an action when the response is sent, or the client has disconnected. */
  public void onEnd(Runnable action) {
    context.addEndHandler(_ -> action.run());
  }

  /** Holds the body back, because it could arrive before the route has set its handler. */
  void pauseBody() {
    pauses++;
    request().pause();
  }

  /** Ends a {@link #pauseBody}. */
  void resumeBody() {
    if (--pauses == 0) {
      request().resume();
    }
  }

  RoutingContext context() {
    return context;
  }
}
