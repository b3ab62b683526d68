package io.distric.verticle.http;

import io.distric.access.Tickets;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads which namespace a request names. Different names in one request are joined with commas, so
 * that they name no namespace. An empty value counts as missing.
 */
public final class NamespaceHeader {

  /** Name of the header, of the metadata of gRPC, and of the query parameter of streams. */
  public static final String NAME = "namespace";

  private static final CharSequence HEADER = HttpHeaders.createOptimized(NAME);

  private NamespaceHeader() {}

  /** Returns the name in the headers or in the metadata of gRPC, or null. */
  public static @Nullable String of(MultiMap headers) {
    return headers.contains(HEADER) ? joined(headers.getAll(HEADER), List.of()) : null;
  }

  /** Returns the name in the headers, or in the URL of a request that cannot have headers. */
  public static @Nullable String of(HttpServerRequest request) {
    return isInUrl(request)
        ? joined(request.headers().getAll(HEADER), request.params().getAll(NAME))
        : of(request.headers());
  }

  /** Returns whether the query parameter counts: for streams, and beside the token of a login. */
  public static boolean isInUrl(HttpServerRequest request) {
    String query = request.query();
    return query != null
        && query.contains(NAME)
        && HttpMethod.GET.equals(request.method())
        && (Tickets.Stream.find(HttpResponses.path(request)).isPresent()
            || request.getParam(KeyGate.TICKET) != null);
  }

  private static @Nullable String joined(List<String> headers, List<String> parameters) {
    String names =
        Stream.concat(headers.stream(), parameters.stream())
            .map(String::strip)
            .filter(name -> !name.isEmpty())
            .distinct()
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? null : names;
  }
}
