package io.distric.dsl.match.index;

import io.distric.dsl.ast.Expr.Presence;
import io.distric.dsl.match.message.Dictionary;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.text.BitFlipTable;
import io.distric.dsl.match.text.BitFlipTable.Entry;
import io.distric.dsl.match.text.PatternFinder;
import io.distric.dsl.match.text.SubstringFinder;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.LinearPattern;
import io.distric.dsl.value.TextFactors;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds {@link SlotFacts}: precomputes which conditions on a message field are true for which
 * values. Used once.
 */
final class SlotFactsBuilder {

  /**
   * Kinds of keys in the {@link BitFlipTable}. The tag of a key is its kind plus the first tag of
   * the slot.
   */
  static final int BY_CODE = 0;

  static final int BY_HEAD = 1;
  static final int BY_TAIL = 2;

  /** Number of tags for each slot. */
  static final int TAGS = 3;

  /** Maximum number of constants in a negated list that becomes a fact. */
  private static final int UNWANTED_MAX = 4;

  private final int slot;
  private final List<Literal> literals;
  private final Dictionary.Builder dictionary;
  private final int firstFact;

  /** Position of the first fact in its word. The arrays of this class begin at that word too. */
  private final int shift;

  private final int words;

  /** Facts of texts that have none of the constants, prefixes, suffixes and substrings. */
  private final long[] text;

  /** Facts of numbers below all cuts. */
  private final long[] numbersFirst;

  private final List<NumberFacts.Cut> cuts = new ArrayList<>();

  /** Facts that depend on a code, prefix, suffix or substring. */
  private final Map<Integer, List<Integer>> codes = new LinkedHashMap<>();

  private final Map<String, List<Integer>> heads = new LinkedHashMap<>();
  private final Map<String, List<Integer>> tails = new LinkedHashMap<>();
  private final Map<List<String>, List<Integer>> parts = new LinkedHashMap<>();
  private final Map<LinearPattern, List<Integer>> patterns = new LinkedHashMap<>();

  /**
   * Takes the literals. Each of them must be a {@link #isFact fact}.
   *
   * @param slot slot of all literals
   * @param firstFact position of the first fact among all facts
   * @param literals distinct literals in the order of their facts
   * @param dictionary codes of the constants
   */
  SlotFactsBuilder(int slot, int firstFact, List<Literal> literals, Dictionary.Builder dictionary) {
    this.slot = slot;
    this.literals = literals;
    this.dictionary = dictionary;
    this.firstFact = firstFact;
    this.shift = firstFact & 63;
    this.words = shift + literals.size() + 63 >>> 6;
    this.text = new long[words];
    this.numbersFirst = new long[words];
  }

  static boolean isFact(Literal literal) {
    return switch (literal.test()) {
      case Test.Equal _, Test.Is _, Test.Begins _, Test.Ends _, Test.OneOf _ -> true;
      // A long negated list excludes few messages but needs many table entries.
      case Test.In(var constants) ->
          literal.wanted() == Literal.TRUE || constants.size() <= UNWANTED_MAX;
      case Test.Contains(var part) -> part.length() <= SubstringFinder.PART_MAX;
      case Test.Range range -> RowPacker.isExact(range);
      case Test.Found found when found.isLinear() -> true;
      // Other patterns are only evaluated for rows whose other conditions hold.
      case Test.Found(var pattern, _, _) ->
          pattern.isLiteral()
              && !(pattern.isFromStart() && pattern.isToEnd())
              && pattern.literal().length() <= SubstringFinder.PART_MAX;
    };
  }

