package io.distric.workflow.state.collections;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list whose changed copies share most of their memory with it. A change of a list
 * with 10 000 elements copies about 50 references.
 */
public final class ChunkedList<T> {

  private static final int BITS = 4;
  private static final int CHUNK = 1 << BITS;
  private static final @Nullable Object[] NO_SLOTS = new Object[0];
  private static final ChunkedList<?> EMPTY = new ChunkedList<>(NO_SLOTS, 0, 0);

  /** A tree of chunks, whose leaves have the elements. A chunk ends with its last used slot. */
  private final @Nullable Object[] root;

  /** Binary logarithm of the number of elements in a slot of the root. */
  private final int shift;

  private final int size;

  private ChunkedList(@Nullable Object[] root, int shift, int size) {
    this.root = root;
    this.shift = shift;
    this.size = size;
  }

  @SuppressWarnings("unchecked") // without elements, the type does not matter
  public static <T> ChunkedList<T> empty() {
    return (ChunkedList<T>) EMPTY;
  }

  /** Creates a list with the given elements; null: none at this position. */
  public static <T> ChunkedList<T> of(List<@Nullable T> elements) {
    @Nullable Object[] level = elements.toArray(new Object[0]);
    int shift = 0;
    for (; level.length > CHUNK; shift += BITS) {
      @Nullable Object[] chunks = new Object[Math.ceilDiv(level.length, CHUNK)];
      for (int i = 0; i < chunks.length; i++) {
        chunks[i] = Arrays.copyOfRange(level, i * CHUNK, Math.min(level.length, (i + 1) * CHUNK));
      }
      level = chunks;
    }
    return new ChunkedList<>(level, shift, elements.size());
  }

  public int size() {
    return size;
  }

  /** Returns an element, or null if none was set at this position. */
  @SuppressWarnings("unchecked") // only elements of this type are added
  public @Nullable T get(int position) {
    if (position >= size) {
      return null;
    }
    @Nullable Object[] chunk = root;
    int slot = position >> shift;
    for (int bits = shift - BITS; bits >= 0; bits -= BITS) {
      chunk = child(chunk, slot);
      slot = (position >> bits) % CHUNK;
    }
    return slot < chunk.length ? (T) chunk[slot] : null;
  }

  /** Returns a copy with an element at a position, which can be beyond the end; null: none. */
  public ChunkedList<T> with(int position, @Nullable T element) {
    @Nullable Object[] top = root;
    int bits = shift;
    for (; (position >> bits) >= CHUNK; bits += BITS) {
      top = new Object[] {top};
    }
    return new ChunkedList<>(
        changed(top, bits, position, element), bits, Math.max(size, position + 1));
  }

  /** Returns a copy with an element at the end. */
  public ChunkedList<T> with(T element) {
    return with(size, element);
  }

  /** Returns a copy without the last element. */
  public ChunkedList<T> withoutLast() {
    return new ChunkedList<>(root, shift, size - 1);
  }

  /** Calls a function with each element that was set. */
  public void forEach(Consumer<T> action) {
    for (int i = 0; i < size; i++) {
      T element = get(i);
      if (element != null) {
        action.accept(element);
      }
    }
  }

  private static @Nullable Object[] changed(
      @Nullable Object[] chunk, int bits, int position, @Nullable Object element) {
    int slot = (position >> bits) % CHUNK;
    @Nullable Object[] copy = Arrays.copyOf(chunk, Math.max(chunk.length, slot + 1));
    copy[slot] = bits == 0 ? element : changed(child(chunk, slot), bits - BITS, position, element);
    return copy;
  }

  private static @Nullable Object[] child(@Nullable Object[] chunk, int slot) {
    return slot < chunk.length && chunk[slot] instanceof Object[] child ? child : NO_SLOTS;
  }
}
