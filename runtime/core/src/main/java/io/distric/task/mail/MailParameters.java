package io.distric.task.mail;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the parameters of a task. Invalid ones cause an {@link IllegalArgumentException}. */
record MailParameters(Map<String, Object> values) {

  /** Lacks quotes, {@code %} and {@code !}, with which servers route a mail to another domain. */
  private static final Pattern ADDRESS =
      Pattern.compile("[\\w.#$&'*+/=?^`{|}~-]{1,64}@[A-Za-z0-9.-]{1,189}");

  private static final Pattern BREAKS = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]+");
  private static final int LINE_CHARS_MAX = 1000;

  void require(String name) {
    if (values.get(name) == null) {
      throw new IllegalArgumentException(
          name + " has no value: it is not set, or its expression reads a missing field");
    }
  }

  /** Returns an empty text if the parameter is not set. */
  String text(String name) {
    return switch (values.get(name)) {
      case null -> "";
      case String text -> text;
      default -> throw new IllegalArgumentException(name + " must be a text");
    };
  }

  /** Returns a text for a header, with spaces in place of line breaks. */
  String line(String name) {
    String text = text(name);
    if (text.length() > LINE_CHARS_MAX) {
      throw new IllegalArgumentException(
          "%s has %d characters; shorten it to %d".formatted(name, text.length(), LINE_CHARS_MAX));
    }
    return BREAKS.matcher(text).replaceAll(" ").strip();
  }

  /** Returns an empty text if the parameter is not set. */
  String address(String name) {
    return values.get(name) == null ? "" : checked(name, values.get(name));
  }

  List<String> addresses(String name) {
    return switch (values.get(name)) {
      case null -> List.of();
      case List<?> list -> list.stream().map(it -> checked(name, it)).toList();
      case Object one -> List.of(checked(name, one));
    };
  }

  private static String checked(String name, @Nullable Object value) {
    // Mail programs decode a word that begins with =?, so it could show another address.
    if (value instanceof String text && ADDRESS.matcher(text).matches() && !text.contains("=?")) {
      return text;
    }
    String shown = String.valueOf(value);
    throw new IllegalArgumentException(
        "%s has '%s', which is not one address such as ann@example.com; leave out names, and write several recipients as a list"
            .formatted(name, shown.length() > LINE_CHARS_MAX ? "…" : shown));
  }
}
