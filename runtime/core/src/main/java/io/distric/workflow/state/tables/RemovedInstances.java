package io.distric.workflow.state.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The instances that have left an {@link InstanceTable} after a copy was made, so that a snapshot
 * file can remove them from the earlier files. Confined to the apply thread.
 */
public final class RemovedInstances {

  /** So many removals are remembered, or a quarter of the size of the table if that is more. */
  public static final int REMEMBERED_MIN = 1 << 16;

  /** The sequence and the tag of each instance. Copies share it, so it is only appended to. */
  private long[] keys = {};

  private int size;
  private long forgotten;
  private long sequenceMax = -1;
  private long copiedSequenceMax = -1;

  /** The key of an instance in a {@code ListWriter}. */
  public record Key(long sequence, long tag) {}

  void noteAdded(long sequence) {
    sequenceMax = Math.max(sequenceMax, sequence);
  }

  void add(long sequence, long tag, int tableSize) {
    if (sequence > copiedSequenceMax) {
      return;
    }
    if (size >= Math.max(REMEMBERED_MIN, tableSize / 4)) {
      forgotten += size;
      size = 0;
      keys = new long[0];
    }
    if (2 * size == keys.length) {
      keys = Arrays.copyOf(keys, 2 * (size + size / 2 + 16));
    }
    keys[2 * size] = sequence;
    keys[2 * size + 1] = tag;
    size++;
  }

  Copy copy() {
    copiedSequenceMax = sequenceMax;
    return new Copy(keys, forgotten, forgotten + size);
  }

  /**
   * The removals at one time. Immutable.
   *
   * @param forgotten number of the first removals, which are not among the keys
   * @param count number of all removals
   */
  public record Copy(long[] keys, long forgotten, long count) {

    /** Returns the removals after a number of them, in the order of their keys. */
    public List<Key> after(long earlier) {
      List<Key> found = new ArrayList<>();
      for (int i = (int) (earlier - forgotten); i < count - forgotten; i++) {
        found.add(new Key(keys[2 * i], keys[2 * i + 1]));
      }
      found.sort(Comparator.comparingLong(Key::sequence).thenComparingLong(Key::tag));
      return found;
    }
  }
}
