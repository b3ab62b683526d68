package io.distric.workflow.state.collections;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list whose changed copies share most of their memory with it. A change of a list
 * with 10 000 elements copies about 300 references.
 */
public final class ChunkedList<T> {

  private static final int CHUNK = 256;
  private static final ChunkedList<?> EMPTY = new ChunkedList<>(new Object[0][], 0);

  private final @Nullable Object[][] chunks;
  private final int size;

  private ChunkedList(@Nullable Object[][] chunks, int size) {
    this.chunks = chunks;
    this.size = size;
  }

  @SuppressWarnings("unchecked") // without elements, the type does not matter
  public static <T> ChunkedList<T> empty() {
    return (ChunkedList<T>) EMPTY;
  }

  /** Creates a list with the given elements; null: none at this position. */
  public static <T> ChunkedList<T> of(List<@Nullable T> elements) {
    @Nullable Object[][] chunks = new Object[(elements.size() + CHUNK - 1) / CHUNK][CHUNK];
    for (int i = 0; i < elements.size(); i++) {
      chunks[i / CHUNK][i % CHUNK] = elements.get(i);
    }
    return new ChunkedList<>(chunks, elements.size());
  }

  public int size() {
    return size;
  }

  /** Returns an element, or null if none was set at this position. */
  @SuppressWarnings("unchecked") // only elements of this type are added
  public @Nullable T get(int position) {
    return position >= size ? null : (T) chunks[position / CHUNK][position % CHUNK];
  }

  /** Returns a copy with an element at a position, which can be beyond the end; null: none. */
  public ChunkedList<T> with(int position, @Nullable T element) {
    int chunk = position / CHUNK;
    @Nullable Object[][] copy = Arrays.copyOf(chunks, Math.max(chunks.length, chunk + 1));
    for (int i = chunks.length; i < copy.length; i++) {
      copy[i] = new Object[CHUNK];
    }
    @Nullable Object[] changed = copy[chunk].clone();
    changed[position % CHUNK] = element;
    copy[chunk] = changed;
    return new ChunkedList<>(copy, Math.max(size, position + 1));
  }

  /** Returns a copy with an element at the end. */
  public ChunkedList<T> with(T element) {
    return with(size, element);
  }

  /** Returns a copy without the last element. */
  public ChunkedList<T> withoutLast() {
    return new ChunkedList<>(chunks, size - 1);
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
}
