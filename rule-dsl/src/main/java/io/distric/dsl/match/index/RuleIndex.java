package io.distric.dsl.match.index;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.plan.IndexCondition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rules whose conditions hold for a message. {@link RuleIndexBuilder} explains which
 * {@link Row}s are in which part. A slot is the number of a message field. Immutable.
 */
public final class RuleIndex {

  /** Evaluates the whole condition of a rule, for conditions that the index cannot express. */
  @FunctionalInterface
  public interface RuleTest {
    /** Whether the condition of a rule holds for a message. */
    boolean matches(int rule, MessageSlots slots);
  }

  private final int rules;
  private final RuleTest test;
  private final PackedRows rows;

  /** Indexes with a single slot as key, by that slot. */
  private final @Nullable HashIndex[] single;

  /** Indexes with several slots as key. */
  private final HashIndex[] several;

  /** Rows on fields that many rows test. */
  private final RowGroup group;

  private final FactIndex facts;

  /** Rows that are verified for every message. */
  private final int[] always;

  private final ScratchSize scratchSize;

  RuleIndex(
      int rules,
      RuleTest test,
      PackedRows rows,
      List<HashIndex> keys,
      RowGroup group,
      FactIndex facts,
      int[] always,
      ScratchSize scratchSize) {
    this.rules = rules;
    this.test = test;
    this.rows = rows;
    this.single = new HashIndex[keys.stream().mapToInt(HashIndex::firstSlot).max().orElse(-1) + 1];
    keys.stream().filter(HashIndex::isSingle).forEach(index -> single[index.firstSlot()] = index);
    this.several = keys.stream().filter(index -> !index.isSingle()).toArray(HashIndex[]::new);
    this.group = group;
    this.facts = facts;
    this.always = always;
    this.scratchSize = scratchSize;
  }

  /**
   * Builds an index.
   *
   * @param conditions conditions of the rules, by their numbers
   * @param test checks the rules that the index finds if their conditions are not exact
   */
  public static RuleIndex of(List<IndexCondition> conditions, RuleTest test) {
    return new RuleIndexBuilder(conditions).build(test);
  }

  /** Estimates for each condition the share of the messages that fulfil it. */
  public static double[] shares(List<IndexCondition> conditions) {
    return conditions.stream().mapToDouble(new Selectivity(conditions)::share).toArray();
  }

  /** Creates working memory for {@link #find}, for messages with a number of slots. */
  public IndexScratch newScratch(int slots) {
    return new IndexScratch(slots, rules, scratchSize, rows.predicates().length, facts);
  }

  /** Finds the rules that match, and leaves them in {@link IndexScratch#candidates}. */
  public void find(MessageSlots slots, IndexScratch scratch) {
    scratch.begin();
    facts.find(slots, scratch, this);
    for (int row : always) {
      verify(row, slots, scratch);
    }
    for (int i = 0; i < scratch.known; i++) {
      int slot = scratch.knownSlots[i];
      HashIndex index = slot < single.length ? single[slot] : null;
      if (index != null) {
        index.find(slots, scratch, this);
      }
    }
    for (HashIndex index : several) {
      index.find(slots, scratch, this);
    }
    group.find(slots, scratch, this);
  }

  /** Adds the rule of a row to the candidates if the row holds. Returns the length of the row. */
  int verify(int row, MessageSlots slots, IndexScratch scratch) {
    if (rows.holds(row, slots, scratch)) {
      int rule = rows.rule(row);
      if (rows.isExact(row) || (rule >= scratch.firstRule && test.matches(rule, slots))) {
        scratch.candidates.add(rule);
      }
    }
    return rows.length(row);
  }
}
