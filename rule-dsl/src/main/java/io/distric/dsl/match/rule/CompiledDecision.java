package io.distric.dsl.match.rule;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.expand.ColumnScale;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.input.ColumnTypes;
import io.distric.dsl.match.index.IndexScratch;
import io.distric.dsl.match.index.RuleIndex;
import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.plan.Choice;
import io.distric.dsl.plan.IndexCondition;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows of a decision table with a {@link RuleIndex} of its own, in which each row is a
 * rule and each column a slot. Any thread.
 */
public final class CompiledDecision {
  private static final int FIRST_SLOT = SlotTable.VALID + 1;
  private static final byte[] NO_MESSAGE = {};

  private final Decision decision;
  private final DecisionCall call;
  private final RuleIndex index;
  private final List<Map.Entry<Integer, Need>> needs;

  @SuppressWarnings("ThreadLocalUsage") // its size depends on the table
  private final ThreadLocal<Memory> memory;

  /** The working memory of one thread, with the last result, which many rules can read. */
  private static final class Memory {
    final MessageSlots slots;
    final IndexScratch scratch;
    Value[] inputs = {};
    Value result = Value.Missing.MISSING;
    boolean misfits;

    Memory(RuleIndex index, int size) {
      slots = new MessageSlots(size);
      scratch = index.newScratch(size);
    }
  }

  /** Builds the index of a checked decision. */
  public CompiledDecision(Decision decision) {
    this.decision = decision;
    this.call = new DecisionCall(decision);
    this.needs = needs(decision, call);
    // The index never needs the test, because expressions are compared after it.
    this.index =
        RuleIndex.of(
            decision.rows().stream().map(row -> condition(decision, row)).toList(), (_, _) -> true);
    this.memory =
        ThreadLocal.withInitial(() -> new Memory(index, FIRST_SLOT + decision.when().size()));
  }

  /** Leaves out the cells that calculate, because a table can have hundreds of them. */
  private static List<Map.Entry<Integer, Need>> needs(Decision decision, DecisionCall call) {
    Set<Map.Entry<Integer, Need>> all = new LinkedHashSet<>();
    call.compared().forEach((at, column) -> all.add(need(at, comparable(column))));
    for (Decision.Row row : decision.rows()) {
      row.computed()
          .forEach(
              it -> all.add(need(call.position(it.value()), decision.then().get(it.column()))));
    }
    all.removeIf(it -> !(call.arguments().get(it.getKey()) instanceof Expr.Path));
    for (int at = 0; at < decision.when().size(); at++) {
      all.add(need(at, decision.when().get(at)));
    }
    return List.copyOf(all);
  }

  private static Map.Entry<Integer, Need> need(int argument, Decision.Column column) {
    return Map.entry(argument, new Need.Column(column));
  }

  /** A whole number can be compared with a fraction, and an enum with each text. */
  private static Decision.Column comparable(Decision.Column column) {
    if (column.isNumber()) {
      return column.as(Schema.Type.Scalar.DECIMAL, List.of());
    }
    return column.isText() ? column.as(Schema.Type.Scalar.STRING, List.of()) : column;
  }

  /** The needs for the values of {@link DecisionCall#arguments}, with the positions of these. */
  public List<Map.Entry<Integer, Need>> needs() {
    return needs;
  }

  /** Does the same as {@link #decide(Value[])}, and notes a value that does not fit its column. */
  public Value decide(Value[] inputs, MessageSlots message) {
    Memory own = memory.get();
    Value result = decide(inputs, own);
    if (own.misfits) {
      message.doubt();
    }
    return result;
  }

  /** Returns the result for the values of {@link DecisionCall#arguments}. */
  public Value decide(Value[] inputs) {
    return decide(inputs, memory.get());
  }

  private Value decide(Value[] inputs, Memory own) {
    if (Arrays.equals(inputs, own.inputs)) {
      return own.result;
    }
    own.slots.begin(NO_MESSAGE, 0);
    own.misfits = false;
    for (int i = 0; i < decision.when().size(); i++) {
      Value tested = decision.when().get(i).tested(inputs[i]);
      own.misfits |= tested instanceof Value.Missing && !Comparison.isAbsent(inputs[i]);
      own.slots.set(FIRST_SLOT + i, ColumnScale.key(tested));
    }
    index.find(own.slots, own.scratch);
    int[] hits = hits(own.scratch, inputs);
    boolean computes = inputs.length > decision.when().size();
    own.misfits |= computes && ColumnTypes.misfit(decision, call, hits, inputs).isPresent();
    own.result = call.result(hits, inputs);
    own.inputs = inputs;
    return own.result;
  }

  private int[] hits(IndexScratch scratch, Value[] inputs) {
    int first = next(scratch, 0, inputs);
    if (first >= 0 && decision.hit() == Decision.Hit.FIRST) {
      return new int[] {first};
    }
    return IntStream.iterate(first, row -> row >= 0, row -> next(scratch, row + 1, inputs))
        .toArray();
  }

  private int next(IndexScratch scratch, int from, Value[] inputs) {
    int row = scratch.candidates.next(from);
    while (row >= 0 && !call.holds(row, inputs)) {
      row = scratch.candidates.next(row + 1);
    }
    return row;
  }

  private static IndexCondition condition(Decision decision, Decision.Row row) {
    List<Literal> literals = new ArrayList<>();
    List<Choice> choices = new ArrayList<>();
    for (int i = 0; i < row.when().size(); i++) {
      Cell cell = decision.when().get(i).tested(row.when().get(i));
      List<Literal> tests = cell.equals(Cell.ANY) ? List.of() : tests(cell, FIRST_SLOT + i);
      if (cell.negated() || tests.size() == 1) {
        literals.addAll(tests);
      } else {
        choices.add(new Choice(tests.stream().map(List::of).toList()));
      }
    }
    return new IndexCondition(literals, choices, true);
  }

  /** All of the tests must hold for a negated cell, and one of them for other cells. */
  private static List<Literal> tests(Cell cell, int slot) {
    List<Literal.Test> tests = new ArrayList<>();
    List<Value> singles =
        cell.ranges().stream()
            .map(Cell.Range::single)
            .filter(Objects::nonNull)
            .map(ColumnScale::key)
            .distinct()
            .toList();
    if (!singles.isEmpty()) {
      tests.add(
          singles.size() == 1
              ? new Literal.Test.Equal(singles.getFirst())
              : new Literal.Test.In(singles));
    }
    cell.ranges().stream()
        .filter(range -> range.single() == null)
        .map(
            it ->
                new Literal.Test.Range(
                    bound(it.low()), it.lowOpen(), bound(it.high()), it.highOpen()))
        .forEach(tests::add);
    if (cell.negated() ? tests.isEmpty() : cell.missing()) {
      tests.add(new Literal.Test.Is(Expr.Presence.MISSING));
    }
    int wanted = cell.negated() ? Literal.FALSE : Literal.TRUE;
    return tests.stream().distinct().map(test -> new Literal(slot, test, wanted)).toList();
  }

  private static @Nullable BigDecimal bound(@Nullable Value value) {
    return value != null && ColumnScale.key(value) instanceof Value.Num(var number) ? number : null;
  }
}
