package io.distric.verticle.http;

import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.util.Set;

/**
 * Lets web pages of other origins read responses (CORS). All responses to them have the headers,
 * errors too. The handler of Vert.x Web cannot do this, because messages do not pass its router.
 *
 * <p>Browsers get no permission to send cookies or certificates: pages send a key or a {@link
 * io.distric.access.Tickets ticket}.
 */
final class CrossOrigin {

  private static final int NO_CONTENT = 204;
  private static final String METHODS = "GET, HEAD, POST, PUT, DELETE";
  private static final String PREFLIGHT_SECONDS_MAX = "600";

  /** Headers of responses that pages can read, in addition to the usual ones. */
  private static final String EXPOSED =
      "Retry-After, RateLimit, RateLimit-Policy, ETag, Location, Allow, WWW-Authenticate,"
          + " Distric-Warning, Namespace";

  private final Set<String> origins;

  /**
   * Creates the check.
   *
   * @param origins allowed origins, such as {@code https://app.example.com}
   */
  CrossOrigin(Set<String> origins) {
    this.origins = Set.copyOf(origins);
  }

  /** Returns whether pages of an origin may use the node. */
  boolean allows(String origin) {
    return origins.contains(origin);
  }

  /** Adds the headers to the response. Returns whether the request comes from an allowed page. */
  boolean addHeaders(HttpServerRequest request) {
    if (origins.isEmpty()) {
      return false;
    }
    HttpServerResponse response = request.response();
    response.putHeader(HttpHeaders.VARY, HttpHeaders.ORIGIN);
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    if (origin == null || !allows(origin)) {
      return false;
    }
    response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    response.putHeader(HttpHeaders.ACCESS_CONTROL_EXPOSE_HEADERS, EXPOSED);
    return true;
  }

  /**
   * Adds the headers, and answers the preflight requests of browsers. Returns false for other
   * requests, which still need a response.
   */
  boolean answers(HttpServerRequest request) {
    if (!addHeaders(request)
        || !HttpMethod.OPTIONS.equals(request.method())
        || !request.headers().contains(HttpHeaders.ACCESS_CONTROL_REQUEST_METHOD)) {
      return false;
    }
    HttpServerResponse response = request.response().setStatusCode(NO_CONTENT);
    response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_METHODS, METHODS);
    response.putHeader(HttpHeaders.ACCESS_CONTROL_MAX_AGE, PREFLIGHT_SECONDS_MAX);
    String headers = request.getHeader(HttpHeaders.ACCESS_CONTROL_REQUEST_HEADERS);
    if (headers != null) {
      // Allows all headers, because each attribute of a CloudEvent can be one.
      response.putHeader(HttpHeaders.ACCESS_CONTROL_ALLOW_HEADERS, headers);
    }
    var _ = response.end();
    return true;
  }
}
