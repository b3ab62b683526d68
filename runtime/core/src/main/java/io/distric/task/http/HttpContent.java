package io.distric.task.http;

import io.distric.dsl.expand.TaskSettings;
import io.distric.task.PlainJson;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The headers and the body that the parameters of an HTTP task describe.
 *
 * @param body null if the request has none
 * @param type content type of the body, unless the headers name one
 */
record HttpContent(Map<String, List<String>> headers, byte @Nullable [] body, String type) {

  HttpContent(Map<String, List<String>> headers, byte @Nullable [] body) {
    this(headers, body, "application/json");
  }

  /**
   * Reads the parameters.
   *
   * @throws IllegalArgumentException if they are invalid
   */
  static HttpContent of(HttpTask.Kind kind, Map<String, Object> input, String idempotencyKey) {
    Map<String, List<String>> headers = HttpValues.of("headers", input.get("headers"));
    return switch (kind) {
      case GET -> new HttpContent(headers, null);
      case POST, PUT, PATCH, DELETE, HEAD, OPTIONS, REQUEST -> withBody(kind, input, headers);
      case WEBHOOK -> webhook(input, idempotencyKey, headers);
    };
  }

  private static HttpContent webhook(
      Map<String, Object> input, String idempotencyKey, Map<String, List<String>> given) {
    Map<String, Object> rest = new LinkedHashMap<>(input);
    rest.remove("url");
    rest.remove("headers");
    rest.remove(TaskSettings.KEY);
    byte[] body = PlainJson.write(rest);
    Map<String, List<String>> headers = new LinkedHashMap<>(given);
    if (setting(input, TaskSettings.SIGN) instanceof Map<?, ?> sign) {
      headers.putAll(HttpSignature.headers(sign, idempotencyKey, Instant.now(), body));
    }
    return new HttpContent(headers, body);
  }

  /** Returns an option of {@code notify.webhook}, or null. */
  static @Nullable Object setting(Map<String, Object> input, String name) {
    return input.get(TaskSettings.KEY) instanceof Map<?, ?> all ? all.get(name) : null;
  }

  private static HttpContent withBody(
      HttpTask.Kind kind, Map<String, Object> input, Map<String, List<String>> headers) {
    Object form = input.get("form");
    Object parts = input.get("multipart");
    if (parts != null) {
      if (form != null || input.get("body") != null || input.get("bytes") != null) {
        throw new IllegalArgumentException(
            "a request with multipart cannot have body, bytes or form too");
      }
      return multipart(HttpMultipart.encode(parts), headers);
    }
    if (form == null) {
      return new HttpContent(headers, body(kind, input, namesForm(headers)));
    }
    if (input.get("body") != null || input.get("bytes") != null) {
      throw new IllegalArgumentException("a request with form cannot have body or bytes too");
    }
    return new HttpContent(headers, HttpForm.encode(form), HttpForm.CONTENT_TYPE);
  }

  /** The type needs the boundary, so a header can only choose a subtype, such as "related". */
  private static HttpContent multipart(
      HttpMultipart.Encoded parts, Map<String, List<String>> given) {
    String type =
        contentTypes(given)
            .filter(it -> it.matches("(?i)multipart/(?!.*boundary=)[ -~]+"))
            .findFirst()
            .orElse("multipart/form-data");
    Map<String, List<String>> headers = new LinkedHashMap<>(given);
    headers.keySet().removeIf("Content-Type"::equalsIgnoreCase);
    return new HttpContent(headers, parts.body(), type + "; boundary=" + parts.boundary());
  }

  private static boolean namesForm(Map<String, List<String>> headers) {
    return !headers.isEmpty()
        && contentTypes(headers)
            .anyMatch(type -> type.toLowerCase(Locale.ROOT).startsWith(HttpForm.CONTENT_TYPE));
  }

  private static Stream<String> contentTypes(Map<String, List<String>> headers) {
    return headers.entrySet().stream()
        .filter(header -> header.getKey().equalsIgnoreCase("Content-Type"))
        .flatMap(header -> header.getValue().stream());
  }

  private static byte @Nullable [] body(
      HttpTask.Kind kind, Map<String, Object> input, boolean form) {
    if (input.get("bytes") instanceof String encoded) {
      return Base64.getDecoder().decode(encoded);
    }
    if (input.get("bytes") != null) {
      throw new IllegalArgumentException("the task has no parameter 'bytes' with bytes");
    }
    return switch (input.get("body")) {
      case null -> kind == HttpTask.Kind.POST ? PlainJson.write(null) : null;
      case String text -> text.getBytes(StandardCharsets.UTF_8);
      case Map<?, ?> map when map.size() == 1 && map.get(HttpBody.BYTES) instanceof String base64 ->
          Base64.getDecoder().decode(base64);
      case Map<?, ?> map when form -> HttpForm.encode(map);
      case Object value -> PlainJson.write(value);
    };
  }

  HttpContent withoutBody() {
    return new HttpContent(headers, null);
  }

  boolean hasHeader(String name) {
    return headers.entrySet().stream()
        .anyMatch(each -> each.getKey().equalsIgnoreCase(name) && !each.getValue().isEmpty());
  }

  /**
   * Sets the headers, in place of those with the same names.
   *
   * @throws IllegalArgumentException if one is not allowed
   */
  void setHeaders(RequestHeaders request) {
    headers.forEach(
        (name, values) -> {
          if (!values.isEmpty()) {
            setHeader(request, name, String.join(", ", values));
          }
        });
  }

  private static void setHeader(RequestHeaders request, String name, String value) {
    // This error does not quote the value, which can be a secret. With HTTP/1.1, a letter such as ë
    // would become a question mark.
    if (!value.chars().allMatch(c -> c == '\t' || (c >= ' ' && c <= '~'))) {
      throw new IllegalArgumentException(
          "the header '%s' can contain only printable ASCII characters; send other text in query or body"
              .formatted(name));
    }
    request.setHeader(name, value);
  }
}
