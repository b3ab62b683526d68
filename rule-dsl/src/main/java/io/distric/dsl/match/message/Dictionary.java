package io.distric.dsl.match.message;

import io.distric.dsl.match.text.TextKey;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A hash table that maps the constants in conditions to small positive numbers (codes). The value
 * of a message field is looked up once, and then compared with constants as an int. Immutable.
 */
public final class Dictionary {

  /** Code of a value that equals no constant. */
  public static final int UNKNOWN = 0;

  /** Code of a missing field, and of null. */
  public static final int MISSING = -1;

  /** The {@link SlotHash} of each constant. */
  private final long[] hashes;

  private final int[] codes;
  private final int shift;

  /** The constant of each entry, as UTF-8 if it is a text. Null if no other value has its hash. */
  private final @Nullable Object[] constants;

  private Dictionary(Map<Value, Integer> values) {
    int capacity = Integer.highestOneBit(values.size() * 2 + 1) * 2;
    hashes = new long[capacity];
    codes = new int[capacity];
    constants = new Object[capacity];
    shift = Long.numberOfLeadingZeros(capacity - 1L);
    values.forEach(this::place);
  }

  private void place(Value value, int code) {
    long hash = SlotHash.of(value);
    int at = start(hash);
    while (codes[at] != 0) {
      at = at + 1 & codes.length - 1;
    }
    hashes[at] = hash;
    codes[at] = code;
    if (!TextKey.isUnique(hash)) {
      constants[at] =
          value instanceof Value.Text(var text) ? text.getBytes(StandardCharsets.UTF_8) : value;
    }
  }

  private int start(long hash) {
    return (int) (hash * 0x9e3779b97f4a7c15L >>> shift);
  }

  /** Returns the code of the value in a slot. */
  public int code(MessageSlots slots, int slot) {
    if (slots.kind(slot) <= MessageSlots.NULL) {
      return MISSING;
    }
    long hash = SlotHash.of(slots, slot);
    int at = start(hash);
    while (codes[at] != 0 && !(hashes[at] == hash && isSame(slots, slot, at))) {
      at = at + 1 & codes.length - 1;
    }
    return codes[at];
  }

  private boolean isSame(MessageSlots slots, int slot, int at) {
    if (TextKey.isUnique(hashes[at])) {
      return true;
    }
    return constants[at] instanceof byte[] text
        ? slots.isText(slot) && slots.textEquals(slot, text)
        : slots.value(slot).equals(constants[at]);
  }

  /** Collects constants: texts, numbers and booleans. */
  public static final class Builder {
    private final Map<Value, Integer> values = new LinkedHashMap<>();

    /** Returns the code of a constant, and assigns one if necessary. */
    public int code(Value value) {
      return values.computeIfAbsent(value, _ -> values.size() + 1);
    }

    /** Number of codes. */
    public int size() {
      return values.size();
    }

    public Dictionary build() {
      return new Dictionary(values);
    }
  }
}
