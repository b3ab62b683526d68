package io.distric.task.http;

import io.distric.codec.DotSegment;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.TaskError;
import io.distric.dsl.expand.SecretCalls;
import io.distric.protocol.TaskReferences;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A connection with the values of its secrets.
 *
 * @param values the settings, see {@code docs/reference/worker-protocol.md}
 * @param tokenSecrets names of the secrets that a request for an access token uses
 * @param shownUrl the URL as results show it, with asterisks for its secrets
 */
public record ConnectionSettings(
    String name, Map<String, Object> values, List<String> tokenSecrets, String shownUrl) {

  private static final Set<String> URLS = Set.of("/url", "/auth/token_url");

  public static ConnectionSettings of(TaskReferences.Connection connection, AttemptSecrets secrets)
      throws UnresolvedException, InterruptedException {
    requireKnown(connection);
    return new ConnectionSettings(
        connection.name(),
        secrets.fill(connection.settings(), connection.secrets(), URLS),
        tokenSecrets(connection),
        shownUrl(connection));
  }

  /** Returns an empty text if the URL has no secret. */
  private static String shownUrl(TaskReferences.Connection connection) {
    return connection.secrets().stream()
        .filter(text -> text.pointer().equals("/url"))
        .flatMap(text -> text.parts().stream())
        .map(part -> part.secret() ? SecretCalls.HIDDEN : part.text())
        .collect(Collectors.joining());
  }

  static void requireKnown(TaskReferences.Connection connection) throws UnresolvedException {
    if (connection.settings().length == 0) {
      throw new UnresolvedException(
          TaskError.BAD_CONNECTION,
          "the catalog has no connection '" + connection.name() + "'; declare it again");
    }
  }

  /** Returns the names of the secrets that a request for an access token uses. */
  static List<String> tokenSecrets(TaskReferences.Connection connection) {
    return connection.secrets().stream()
        .filter(text -> !text.pointer().equals("/url") && !text.pointer().startsWith("/headers/"))
        .flatMap(text -> text.names().stream())
        .toList();
  }

  /** Returns a setting, or an empty text. */
  public String text(String key) {
    return values.get(key) instanceof String text ? text : "";
  }

  /** Returns a field of the setting {@code auth}, or an empty text. */
  public String auth(String key) {
    return values.get("auth") instanceof Map<?, ?> auth && auth.get(key) instanceof String text
        ? text
        : "";
  }

  /** Returns the time limit of a request; 0 if there is none. */
  long timeoutMillis() {
    return values.get("timeout_millis") instanceof Number millis ? millis.longValue() : 0;
  }

  /**
   * Returns the input for an HTTP task, with {@code url} and all headers.
   *
   * @param credentials headers that replace those of the task
   */
  public Map<String, Object> request(Map<String, Object> input, Map<String, String> credentials)
      throws UnresolvedException {
    Map<String, Object> request = new LinkedHashMap<>(input);
    request.remove(TaskConnection.PARAMETER);
    request.put("url", url(request.remove(TaskConnection.PATH)));
    Object own = input.get("headers");
    // The task reports headers that are no map.
    if (own == null || own instanceof Map) {
      Map<String, @Nullable Object> headers = new LinkedHashMap<>();
      addHeaders(values.get("headers"), headers);
      addHeaders(own, headers);
      addHeaders(credentials, headers);
      request.put("headers", headers);
    }
    return request;
  }

  private static void addHeaders(@Nullable Object more, Map<String, @Nullable Object> headers) {
    if (more instanceof Map<?, ?> map) {
      map.forEach(
          (name, value) -> {
            headers.keySet().removeIf(name.toString()::equalsIgnoreCase);
            headers.put(name.toString(), value);
          });
    }
  }

  /** Joins the URL and a path. The result is always below the URL, whatever data the path has. */
  String url(@Nullable Object given) throws UnresolvedException {
    if (HttpAddress.parse(text("url")) == null) {
      throw unusable("its url must begin with http:// or https:// and contain a host");
    }
    if (!(given instanceof String shown)) {
      throw badPath("has no text as value: it is not set, or its expression reads a missing field");
    }
    String[] base = split(text("url").strip());
    String root = base[0].replaceFirst("/+$", "");
    // An address from a result has asterisks for the secrets in the URL.
    String masked = split(shownUrl.strip())[0];
    String written =
        !masked.isEmpty() && shown.startsWith(masked)
            ? base[0] + shown.substring(masked.length())
            : shown;
    boolean whole = written.startsWith(root);
    String[] path = split(whole ? written.substring(root.length()) : written);
    if (!path[0].isEmpty() && !path[0].startsWith("/")) {
      // The report masks the secrets that are left in the address.
      HttpAddress other = HttpAddress.parse(shown);
      throw badPath(
          "must begin with / or with the url of connection '%s'%s"
              .formatted(name, other == null ? "" : ", but is " + other));
    }
    if (!DotSegment.in(path[0]).isEmpty()) {
      throw badPath("has a segment . or .., which would lead to another address");
    }
    boolean repeated = whole && ("&" + path[1] + "&").contains("&" + base[1] + "&");
    String first = repeated ? "" : base[1];
    String query = first.isEmpty() || path[1].isEmpty() ? first + path[1] : first + "&" + path[1];
    return (path[0].isEmpty() ? base[0] : root + path[0]) + (query.isEmpty() ? "" : "?" + query);
  }

  /** Returns the part before the query, and the query. */
  private static String[] split(String url) {
    String[] parts = url.replaceFirst("(?s)#.*", "").split("\\?", 2);
    return new String[] {parts[0], parts.length == 1 ? "" : parts[1]};
  }

  private static UnresolvedException badPath(String predicate) {
    return new UnresolvedException(
        TaskError.BAD_INPUT, "path " + predicate + "; the request was not sent");
  }

  UnresolvedException unusable(String reason) {
    return new UnresolvedException(
        TaskError.BAD_CONNECTION, "connection '" + name + "' cannot be used: " + reason);
  }

  /** Leaves out the values, which contain secrets. */
  @Override
  public String toString() {
    return name;
  }
}
