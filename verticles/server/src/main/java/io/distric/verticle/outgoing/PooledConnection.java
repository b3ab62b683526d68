package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Route;
import io.distric.verticle.vertx.Connections;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A connection with places for requests: one with HTTP/1.1, and as many as the server allows with
 * HTTP/2. Confined to the context of the transport.
 */
final class PooledConnection {

  static final long IDLE_NANOS_MAX =
      TimeUnit.SECONDS.toNanos(Long.getLong("jdk.httpclient.keepalive.timeout", 30));

  /** A request must not cross the server's end of an idle connection. */
  private static final long MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

  /** The shortest usual limit of servers is a second. The rest is left for the round trip. */
  private static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(750);

  private static final Pattern KEEP_ALIVE = Pattern.compile("(?i)timeout=(\\d{1,6})");

  private final HttpClientConnection connection;
  private final Channel channel;
  private final FreeConnections free;
  private final @Nullable Http1Responses http1;
  private final @Nullable PingProbe probe;
  private boolean carriedHead;
  private int requests;
  private boolean retired;
  private boolean answered;
  private boolean limitAnnounced;
  private long idleSince;
  private long idleNanosMax = IDLE_NANOS_MAX;
  private long lastProcessedStream = Long.MAX_VALUE;
  private @Nullable Throwable fault;

  /**
   * Takes the first place of a new connection.
   *
   * @param connectNanos how long the connection took to open
   * @param free the connection is among these while it has a free place
   */
  PooledConnection(
      HttpClientConnection connection, long connectNanos, FreeConnections free, Runnable onClosed) {
    this.connection = connection;
    this.channel = Connections.channelOf(connection);
    this.free = free;
    if (isHttp2()) {
      connection.setWindowSize(RouteOptions.WINDOW_BYTES);
      probe = new PingProbe(connection, connectNanos);
      Http2Responses.install(
          channel.pipeline(),
          probe::onFrame,
          lastStream -> {
            lastProcessedStream = lastStream;
            retire();
          });
      http1 = null;
    } else {
      probe = null;
      http1 = Http1Responses.install(channel.pipeline(), this::retire);
    }
    connection.exceptionHandler(
        cause -> {
          fault = cause;
          retire();
        });
    occupy();
    var _ =
        channel
            .closeFuture()
            .addListener(
                _ -> {
                  retired = true;
                  free.remove(this);
                  onClosed.run();
                });
  }

  /**
   * Takes a place, if the connection can carry the request. Otherwise it retires or becomes aged.
   *
   * @param repeatable whether the request can be sent again if it crosses the server's close
   */
  boolean reuse(boolean repeatable) {
    if (isExpired() || requests >= connection.maxActiveStreams()) {
      retire();
      return false;
    }
    if (!repeatable && agesQuickly() && System.nanoTime() - idleSince >= MOMENT_NANOS) {
      free.aged.addLast(this);
      return false;
    }
    occupy();
    return true;
  }

  private void occupy() {
    requests++;
    if (requests < connection.maxActiveStreams()) {
      free.recent.addLast(this);
    }
  }

  /** Fails if the connection is no longer fit for the request. Nothing is then written. */
  Future<HttpClientRequest> request(RequestOptions options) {
    Future<Void> alive = probe == null ? Future.succeededFuture() : probe.confirm();
    return alive.compose(
        _ ->
            retired || !channel.isActive()
                ? Future.failedFuture("the server has closed the connection")
                : connection.request(options));
  }

  /** Must precede the first byte of each request. */
  void onRequest(String method) {
    if (http1 != null) {
      http1.expect(method);
      carriedHead |= method.equals("HEAD");
    }
  }

  /** Reads how long the server keeps the connection open. */
  void onResponse(HttpClientResponse response, Route route) {
    answered = true;
    // Simple proxies close the connection after each response, and do not announce this.
    boolean closesByDefault =
        response.version() == HttpVersion.HTTP_1_0
            || (route.proxy() != null && route.tls() == null);
    String wish = String.valueOf(response.getHeader(HttpHeaders.CONNECTION));
    if (wish.toLowerCase(Locale.ROOT).contains("close")
        || (closesByDefault && !wish.equalsIgnoreCase("keep-alive"))) {
      retire();
    }
    String limits = response.getHeader(HttpHeaders.KEEP_ALIVE);
    Matcher timeout = limits == null ? null : KEEP_ALIVE.matcher(limits);
    if (timeout != null && timeout.find()) {
      long nanos = TimeUnit.SECONDS.toNanos(Long.parseLong(timeout.group(1)));
      idleNanosMax = Math.min(IDLE_NANOS_MAX, nanos - MARGIN_NANOS);
      limitAnnounced = true;
    }
  }

  /** Whether the server can close the idle connection at any time without a warning. */
  boolean agesQuickly() {
    return http1 != null && !limitAnnounced;
  }

  void expireSoon() {
    idleNanosMax = Math.min(idleNanosMax, MOMENT_NANOS);
  }

  /**
   * Whether the server may still be in its handshake. With TLS 1.3, it checks the client's
   * certificate after the client has begun to send, and reads no request before that.
   */
  boolean mayStillBeRefused() {
    return !answered
        && connection.isSsl()
        && "TLSv1.3".equals(connection.sslSession().getProtocol());
  }

  /** Gives a place back. */
  void release() {
    requests--;
    idleSince = System.nanoTime();
    if (retired) {
      retire();
    } else {
      (carriedHead ? free.afterHead : free.recent).addLast(this);
    }
  }

  /** Takes no more requests, and closes after the last one. */
  void retire() {
    retired = true;
    free.remove(this);
    if (isIdle()) {
      Connections.abort(channel);
    }
  }

  boolean isIdle() {
    return requests == 0;
  }

  boolean isExpired() {
    return isIdle() && System.nanoTime() - idleSince >= idleNanosMax;
  }

  boolean isHttp2() {
    return connection.protocolVersion() == HttpVersion.HTTP_2;
  }

  /** Whether the server has declared with GOAWAY that it does not process a request. */
  boolean hasIgnored(HttpClientRequest request) {
    return request.streamId() > lastProcessedStream;
  }

  /** Returns the error of the connection if it has one. It says more than that of a request. */
  Throwable faultOr(Throwable ofRequest) {
    return fault == null ? ofRequest : fault;
  }
}
