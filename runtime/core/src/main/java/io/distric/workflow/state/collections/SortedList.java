package io.distric.workflow.state.collections;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set that needs little more than one reference for each element, because the elements are
 * in short arrays. Iterators are valid until the set changes. Not thread-safe.
 */
public final class SortedList<T> implements Iterable<T> {

  private static final int CHUNK_MAX = 128;

  private final Comparator<T> order;

  /** In ascending order. None is empty. */
  private final List<ArrayList<T>> chunks = new ArrayList<>(1);

  private int size;

  public SortedList(Comparator<T> order) {
    this.order = order;
  }

  public int size() {
    return size;
  }

  public T first() {
    return chunks.getFirst().getFirst();
  }

  public T last() {
    return chunks.getLast().getLast();
  }

  /** Adds an element that the set does not contain. */
  public void add(T element) {
    if (chunks.isEmpty()) {
      chunks.add(new ArrayList<>(1));
    }
    int index = chunkOf(element);
    ArrayList<T> chunk = chunks.get(index);
    chunk.add(-search(index, element) - 1, element);
    size++;
    if (chunk.size() > CHUNK_MAX) {
      List<T> higher = chunk.subList(CHUNK_MAX / 2, chunk.size());
      chunks.add(index + 1, new ArrayList<>(higher));
      higher.clear();
      chunk.trimToSize();
    }
  }

  /** Removes an element that the set contains. */
  public void remove(T element) {
    int index = chunkOf(element);
    ArrayList<T> chunk = chunks.get(index);
    chunk.remove(search(index, element));
    chunk.trimToSize();
    size--;
    if (chunk.isEmpty()) {
      chunks.remove(index);
    }
  }

  /** Returns the element that has the same place in the order as another one, or null. */
  public @Nullable T find(T place) {
    int index = chunkOf(place);
    int position = search(index, place);
    return position < 0 ? null : chunks.get(index).get(position);
  }

  @Override
  public Iterator<T> iterator() {
    return new Walk(0, 0, 1);
  }

  /** Returns the elements that are higher than one, the lowest first. */
  public Iterator<T> after(T place) {
    int index = chunkOf(place);
    int position = search(index, place);
    return new Walk(index, position < 0 ? -position - 1 : position + 1, 1);
  }

  /** Returns the elements that are lower than one, the highest first. */
  public Iterator<T> before(T place) {
    int index = chunkOf(place);
    int position = search(index, place);
    return new Walk(index, position < 0 ? -position - 2 : position - 1, -1);
  }

  /** Returns the last chunk that does not begin after an element, or else 0. */
  private int chunkOf(T element) {
    int from = 0;
    int to = chunks.size() - 1;
    while (from < to) {
      int middle = (from + to + 1) >>> 1;
      if (order.compare(chunks.get(middle).getFirst(), element) <= 0) {
        from = middle;
      } else {
        to = middle - 1;
      }
    }
    return from;
  }

  private int search(int chunk, T element) {
    return chunks.isEmpty() ? -1 : Collections.binarySearch(chunks.get(chunk), element, order);
  }

  private final class Walk implements Iterator<T> {
    private final int step;
    private int index;

    /** Can be one step outside of the chunk. */
    private int position;

    Walk(int index, int position, int step) {
      this.index = index;
      this.position = position;
      this.step = step;
    }

    @Override
    public boolean hasNext() {
      if (position < 0 && index > 0) {
        index--;
        position = chunks.get(index).size() - 1;
      } else if (index < chunks.size() && position == chunks.get(index).size()) {
        index++;
        position = 0;
      }
      return position >= 0 && index < chunks.size();
    }

    @Override
    public T next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      T element = chunks.get(index).get(position);
      position += step;
      return element;
    }
  }
}
