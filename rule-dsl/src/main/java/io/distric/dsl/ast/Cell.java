package io.distric.dsl.ast;

import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The condition of one row of a {@link Decision} for one column.
 *
 * @param negated whether the cell accepts the values outside of its ranges
 * @param ranges values and ranges, in the order of the source
 * @param missing whether the cell accepts a missing value
 */
public record Cell(boolean negated, List<Range> ranges, boolean missing) {

  /** Accepts all values, and a missing one. */
  public static final Cell ANY = new Cell(true, List.of(), true);

  public Cell {
    ranges = List.copyOf(ranges);
  }

  /** Tests a value that is missing or has the type of the column. */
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
