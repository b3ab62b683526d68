package io.distric.dsl.match.rule;

import java.util.Arrays;

/** For each slot, the highest priority of the rules that read it. Immutable once built. */
final class SlotReaders {

  /** Lower than all priorities. */
  static final long NONE = Long.MIN_VALUE;

  private long[] priorities = {};

  void add(int slot, long priority) {
    int size = priorities.length;
    if (slot >= size) {
      priorities = Arrays.copyOf(priorities, 2 * slot + 1);
      Arrays.fill(priorities, size, priorities.length, NONE);
    }
    priorities[slot] = Math.max(priorities[slot], priority);
  }

  void addAll(SlotReaders other) {
    for (int slot = 0; slot < other.priorities.length; slot++) {
      if (other.priorities[slot] != NONE) {
        add(slot, other.priorities[slot]);
      }
    }
  }

  /** Returns the highest priority of the readers of a slot, or {@link #NONE}. */
  long priority(int slot) {
    return slot < priorities.length ? priorities[slot] : NONE;
  }
}
