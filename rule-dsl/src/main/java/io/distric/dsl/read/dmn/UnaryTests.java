package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The condition in a cell, or the allowed values of a type.
 *
 * @param tests one of them must hold; none for {@code -}
 * @param unknownPasses the condition under which the negation of a test that gives null holds
 */
record UnaryTests(boolean negated, List<Test> tests, Expr unknownPasses) {
  static final UnaryTests ANY = new UnaryTests(false, List.of(), Exprs.FALSE);

  /**
   * One of the alternatives.
   *
   * @param range the values that pass, if constants describe them
   */
  record Test(Expr condition, Cell.@Nullable Range range) {}

  Expr condition() {
    if (tests.isEmpty()) {
      return Exprs.TRUE;
    }
    Expr any = Exprs.anyOf(tests.stream().map(Test::condition).toList());
    Expr result = negated ? Exprs.not(any) : any;
    return unknownPasses.equals(Exprs.FALSE) ? result : Exprs.orElse(result, unknownPasses);
  }

  /** The type of the first constant. */
  Optional<FeelType> constantType() {
    return tests.stream().flatMap(it -> bounds(it.range())).map(FeelType::of).findFirst();
  }

  private static Stream<Value> bounds(Cell.@Nullable Range range) {
    return range == null
        ? Stream.empty()
        : Stream.concat(Stream.ofNullable(range.low()), Stream.ofNullable(range.high()));
  }

  /** Returns the cell that accepts the same values of a type. It does not accept null. */
  Optional<Cell> cell(FeelType type) {
    List<Cell.Range> ranges = new ArrayList<>();
    for (Test test : tests) {
      Cell.Range range = test.range();
      if (range == null || !bounds(range).allMatch(it -> FeelType.of(it).equals(type))) {
        return Optional.empty();
      }
      ranges.add(range);
    }
    return Optional.of(tests.isEmpty() ? Cell.ANY : new Cell(negated, ranges, false));
  }

  /** Whether this is like {@code not("a")}, which null passes in all engines. */
  boolean excludesOnlyValues() {
    return negated
        && tests.stream().allMatch(it -> it.range() != null && it.range().single() != null);
  }

  boolean acceptsNull() {
    return excludesOnlyValues() || !unknownPasses.equals(Exprs.FALSE);
  }
}
