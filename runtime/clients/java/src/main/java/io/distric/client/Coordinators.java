package io.distric.client;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The URLs of the coordinators, and the one that gets the next request. Thread-safe. */
final class Coordinators {

  private static final Map<String, Integer> DEFAULT_PORTS = Map.of("http", 80, "https", 443);
  private static final int PORT_MAX = 65_535;

  private final List<URI> urls;
  private final AtomicInteger current = new AtomicInteger();

  Coordinators(List<URI> urls) {
    this.urls = List.copyOf(urls);
  }

  /** Reads URLs that commas separate. */
  static List<URI> parse(String urls) {
    return Stream.of(urls.split(",", -1)).map(url -> base(url.strip())).toList();
  }

  private static URI base(String url) {
    URISyntaxException cause = null;
    try {
      URI base = new URI(url);
      String scheme = String.valueOf(base.getScheme()).toLowerCase(Locale.ROOT);
      int port = base.getPort() >= 0 ? base.getPort() : DEFAULT_PORTS.getOrDefault(scheme, 0);
      if (DEFAULT_PORTS.containsKey(scheme) && base.getHost() != null && port <= PORT_MAX) {
        // A proxy can serve the node below a path. Users may also copy the address of a route.
        String path = base.getPath().replaceFirst("(/api/v1.*|/health/.*|/metrics|/+)$", "");
        return new URI(scheme, null, base.getHost(), port, path, null, null);
      }
    } catch (URISyntaxException e) {
      cause = e;
    }
    throw new InvalidRequestException(
        "'" + url + "' is not a URL such as http://127.0.0.1:8080", cause);
  }

  List<URI> urls() {
    return urls;
  }

  int current() {
    return current.get();
  }

  /**
   * Returns the coordinator after one that has failed. Other calls also begin there, unless one of
   * them has changed the coordinator meanwhile.
   */
  int after(int failed) {
    int next = (failed + 1) % urls.size();
    current.compareAndSet(failed, next);
    return next;
  }
}
