package io.distric.dsl.match.index;

import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Map;

/**
 * The facts of a slot that holds a list. Only {@code contains} depends on the elements. Immutable.
 *
 * @param empty the facts to flip for an empty list
 * @param byElement the positions of the facts that test a text, among the facts of the slot
 */
record ListFacts(long[] empty, Map<String, int[]> byElement) {

  private static final int[] NONE = {};

  /** Whether the list has only texts, numbers and booleans. Null and times need a comparison. */
  static boolean isPlain(List<Value> elements) {
    for (Value element : elements) {
      if (!(element instanceof Value.Text
          || element instanceof Value.Num
          || element instanceof Value.Bool)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Sets the facts of a {@link #isPlain plain} list.
   *
   * @param wanted see {@link SlotFacts#wanted}
   */
  void flip(List<Value> elements, int firstFact, int[] wanted, long[] into) {
    for (int i = 0; i < empty.length; i++) {
      into[(firstFact >>> 6) + i] ^= empty[i];
    }
    for (Value element : elements) {
      if (element instanceof Value.Text(var text)) {
        for (int position : byElement.getOrDefault(text, NONE)) {
          int fact = firstFact + position;
          long holds = (long) wanted[position] >>> Truth.TRUE & 1;
          into[fact >>> 6] = into[fact >>> 6] & ~(1L << fact) | holds << fact;
        }
      }
    }
  }
}
