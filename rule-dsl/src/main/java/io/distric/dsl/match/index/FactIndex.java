package io.distric.dsl.match.index;

import io.distric.dsl.match.message.Dictionary;
import io.distric.dsl.match.message.FilledSlots;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.text.BitFlipTable;
import io.distric.dsl.match.text.SubstringFinder;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds rules by the most selective part of their conditions. It first computes which simple
 * conditions are true for a message; each is a bit, called a fact. It starts with the facts of an
 * empty message, and each value flips those that differ. A row is a list of conditions that must
 * all be true. Each row is registered at one fact, its hook. If this fact is true, up to three
 * further facts of the row are checked, then its remaining conditions. Immutable.
 */
final class FactIndex {

  /**
   * A fact that is always true. Rows with fewer than {@link #OTHERS} further facts use it as
   * filler.
   */
  static final int ALWAYS = 0;

  /** A fact that is never true. */
  static final int NEVER = 1;

  /** Number of facts that a row checks besides its hook. {@link PackedRows} checks the rest. */
  static final int OTHERS = 3;

  /**
   * Number of hooks that the loop over a word always writes, even if fewer are true. A fixed count
   * avoids mispredicted branches.
   */
  static final int WRITTEN_MIN = 8;

  /**
   * For each slot (number of a message field) the position of its facts in {@link #facts} plus one,
   * or 0 if it has none.
   */
  private final int[] bySlot;

  private final SlotFacts[] facts;
  private final NumberFacts numbers;
  private final TextFacts texts;

  /** The facts of an empty message. */
  private final long[] missing;

  private final long[] hooks;

  /** The positions of the words that have hooks. */
  private final int[] hookWords;

  /** Checks the rows instead of {@link #firsts} and {@link #rests}, if many have choices. */
  private final @Nullable FactPrograms programs;

  /** Two further facts for each hook. */
  private final long[] firsts;

  /**
   * The third further fact for each hook in the upper half. The lower half has the rule's number,
   * or the complement of the position of further conditions.
   */
  private final long[] rests;

  /**
   * Creates the index from the results of a builder.
   *
   * @param facts the facts of each slot that has some
   * @param table facts that depend on the code, a prefix or a suffix of a value
   * @param dictionary codes of the constants
   * @param missing the facts of an empty message
   * @param hooks the facts that are hooks
   * @param firsts see {@link #firsts}
   * @param rests see {@link #rests}
   * @param programs see {@link #programs}
   */
  FactIndex(
      List<SlotFacts> facts,
      BitFlipTable table,
      Dictionary dictionary,
      long[] missing,
      long[] hooks,
      long[] firsts,
      long[] rests,
      @Nullable FactPrograms programs) {
    this.facts = facts.toArray(SlotFacts[]::new);
    this.numbers = new NumberFacts(facts.stream().map(SlotFacts::numbers).toList());
    this.texts = new TextFacts(facts, table, dictionary);
    this.missing = missing;
    this.hooks = hooks;
    this.hookWords = IntStream.range(0, hooks.length).filter(word -> hooks[word] != 0).toArray();
    this.programs = programs;
    this.firsts = firsts;
    this.rests = rests;
    this.bySlot = new int[facts.stream().mapToInt(SlotFacts::slot).max().orElse(-1) + 1];
    for (int i = 0; i < this.facts.length; i++) {
      bySlot[this.facts[i].slot()] = i + 1;
    }
  }

  boolean hasPrograms() {
    return programs != null;
  }

  /** Number of words for the facts of a message. */
  int words() {
    return missing.length;
  }

  /** Number of slots that have facts. */
  int slots() {
    return facts.length;
  }

  int rows() {
    return Arrays.stream(hooks).mapToInt(Long::bitCount).sum()
        + (programs == null ? 0 : programs.unhooked().length);
  }

  /** Words of scratch memory that the search for substrings needs. */
  int partWords() {
    return Arrays.stream(facts)
        .mapToInt(slot -> SubstringFinder.words(slot.parts()))
        .max()
        .orElse(0);
  }

