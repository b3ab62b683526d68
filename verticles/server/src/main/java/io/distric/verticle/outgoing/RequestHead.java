package io.distric.verticle.outgoing;

import io.distric.config.ProxyConfig;
import io.distric.task.http.HttpTransport.Proxy;
import io.distric.task.http.HttpTransport.Request;
import io.distric.task.http.HttpTransport.Route;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.net.HostAndPort;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Sets the target and the headers of a request, as its route needs them. They have the same bytes
 * as with the JDK's client, so that an idempotency key is the same in each release.
 */
final class RequestHead {

  private static final String FOR_PROXY = "proxy-";

  private RequestHead() {}

  static void fill(HttpClientRequest head, Request request, Route route, boolean http2) {
    // A proxy cannot read the requests in a tunnel, and the server must not get its headers.
    Proxy reader = route.tls() == null ? route.proxy() : null;
    MultiMap headers = head.headers();
    if (http2) {
      head.authority(HostAndPort.authority(bracketed(route.host()), port(route)));
    } else {
      headers.set("Host", authority(route.host(), route));
    }
    for (Map.Entry<String, String> header : request.headers().entrySet()) {
      String name = header.getKey();
      if (reader != null || !isForProxy(name, http2)) {
        headers.set(name, http2 ? header.getValue() : ascii(header.getValue()));
      }
    }
    if (!http2 || request.body().length > 0) {
      headers.set("Content-Length", Integer.toString(request.body().length));
    }
    if (reader == null) {
      String target = request.target();
      int last = target.length() - 1;
      head.setURI(!http2 && target.indexOf('?') == last ? target.substring(0, last) : target);
      return;
    }
    String server = authority(RouteOptions.hostOf(route.server()), route);
    head.setURI("http://" + server + request.target());
    if (!reader.login().isEmpty()) {
      headers.set(ProxyConfig.LOGIN_HEADER, reader.login());
    }
  }

  private static boolean isForProxy(String name, boolean http2) {
    return http2
        ? name.equalsIgnoreCase(ProxyConfig.LOGIN_HEADER)
        : name.regionMatches(true, 0, FOR_PROXY, 0, FOR_PROXY.length());
  }

  private static String ascii(String value) {
    return new String(value.getBytes(StandardCharsets.US_ASCII), StandardCharsets.US_ASCII);
  }

  private static String authority(String host, Route route) {
    return port(route) < 0 ? bracketed(host) : bracketed(host) + ":" + port(route);
  }

  private static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }

  /** Returns -1 for the default port of the scheme. */
  private static int port(Route route) {
    int port = route.server().getPort();
    return port == (route.tls() == null ? 80 : 443) ? -1 : port;
  }
}
