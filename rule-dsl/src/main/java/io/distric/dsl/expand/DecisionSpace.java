package io.distric.dsl.expand;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * The values that the rows of a decision table accept, as parts of {@link ColumnScale}s. A cell
 * with an expression counts as accepting every value that is not missing.
 */
public final class DecisionSpace {
  private final List<Decision.Row> written;
  private final List<ColumnScale> scales = new ArrayList<>();

  /** The {@link ColumnScale#runs} by column and row. */
  private final int[][][] runs;

  /** Takes a decision with at least one column in {@code when}. */
  public DecisionSpace(Decision decision) {
    written = decision.rows();
    runs = new int[decision.when().size()][][];
    for (int column = 0; column < runs.length; column++) {
      int at = column;
      ColumnScale scale = new ColumnScale(decision, at);
      scales.add(scale);
      runs[at] =
          decision.rows().stream().map(row -> scale.runs(row.when().get(at))).toArray(int[][]::new);
    }
  }

  public ColumnScale scale(int column) {
    return scales.get(column);
  }

  /** The {@link ColumnScale#runs} of a cell. The caller must not change them. */
  public int[] runs(int column, int row) {
    return runs[column][row];
  }

  /** Whether a row accepts nothing, as with {@code > 1 and < 2} for whole numbers. */
  public boolean isEmpty(int row) {
    return Arrays.stream(runs).anyMatch(column -> column[row].length == 0);
  }

  /**
   * Finds the pairs of rows that can match the same message.
   *
   * @param taker gets the lower position first, and returns whether the search continues
   */
  public void overlaps(BiPredicate<Integer, Integer> taker) {
    int[] rows = IntStream.range(0, runs[0].length).filter(row -> !isEmpty(row)).toArray();
    // In the order of one column, a row is only compared with those that begin before its end.
    int[][] best =
        Arrays.stream(runs).min(Comparator.comparingLong(it -> pairs(it, rows))).orElseThrow();
    int[] order =
        IntStream.of(rows)
            .boxed()
            .sorted(Comparator.comparingInt(row -> best[row][0]))
            .mapToInt(row -> row)
            .toArray();
    for (int i = 0; i < order.length; i++) {
      int end = end(best[order[i]]);
      for (int j = i + 1; j < order.length && best[order[j]][0] < end; j++) {
        if (overlap(order[i], order[j])
            && !taker.test(Math.min(order[i], order[j]), Math.max(order[i], order[j]))) {
          return;
        }
      }
    }
  }

  /** Returns a number that grows with the pairs that the order of a column leaves to compare. */
  private static long pairs(int[][] column, int[] rows) {
    int[] starts = IntStream.of(rows).map(row -> 2 * column[row][0]).sorted().toArray();
    // An odd number is never found, so the search gives the number of earlier starts.
    return IntStream.of(rows)
        .mapToLong(row -> ~Arrays.binarySearch(starts, 2 * end(column[row]) - 1))
        .sum();
  }

  private static int end(int[] cell) {
    return cell[cell.length - 1];
  }

  private boolean overlap(int one, int other) {
    for (int[][] column : runs) {
      if (firstCommon(column[one], column[other]) < 0) {
        return false;
      }
    }
    return IntStream.range(0, runs.length).noneMatch(column -> exclude(column, one, other));
  }

  private boolean exclude(int column, int one, int other) {
    List<Cell.Computed> others = written.get(other).when().get(column).computed();
    return written.get(one).when().get(column).computed().stream()
        .anyMatch(test -> others.stream().anyMatch(test::excludes));
  }

  private static int firstCommon(int[] one, int[] other) {
    int i = 0;
    int j = 0;
    while (i < one.length && j < other.length) {
      if (one[i + 1] <= other[j]) {
        i += 2;
      } else if (other[j + 1] <= one[i]) {
        j += 2;
      } else {
        return Math.max(one[i], other[j]);
      }
    }
    return -1;
  }

  /** Whether a cell accepts all values of the cell of another row. */
  public boolean contains(int column, int row, int other) {
    int[] inner = runs[column][other];
    for (int i = 0; i < inner.length; i += 2) {
      if (endOfRun(runs[column][row], inner[i]) < inner[i + 1]) {
        return false;
      }
    }
    return true;
  }

  /** Returns the end of the run that contains a part, or -1. */
  private static int endOfRun(int[] cell, int part) {
    int found = Arrays.binarySearch(cell, part);
    int next = found < 0 ? ~found : found + 1;
    return next % 2 == 1 ? cell[next] : -1;
  }

  /** Describes messages that match two rows that overlap. */
  public String common(int one, int other) {
    List<String> parts = new ArrayList<>();
    for (int column = 0; column < runs.length; column++) {
      int from = firstCommon(runs[column][one], runs[column][other]);
      int to = Math.min(endOfRun(runs[column][one], from), endOfRun(runs[column][other], from));
      parts.add(scale(column).describe(from, to));
    }
    return String.join(", ", parts);
  }
}
