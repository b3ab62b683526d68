package io.distric.dsl.match.index;

import io.distric.dsl.match.message.Dictionary;
import io.distric.dsl.plan.Choice;
import io.distric.dsl.plan.IndexCondition;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link RuleIndex}. {@link Row}s with equality tests go into hash tables. Other rows go
 * into a group with bitsets if many of them test the same fields, else into a {@link FactIndex}.
 * Used once.
 */
final class RuleIndexBuilder {

  /** Smaller groups are checked row by row, without columns. */
  private static final int ROWS_WITH_COLUMNS = 48;

  /** A slot gets a column if at least one in this many rows tests it. */
  static final int COLUMN_SHARE = 12;

  private final List<IndexCondition> conditions;
  private final List<Row> rows = new ArrayList<>();
  private final Selectivity statistics;
  private final Dictionary.Builder dictionary = new Dictionary.Builder();
  private final RowPacker packer = new RowPacker(dictionary);
  private final List<HashIndex> keys = new ArrayList<>();
  private final FactIndexBuilder facts;

  /** Slots that are compared with constants, so that the codes of their values are needed. */
  private final BitSet coded = new BitSet();

  /** Positions of unexpanded conditions, by rule. */
  private final Map<Integer, Integer> unexpanded = new HashMap<>();

  private ScratchSize scratchSize = ScratchSize.LEAST;

  RuleIndexBuilder(List<IndexCondition> conditions) {
    this.conditions = conditions;
    statistics = new Selectivity(conditions);
    facts = new FactIndexBuilder(dictionary, this::write, statistics);
    ChoiceExpansion expansion = new ChoiceExpansion(statistics, conditions);
    for (int rule = 0; rule < conditions.size(); rule++) {
      IndexCondition condition = conditions.get(rule);
      condition.all().forEach(this::registerConstants);
      rows.addAll(expansion.rows(rule, condition));
    }
  }

