package io.distric.dsl.match.index;

import io.distric.dsl.ast.Expr.Presence;
import io.distric.dsl.match.message.Dictionary;
import io.distric.dsl.match.text.BitFlipTable;
import io.distric.dsl.plan.Choice;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Literal.Test;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Builds a {@link FactIndex}, which explains facts, hooks and rows. Used once. */
final class FactIndexBuilder {

  /** Rows become programs if more than one in this many has a choice. */
  private static final int PROGRAM_SHARE = 16;

  /** Stands for the hook of a row that has none. */
  private static final Literal NO_HOOK = new Literal(-1, ImpliedTest.ANYTHING, Literal.TRUE);

  private final Dictionary.Builder dictionary;
  private final ToIntFunction<Row> writer;
  private final Selectivity statistics;

  /** Rows without a hook, which only {@link FactPrograms} can check. */
  private final List<Row> unhooked = new ArrayList<>();

  private boolean programs;
  private final Map<Integer, SlotRows> slots = new TreeMap<>();

  /** The rows and facts of one slot. */
  private static final class SlotRows {
    /** Rows by their hook. Hooks with the same test are adjacent, because they flip together. */
    private final Map<Test, Map<Literal, List<Row>>> byTest = new LinkedHashMap<>();

    /** Rows that have their hook here, with equal hooks next to each other. */
    private final List<Row> rows = new ArrayList<>();

    /** The hook of each row, then all further facts. */
    private final List<Literal> facts = new ArrayList<>();

    /** For each literal the position of its fact in {@link #facts}. */
    private final Map<Literal, Integer> numbers = new LinkedHashMap<>();

    /** Position of the first fact of the slot among all facts. */
    private int first;

    private void register(Row row, Literal hook) {
      byTest
          .computeIfAbsent(hook.test(), _ -> new LinkedHashMap<>())
          .computeIfAbsent(hook, _ -> new ArrayList<>())
          .add(row);
    }

    /** Adds the same fact for each row, so that each bit leads to a single row. */
    private void numberRows(Literal hook, List<Row> list) {
      numbers.put(hook, facts.size());
      facts.addAll(Collections.nCopies(list.size(), hook));
      rows.addAll(list);
    }

    /** Adds a fact for a literal, if it has none. */
    private void number(Literal literal) {
      if (numbers.putIfAbsent(literal, facts.size()) == null) {
        facts.add(literal);
      }
    }
  }

  /**
   * Starts an index.
   *
   * @param dictionary dictionary of the codes
   * @param writer stores the conditions of a row that facts do not check, and returns their
   *     position
   */
  FactIndexBuilder(
      Dictionary.Builder dictionary, ToIntFunction<Row> writer, Selectivity statistics) {
    this.statistics = statistics;
    this.dictionary = dictionary;
    this.writer = writer;
  }

  /**
   * The fact by which a row with this literal can be found, or null. It must be false for a missing
   * field, because otherwise it would be true for most messages.
   */
  static @Nullable Literal hook(Literal literal) {
    if (literal.test() instanceof Test.Is(var state)) {
      // The result that this test has for a missing field.
      int missing = state == Presence.MISSING ? Literal.TRUE : Literal.FALSE;
      return (literal.wanted() & missing) == 0 ? literal : null;
    }
    if (!literal.needsKnown()) {
      return null;
    }
    Literal fact = fact(literal);
    return fact == null ? new Literal(literal.slot(), ImpliedTest.ANYTHING, Literal.TRUE) : fact;
  }

  /** The fact that checks a literal completely, else one that it implies, or null. */
  private static @Nullable Literal fact(Literal literal) {
    if (SlotFactsBuilder.isFact(literal)) {
      return literal;
    }
    Test implied = ImpliedTest.by(literal.test());
    if (literal.wanted() != Literal.TRUE || implied.equals(ImpliedTest.ANYTHING)) {
      return null;
    }
    Literal less = new Literal(literal.slot(), implied, Literal.TRUE);
    return SlotFactsBuilder.isFact(less) ? less : null;
  }

