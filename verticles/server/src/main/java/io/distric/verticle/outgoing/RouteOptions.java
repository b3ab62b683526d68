package io.distric.verticle.outgoing;

import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Route;
import io.distric.task.http.HttpTransport.Tls;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpConnectOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.ProxyOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetSocketAddress;
import java.time.Duration;

/** Translates a route to options of Vert.x, so that Vert.x has no name to resolve. */
final class RouteOptions {

  /** For TCP, the tunnel and TLS together. */
  static final int CONNECT_MILLIS_MAX = 10_000;

  static final int HEADER_BYTES_MAX = 384 << 10;

  /** With the default of 64 KiB, a long response over HTTP/2 would need many round trips. */
  static final int WINDOW_BYTES = 16 << 20;

  /** The limits of the single steps only end a connection that nobody awaits. */
  private static final Duration STEP_TIMEOUT = Duration.ofMillis(CONNECT_MILLIS_MAX + 1000);

  private RouteOptions() {}

  static HttpClientOptions client(Route route) {
    HttpClientOptions options =
        new HttpClientOptions().setConnectTimeout((int) STEP_TIMEOUT.toMillis());
    Tls tls = route.tls();
    if (tls == null) {
      return options;
    }
    return options
        .setSsl(true)
        .setSslEngineOptions(new RouteTls(tls))
        .setSslHandshakeTimeout(STEP_TIMEOUT.toSeconds())
        .setUseAlpn(tls.http2())
        .setProtocolVersion(tls.http2() ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
        .setInitialSettings(
            new Http2Settings()
                .setPushEnabled(false)
                .setInitialWindowSize(WINDOW_BYTES)
                .setMaxHeaderListSize(HEADER_BYTES_MAX));
  }

  static HttpConnectOptions server(Route route) {
    Tls tls = route.tls();
    Proxy proxy = route.proxy();
    InetSocketAddress peer = proxy != null && tls == null ? proxy.address() : route.server();
    HttpConnectOptions options =
        new HttpConnectOptions()
            .setHost(tls == null ? route.host() : tls.name())
            .setPort(route.server().getPort())
            .setServer(SocketAddress.inetSocketAddress(peer.getPort(), hostOf(peer)));
    if (proxy == null || tls == null) {
      return options;
    }
    ProxyOptions tunnel =
        new ProxyOptions()
            .setHost(hostOf(proxy.address()))
            .setPort(proxy.address().getPort())
            .setConnectTimeout(STEP_TIMEOUT);
    return options.setProxyOptions(
        proxy.login().isEmpty() ? tunnel : tunnel.setProxyAuthorization(proxy.login()));
  }

  /** Returns the IP address if it is known, and else the name. */
  static String hostOf(InetSocketAddress address) {
    return address.isUnresolved() ? address.getHostString() : address.getAddress().getHostAddress();
  }
}