  /**
   * Builds the facts.
   *
   * @param missing receives the facts of a missing field
   * @param table receives the facts that depend on a code, prefix or suffix
   * @param tag first tag of the slot in the table
   * @param isCoded whether the code of the value is needed
   */
  SlotFacts build(long[] missing, List<Entry> table, int tag, boolean isCoded) {
    SlotPredicate[] tests = new SlotPredicate[literals.size()];
    int[] wanted = new int[literals.size()];
    for (int fact = 0; fact < tests.length; fact++) {
      tests[fact] = SlotPredicate.of(literals.get(fact));
      wanted[fact] = literals.get(fact).wanted();
      add(shift + fact, literals.get(fact));
    }
    long[][] fixed = fixed();
    // A message begins with the facts of missing fields, so the others are stored as differences.
    long[] base = fixed[MessageSlots.MISSING].clone();
    for (int i = 0; i < words; i++) {
      missing[(firstFact >>> 6) + i] |= base[i];
      text[i] ^= base[i];
      numbersFirst[i] ^= base[i];
      for (long[] flipped : fixed) {
        flipped[i] ^= base[i];
      }
    }
    codes.forEach((code, flipping) -> table.add(Entry.of(tag + BY_CODE, code, flipping)));
    heads.forEach((text, flipping) -> table.add(Entry.of(tag + BY_HEAD, text, flipping)));
    tails.forEach((text, flipping) -> table.add(Entry.of(tag + BY_TAIL, text, flipping)));
    return new SlotFacts(
        slot,
        firstFact,
        fixed,
        NumberFacts.SlotCuts.of(cuts, numbersFirst, firstFact >>> 6),
        text,
        isCoded,
        !codes.isEmpty(),
        lengths(heads),
        lengths(tails),
        finders(),
        lists(tests, base),
        tests,
        wanted);
  }

  private ListFacts lists(SlotPredicate[] tests, long[] missing) {
    MessageSlots sample = new MessageSlots(slot + 1);
    sample.set(slot, new Value.Items(List.of()));
    long[] empty = new long[words];
    Map<String, List<Integer>> byElement = new HashMap<>();
    for (int fact = 0; fact < tests.length; fact++) {
      set(empty, shift + fact, isWanted(literals.get(fact), tests[fact].truth(sample)));
      if (literals.get(fact).test() instanceof Test.Contains(var part)) {
        byElement.computeIfAbsent(part, _ -> new ArrayList<>(1)).add(fact);
      }
    }
    Arrays.setAll(empty, word -> empty[word] ^ missing[word]);
    Map<String, int[]> packed = new HashMap<>();
    byElement.forEach((text, facts) -> packed.put(text, facts.stream().mapToInt(i -> i).toArray()));
    return new ListFacts(empty, packed);
  }

  private SubstringFinder[] finders() {
    List<SubstringFinder> finders = new ArrayList<>(SubstringFinder.of(parts));
    if (!patterns.isEmpty()) {
      finders.add(new PatternFinder(patterns));
    }
    return finders.toArray(SubstringFinder[]::new);
  }

  private void add(int fact, Literal literal) {
    boolean ifTrue = isWanted(literal, Truth.TRUE);
    boolean ifFalse = isWanted(literal, Truth.FALSE);
    boolean ifUnknown = isWanted(literal, Truth.UNKNOWN);
    set(text, fact, ifFalse);
    set(numbersFirst, fact, ifFalse);
    switch (literal.test()) {
      case Test.Equal _, Test.In _ -> {
        for (Value constant : literal.test().constants()) {
          post(codes, dictionary.code(constant), fact, ifTrue != ifFalse);
        }
      }
      case Test.Range range -> {
        set(text, fact, ifUnknown);
        range(fact, range, ifTrue, ifFalse);
      }
      case Test.Is(var state) -> {
        boolean present = state == Presence.PRESENT;
        set(text, fact, present ? ifTrue : ifFalse);
        set(numbersFirst, fact, present ? ifTrue : ifFalse);
      }
      case Test.Begins(var head) -> text(heads, fact, head, ifTrue, ifFalse);
      case Test.Ends(var tail) -> text(tails, fact, tail, ifTrue, ifFalse);
      case Test.Contains(var part) -> part(fact, part, ifTrue, ifFalse);
      case Test.OneOf(var factors) -> oneOf(fact, factors, ifTrue, ifFalse);
      case Test.Found(var pattern, _, var isLinear) when isLinear ->
          post(patterns, LinearPattern.of(pattern.source()).orElseThrow(), fact, ifTrue != ifFalse);
      case Test.Found(var pattern, _, _) when pattern.isFromStart() || pattern.isToEnd() ->
          text(pattern.isFromStart() ? heads : tails, fact, pattern.literal(), ifTrue, ifFalse);
      case Test.Found(var pattern, _, _) -> part(fact, pattern.literal(), ifTrue, ifFalse);
    }
  }

