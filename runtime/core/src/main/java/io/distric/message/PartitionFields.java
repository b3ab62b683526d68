package io.distric.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.distric.dsl.value.JsonScanner;
import io.distric.dsl.value.MalformedJson;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a message that select its partition. The first one with a value counts. Immutable.
 */
public final class PartitionFields {

  public static final PartitionFields NONE = new PartitionFields(List.of());

  /** Name of the list among the values of a partition. */
  public static final String KEY = "partition-by";

  private final List<String> names;
  private final List<List<String>> paths;

  /** Creates a list of names such as {@code data.id}. */
  public PartitionFields(List<String> names) {
    this.names = List.copyOf(names);
    this.paths = names.stream().map(name -> List.of(name.split("[.]", -1))).toList();
  }

  /** Reads the list from the values of the first partition. */
  public static PartitionFields of(Map<String, byte[]> values) {
    byte[] stored = values.get(KEY);
    return stored == null
        ? NONE
        : new PartitionFields(List.of(new String(stored, UTF_8).split(",", -1)));
  }

  public byte[] toBytes() {
    return String.join(",", names).getBytes(UTF_8);
  }

  public List<String> names() {
    return names;
  }

  public boolean isEmpty() {
    return names.isEmpty();
  }

  public boolean contains(List<String> path) {
    return paths.contains(path);
  }

  /** Returns the first number or text that is not empty in valid JSON, or null. */
  public @Nullable String valueIn(byte[] json, int offset, int length) {
    JsonScanner scanner = new JsonScanner();
    scanner.reset(json, offset, length, Integer.MAX_VALUE);
    try {
      for (List<String> path : paths) {
        String value = valueAt(scanner, offset, path);
        if (value != null && !value.isEmpty()) {
          return value;
        }
      }
      return null;
    } catch (MalformedJson e) {
      throw new IllegalStateException("internal error: a validated message is invalid", e);
    }
  }

  private static @Nullable String valueAt(JsonScanner scanner, int from, List<String> path)
      throws MalformedJson {
    int at = scanner.blank(from);
    for (String name : path) {
      at = scanner.at(at) == '{' ? field(scanner, at, name) : -1;
      if (at < 0) {
        return null;
      }
    }
    return switch (scanner.at(at)) {
      case '{', '[', 't', 'f', 'n' -> null;
      case '"' -> {
        var _ = scanner.text(at);
        yield scanner.string();
      }
      default -> {
        var _ = scanner.number(at);
        yield scanner.decimal().stripTrailingZeros().toPlainString();
      }
    };
  }

  /** Returns the position of the value of a field; -1 if the object lacks it. */
  private static int field(JsonScanner scanner, int object, String name) throws MalformedJson {
    int at = scanner.blank(object + 1);
    while (scanner.at(at) == '"') {
      int value = scanner.blank(scanner.blank(scanner.text(at)) + 1);
      if (scanner.string().equals(name)) {
        return value;
      }
      int end = endOfField(scanner, value);
      at = scanner.at(end) == ',' ? scanner.blank(end + 1) : end;
    }
    return -1;
  }

  /** Returns the position of the comma or brace after a value. */
  private static int endOfField(JsonScanner scanner, int value) throws MalformedJson {
    int at = value;
    int depth = 0;
    for (int next = scanner.at(at);
        next >= 0 && (depth > 0 || (next != ',' && next != '}'));
        next = scanner.at(at)) {
      depth +=
          switch (next) {
            case '{', '[' -> 1;
            case '}', ']' -> -1;
            default -> 0;
          };
      at = next == '"' ? scanner.text(at) : at + 1;
    }
    return at;
  }
}
