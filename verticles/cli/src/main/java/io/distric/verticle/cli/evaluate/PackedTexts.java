package io.distric.verticle.cli.evaluate;

import java.nio.charset.StandardCharsets;
import java.util.AbstractList;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Confined to one thread. A list of texts in a few large arrays. With an object for each of a
 * million texts, garbage collection and sorting take most of the time of a command.
 */
final class PackedTexts extends AbstractList<String> implements RandomAccess {

  private static final int PAGE_TEXTS = 1024;

  /** A number for sorting has four bytes of a text, followed by its position in so many bits. */
  private static final int POSITION_BITS = 31;

  private final List<byte[]> pages = new ArrayList<>();

  /** For each text, its end in its page. */
  private int[] ends = new int[PAGE_TEXTS];

  private int size;

  /** A part of the order whose texts are equal in their first bytes. */
  private record Run(int from, int to, int equalBytes) {}

  @Override
  public boolean add(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    add(utf8, utf8.length);
    return true;
  }

  /** Appends the text at the beginning of an array. */
  void add(byte[] utf8, int length) {
    if (size % PAGE_TEXTS == 0) {
      pages.add(new byte[size == 0 ? 0 : ends[size - 1]]);
    }
    if (size == ends.length) {
      ends = Arrays.copyOf(ends, 2 * size);
    }
    int start = start(size);
    int end = Math.addExact(start, length);
    if (end > pages.getLast().length) {
      pages.add(Arrays.copyOf(pages.removeLast(), Math.max(end, start + start / 4)));
    }
    System.arraycopy(utf8, 0, pages.getLast(), start, length);
    ends[size++] = end;
  }

  @Override
  public String get(int position) {
    int start = start(Objects.checkIndex(position, size));
    return new String(page(position), start, ends[position] - start, StandardCharsets.UTF_8);
  }

  @Override
  public int size() {
    return size;
  }

  /** Returns a view of the texts at some positions. */
  List<String> select(int[] positions) {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        return PackedTexts.this.get(positions[index]);
      }

      @Override
      public int size() {
        return positions.length;
      }
    };
  }

  boolean areEqual(int one, int other) {
    return Arrays.equals(page(one), start(one), ends[one], page(other), start(other), ends[other]);
  }

  /** Returns the positions of the texts, sorted by their bytes. Equal texts keep their order. */
  int[] sorted() {
    long[] order = new long[size];
    Arrays.setAll(order, position -> position);
    Deque<Run> unsorted = new ArrayDeque<>(List.of(new Run(0, size, 0)));
    while (!unsorted.isEmpty()) {
      sortByNextBytes(order, unsorted.pop(), unsorted);
    }
    return Arrays.stream(order).mapToInt(PackedTexts::position).toArray();
  }

  /** Sorts a run by four more bytes, and adds the parts that are still undecided to a queue. */
  private void sortByNextBytes(long[] order, Run run, Deque<Run> unsorted) {
    for (int i = run.from; i < run.to; i++) {
      int position = position(order[i]);
      order[i] = fourBytes(position, run.equalBytes) << POSITION_BITS | position;
    }
    Arrays.sort(order, run.from, run.to);
    int from = run.from;
    while (from < run.to) {
      long bytes = order[from] >>> POSITION_BITS;
      int to = from + 1;
      while (to < run.to && order[to] >>> POSITION_BITS == bytes) {
        to++;
      }
      boolean ended = (bytes & 0xff) == 0;
      if (to - from > 1 && !ended) {
        unsorted.push(new Run(from, to, run.equalBytes + Integer.BYTES));
      }
      from = to;
    }
  }

  /** Adds 1 to each byte, so that 0 means the end of the text. UTF-8 has no byte 255. */
  private long fourBytes(int position, int offset) {
    byte[] page = page(position);
    int from = start(position) + offset;
    long bytes = 0;
    for (int at = from; at < from + Integer.BYTES; at++) {
      bytes = bytes << Byte.SIZE | (at < ends[position] ? (page[at] & 0xff) + 1 : 0);
    }
    return bytes;
  }

  private static int position(long number) {
    return (int) number & Integer.MAX_VALUE;
  }

  private byte[] page(int position) {
    return pages.get(position / PAGE_TEXTS);
  }

  private int start(int position) {
    return position % PAGE_TEXTS == 0 ? 0 : ends[position - 1];
  }
}