  private void part(int fact, String part, boolean ifTrue, boolean ifFalse) {
    if (part.isEmpty()) {
      set(text, fact, ifTrue);
    } else {
      post(parts, List.of(part), fact, ifTrue != ifFalse);
    }
  }

  private void oneOf(int fact, TextFactors factors, boolean ifTrue, boolean ifFalse) {
    switch (factors.where()) {
      case START -> factors.texts().forEach(head -> text(heads, fact, head, ifTrue, ifFalse));
      case END -> factors.texts().forEach(tail -> text(tails, fact, tail, ifTrue, ifFalse));
      case ANYWHERE -> post(parts, factors.texts(), fact, ifTrue != ifFalse);
    }
  }

  private void text(
      Map<String, List<Integer>> lists, int fact, String wanted, boolean ifTrue, boolean ifFalse) {
    if (wanted.isEmpty()) {
      set(text, fact, ifTrue);
    } else {
      post(lists, wanted, fact, ifTrue != ifFalse);
    }
  }

  private void range(int fact, Test.Range range, boolean ifTrue, boolean ifFalse) {
    double least = RowPacker.least(range);
    double greatest = RowPacker.greatest(range);
    if (ifTrue == ifFalse || !(least <= greatest)) {
      return;
    }
    if (least == Double.NEGATIVE_INFINITY) {
      set(numbersFirst, fact, ifTrue);
    } else {
      cuts.add(new NumberFacts.Cut(least, fact));
    }
    if (greatest != Double.POSITIVE_INFINITY) {
      cuts.add(new NumberFacts.Cut(Math.nextUp(greatest), fact));
    }
  }

  private static int[] lengths(Map<String, List<Integer>> lists) {
    return lists.keySet().stream()
        .mapToInt(text -> SubstringFinder.utf8(text).length)
        .distinct()
        .sorted()
        .toArray();
  }

  /** Evaluates the facts for missing, null, false and true. */
  private long[][] fixed() {
    MessageSlots sample = new MessageSlots(slot + 1);
    long[][] fixed = new long[MessageSlots.NUMBER][words];
    for (byte kind = 0; kind < MessageSlots.NUMBER; kind++) {
      sample.begin(new byte[0], 0);
      sample.setKind(slot, kind);
      for (int fact = 0; fact < literals.size(); fact++) {
        Literal literal = literals.get(fact);
        set(fixed[kind], shift + fact, isWanted(literal, SlotPredicate.of(literal).truth(sample)));
      }
    }
    return fixed;
  }

  private static boolean isWanted(Literal literal, int truth) {
    return (literal.wanted() >>> truth & 1) != 0;
  }

  private static void set(long[] bits, int fact, boolean holds) {
    bits[fact >>> 6] = bits[fact >>> 6] & ~(1L << fact) | (holds ? 1L : 0L) << fact;
  }

  /**
   * Registers a fact that flips for a key, by its position among all facts. Registering it twice
   * has no further effect.
   */
  private <K> void post(Map<K, List<Integer>> lists, K key, int fact, boolean flips) {
    if (flips) {
      lists.computeIfAbsent(key, _ -> new ArrayList<>()).add(fact + firstFact - shift);
    }
  }
}
