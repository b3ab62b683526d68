package io.distric.verticle.http;

import io.distric.config.NodeConfig;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.net.URI;
import java.util.Locale;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses requests of foreign web pages if the node needs no key, or if the browser could add the
 * certificate of its user. Browsers send the site of a page in {@code Origin}. Requests that only
 * read have no such header, so that {@code Host} is checked: a foreign site could point its own
 * domain name to this node (DNS rebinding). Confined to an event loop.
 */
final class OriginGate {

  private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
  private static final Set<HttpMethod> READING =
      Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

  private static final Pattern PORT = Pattern.compile("\\.?(:\\d*)?$");
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-f:.]+]");

  private final KeyGate gate;
  private final CrossOrigin allowed;
  private final String host;

  /** Not so if the port has only {@link OptionalTls}. */
  private final boolean asksForCertificate;

  private final @Nullable URI console;
  private final IntSupplier port;

  /**
   * Creates the check.
   *
   * @param gate finds the keys of requests, which foreign pages do not have
   * @param allowed origins of other web pages that may use the node
   * @param config has the addresses of the node and its console
   * @param port port of the node
   */
  OriginGate(KeyGate gate, CrossOrigin allowed, NodeConfig config, IntSupplier port) {
    this.gate = gate;
    this.allowed = allowed;
    this.host = config.http().host().toLowerCase(Locale.ROOT);
    this.asksForCertificate = config.http().tls();
    this.console = config.console().address().orElse(null);
    this.port = port;
  }

  /** Returns why a request is refused, or null. */
  @Nullable String refusal(HttpServerRequest request) {
    // Without a key, a certificate that the browser has added can identify the client.
    boolean certificate = gate.asksForKey() && asksForCertificate && !gate.hasKey(request);
    if (gate.asksForKey() && !certificate) {
      return null;
    }
    boolean stream = "websocket".equalsIgnoreCase(request.getHeader(HttpHeaders.UPGRADE));
    if (READING.contains(request.method()) && !stream) {
      if (certificate) {
        // The browser has compared the host name with the certificate of the node.
        return null;
      }
      return foreign(
          HttpHeaders.HOST,
          request,
          this::leadsHere,
          "a node without keys refuses requests for the host name '%s', because a foreign web page"
              + " could use this name to read data; use localhost or an IP address, or set"
              + " console.url");
    }
    return foreign(
        HttpHeaders.ORIGIN,
        request,
        origin -> allowed.allows(origin) || isOwn(origin, certificate ? request.authority() : null),
        "requests from web pages of '%s' are not allowed; if you trust this site, add it to"
            + " http.origins. For the console behind a proxy, set console.url");
  }

  private static @Nullable String foreign(
      CharSequence header, HttpServerRequest request, Predicate<String> own, String text) {
    for (String value : request.headers().getAll(header)) {
      if (!own.test(value)) {
        return text.formatted(value);
      }
    }
    return null;
  }

  /** Returns false for domain names that anybody can register. */
  private boolean leadsHere(String value) {
    String name = PORT.matcher(value.strip().toLowerCase(Locale.ROOT)).replaceFirst("");
    return name.indexOf('.') < 0
        || name.endsWith(".localhost")
        || name.equals(host)
        || (console != null && name.equals(console.getHost()))
        || ADDRESS.matcher(name).matches();
  }

  /**
   * Returns whether a page comes from this node.
   *
   * @param certified the address of the request, if the browser has compared it with the
   *     certificate of the node
   */
  private boolean isOwn(String origin, @Nullable HostAndPort certified) {
    try {
      URI uri = new URI(origin);
      String name = uri.getHost();
      if (name == null || !("http".equals(uri.getScheme()) || "https".equals(uri.getScheme()))) {
        return false;
      }
      String lower = name.toLowerCase(Locale.ROOT);
      if (console != null && isSameOrigin(uri, console)) {
        return true;
      }
      if (certified != null && isSameOrigin(uri, new URI("https://" + certified))) {
        return true;
      }
      return port(uri) == port.getAsInt() && (LOOPBACK.contains(lower) || lower.equals(host));
    } catch (java.net.URISyntaxException e) {
      return false;
    }
  }

  private static boolean isSameOrigin(URI page, URI other) {
    return page.getScheme().equals(other.getScheme())
        && page.getHost().equalsIgnoreCase(other.getHost())
        && port(page) == port(other);
  }

  private static int port(URI uri) {
    if (uri.getPort() >= 0) {
      return uri.getPort();
    }
    return "https".equals(uri.getScheme()) ? 443 : 80;
  }
}