  /** The further facts of a row. Facts that check a literal completely come first. */
  private static List<Literal> others(Row row, Literal hook) {
    List<Literal> others = new ArrayList<>();
    for (Literal literal : row.literals()) {
      if (SlotFactsBuilder.isFact(literal)) {
        add(others, literal, hook);
      }
    }
    for (Literal literal : row.literals()) {
      Literal implied = SlotFactsBuilder.isFact(literal) ? null : fact(literal);
      if (implied != null) {
        add(others, implied, hook);
      }
    }
    return others;
  }

  private static void add(List<Literal> others, Literal fact, Literal hook) {
    if (others.size() < FactIndex.OTHERS && !fact.equals(hook) && !others.contains(fact)) {
      others.add(fact);
    }
  }

  /**
   * Decides whether the rows become {@link FactPrograms}. Must be called before any is added.
   *
   * @param rows the rows that no hash table finds
   * @param all the number of all rows
   */
  void prepare(List<Row> rows, int all) {
    long withChoices =
        rows.stream()
            .filter(row -> row.choices().stream().anyMatch(FactIndexBuilder::isFacts))
            .count();
    programs = withChoices * PROGRAM_SHARE > all;
  }

  /** Whether a program would check a choice of a row. */
  boolean checksChoiceOf(Row row) {
    return programs && row.choices().stream().anyMatch(FactIndexBuilder::isFacts);
  }

  private static boolean isFacts(Choice choice) {
    return choice.alternatives().stream().flatMap(List::stream).allMatch(SlotFactsBuilder::isFact);
  }

  /** Adds a row that is checked for every message. Returns false if this index cannot. */
  boolean addUnhooked(Row row) {
    return programs && unhooked.add(row);
  }

  /**
   * Adds a row. For a negated pattern it adds two: a text without the factors of the pattern cannot
   * match it, so only the row for the other texts evaluates the pattern.
   */
  void add(Row row, Literal hook) {
    for (Literal literal : row.literals()) {
      if (literal.test() instanceof Test.Found(_, var factors, _)
          && factors.isPresent()
          && (literal.wanted() & Literal.TRUE) == 0
          && !SlotFactsBuilder.isFact(literal)) {
        Test oneOf = new Test.OneOf(factors.get());
        List<Literal> without = new ArrayList<>(row.literals());
        without.set(without.indexOf(literal), new Literal(literal.slot(), oneOf, literal.wanted()));
        of(hook.slot()).register(row.with(without), hook);
        List<Literal> with =
            Literal.joined(
                row.literals(), List.of(new Literal(literal.slot(), oneOf, Literal.TRUE)));
        of(hook.slot()).register(row.with(with), hook);
        return;
      }
    }
    of(hook.slot()).register(row, hook);
  }

  private SlotRows of(int slot) {
    return slots.computeIfAbsent(slot, _ -> new SlotRows());
  }

  /**
   * Builds the index.
   *
   * @param coded slots whose codes are needed
   */
  FactIndex build(BitSet coded) {
    // Fields without a hook need an entry too if another index uses their codes.
    coded.stream().forEach(this::of);
    for (SlotRows slot : slots.values()) {
      List<Test> tests = new ArrayList<>(slot.byTest.keySet());
      if (programs) {
        // Ranges that hold together become neighbours, so that their steps are read in sequence.
        tests.sort(
            Comparator.comparingDouble(
                test -> test instanceof Test.Range range ? RowPacker.least(range) : Double.NaN));
      }
      tests.forEach(
          test -> Objects.requireNonNull(slot.byTest.get(test)).forEach(slot::numberRows));
    }
    // Further facts come after those of all hooks. This can add slots, so it needs a copy.
    for (SlotRows slot : List.copyOf(slots.values())) {
      for (int i = 0; i < slot.rows.size(); i++) {
        number(slot.rows.get(i), slot.facts.get(i));
      }
    }
    unhooked.forEach(row -> number(row, NO_HOOK));
    int bits = FactIndex.NEVER + 1;
    for (SlotRows slot : slots.values()) {
      slot.first = bits;
      bits += slot.facts.size();
    }
    long[] missing = new long[bits + 63 >>> 6];
    missing[0] = 1L << FactIndex.ALWAYS;
    List<SlotFacts> facts = new ArrayList<>();
    List<BitFlipTable.Entry> table = new ArrayList<>();
    slots.forEach(
        (slot, its) -> {
          int tag = facts.size() * SlotFactsBuilder.TAGS;
          SlotFactsBuilder builder = new SlotFactsBuilder(slot, its.first, its.facts, dictionary);
          facts.add(builder.build(missing, table, tag, coded.get(slot)));
        });
    return programs ? withPrograms(facts, table, missing) : assemble(facts, table, missing);
  }

