package io.distric.task.http;

import io.distric.dsl.ast.TaskError;
import io.distric.task.api.TaskContext;
import io.distric.task.api.TaskOutcome;
import io.distric.task.api.TaskPlugin;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The built-in tasks for HTTP: {@code http.get { url, query, headers }}, {@code http.post { url,
 * query, headers, body }}, {@code http.request { method, url, … }} and its short forms for other
 * methods, and {@code notify.webhook { url, headers, … }}, which sends its other inputs as body.
 *
 * <p>The result is {@code { status, body, headers }}. Error codes are {@code http_4xx} (retried
 * only for 408, 425 and 429), {@code http_5xx}, {@code http_3xx} (a redirect was not followed),
 * {@code timeout}, {@code connect_failed} and {@code io_error}. {@link TaskError} has the detailed
 * codes. Error messages contain the beginning of the response body, but not the query or the user
 * of a URL.
 *
 * <p>Each request contains the idempotency key of the task and the trace context of its message.
 * The next attempt respects the header {@code Retry-After}.
 */
public final class HttpTask implements TaskPlugin {

  /** The task types. */
  public enum Kind {
    GET("http.get"),
    POST("http.post"),
    PUT("http.put"),
    PATCH("http.patch"),
    DELETE("http.delete"),
    HEAD("http.head"),
    OPTIONS("http.options"),
    REQUEST("http.request"),
    WEBHOOK("notify.webhook");

    private final String type;

    Kind(String type) {
      this.type = type;
    }

    public String type() {
      return type;
    }

    /** Whether the name is reserved, so that no user has a task type with it. */
    public boolean isReserved() {
      return this == GET || this == POST || this == REQUEST || this == WEBHOOK;
    }
  }

  private static final List<String> METHODS =
      List.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE");

  private final Kind kind;
  private final int bytesMax;
  private final HttpConnections connections;

  /**
   * Creates a task type.
   *
   * @param bytesMax maximum size of the body of a response
   */
  public HttpTask(Kind kind, int bytesMax, HttpConnections connections) {
    this.kind = kind;
    this.bytesMax = bytesMax;
    this.connections = connections;
  }

  @Override
  public String name() {
    return kind.type;
  }

  @Override
  public List<String> validate(Map<String, Object> constants) {
    List<String> faults = new ArrayList<>();
    Object url = constants.get("url");
    if (url != null && HttpAddress.parse(url) == null) {
      faults.add(badUrl(url));
    }
    Object method = constants.get("method");
    if (kind == Kind.REQUEST && method != null && !METHODS.contains(upperCase(method))) {
      faults.add(badMethod(method));
    }
    try {
      var _ = HttpStatuses.of(kind == Kind.WEBHOOK ? null : constants.get("ok"));
    } catch (IllegalArgumentException e) {
      faults.add(String.valueOf(e.getMessage()));
    }
    return faults;
  }

  @Override
  public TaskOutcome execute(TaskContext context) throws InterruptedException {
    HttpCall call;
    try {
      call = call(context);
    } catch (IllegalArgumentException e) {
      return TaskOutcome.rejected("bad_input", String.valueOf(e.getMessage()));
    }
    return call.run();
  }

  /**
   * Prepares the requests of an attempt.
   *
   * @throws IllegalArgumentException if the input is invalid
   */
  public HttpCall call(TaskContext context) {
    Request request = request(kind, context.input(), context.idempotencyKey());
    return new HttpCall(connections, bytesMax, context, request);
  }

  /** Returns why a task would refuse its input, without a request. Empty for other task types. */
  public static Optional<String> refusal(
      String type, Map<String, Object> input, String idempotencyKey) {
    try {
      for (Kind kind : Kind.values()) {
        if (kind.type.equals(type)) {
          request(kind, input, idempotencyKey).content.setHeaders(new RequestHeaders());
        }
      }
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  record Request(String method, HttpAddress address, HttpContent content, HttpStatuses ok) {}

  private static Request request(Kind kind, Map<String, Object> input, String idempotencyKey) {
    HttpAddress address = HttpAddress.parse(input.get("url"));
    if (address == null) {
      throw new IllegalArgumentException(badUrl(input.get("url")));
    }
    String method = method(kind, input);
    if (!METHODS.contains(method)) {
      throw new IllegalArgumentException(badMethod(input.get("method")));
    }
    HttpContent content = HttpContent.of(kind, input, idempotencyKey);
    if (kind == Kind.WEBHOOK) {
      return new Request(
          method, address, content, HttpStatuses.of(HttpContent.setting(input, "ok")));
    }
    HttpStatuses ok = HttpStatuses.of(input.get("ok"));
    return new Request(method, address.withQuery(input.get("query")), content, ok);
  }

  private static String method(Kind kind, Map<String, Object> input) {
    return switch (kind) {
      case GET, POST, PUT, PATCH, DELETE, HEAD, OPTIONS -> kind.name();
      case WEBHOOK -> "POST";
      case REQUEST -> upperCase(input.get("method"));
    };
  }

  private static String upperCase(@Nullable Object method) {
    return String.valueOf(method).toUpperCase(Locale.ROOT);
  }

  private static String badMethod(@Nullable Object given) {
    return "method must be one of " + String.join(", ", METHODS) + ", but is '" + given + "'";
  }

  private static String badUrl(@Nullable Object given) {
    return given == null
        ? "url has no value: it is not set, or its expression reads a missing field"
        : "url must begin with http:// or https:// and contain a host, but is '%s'"
            .formatted(HttpAddress.withoutSecrets(given.toString()));
  }
}
