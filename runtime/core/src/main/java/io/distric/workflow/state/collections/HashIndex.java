package io.distric.workflow.state.collections;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The positions in a list at which a hash has occurred, for lists of up to some thousand elements.
 * It forgets no position, so the caller must check the elements. Immutable.
 */
public final class HashIndex {

  public static final HashIndex EMPTY = new HashIndex(ChunkedList.empty());

  private static final int BUCKET_BITS = 8;

  /** Keeps a bucket small if many elements have the same hash. */
  private static final int POSITIONS_MAX = 16;

  private static final long[] NO_ENTRIES = {};

  /**
   * Each is sorted. An entry has the hash in its upper half, and the position in its lower half.
   */
  private final ChunkedList<long[]> buckets;

  private HashIndex(ChunkedList<long[]> buckets) {
    this.buckets = buckets;
  }

  /** Returns the positions in ascending order; null if there are too many to keep. */
  public int @Nullable [] find(int hash) {
    long[] entries = entries(hash);
    int from = first(entries, hash);
    int[] positions = new int[count(entries, from, hash)];
    for (int i = 0; i < positions.length; i++) {
      positions[i] = (int) entries[from + i];
    }
    return positions.length > POSITIONS_MAX ? null : positions;
  }

  /** Returns an index that also finds a position by a hash. */
  public HashIndex with(int hash, int position) {
    long[] entries = entries(hash);
    long entry = ((long) hash << Integer.SIZE) | position;
    int gap = -1 - Arrays.binarySearch(entries, entry);
    if (gap < 0 || count(entries, first(entries, hash), hash) > POSITIONS_MAX) {
      return this;
    }
    long[] more = Arrays.copyOf(entries, entries.length + 1);
    System.arraycopy(entries, gap, more, gap + 1, entries.length - gap);
    more[gap] = entry;
    return new HashIndex(buckets.with(bucket(hash), more));
  }

  private long[] entries(int hash) {
    return Objects.requireNonNullElse(buckets.get(bucket(hash)), NO_ENTRIES);
  }

  private static int bucket(int hash) {
    return (hash * 0x9E3779B9) >>> (Integer.SIZE - BUCKET_BITS);
  }

  private static int first(long[] entries, int hash) {
    int found = Arrays.binarySearch(entries, (long) hash << Integer.SIZE);
    return found < 0 ? -1 - found : found;
  }

  private static int count(long[] entries, int from, int hash) {
    int to = from;
    while (to < entries.length && (entries[to] >> Integer.SIZE) == hash) {
      to++;
    }
    return to - from;
  }
}
