package io.distric.dsl.ast;

import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The condition of one row of a {@link Decision} for one column.
 *
 * @param negated whether the cell accepts the values outside of its ranges
 * @param ranges values and ranges, in the order of the source
 * @param missing whether the cell accepts a missing value
 * @param computed comparisons with expressions, all of which must hold too
 */
public record Cell(boolean negated, List<Range> ranges, boolean missing, List<Computed> computed) {

  /** Accepts all values, and a missing one. */
  public static final Cell ANY = new Cell(true, List.of(), true);

  public Cell {
    ranges = List.copyOf(ranges);
    computed = List.copyOf(computed);
  }

  /** Creates a cell without expressions. */
  public Cell(boolean negated, List<Range> ranges, boolean missing) {
    this(negated, ranges, missing, List.of());
  }

  /** Creates a cell that compares a value with expressions. It accepts no missing value. */
  public static Cell of(List<Computed> computed) {
    return new Cell(true, List.of(), false, computed);
  }

  /**
   * A comparison of the value of the column with an expression.
   *
   * @param operator one of {@link #OPERATORS}, with the value of the column on its left
   */
  public record Computed(Expr.BinaryOperator operator, Expr value) {

    /** The operators that a cell can have. */
    public static final List<Expr.BinaryOperator> OPERATORS =
        List.of(
            Expr.BinaryOperator.EQUAL,
            Expr.BinaryOperator.NOT_EQUAL,
            Expr.BinaryOperator.LESS,
            Expr.BinaryOperator.LESS_OR_EQUAL,
            Expr.BinaryOperator.GREATER,
            Expr.BinaryOperator.GREATER_OR_EQUAL);

    /** Whether it holds if the value of the column is below (-1), at (0) or above (1) the other. */
    public boolean holds(int order) {
      return switch (operator) {
        case EQUAL -> order == 0;
        case NOT_EQUAL -> order != 0;
        case LESS -> order < 0;
        case LESS_OR_EQUAL -> order <= 0;
        case GREATER -> order > 0;
        case GREATER_OR_EQUAL -> order >= 0;
        default -> throw new IllegalStateException("internal error: a cell has " + operator);
      };
    }

    /** Whether the two can never both hold, whatever their expressions give. */
    public boolean excludes(Computed other) {
      return IntStream.of(-1, 0, 1).noneMatch(order -> holds(order) && other.holds(order))
          && value.equals(other.value);
    }
  }

  /** Tests a value that is missing or has the type of the column. Ignores {@link #computed}. */
  public boolean accepts(Value value) {
    return value instanceof Value.Missing
        ? missing
        : negated != ranges.stream().anyMatch(range -> range.contains(value));
  }

  /**
   * The values between two bounds, or a single value if both are equal.
   *
   * @param low null if there is no lower bound
   * @param lowOpen whether the lower bound is excluded
   * @param high null if there is no upper bound
   * @param highOpen whether the upper bound is excluded
   */
  public record Range(
      @Nullable Value low, boolean lowOpen, @Nullable Value high, boolean highOpen) {

    public static Range of(Value value) {
      return new Range(value, false, value, false);
    }

    /** Returns the only value, or null for a wider range. */
    public @Nullable Value single() {
      return low != null && low.equals(high) ? low : null;
    }

    boolean contains(Value value) {
      if (single() != null) {
        return value.equals(low);
      }
      return (low == null || isBelow(low, value, lowOpen))
          && (high == null || isBelow(value, high, highOpen));
    }

    private static boolean isBelow(Value left, Value right, boolean strictly) {
      return (strictly ? Comparison.less(left, right) : Comparison.lessOrEqual(left, right))
          == Truth.TRUE;
    }
  }
}
