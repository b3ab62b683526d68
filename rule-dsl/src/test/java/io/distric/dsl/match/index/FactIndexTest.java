package io.distric.dsl.match.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.distric.dsl.ast.Expr.Presence;
import io.distric.dsl.match.DecoderLimits;
import io.distric.dsl.match.MalformedMessage;
import io.distric.dsl.match.message.JsonDecoder;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.PathTrie;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.plan.Choice;
import io.distric.dsl.plan.IndexCondition;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Literal.Test;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Value;
import io.distric.qa.random.Cases;
import io.distric.qa.random.Seed;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tests that the index finds the same rules as evaluating all conditions one by one. */
final class FactIndexTest {

  private static final long SEED = Seed.get();
  private static final int CATALOGS = Integer.getInteger("distric.catalogs", Cases.of(10, 60));

  /** The first slot for fields, after the fixed ones. */
  private static final int FIRST_SLOT = SlotTable.VALID + 1;

  private int slotCount = 80;
  private static final List<String> NUMBERS =
      List.of("0", "1", "2", "-1", "2.5", "10", "0.1", "99", "123456789012345", "1e30", "-5.25");
  private static final List<String> TEXTS =
      List.of("", "a", "ab", "abc", "bc", "ba", "é", "😀", "éa", "aa", "1", "cab", "b".repeat(300));
  private static final List<String> LONG =
      List.of(
          ("1234567890123456789~1.00000000000000000001~2.4999999999999999999~"
                  + "1.0000000000000001~1e400~-123456789012345678901.5")
              .split("~", -1));
  private static final List<String> PATTERNS =
      List.of(
          ("^a~b$~a~^ab$~^a[bc]~a|é~b+c~~^~(?i)A~c\\d*$~(b|ab|ac)$~^(a|ab|b)~(ab|bc|c)~"
                  + "a.*(b|c)~(ab|ca).*")
              .split("~", -1));

  private final Random random = new Random(SEED);

  @org.junit.jupiter.api.Test
  void shouldFindTheSameRulesAsASimpleEvaluation() throws MalformedMessage {
    for (int catalog = 0; catalog < CATALOGS; catalog++) {
      // given: many slots, so that the index uses facts, or few, so that it uses columns
      slotCount = catalog % 2 == 0 ? 80 : 10;
      List<IndexCondition> conditions =
          Stream.generate(this::condition).limit(40 + random.nextInt(120)).toList();
      RuleIndex index = RuleIndex.of(conditions, FactIndexTest::unexpected);
      SlotTable table = new SlotTable();
      for (int i = 0; i < slotCount; i++) {
        assertEquals(FIRST_SLOT + i, table.slot(List.of("f" + i)));
      }
      PathTrie trie = table.snapshot();
      MessageSlots slots = new MessageSlots(trie.size());
      JsonDecoder decoder = new JsonDecoder(DecoderLimits.STANDARD, trie, slots);
      IndexScratch scratch = index.newScratch(trie.size());
      for (int i = 0; i < 40; i++) {
        byte[] json = message().getBytes(StandardCharsets.UTF_8);
        slots.begin(json, 0);
        decoder.read(json, 0, json.length);
        for (int edits = random.nextInt(4); edits > 0; edits--) {
          Value value = random.nextBoolean() ? Value.Missing.MISSING : constant();
          slots.set(FIRST_SLOT + random.nextInt(slotCount), value);
        }

        // when
        index.find(slots, scratch);

        // then
        assertEquals(
            expected(conditions, slots),
            found(scratch),
            () -> "seed " + SEED + " " + new String(json, StandardCharsets.UTF_8));
      }
    }
  }

  /** The index must not evaluate rules whose conditions are exact. */
  private static boolean unexpected(int rule, MessageSlots slots) {
    throw new AssertionError("rule " + rule + " was evaluated although its condition is exact");
  }

  private static Set<Integer> expected(List<IndexCondition> conditions, MessageSlots slots) {
    TreeSet<Integer> expected = new TreeSet<>();
    for (int i = 0; i < conditions.size(); i++) {
      IndexCondition condition = conditions.get(i);
      if (allHold(condition.literals(), slots)
          && condition.choices().stream().allMatch(choice -> holds(choice, slots))) {
        expected.add(i);
      }
    }
    return expected;
  }

