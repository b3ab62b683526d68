package io.distric.client.json;

import java.lang.reflect.Array;
import java.lang.reflect.RecordComponent;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes a Java value as JSON. Used by one thread. */
final class JsonPrinter {

  private static final int PLACE_LEVELS_MAX = 8;

  private final StringBuilder out = new StringBuilder();

  /** The names and indexes that lead to the current value, for error messages. */
  private final List<Object> place = new ArrayList<>();

  void value(@Nullable Object given, int depth) {
    Object value = VertxJson.unwrap(given);
    if (depth > Json.DEPTH_MAX) {
      throw unwritable("contains itself, or has more than " + Json.DEPTH_MAX + " levels");
    }
    if (value == null || value instanceof Boolean || value instanceof JsonMap) {
      out.append(value);
    } else if (value instanceof Json.Raw raw) {
      out.append(raw.text());
    } else if (value instanceof Number number) {
      number(number);
    } else if (value instanceof Enum<?> constant) {
      text(constant.name());
    } else if (value instanceof byte[] bytes) {
      text(Base64.getEncoder().encodeToString(bytes));
    } else if (isText(value)) {
      text(value.toString());
    } else if (value instanceof Optional<?> optional) {
      value(optional.orElse(null), depth + 1);
    } else if (value instanceof Map<?, ?> map) {
      object(map, depth);
    } else if (value instanceof Record record) {
      object(components(record), depth);
    } else {
      array(items(value), depth);
    }
  }

  private static boolean isText(Object value) {
    return value instanceof CharSequence
        || value instanceof Character
        || value instanceof UUID
        || value instanceof TemporalAccessor;
  }

  private void number(Number number) {
    String digits = number.toString();
    if (digits.equals("NaN") || digits.endsWith("Infinity")) {
      throw unwritable("is " + digits + ", and JSON has no such number");
    }
    out.append(digits);
  }

  private void text(String text) {
    out.append('"');
    if (isPlain(text)) {
      // A copy is many times faster, which matters for results of megabytes.
      out.append(text);
    } else {
      text.codePoints().forEach(this::character);
    }
    out.append('"');
  }

  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\' || Character.isSurrogate(c)) {
        return false;
      }
    }
    return true;
  }

  private void character(int c) {
    if (c == '"' || c == '\\') {
      out.append('\\').append((char) c);
    } else if (c < ' ' || Character.getType(c) == Character.SURROGATE) {
      // UTF-8 cannot encode half of a surrogate pair.
      out.append(String.format(Locale.ROOT, "\\u%04x", c));
    } else {
      out.appendCodePoint(c);
    }
  }

  private void object(Map<?, ?> fields, int depth) {
    out.append('{');
    String separator = "";
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      out.append(separator);
      String name = String.valueOf(field.getKey());
      text(name);
      out.append(':');
      part(name, field.getValue(), depth);
      separator = ",";
    }
    out.append('}');
  }

  private void array(Collection<?> items, int depth) {
    out.append('[');
    int index = 0;
    for (Object item : items) {
      out.append(index == 0 ? "" : ",");
      part(index++, item, depth);
    }
    out.append(']');
  }

  private void part(Object nameOrIndex, @Nullable Object value, int depth) {
    place.add(nameOrIndex);
    value(value, depth + 1);
    place.remove(place.size() - 1);
  }

  private IllegalArgumentException unwritable(String problem) {
    String pointer =
        place.stream()
            .limit(PLACE_LEVELS_MAX)
            .map(part -> "/" + part)
            .collect(Collectors.joining());
    return new IllegalArgumentException(
        "the value " + (place.isEmpty() ? "" : "at '" + pointer + "' ") + problem);
  }

  private Collection<?> items(Object value) {
    if (value instanceof Collection<?> items) {
      return items;
    }
    if (!value.getClass().isArray()) {
      throw unwritable(
          "is a %s, which cannot be written as JSON; %s"
              .formatted(value.getClass().getName(), advice(value)));
    }
    return IntStream.range(0, Array.getLength(value)).mapToObj(i -> Array.get(value, i)).toList();
  }

  private static String advice(Object value) {
    if (value instanceof CompletionStage
        || value instanceof java.util.concurrent.Future
        || value.getClass().getName().startsWith("io.vertx.core.impl.future.")) {
      return "use the value of this future. A task can return a CompletionStage of its whole"
          + " result";
    }
    return "use a record, a map or Json.raw. Convert a bean with your JSON library, as in"
        + " Json.raw(mapper.writeValueAsString(bean))";
  }

  private static Map<String, @Nullable Object> components(Record record) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (RecordComponent component : RecordShape.of(record.getClass()).components()) {
      try {
        fields.put(component.getName(), component.getAccessor().invoke(record));
      } catch (ReflectiveOperationException e) {
        throw new IllegalArgumentException(
            "cannot read the record %s; make it public".formatted(record.getClass().getName()), e);
      }
    }
    return fields;
  }

  @Override
  public String toString() {
    return out.toString();
  }
}
