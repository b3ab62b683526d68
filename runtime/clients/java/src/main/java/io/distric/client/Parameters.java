package io.distric.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An immutable list of query parameters or headers. A name has one value. */
record Parameters(Map<String, String> values) {

  static final Parameters NONE = new Parameters(Map.of());

  /** Returns a copy with another value for a name. Null removes the name. */
  Parameters with(String name, @Nullable Object value) {
    Map<String, String> copy = new LinkedHashMap<>(values);
    if (value == null) {
      copy.remove(name);
    } else {
      copy.put(name, value.toString());
    }
    return new Parameters(Collections.unmodifiableMap(copy));
  }

  Parameters with(Parameters others) {
    Map<String, String> copy = new LinkedHashMap<>(values);
    copy.putAll(others.values);
    return new Parameters(Collections.unmodifiableMap(copy));
  }

  /** Returns the query of a URL with its question mark, or an empty text. */
  String query() {
    return values.isEmpty()
        ? ""
        : values.entrySet().stream()
            .map(each -> encode(each.getKey()) + "=" + encode(each.getValue()))
            .collect(Collectors.joining("&", "?", ""));
  }

  /** Encodes a text for a path, a query or a header. */
  static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Returns a text that a header can carry unchanged.
   *
   * @param what names the text in the error message
   */
  static @Nullable String printable(String what, @Nullable String text) {
    if (text != null && !text.matches("[ -~]+")) {
      throw new InvalidRequestException(what + " must consist of printable ASCII characters", null);
    }
    return text;
  }
}