  private static boolean holds(Choice choice, MessageSlots slots) {
    return choice.alternatives().stream().anyMatch(literals -> allHold(literals, slots));
  }

  private static boolean allHold(List<Literal> literals, MessageSlots slots) {
    return literals.stream().allMatch(literal -> holds(literal, slots));
  }

  private static boolean holds(Literal literal, MessageSlots slots) {
    return (literal.wanted() >>> SlotPredicate.of(literal).truth(slots) & 1) != 0;
  }

  private static Set<Integer> found(IndexScratch scratch) {
    TreeSet<Integer> found = new TreeSet<>();
    for (int i = scratch.candidates.next(0); i >= 0; i = scratch.candidates.next(i + 1)) {
      assertTrue(found.add(i));
    }
    return found;
  }

  private IndexCondition condition() {
    List<Choice> choices =
        Stream.generate(() -> new Choice(several(() -> several(this::literal, 1, 2), 2, 5)))
            .limit(random.nextInt(3) == 0 ? 1 + random.nextInt(4) : 0)
            .toList();
    return new IndexCondition(several(this::literal, choices.isEmpty() ? 1 : 0, 6), choices, true);
  }

  private <T> List<T> several(Supplier<T> source, int least, int most) {
    return Stream.generate(source).limit(least + random.nextInt(most - least + 1)).toList();
  }

  private Literal literal() {
    Test test =
        switch (random.nextInt(14)) {
          case 0 -> new Test.Equal(constant());
          case 1 ->
              new Test.In(Stream.generate(this::constant).limit(1 + random.nextInt(7)).toList());
          case 2, 3, 4, 5, 6 -> range();
          case 7, 8 -> new Test.Begins(pick(TEXTS));
          case 9 -> new Test.Ends(pick(TEXTS));
          case 10, 11 -> new Test.Contains(pick(TEXTS));
          case 12 -> new Test.Found(TextPattern.compile(pick(PATTERNS)).orElseThrow());
          default -> new Test.Is(pick(List.of(Presence.values())));
        };
    int wanted =
        random.nextInt(3) > 0
            ? Literal.TRUE
            : pick(List.of(Literal.FALSE, Literal.NOT_TRUE, Literal.NOT_FALSE));
    // Substring tests use few slots, so that many of them share a finder.
    int slots = test instanceof Test.Contains ? slotCount / 5 : slotCount;
    return new Literal(FIRST_SLOT + random.nextInt(slots), test, wanted);
  }

  private Test range() {
    BigDecimal low = random.nextInt(3) == 0 ? null : new BigDecimal(bound());
    BigDecimal high = low != null && random.nextInt(3) == 0 ? null : new BigDecimal(bound());
    return new Test.Range(low, random.nextBoolean(), high, random.nextBoolean());
  }

  private String bound() {
    return random.nextInt(8) == 0 ? pick(LONG) : pick(NUMBERS);
  }

  private Value constant() {
    return switch (random.nextInt(5)) {
      case 0 -> Value.Bool.of(random.nextBoolean());
      case 1, 2 -> new Value.Num(new BigDecimal(bound()));
      default -> new Value.Text(pick(TEXTS));
    };
  }

  private String message() {
    StringBuilder json = new StringBuilder("{");
    for (int i = 0; i < slotCount; i++) {
      if (random.nextInt(3) > 0) {
        json.append(json.length() == 1 ? "" : ",").append("\"f").append(i).append("\":");
        json.append(value());
      }
    }
    return json.append('}').toString();
  }

  private String value() {
    return switch (random.nextInt(12)) {
      case 0 -> "null";
      case 1 -> random.nextBoolean() ? "true" : "false";
      case 2 -> pick(LONG);
      case 3 -> "{\"a\":1}";
      case 4 -> "[\"a\",\"" + pick(TEXTS) + "\",1]";
      case 5, 6, 7, 8 -> pick(NUMBERS);
      default -> "\"" + pick(TEXTS) + (random.nextInt(4) == 0 ? "\\u0061" : "") + "\"";
    };
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
