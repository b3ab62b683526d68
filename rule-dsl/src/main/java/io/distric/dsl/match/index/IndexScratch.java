package io.distric.dsl.match.index;

import io.distric.dsl.match.message.Dictionary;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.text.TextCache;
import java.util.Arrays;

/** Working memory for {@link RuleIndex#find}. Reused for all messages of a thread. */
public final class IndexScratch {

  /** For each slot (number of a message field) the code of its value, see {@link Dictionary}. */
  final int[] codes;

  /** Rules that match. */
  public final CandidateSet candidates;

  /** The search can leave out rules with lower numbers. */
  public int firstRule;

  /** Rows of the current group that can match. */
  final long[] bits;

  /** Result of one column, and an unused word, because two words are always flipped. */
  final long[] column;

  /** The facts of the message, and unused words for the same reason. */
  final long[] facts;

  /** The hooks that are true for the message. */
  final int[] found;

  /** The results of the {@link FactPrograms} that have passed. */
  final int[] passed;

  /** Slots whose codes were set. */
  private final int[] codedSlots;

  private int coded;

  /** Slots that equal a constant. */
  final int[] knownSlots;

  int known;

  /** Substrings that the current text contains; all zero between two texts. */
  final long[] parts;

  /** Results for texts of earlier messages. */
  final TextCache textCache;

  /** For each predicate its result in the lower two bits, and the {@link #epoch} of the result. */
  private final int[] truths;

  /** Changes with each message, so that earlier results become invalid. */
  private int epoch;

  IndexScratch(int slots, int rules, ScratchSize size, int predicates, FactIndex index) {
    facts = new long[index.words() + TextCache.WORDS];
    found = new int[index.rows() + FactIndex.WRITTEN_MIN];
    passed = new int[index.hasPrograms() ? found.length : 0];
    codedSlots = new int[index.slots()];
    knownSlots = new int[index.slots() + 1];
    parts = new long[Math.max(index.partWords(), size.partWords())];
    textCache = new TextCache(index.slots());
    codes = new int[slots];
    Arrays.fill(codes, Dictionary.MISSING);
    candidates = new CandidateSet(rules);
    bits = new long[size.rows() + 63 >>> 6];
    column = new long[bits.length + 1];
    truths = new int[predicates];
  }

  void begin() {
    candidates.clear();
    epoch += 4;
    if (epoch < 0) {
      Arrays.fill(truths, 0);
      epoch = 4;
    }
  }

  /** Resets all codes to those of missing fields. */
  void forgetCodes() {
    for (int i = 0; i < coded; i++) {
      codes[codedSlots[i]] = Dictionary.MISSING;
    }
    coded = 0;
    known = 0;
  }

  void code(int slot, int code) {
    codes[slot] = code;
    codedSlots[coded++] = slot;
    knownSlots[known] = slot;
    // Adds one if the code is positive, without a branch.
    known += -code >>> 31;
  }

  /** Evaluates a predicate at most once for each message. */
  int truth(int number, SlotPredicate predicate, MessageSlots slots) {
    int stored = truths[number];
    if ((stored & -4) == epoch) {
      return stored & 3;
    }
    int truth = predicate.truth(slots);
    truths[number] = epoch | truth;
    return truth;
  }
}