  RuleIndex build(RuleIndex.RuleTest test) {
    KeySelection selection = new KeySelection(rows, dictionary.size(), statistics);
    Map<List<Integer>, Map<Long, List<Row>>> bySlots = new LinkedHashMap<>();
    List<Row> others = new ArrayList<>();
    List<List<Literal>> rowKeys = rows.stream().map(selection::of).toList();
    facts.prepare(
        IntStream.range(0, rows.size())
            .filter(row -> rowKeys.get(row).isEmpty())
            .mapToObj(rows::get)
            .toList(),
        rows.size());
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      List<Literal> key = rowKeys.get(i);
      if (key.isEmpty() || (key.size() == 1 && facts.checksChoiceOf(row))) {
        others.add(row);
      } else {
        put(row, key, bySlots);
      }
    }
    bySlots.forEach(this::index);
    List<Row> together = new ArrayList<>();
    List<Row> always = new ArrayList<>();
    divide(others, together, always);
    RowGroup group = group(together);
    int[] verified = write(always);
    FactIndex factIndex = facts.build(coded);
    return new RuleIndex(
        conditions.size(), test, packer.rows(), keys, group, factIndex, verified, scratchSize);
  }

  /** Assigns codes to the constants of a literal. */
  private void registerConstants(Literal literal) {
    List<Value> constants = literal.test().constants();
    constants.forEach(dictionary::code);
    // The test of an empty list reads the code too.
    if (!constants.isEmpty() || literal.test() instanceof Test.In) {
      coded.set(literal.slot());
    }
  }

  private void put(Row row, List<Literal> key, Map<List<Integer>, Map<Long, List<Row>>> bySlots) {
    Row rest = without(row, key);
    var byKey = bySlots.computeIfAbsent(KeySelection.slots(key), _ -> new LinkedHashMap<>());
    for (long value : keys(key, 0, 0)) {
      byKey.computeIfAbsent(value, _ -> new ArrayList<>()).add(rest);
    }
  }

  private static Row without(Row row, List<Literal> key) {
    List<Literal> rest = new ArrayList<>(row.literals().size());
    for (Literal literal : row.literals()) {
      if (!key.contains(literal)) {
        rest.add(literal);
      }
    }
    return row.with(rest);
  }

  private List<Long> keys(List<Literal> key, int position, long head) {
    if (position == key.size()) {
      return List.of(head);
    }
    List<Long> all = new ArrayList<>();
    for (var constant : key.get(position).test().constants()) {
      long next = head << HashIndex.bits(key.size()) | dictionary.code(constant);
      all.addAll(keys(key, position + 1, next));
    }
    return all;
  }

  /** Creates a hash table for the rows that are found by the same slots. */
  private void index(List<Integer> slots, Map<Long, List<Row>> byKey) {
    HashIndex index = new HashIndex(slots.stream().mapToInt(i -> i).toArray(), byKey.size());
    byKey.forEach(
        (key, list) -> {
          if (list.size() < ROWS_WITH_COLUMNS) {
            index.put(key, write(list)[0], list.size(), null);
          } else {
            index.put(key, 0, list.size(), group(list));
          }
        });
    keys.add(index);
  }

  /**
   * Registers rows without equality tests at their most selective fact.
   *
   * @param together receives rows on fields that many others test, for a group with columns
   * @param always receives rows that must be verified for every message
   */
  private void divide(List<Row> others, List<Row> together, List<Row> always) {
    Map<Integer, Integer> popularity = popularityOfRows(others);

    int many = Math.max(2, others.size() / COLUMN_SHARE);
    // If facts check most rows anyway, columns would only search the same texts a second time.
    boolean withColumns = others.stream().filter(this::needsFacts).count() * 2 <= others.size();
    for (Row row : others) {
      Literal best = narrowest(row);
      if (best == null) {
        if (!facts.addUnhooked(row)) {
          always.add(row);
        }
      } else if (withColumns
          && popularity.getOrDefault(best.slot(), 0) >= many
          && !needsFacts(row)) {
        together.add(row);
      } else {
        facts.add(row, best);
      }
    }
  }

  /** Whether a row has a pattern or choices that facts check faster than the code after columns. */
  private boolean needsFacts(Row row) {
    return facts.checksChoiceOf(row)
        || row.literals().stream()
            .anyMatch(literal -> literal.test() instanceof Test.Found found && found.isLinear());
  }

  /** Returns the hook that is true for the fewest messages, or null if the row has no hook. */
  private @Nullable Literal narrowest(Row row) {
    Literal narrowest = null;
    double least = Double.MAX_VALUE;
    for (Literal literal : row.literals()) {
      Literal hook = FactIndexBuilder.hook(literal);
      double share = hook == null ? least : statistics.shareBehind(hook, literal);
      if (share < least) {
        narrowest = hook;
        least = share;
      }
    }
    return narrowest;
  }

  /** Counts the rows that test each slot. */
  private static Map<Integer, Integer> popularityOfRows(List<Row> list) {
    return popularity(list.stream().map(Row::literals).toList());
  }

  /** Counts the lists that test each slot. */
  static Map<Integer, Integer> popularity(List<List<Literal>> list) {
    Map<Integer, Integer> popularity = new TreeMap<>();
    BitSet slots = new BitSet();
    for (List<Literal> literals : list) {
      slots.clear();
      for (Literal literal : literals) {
        if (!slots.get(literal.slot())) {
          slots.set(literal.slot());
          popularity.merge(literal.slot(), 1, Integer::sum);
        }
      }
    }
    return popularity;
  }

  /** Creates a group with a column for each slot that many rows test. */
  private RowGroup group(List<Row> list) {
    Map<Integer, ColumnBuilder> builders = new LinkedHashMap<>();
    popularityOfRows(list).entrySet().stream()
        .filter(entry -> entry.getValue() * COLUMN_SHARE >= list.size())
        .sorted(Map.Entry.<Integer, Integer>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .forEach(slot -> builders.put(slot, new ColumnBuilder(slot, list.size(), dictionary)));
    for (int i = 0; i < list.size(); i++) {
      for (Literal literal : list.get(i).literals()) {
        ColumnBuilder builder = builders.get(literal.slot());
        if (builder != null) {
          builder.add(i, literal);
        }
      }
    }
    Column[] columns = builders.values().stream().map(ColumnBuilder::build).toArray(Column[]::new);
    int[] wholeConditions = new int[list.size()];
    int[] rests = new int[list.size()];
    for (int i = 0; i < rests.length; i++) {
      wholeConditions[i] = unexpanded(list.get(i).rule());
      rests[i] = rest(i, list.get(i), builders);
    }
    scratchSize = scratchSize.with(list.size(), columns);
    return new RowGroup(wholeConditions, rests, columns);
  }

  /**
   * Stores the conditions of a row that the columns do not check, and returns their position.
   * Returns the complement of the rule's number if there are none.
   */
  private int rest(int number, Row row, Map<Integer, ColumnBuilder> columns) {
    List<Literal> rest = new ArrayList<>(row.literals().size());
    for (Literal literal : row.literals()) {
      ColumnBuilder column = columns.get(literal.slot());
      if (column == null || !column.decides(number, literal)) {
        rest.add(literal);
      }
    }
    Row left = row.with(rest);
    return left.isDecided() ? ~row.rule() : write(left);
  }

  private int[] write(List<Row> list) {
    return list.stream().mapToInt(this::write).toArray();
  }

  /**
   * Returns the position of a rule's unexpanded condition. It is only checked if the message has
   * numbers with too many digits for the columns.
   */
  private int unexpanded(int rule) {
    return unexpanded.computeIfAbsent(rule, _ -> write(Row.of(rule, conditions.get(rule))));
  }

  /** Stores a row with its cheapest and most selective conditions first. */
  private int write(Row row) {
    List<Choice> choices =
        row.choices().stream()
            .map(choice -> new Choice(choice.alternatives().stream().map(this::ordered).toList()))
            .toList();
    return packer.add(new Row(row.rule(), row.exact(), ordered(row.literals()), choices));
  }

  private List<Literal> ordered(List<Literal> all) {
    Literal[] literals = all.toArray(Literal[]::new);
    double[] weights = new double[literals.length];
    for (int i = 0; i < literals.length; i++) {
      Literal literal = literals[i];
      double weight = weight(literal);
      int at = i;
      for (; at > 0 && weights[at - 1] > weight; at--) {
        weights[at] = weights[at - 1];
        literals[at] = literals[at - 1];
      }
      weights[at] = weight;
      literals[at] = literal;
    }
    return Arrays.asList(literals);
  }

  /** Estimates the cost of a test for each message that it excludes. */
  private double weight(Literal literal) {
    double cost =
        switch (literal.test()) {
          case Test.Equal _ -> 1;
          case Test.Range _, Test.In _, Test.Is _ -> 1.5;
          case Test.Begins _, Test.Ends _, Test.Contains _, Test.OneOf _ -> 4;
          case Test.Found _ -> 40;
        };
    return cost / Math.max(0.02, 1 - statistics.share(literal));
  }
}
