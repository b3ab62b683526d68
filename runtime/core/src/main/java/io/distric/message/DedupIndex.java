package io.distric.message;

import java.util.function.LongConsumer;

/**
 * A hash table that finds the position of a record in the {@link DedupLog}. It uses open
 * addressing. Each slot contains 24 bits of the key's hash and the position + 1 in 40 bits; 0 is a
 * free slot. Not thread-safe.
 */
public final class DedupIndex {

  private static final int CAPACITY_MIN = 4;
  private static final int TAG_BITS = 24;
  private static final int POSITION_BITS = 64 - TAG_BITS;
  private static final long POSITION_MASK = (1L << POSITION_BITS) - 1;

  private final DedupLog log;
  private long[] slots = new long[CAPACITY_MIN];
  private int size;

  public DedupIndex(DedupLog log) {
    this.log = log;
  }

  /** Returns the hash of a key. Partitions store it, so the function must not change. */
  public static long hash(long salt, byte[] key, int keyLength) {
    long hash = salt;
    for (int i = 0; i < keyLength; i++) {
      hash = (hash ^ key[i]) * 0xFF51_AFD7_ED55_8CCDL;
      hash ^= hash >>> 32;
    }
    return hash;
  }

  /** Returns the position of the newest record with a key, or -1. */
  public long find(long hash, byte[] key, int keyLength) {
    int mask = slots.length - 1;
    long tag = tag(hash);
    long newest = -1;
    for (int at = home(tag); slots[at] != 0; at = (at + 1) & mask) {
      long position = (slots[at] & POSITION_MASK) - 1;
      if (slots[at] >>> POSITION_BITS == tag
          && log.matches(position, hash, key, keyLength)
          && (newest < 0 || log.rank(position) > log.rank(newest))) {
        newest = position;
      }
    }
    return newest;
  }

  /** Passes the position of each record with a hash to a function. */
  public void forEach(long hash, LongConsumer action) {
    int mask = slots.length - 1;
    long tag = tag(hash);
    for (int at = home(tag); slots[at] != 0; at = (at + 1) & mask) {
      long position = (slots[at] & POSITION_MASK) - 1;
      if (slots[at] >>> POSITION_BITS == tag && log.hash(position) == hash) {
        action.accept(position);
      }
    }
  }

  public void put(long hash, long position) {
    if (++size > slots.length / 2) {
      resize(slots.length * 2);
    }
    insert(tag(hash) << POSITION_BITS | (position + 1));
  }

  public void remove(long hash, long position) {
    int mask = slots.length - 1;
    long wanted = tag(hash) << POSITION_BITS | (position + 1);
    int at = home(tag(hash));
    while (slots[at] != wanted) {
      if (slots[at] == 0) {
        throw new IllegalStateException(
            "internal error: the index of message ids has no entry for position " + position);
      }
      at = (at + 1) & mask;
    }
    size--;
    closeGap(at);
    if (size < slots.length / 16) {
      resize(slots.length / 2);
    }
  }

  /** Frees a slot and moves the following entries back, so that searches still find them. */
  private void closeGap(int freed) {
    int mask = slots.length - 1;
    int gap = freed;
    for (int at = (gap + 1) & mask; slots[at] != 0; at = (at + 1) & mask) {
      // An entry must not move before its home slot, where searches for it begin.
      int distance = (at - home(slots[at] >>> POSITION_BITS)) & mask;
      if (distance >= ((at - gap) & mask)) {
        slots[gap] = slots[at];
        gap = at;
      }
    }
    slots[gap] = 0;
  }

  private void resize(int capacity) {
    long[] from = slots;
    slots = new long[capacity];
    for (long slot : from) {
      if (slot != 0) {
        insert(slot);
      }
    }
  }

  private void insert(long slot) {
    int mask = slots.length - 1;
    int at = home(slot >>> POSITION_BITS);
    while (slots[at] != 0) {
      at = (at + 1) & mask;
    }
    slots[at] = slot;
  }

  /** Spreads the tags over all slots, also if there are more slots than tags. */
  private int home(long tag) {
    return (int) ((tag * slots.length) >>> TAG_BITS);
  }

  private static long tag(long hash) {
    return hash >>> POSITION_BITS;
  }
}
