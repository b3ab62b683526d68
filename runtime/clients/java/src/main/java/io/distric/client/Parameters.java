package io.distric.client;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of query parameters or headers.
 *
 * @param values the names that have one value
 * @param repeated query parameters whose names can occur several times
 */
record Parameters(Map<String, String> values, List<Map.Entry<String, String>> repeated) {

  static final Parameters NONE = new Parameters(Map.of(), List.of());
  private static final Pattern PRINTABLE = Pattern.compile("[ -~]+");

  /** Returns a copy with another value for a name. Null removes the name. */
  Parameters with(String name, @Nullable Object value) {
    if (value == null && !values.containsKey(name)) {
      return this;
    }
    Map<String, String> copy = new LinkedHashMap<>(values);
    if (value == null) {
      copy.remove(name);
    } else {
      copy.put(name, value.toString());
    }
    return new Parameters(Collections.unmodifiableMap(copy), repeated);
  }

  Parameters with(Parameters others) {
    if (others.equals(NONE)) {
      return this;
    }
    Map<String, String> copy = new LinkedHashMap<>(values);
    copy.putAll(others.values);
    return new Parameters(
        Collections.unmodifiableMap(copy),
        Stream.concat(repeated.stream(), others.repeated.stream()).toList());
  }

  /** Returns a copy with one more value for a name that can occur several times. */
  Parameters plus(String name, String value) {
    return with(new Parameters(Map.of(), List.of(Map.entry(name, value))));
  }

  /** Returns the query of a URL with its question mark, or an empty text. */
  String query() {
    return values.isEmpty() && repeated.isEmpty()
        ? ""
        : Stream.concat(values.entrySet().stream(), repeated.stream())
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
    if (text != null && !PRINTABLE.matcher(text).matches()) {
      throw new InvalidRequestException(what + " must consist of printable ASCII characters", null);
    }
    return text;
  }
}
