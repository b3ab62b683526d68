package io.distric.dsl.value;

import java.util.Map;

/**
 * Measures values for the {@link ValueBudget}: by their length as JSON, and with a minimum for each
 * value inside them, which takes more memory than its text. Replicas decide by these sizes, so a
 * change needs an engine level.
 */
final class ValueSize {

  /** The size of the smallest element or field, in bytes. */
  static final int PART_BYTES = 16;

  /** The size of a timestamp or duration, and of the most zeros that a number is written with. */
  private static final int TIME_BYTES = 30;

  private ValueSize() {}

  /**
   * Returns the size of a value, with one byte for each character. Stops above a maximum, because a
   * value that shares its parts can be far larger than its memory.
   */
  static long of(Value value, long max) {
    return switch (value) {
      case Value.Text(var text) -> Math.max(PART_BYTES, text.length() + 2L);
      case Value.Num(var number) ->
          Math.max(PART_BYTES, number.precision() + Math.min(TIME_BYTES, Math.abs(number.scale())));
      case Value.Items(var elements) -> {
        if (elements instanceof Json.Encoded encoded) {
          yield encoded.budgetBytes(max);
        }
        long size = PART_BYTES;
        for (int i = 0; i < elements.size() && size <= max; i++) {
          size += of(elements.get(i), max - size);
        }
        yield size;
      }
      case Value.Fields(var fields) ->
          fields instanceof Json.Encoded encoded ? encoded.budgetBytes(max) : of(fields, max);
      case Value.Time _, Value.Length _ -> TIME_BYTES;
      case Value.Bool _, Value.Null _, Value.Missing _ -> PART_BYTES;
    };
  }

  private static long of(Map<String, Value> fields, long max) {
    long size = PART_BYTES;
    for (Map.Entry<String, Value> field : fields.entrySet()) {
      size += field.getKey().length() + of(field.getValue(), max - size);
      if (size > max) {
        break;
      }
    }
    return size;
  }

  /** Returns the size of the value in a JSON text, without reading it into objects. */
  static long of(byte[] json) {
    long parts = 0;
    int at = 0;
    while (at < json.length) {
      byte next = json[at++];
      if (next == '"') {
        at = afterText(json, at);
      } else if (next == ',' || next == '[' || next == '{') {
        parts++;
      }
    }
    return Math.max(json.length, parts * PART_BYTES);
  }

  private static int afterText(byte[] json, int from) {
    int at = from;
    while (at < json.length && json[at] != '"') {
      long special =
          json[at] >= 0 && at + Long.BYTES <= json.length
              ? JsonWords.notPlain(JsonWords.at(json, at))
              : 1;
      at += json[at] == '\\' ? 2 : Math.max(1, Long.numberOfTrailingZeros(special) >>> 3);
    }
    return at + 1;
  }
}
