package io.distric.verticle.stream;

import io.distric.access.Client;
import io.distric.api.Problem;
import io.distric.api.ProblemCode;
import io.distric.verticle.http.Clients;
import io.distric.verticle.http.HttpResponses;
import io.distric.verticle.route.Call;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.Locale;
import java.util.function.BooleanSupplier;

/**
 * Handles {@code GET /api/v1/stream}: opens a WebSocket, or sends Server-Sent Events. Confined to
 * one event loop.
 */
final class StreamRoute {

  /** Pings keep a quiet stream from reaching the idle time-out. */
  private static final int PINGS_PER_IDLE = 3;

  private final Vertx vertx;
  private final Clients clients;
  private final StreamHub hub;
  private final long pingMillis;

  StreamRoute(Vertx vertx, StreamParts parts, StreamHub hub) {
    this.vertx = vertx;
    this.clients = parts.streamClients();
    this.hub = hub;
    pingMillis = Math.max(1, parts.config().http().idleTimeout().toMillis() / PINGS_PER_IDLE);
  }

  void handle(Call call) {
    HttpServerRequest request = call.request();
    if ("websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE))) {
      upgrade(request, scope(call));
    } else if (acceptsEvents(request)) {
      sendEvents(call);
    } else {
      call.response().putHeader(HttpHeaders.UPGRADE, "websocket");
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
  private static StreamFilter scope(Call call) {
    return StreamFilter.of(call.client());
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
    return () -> Client.isStillValid(clients.identify(request));
  }

  private void sendEvents(Call call) {
    HttpServerRequest request = call.request();
    StreamRequest.Subscribe subscribe =
        hub.check(
            EventQuery.read(request.params(), request.getHeader(EventQuery.LAST_EVENT_ID)),
            scope(call));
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
