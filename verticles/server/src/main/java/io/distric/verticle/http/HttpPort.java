package io.distric.verticle.http;

import io.distric.api.ProblemCode;
import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Sender;
import io.distric.verticle.refusal.LargeMessages;
import io.distric.verticle.vertx.Connections;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP server on one event loop. Limits the connections, and refuses malformed requests and
 * those of foreign web pages. Confined to the event loop, except for {@link #actualPort}.
 */
public final class HttpPort {

  private final NodeConfig config;
  private final CrossOrigin pages;
  private final OriginGate origins;
  private final Handler<HttpServerRequest> routes;
  private final Handler<HttpConnection> opened;
  private final HttpServer server;
  private int connections;

  /**
   * Creates a server that is not open yet.
   *
   * @param config configuration of the node
   * @param gate identifies clients by their keys
   * @param routes handles the accepted requests
   * @param opened gets each accepted connection
   */
  public HttpPort(
      Vertx vertx,
      NodeConfig config,
      KeyGate gate,
      Handler<HttpServerRequest> routes,
      Handler<HttpConnection> opened) {
    this.config = config;
    this.pages = new CrossOrigin(config.http().originNames());
    this.origins = new OriginGate(gate, pages, config, this::actualPort);
    this.routes = routes;
    this.opened = opened;
    this.server =
        vertx
            .createHttpServer(HttpOptions.server(config, gate))
            .connectionHandler(this::onConnection)
            .requestHandler(this::onRequest)
            .invalidRequestHandler(this::onInvalid);
  }

  /**
   * Opens the port.
   *
   * @param key configuration key of the port, for errors
   */
  public Future<?> open(SocketAddress address, String key) {
    int port = Math.max(0, address.port());
    return server
        .listen(address)
        .recover(
            failure ->
                Future.failedFuture(
                    new IOException(
                        "cannot open %s = %d on %s: %s; change %s or http.host"
                            .formatted(key, port, address.host(), failure.getMessage(), key),
                        failure)));
  }

  public int actualPort() {
    return server.actualPort();
  }

  /** Closes the server. Waits for requests that are in progress, up to a time limit. */
  public Future<?> shutdown(long millis) {
    return server.shutdown(Math.max(1, millis), TimeUnit.MILLISECONDS);
  }

  private void onRequest(HttpServerRequest request) {
    if (pages.answers(request)) {
      return;
    }
    String query = request.query();
    if (query != null && query.indexOf('%') >= 0 && !decodes(query)) {
      HttpResponses.problem(
          request,
          ProblemCode.BAD_PARAMETER.problem(
              "the query '" + query + "' is invalid; write two hexadecimal digits after each %"));
      return;
    }
    String foreign = origins.refusal(request);
    if (foreign != null) {
      HttpResponses.problem(request, ProblemCode.FOREIGN_ORIGIN.problem(foreign));
      return;
    }
    if (request.headers().contains(HttpHeaders.EXPECT) && !acceptsBody(request)) {
      return;
    }
    routes.handle(request);
  }

  /** Handles Expect: 100-continue. Returns false if the announced body is too long. */
  private boolean acceptsBody(HttpServerRequest request) {
    long bytesMax =
        request.uri().startsWith("/api/v1/catalog")
            ? Math.max(config.http().bodyBytesMax(), config.catalog().bodyBytesMax())
            : config.http().bodyBytesMax();
    String announced = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    // An endpoint checks the length itself, so that it can report the refusal.
    boolean endpoint = request.uri().startsWith(Sender.ENDPOINT_PREFIX);
    if (endpoint || announced == null || Long.parseLong(announced) <= bytesMax) {
      var _ = request.response().writeContinue();
      return true;
    }
    // The client does not send the body, so no other request can follow on this connection.
    request.response().putHeader(HttpHeaders.CONNECTION, "close");
    request.response().endHandler(sent -> request.connection().close());
    String reason =
        "the body has " + announced + " bytes, but at most " + bytesMax + " are allowed";
    HttpResponses.problem(
        request,
        request.uri().startsWith("/api/v1/messages")
            ? LargeMessages.problem(ProblemCode.BODY_TOO_LARGE, reason)
            : ProblemCode.BODY_TOO_LARGE.problem(reason));
    return false;
  }

  /** Returns whether two hexadecimal digits follow each percent sign of a query. */
  private static boolean decodes(String query) {
    try {
      var _ = URLDecoder.decode(query, StandardCharsets.UTF_8);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Refuses a malformed request and closes the connection. */
  private void onInvalid(HttpServerRequest request) {
    Throwable cause = request.decoderResult().cause();
    ProblemCode code =
        switch (cause) {
          case TooLongHttpLineException line -> ProblemCode.URI_TOO_LONG;
          case TooLongHttpHeaderException header -> ProblemCode.HEADERS_TOO_LARGE;
          case null, default -> ProblemCode.MALFORMED_REQUEST;
        };
    String why = cause == null ? code.title() : String.valueOf(cause.getMessage());
    if (code == ProblemCode.HEADERS_TOO_LARGE) {
      why += " If an access token is too long, let the provider send fewer groups.";
    }
    pages.addHeaders(request);
    request.response().putHeader(HttpHeaders.CONNECTION, "close");
    HttpResponses.problem(request, code.problem(why));
  }

  private void onConnection(HttpConnection connection) {
    if (connections >= config.http().connectionsMax()) {
      connection.close();
      return;
    }
    connections++;
    Connections.closed(connection).onComplete(closed -> connections--);
    HalfClose.allow(connection, config.http().idleTimeout());
    opened.handle(connection);
  }
}
