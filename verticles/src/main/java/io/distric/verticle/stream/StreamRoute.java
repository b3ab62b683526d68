package io.distric.verticle.stream;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.http.RequestGate;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code GET /api/v1/stream}: opens a WebSocket, or sends Server-Sent Events. Confined to
 * one event loop.
 */
public final class StreamRoute {

  /** Pings keep a quiet stream from reaching the idle time-out. */
  private static final int PINGS_PER_IDLE = 3;

  private final Vertx vertx;
  private final Function<HttpServerRequest, @Nullable Client> clients;
  private final StreamHub hub;
  private final long pingMillis;

  public StreamRoute(Vertx vertx, StreamParts parts, StreamHub hub) {
    this.vertx = vertx;
    this.clients = parts.streamClients();
    this.hub = hub;
    pingMillis = Math.max(1, parts.config().http().idleTimeout().toMillis() / PINGS_PER_IDLE);
  }

  public void handle(RoutingContext context) {
    HttpServerRequest request = context.request();
    if ("websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE))) {
      upgrade(request, scope(context));
    } else if (acceptsEvents(request)) {
      sendEvents(context);
    } else {
      context.response().putHeader(HttpHeaders.UPGRADE, "websocket");
      HttpResponses.problem(
          request,
          ProblemCode.UPGRADE_REQUIRED.problem(
              "this path is a stream; connect with a WebSocket client, or send the header Accept: "
                  + EventResponse.MEDIA_TYPE));
    }
  }

  private static boolean acceptsEvents(HttpServerRequest request) {
    String accept = request.getHeader(HttpHeaders.ACCEPT);
    return accept != null && accept.toLowerCase(Locale.ROOT).contains(EventResponse.MEDIA_TYPE);
  }

  /** Returns the filter that selects the events for a client. */
  private static StreamFilter scope(RoutingContext context) {
    return StreamRequest.filter(new JsonObject(Map.copyOf(RequestGate.client(context).events())));
  }

  private void upgrade(HttpServerRequest request, StreamFilter scope) {
    if (!admit(request)) {
      return;
    }
    HttpConnection connection = request.connection();
    request
        .toWebSocket()
        .onSuccess(
            socket ->
                new StreamSocket(vertx, socket, scope, allowed(request), connection, hub)
                    .open(pingMillis))
        .onFailure(refused -> hub.closed());
  }

  /** Returns whether the key of a request is still valid. It can expire or be revoked. */
  private BooleanSupplier allowed(HttpServerRequest request) {
    return () -> clients.apply(request) != null;
  }

  private void sendEvents(RoutingContext context) {
    HttpServerRequest request = context.request();
    StreamRequest.Subscribe subscribe =
        EventQuery.read(context.queryParams(), request.getHeader(EventQuery.LAST_EVENT_ID))
            .within(scope(context));
    if (HttpMethod.HEAD.equals(request.method())) {
      HttpResponses.send(request, 200, EventResponse.MEDIA_TYPE, Buffer.buffer());
      return;
    }
    if (admit(request)) {
      new EventResponse(vertx, request, allowed(request), hub).open(subscribe, pingMillis);
    }
  }

  /** Counts a new stream, or refuses the request. */
  private boolean admit(HttpServerRequest request) {
    Problem refusal = hub.admit();
    if (refusal != null) {
      HttpResponses.problem(request, refusal);
    }
    return refusal == null;
  }
}
