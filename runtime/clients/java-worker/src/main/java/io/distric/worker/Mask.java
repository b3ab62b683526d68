package io.distric.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.client.json.Json;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces the values of secrets by {@code ***}, also if they are encoded. Immutable. */
final class Mask {

  static final Mask NONE = new Mask(List.of());

  /** Shorter encoded forms and parts would often be found by chance. */
  private static final int PART_MIN = 6;

  private static final int PART_MAX = 12;
  private static final Pattern PERCENT = Pattern.compile("%[0-9A-F]{2}");
  private static final Pattern NOT_ASCII = Pattern.compile("[^\\x00-\\x7f]");

  private final Set<String> forms = new HashSet<>();

  /** The parts of the forms that messages must not contain, by their length. */
  private final Map<Integer, Set<String>> parts = new HashMap<>();

  Mask(Collection<String> secrets) {
    for (String secret : secrets) {
      // Servers remove white space around a header.
      String value = secret.isBlank() ? secret : secret.strip();
      int length = Math.max(PART_MIN, Math.min(value.length() / 2, PART_MAX));
      Set<String> pieces = parts.computeIfAbsent(length, unused -> new HashSet<>());
      for (String form : forms(value)) {
        forms.add(form);
        for (int at = 0; at + length <= form.length(); at++) {
          pieces.add(form.substring(at, at + length));
        }
      }
    }
  }

  private static Set<String> forms(String value) {
    byte[] bytes = value.getBytes(UTF_8);
    Set<String> forms = new HashSet<>(base64(bytes));
    forms.add(HexFormat.of().formatHex(bytes));
    forms.add(HexFormat.of().withUpperCase().formatHex(bytes));
    forms.removeIf(form -> form.length() < PART_MIN);
    forms.add(value);
    String posted = URLEncoder.encode(value, UTF_8);
    String query = posted.replace("+", "%20");
    for (String url :
        List.of(posted, query, query.replace("%2F", "/"), query.replace("%7E", "~"))) {
      forms.add(url);
      forms.add(PERCENT.matcher(url).replaceAll(found -> found.group().toLowerCase(Locale.ROOT)));
    }
    String quoted = Json.write(value);
    String json = quoted.substring(1, quoted.length() - 1);
    String common =
        json.replace("\\u000a", "\\n").replace("\\u000d", "\\r").replace("\\u0009", "\\t");
    forms.addAll(List.of(json, common, common.replace("/", "\\/"), ascii(common)));
    String html = value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    forms.add(html);
    for (String apostrophe : List.of("'", "&apos;", "&#39;", "&#x27;")) {
      forms.add(html.replace("\"", "&quot;").replace("'", apostrophe));
    }
    return forms;
  }

  private static String ascii(String json) {
    HexFormat escapes = HexFormat.of();
    return NOT_ASCII
        .matcher(json)
        .replaceAll(
            found -> {
              StringBuilder units = new StringBuilder();
              found
                  .group()
                  .chars()
                  .forEach(unit -> units.append("\\\\u").append(escapes.toHexDigits((char) unit)));
              return units.toString();
            });
  }

  /**
   * Returns the Base64 of the bytes alone, and at each offset in a longer text. The latter forms
   * leave out the characters that also depend on the neighbouring bytes.
   */
  private static List<String> base64(byte[] bytes) {
    List<String> forms = new ArrayList<>();
    for (Base64.Encoder encoder : List.of(Base64.getEncoder(), Base64.getUrlEncoder())) {
      forms.add(encoder.encodeToString(bytes));
      for (int offset = 0; offset < 3; offset++) {
        byte[] shifted = new byte[offset + bytes.length];
        System.arraycopy(bytes, 0, shifted, offset, bytes.length);
        forms.add(
            encoder
                .encodeToString(shifted)
                .substring((offset * 8 + 5) / 6, shifted.length * 8 / 6));
      }
    }
    return forms;
  }

  /** Hides whole values in the texts, names and numbers of JSON. */
  String inJson(String json) {
    return forms.isEmpty() ? json : Json.write(inValue(Json.parse(json)));
  }

  private @Nullable Object inValue(@Nullable Object value) {
    if (value instanceof List<?> items) {
      List<@Nullable Object> hidden = new ArrayList<>();
      items.forEach(item -> hidden.add(inValue(item)));
      return hidden;
    }
    if (value instanceof Map<?, ?> fields) {
      Map<@Nullable Object, @Nullable Object> hidden = new LinkedHashMap<>();
      fields.forEach((name, field) -> hidden.put(inValue(name), inValue(field)));
      return hidden;
    }
    if (value == null || value instanceof Boolean) {
      return value;
    }
    BitSet found = wholes(value.toString());
    return found.isEmpty() ? value : replace(value.toString(), found);
  }

  /**
   * Whether the mask changes the part of a JSON value at a path, which has no positions in lists.
   *
   * @param wholesCount false if a text may become {@code ***} as a whole
   */
  boolean changes(@Nullable Object value, List<String> path, boolean wholesCount) {
    if (value instanceof List<?> items) {
      return items.stream().anyMatch(item -> changes(item, path, wholesCount));
    }
    if (value instanceof Map<?, ?> fields) {
      List<String> rest = path.isEmpty() ? path : path.subList(1, path.size());
      return fields.entrySet().stream()
          .filter(it -> path.isEmpty() || path.get(0).equals(it.getKey()))
          .anyMatch(
              it ->
                  changes(it.getKey(), List.of(), wholesCount)
                      || changes(it.getValue(), rest, wholesCount));
    }
    Object hidden = path.isEmpty() ? inValue(value) : value;
    return !Objects.equals(hidden, value) && (wholesCount || !"***".equals(hidden));
  }

  /** Also hides long parts of values, because messages often quote only a part of a text. */
  String inMessage(String text) {
    BitSet found = wholes(text);
    parts.forEach(
        (length, pieces) -> {
          for (int at = 0; at + length <= text.length(); at++) {
            if (pieces.contains(text.substring(at, at + length))) {
              found.set(at, at + length);
            }
          }
        });
    return found.isEmpty() ? text : replace(text, found);
  }

  private BitSet wholes(String text) {
    BitSet found = new BitSet();
    for (String form : forms) {
      for (int at = text.indexOf(form); at >= 0; at = text.indexOf(form, at + 1)) {
        found.set(at, at + form.length());
      }
    }
    return found;
  }

  private static String replace(String text, BitSet found) {
    StringBuilder hidden = new StringBuilder();
    int end = 0;
    for (int start = found.nextSetBit(0); start >= 0; start = found.nextSetBit(end)) {
      hidden.append(text, end, start).append("***");
      end = found.nextClearBit(start);
    }
    return hidden.append(text, end, text.length()).toString();
  }
}