  /**
   * Computes the codes of the values (see {@link Dictionary}) and the facts of a message, and
   * verifies the rows whose hooks are true.
   */
  void find(MessageSlots slots, IndexScratch scratch, RuleIndex index) {
    scratch.forgetCodes();
    System.arraycopy(missing, 0, scratch.facts, 0, missing.length);
    boolean exact = !slots.isInexact();
    FilledSlots filled = slots.filled();
    for (int i = 0; i < filled.numbers(); i++) {
      int slot = filled.number(i);
      int entry = entry(slot);
      if (entry < 0) {
        continue;
      }
      if (exact && slots.kind(slot) == MessageSlots.NUMBER) {
        flipNumber(entry, slot, slots, scratch);
      } else {
        flip(entry, slot, slots, scratch);
      }
    }
    for (int i = 0; i < filled.others(); i++) {
      int slot = filled.other(i);
      int entry = entry(slot);
      if (entry < 0) {
        continue;
      }
      if (slots.kind(slot) == MessageSlots.TEXT) {
        texts.flip(entry, slot, slots, scratch);
      } else {
        flip(entry, slot, slots, scratch);
      }
    }
    if (programs == null) {
      verifyRows(collectHooks(scratch), slots, scratch, index);
    } else {
      programs.run(collectHooks(scratch), slots, scratch, index);
    }
  }

  /** Position of a slot's facts in {@link #facts}, or a negative number if it has none. */
  private int entry(int slot) {
    return slot < bySlot.length ? bySlot[slot] - 1 : -1;
  }

  private void flipNumber(int entry, int slot, MessageSlots slots, IndexScratch scratch) {
    numbers.flip(entry, slots.number(slot), scratch.facts);
    texts.flipByCode(entry, slot, slots, scratch);
  }

  private void flip(int entry, int slot, MessageSlots slots, IndexScratch scratch) {
    if (isNumber(entry, slot, slots)) {
      flipNumber(entry, slot, slots, scratch);
    } else if (slots.isText(slot)) {
      texts.flip(entry, slot, slots, scratch);
    } else {
      texts.code(entry, slot, slots, scratch);
      facts[entry].flip(slots, scratch.facts);
    }
  }

  /**
   * Whether a slot holds a number whose double is precise enough for all conditions on the slot.
   */
  private boolean isNumber(int entry, int slot, MessageSlots slots) {
    double nearest = slots.number(slot);
    return !Double.isNaN(nearest)
        && (slots.isExactNumber(slot) || numbers.isDecided(entry, nearest));
  }

  /**
   * Collects the hooks that are true, and returns their number. The inner loop has a fixed length,
   * because the number of hooks in a word is unpredictable.
   */
  private int collectHooks(IndexScratch scratch) {
    int[] found = scratch.found;
    long[] known = scratch.facts;
    int next = 0;
    for (int word : hookWords) {
      long left = known[word] & hooks[word];
      int base = word << 6;
      int end = next + Long.bitCount(left);
      for (int i = 0; i < WRITTEN_MIN; i++) {
        found[next + i] = base + Long.numberOfTrailingZeros(left);
        left &= left - 1;
      }
      for (next += WRITTEN_MIN; next < end; next++) {
        found[next] = base + Long.numberOfTrailingZeros(left);
        left &= left - 1;
      }
      next = end;
    }
    return next;
  }

  /**
   * Verifies the rows of the collected hooks. The first loop keeps the hooks whose next two facts
   * are true. It has no branches, because its results are unpredictable.
   */
  private void verifyRows(int count, MessageSlots slots, IndexScratch scratch, RuleIndex index) {
    int[] found = scratch.found;
    long[] known = scratch.facts;
    int left = 0;
    for (int i = 0; i < count; i++) {
      int hook = found[i];
      long both = firsts[hook];
      int a = (int) both;
      int b = (int) (both >>> 32);
      found[left] = hook;
      left += (int) (known[a >>> 6] >>> a & known[b >>> 6] >>> b & 1);
    }
    for (int i = 0; i < left; i++) {
      long rest = rests[found[i]];
      int ruleOrRow = (int) rest;
      int c = (int) (rest >>> 32);
      if ((known[c >>> 6] >>> c & 1) == 0) {
        continue;
      }
      if (ruleOrRow >= 0) {
        scratch.candidates.add(ruleOrRow);
      } else {
        index.verify(~ruleOrRow, slots, scratch);
      }
    }
  }
}
