package io.distric.facts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a live table, sorted by their keys. Immutable, so that rules and snapshots read it
 * without a lock. A change copies only the pages that it touches.
 */
public final class SortedRows {

  public static final SortedRows EMPTY = new SortedRows(List.of());

  private static final int PAGE_ROWS_MAX = 512;
  private static final Comparator<LiveRow> BY_KEY = Comparator.comparing(LiveRow::key);

  private final List<Page> pages;
  private final int size;
  private final long bytes;
  private final long checksum;

  /** At least one row. The other values are computed from the rows. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Page(LiveRow[] rows, long bytes, long checksum, long firstExpiry) {

    static Page of(LiveRow[] rows, long bytes, long checksum) {
      long firstExpiry = LiveRow.NEVER;
      for (LiveRow row : rows) {
        firstExpiry = Math.min(firstExpiry, row.expiresAt());
      }
      return new Page(rows, bytes, checksum, firstExpiry);
    }

    static Page of(LiveRow[] rows) {
      long bytes = 0;
      long checksum = 0;
      for (LiveRow row : rows) {
        bytes += row.bytes();
        checksum += row.checksum();
      }
      return of(rows, bytes, checksum);
    }

    /** Like {@link Arrays#binarySearch}. */
    int search(String key) {
      return Arrays.binarySearch(rows, new LiveRow(key, new byte[0], 0), BY_KEY);
    }

    /** Adds or replaces rows, which are sorted and have different keys. */
    Page with(List<LiveRow> added) {
      LiveRow[] merged = new LiveRow[rows.length + added.size()];
      long allBytes = bytes;
      long sum = checksum;
      int from = 0;
      int count = 0;
      for (LiveRow row : added) {
        int found = Arrays.binarySearch(rows, from, rows.length, row, BY_KEY);
        int at = found < 0 ? ~found : found;
        System.arraycopy(rows, from, merged, count, at - from);
        count += at - from;
        merged[count++] = row;
        from = found < 0 ? at : at + 1;
        allBytes += row.bytes() - (found < 0 ? 0 : rows[at].bytes());
        sum += row.checksum() - (found < 0 ? 0 : rows[at].checksum());
      }
      System.arraycopy(rows, from, merged, count, rows.length - from);
      LiveRow[] all = Arrays.copyOf(merged, count + rows.length - from);
      boolean expires =
          firstExpiry != LiveRow.NEVER
              || added.stream().anyMatch(it -> it.expiresAt() != LiveRow.NEVER);
      return expires ? of(all, allBytes, sum) : new Page(all, allBytes, sum, LiveRow.NEVER);
    }

    /** Adds this page to a list, in several parts if it is too long. */
    void addTo(List<Page> pages) {
      if (rows.length > PAGE_ROWS_MAX) {
        int part = PAGE_ROWS_MAX / 2;
        for (int from = 0; from < rows.length; from += part) {
          pages.add(of(Arrays.copyOfRange(rows, from, Math.min(rows.length, from + part))));
        }
      } else if (rows.length > 0) {
        pages.add(this);
      }
    }

    Page without(Predicate<LiveRow> removed) {
      return of(Stream.of(rows).filter(removed.negate()).toArray(LiveRow[]::new));
    }
  }

  private SortedRows(List<Page> pages) {
    this.pages = pages;
    int rows = 0;
    long allBytes = 0;
    long sum = 0;
    for (Page page : pages) {
      rows += page.rows.length;
      allBytes += page.bytes;
      sum += page.checksum;
    }
    this.size = rows;
    this.bytes = allBytes;
    this.checksum = sum;
  }

  /** The number of rows, including those that have expired and are not removed yet. */
  public int size() {
    return size;
  }

  /** The estimated memory. */
  public long bytes() {
    return bytes;
  }

  /** Equal for equal rows. */
  long checksum() {
    return checksum;
  }

  /** Returns a row, also if it has expired. */
  public @Nullable LiveRow find(String key) {
    if (pages.isEmpty()) {
      return null;
    }
    Page page = pages.get(pageOf(key));
    int at = page.search(key);
    return at < 0 ? null : page.rows[at];
  }

  /** Returns the greatest key that is less than a text, also if its row has expired. */
  @Nullable String keyBefore(String text) {
    if (pages.isEmpty()) {
      return null;
    }
    int number = pageOf(text);
    int found = pages.get(number).search(text);
    int at = found < 0 ? ~found : found;
    if (at > 0) {
      return pages.get(number).rows[at - 1].key();
    }
    if (number == 0) {
      return null;
    }
    LiveRow[] earlier = pages.get(number - 1).rows;
    return earlier[earlier.length - 1].key();
  }

  /** Returns the rows whose keys are greater than a text, in their order. */
  public Stream<LiveRow> after(String key) {
    return pages.subList(pageOf(key), pages.size()).stream()
        .flatMap(page -> Stream.of(page.rows))
        .dropWhile(row -> row.key().compareTo(key) <= 0);
  }

  /** Returns the last page that does not begin after a key, or else the first one. */
  private int pageOf(String key) {
    int low = 0;
    int high = pages.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (pages.get(middle).rows[0].key().compareTo(key) <= 0) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /** Adds or replaces rows. Of several with the same key, the last one counts. */
  SortedRows with(List<LiveRow> rows) {
    List<LiveRow> added = sortedAndUnique(rows);
    List<Page> old = pages.isEmpty() ? List.of(Page.of(new LiveRow[0])) : pages;
    List<Page> next = new ArrayList<>(old.size() + 1);
    int copied = 0;
    int from = 0;
    while (from < added.size()) {
      int number = pageOf(added.get(from).key());
      int to = number + 1 == old.size() ? added.size() : from + 1;
      while (to < added.size() && BY_KEY.compare(added.get(to), old.get(number + 1).rows[0]) < 0) {
        to++;
      }
      next.addAll(pages.subList(copied, number));
      old.get(number).with(added.subList(from, to)).addTo(next);
      copied = Math.min(number + 1, pages.size());
      from = to;
    }
    next.addAll(pages.subList(copied, pages.size()));
    return new SortedRows(next);
  }

  private static List<LiveRow> sortedAndUnique(List<LiveRow> rows) {
    List<LiveRow> unique = new ArrayList<>(rows.size());
    for (LiveRow row : rows.stream().sorted(BY_KEY).toList()) {
      if (!unique.isEmpty() && unique.getLast().key().equals(row.key())) {
        unique.removeLast();
      }
      unique.add(row);
    }
    return unique;
  }

  SortedRows without(String key) {
    if (find(key) == null) {
      return this;
    }
    int number = pageOf(key);
    List<Page> next = new ArrayList<>(pages.subList(0, number));
    pages.get(number).without(row -> row.key().equals(key)).addTo(next);
    next.addAll(pages.subList(number + 1, pages.size()));
    return new SortedRows(next);
  }

  /** Removes the rows that have expired at a time. */
  SortedRows aliveAt(long time) {
    if (pages.stream().allMatch(page -> time < page.firstExpiry)) {
      return this;
    }
    List<Page> next = new ArrayList<>();
    for (Page page : pages) {
      (time < page.firstExpiry ? page : page.without(row -> !row.isAliveAt(time))).addTo(next);
    }
    return new SortedRows(next);
  }
}
