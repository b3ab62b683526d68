package io.distric.dsl.json;

import io.distric.dsl.value.Json;
import io.distric.dsl.value.MalformedJson;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON with the results and errors of {@link Json}, but decodes only the parts that are used.
 * Each object or list keeps the whole text in memory, so use {@link Json} for parts that live long.
 */
public final class LazyJson {

  private static final long PART_BYTES = ValueBudget.sizeOf(Value.Null.NULL, Long.MAX_VALUE);

  private LazyJson() {}

  /** Reads a text that never changes, with a depth limit of at least {@link Json#DEPTH_MAX}. */
  public static Value parse(byte[] json, int depthMax) throws MalformedJson {
    JsonIndex index = index(json);
    return index == null
        ? Json.parse(json, 0, json.length, depthMax)
        : value(index, JsonIndex.ROOT);
  }

  /** Reads a text that was already validated, and never changes. */
  public static Value trusted(byte[] json) {
    JsonIndex index = index(json);
    return index == null ? Json.trusted(json) : value(index, JsonIndex.ROOT);
  }

  /** Reads a range that was already validated. The caller can use the buffer again. */
  public static Value copyOf(byte[] buffer, int offset, int length) {
    return length < JsonIndex.USEFUL_BYTES_MIN
        ? Json.trusted(buffer, offset, length)
        : trusted(Arrays.copyOfRange(buffer, offset, offset + length));
  }

  private static @Nullable JsonIndex index(byte[] json) {
    return json.length < JsonIndex.USEFUL_BYTES_MIN ? null : JsonIndex.of(json);
  }

  /** Returns the view behind an object or list, or null if it has none. */
  public static @Nullable JsonView view(Value value) {
    if (value instanceof Value.Fields(JsonView view)) {
      return view;
    }
    return value instanceof Value.Items(JsonView view) ? view : null;
  }

  /** Returns the value of a token. */
  public static Value value(JsonIndex index, int token) {
    return switch (index.kind(token)) {
      case '{' -> new Value.Fields(new ObjectView<>(index, token, LazyJson::value));
      case '[' -> new Value.Items(new ListView<>(index, token, LazyJson::value));
      case '"' -> new Value.Text(index.text(token));
      case 't' -> Value.Bool.TRUE;
      case 'f' -> Value.Bool.FALSE;
      case 'n' -> Value.Null.NULL;
      default -> new Value.Num(index.number(token));
    };
  }

  /** Returns {@link ValueBudget#sizeOf(Value, long)} for the value of a token. */
  static long budgetBytes(JsonIndex index, int token, long max) {
    if (!index.has(token, JsonIndex.CONTAINER)) {
      return scalarBytes(index, token);
    }
    boolean object = index.kind(token) == '{';
    long size = PART_BYTES;
    int end = index.next(token);
    for (int part = index.first(token); part < end && size <= max; part = index.next(part)) {
      size += object ? characters(index, part++) : 0;
      size += budgetBytes(index, part, max - size);
    }
    return size;
  }

  private static long scalarBytes(JsonIndex index, int token) {
    if (index.kind(token) == '"') {
      return Math.max(PART_BYTES, characters(index, token) + 2L);
    }
    // A digit counts at most twice: for the precision, and for the scale.
    boolean small = 2L * (index.to(token) - index.from(token)) <= PART_BYTES;
    return small && !index.has(token, JsonIndex.RARE_NUMBER)
        ? PART_BYTES
        : ValueBudget.sizeOf(value(index, token), Long.MAX_VALUE);
  }

  private static int characters(JsonIndex index, int text) {
    return index.isPlain(text) ? index.to(text) - index.from(text) - 2 : index.text(text).length();
  }
}
