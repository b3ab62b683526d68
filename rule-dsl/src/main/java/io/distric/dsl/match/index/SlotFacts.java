package io.distric.dsl.match.index;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.text.SubstringFinder;
import io.distric.dsl.value.Value;

/**
 * Determines which conditions on one message field are true. The result for each condition is
 * called a fact. A message starts with the facts of missing fields, and the value of the field
 * flips some of them. Immutable.
 *
 * @param slot number of the message field
 * @param firstFact position of the first fact of this slot among all facts
 * @param fixed facts to flip for a value without further content, by its kind: missing, null, false
 *     and true
 * @param numbers facts that depend on a number
 * @param text facts to flip for every text, before those that depend on its content
 * @param isCoded whether to look up the code of the value in the {@link Dictionary}
 * @param byCode whether some of these facts depend on that code
 * @param heads lengths of the prefixes in bytes, ascending
 * @param tails lengths of the suffixes in bytes, ascending
 * @param parts finders of facts that depend on substrings
 * @param lists facts that depend on the elements of a list
 * @param tests the test of each fact
 * @param wanted accepted results of each test, as in {@code Literal.wanted}
 */
record SlotFacts(
    int slot,
    int firstFact,
    long[][] fixed,
    NumberFacts.SlotCuts numbers,
    long[] text,
    boolean isCoded,
    boolean byCode,
    int[] heads,
    int[] tails,
    SubstringFinder[] parts,
    ListFacts lists,
    SlotPredicate[] tests,
    int[] wanted) {

  /** Number of words to reserve for {@link #text}. {@link TextFacts} always reads at least two. */
  int baseWords() {
    return Math.max(2, text.length);
  }

  /** Number of different lengths of prefixes and suffixes. */
  int affixes() {
    return heads.length + tails.length;
  }

  /** Flips the facts of a value that is neither a text nor a number with a precise double. */
  void flip(MessageSlots slots, long[] into) {
    byte kind = slots.kind(slot);
    if (kind < MessageSlots.NUMBER) {
      long[] flipped = fixed[kind];
      for (int i = 0; i < flipped.length; i++) {
        into[(firstFact >>> 6) + i] ^= flipped[i];
      }
    } else if (slots.value(slot) instanceof Value.Items(var elements)
        && ListFacts.isPlain(elements)) {
      lists.flip(elements, firstFact, wanted, into);
    } else {
      test(slots, into);
    }
  }

  /**
   * Other lists, objects and very precise numbers are rare, so their facts are evaluated one by
   * one.
   */
  private void test(MessageSlots slots, long[] into) {
    for (int i = 0; i < tests.length; i++) {
      int fact = firstFact + i;
      // Replaces the fact, which had the value for a missing field.
      long holds = (long) wanted[i] >>> tests[i].truth(slots) & 1;
      into[fact >>> 6] = into[fact >>> 6] & ~(1L << fact) | holds << fact;
    }
  }
}
