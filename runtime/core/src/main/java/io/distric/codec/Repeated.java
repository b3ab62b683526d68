package io.distric.codec;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A table of values that a binary format writes only once. Later occurrences refer to the position
 * in this table. Not thread-safe.
 *
 * @param <T> type of the values; must implement {@code equals} and {@code hashCode}
 */
public final class Repeated<T> {

  private static final int FEW = 8;

  private final List<T> values = new ArrayList<>();
  private final Map<T, Integer> positions = new HashMap<>();

  /** Creates an empty table. */
  public Repeated() {}

  public int size() {
    return values.size();
  }

  /** Writes 0 and the value when it occurs first, else its position + 1. */
  public void write(WireWriter out, T value, BiConsumer<WireWriter, T> writer) {
    write(out, value, writer, 1);
  }

  /** Writes 0 for null, 1 and the value when it occurs first, else its position + 2. */
  public void writeOrNull(WireWriter out, @Nullable T value, BiConsumer<WireWriter, T> writer) {
    if (value == null) {
      out.varint(0);
    } else {
      write(out, value, writer, 2);
    }
  }

  private void write(WireWriter out, T value, BiConsumer<WireWriter, T> writer, int offset) {
    int position = positionOf(value);
    out.varint(position + (long) offset);
    if (position < 0) {
      writer.accept(out, value);
      positions.put(value, values.size());
      values.add(value);
    }
  }

  /**
   * Reads a value of {@link #write}.
   *
   * @param known the values that were read before, to which a new one is added
   */
  public static <T> T read(WireReader in, List<T> known, Function<WireReader, T> reader) {
    return read(in, known, reader, in.varintIn(0, known.size()));
  }

  /** Reads a value of {@link #writeOrNull}. */
  public static <T> @Nullable T readOrNull(
      WireReader in, List<T> known, Function<WireReader, T> reader) {
    int reference = in.varintIn(0, known.size() + 1);
    return reference == 0 ? null : read(in, known, reader, reference - 1);
  }

  private static <T> T read(
      WireReader in, List<T> known, Function<WireReader, T> reader, int reference) {
    if (reference > 0) {
      return known.get(reference - 1);
    }
    T value = reader.apply(in);
    known.add(value);
    return value;
  }

  @SuppressWarnings("ReferenceEquality") // only a shortcut: the map compares with equals
  private int positionOf(T value) {
    // Most log entries repeat the same few objects. Comparing references is faster than hashing.
    int few = Math.min(values.size(), FEW);
    for (int i = 0; i < few; i++) {
      if (values.get(i) == value) {
        return i;
      }
    }
    @Nullable Integer position = positions.get(value);
    return position == null ? -1 : position;
  }

  public void truncate(int size) {
    while (values.size() > size) {
      positions.remove(values.removeLast());
    }
  }
}