  private void number(Row row, Literal hook) {
    others(row, hook).forEach(fact -> of(fact.slot()).number(fact));
    for (Choice choice : choices(row)) {
      choice.alternatives().forEach(all -> all.forEach(fact -> of(fact.slot()).number(fact)));
    }
  }

  /** The choices of a row that its program checks, the most selective first. */
  private List<Choice> choices(Row row) {
    return programs && !row.choices().isEmpty()
        ? row.choices().stream()
            .filter(FactIndexBuilder::isFacts)
            .sorted(Comparator.comparingDouble(statistics::share))
            .toList()
        : List.of();
  }

  private FactIndex withPrograms(
      List<SlotFacts> facts, List<BitFlipTable.Entry> table, long[] missing) {
    FactProgramWriter steps = new FactProgramWriter(this::position);
    long[] hooks = new long[missing.length];
    int[] starts = new int[missing.length * Long.SIZE];
    for (SlotRows slot : slots.values()) {
      for (int i = 0; i < slot.rows.size(); i++) {
        int bit = slot.first + i;
        ColumnBuilder.set(hooks, bit);
        starts[bit] = program(slot.rows.get(i), slot.facts.get(i), steps);
      }
    }
    int[] always = unhooked.stream().mapToInt(row -> program(row, NO_HOOK, steps)).toArray();
    return new FactIndex(
        facts,
        new BitFlipTable(table),
        dictionary.build(),
        missing,
        hooks,
        new long[0],
        new long[0],
        steps.build(starts, always));
  }

  private int program(Row row, Literal hook, FactProgramWriter steps) {
    List<Literal> others = others(row, hook);
    Row rest =
        new Row(
            row.rule(),
            row.exact(),
            row.literals(),
            row.choices().stream().filter(choice -> !isFacts(choice)).toList());
    return steps.add(others, choices(row), rest(rest, hook, others));
  }

  private FactIndex assemble(
      List<SlotFacts> facts, List<BitFlipTable.Entry> table, long[] missing) {
    long[] hooks = new long[missing.length];
    long[] firsts = new long[missing.length * Long.SIZE];
    long[] rests = new long[firsts.length];
    for (SlotRows slot : slots.values()) {
      for (int i = 0; i < slot.rows.size(); i++) {
        int bit = slot.first + i;
        Row row = slot.rows.get(i);
        Literal hook = slot.facts.get(i);
        List<Literal> others = others(row, hook);
        hooks[bit >>> 6] |= 1L << bit;
        firsts[bit] = (long) position(others, 1) << 32 | position(others, 0);
        rests[bit] = (long) position(others, 2) << 32 | rest(row, hook, others) & 0xffff_ffffL;
      }
    }
    return new FactIndex(
        facts, new BitFlipTable(table), dictionary.build(), missing, hooks, firsts, rests, null);
  }

  /** Returns the position of a further fact among the facts of all slots. */
  private int position(List<Literal> others, int number) {
    return number < others.size() ? position(others.get(number)) : FactIndex.ALWAYS;
  }

  private int position(Literal fact) {
    SlotRows slot = of(fact.slot());
    return slot.first + Objects.requireNonNull(slot.numbers.get(fact));
  }

  /**
   * Returns the number of a rule if facts check its whole condition, else the complement of the
   * position of its other conditions.
   */
  private int rest(Row row, Literal hook, List<Literal> others) {
    Row rest =
        row.with(
            row.literals().stream()
                .filter(literal -> !literal.equals(hook) && !others.contains(literal))
                .toList());
    return rest.isDecided() ? row.rule() : ~writer.applyAsInt(rest);
  }
}
