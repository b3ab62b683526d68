package io.distric.dsl.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The rows of the CSV file that verifies a model. Its last column has the library's score. Spaces
 * in a cell count, because they can belong to the name of a category.
 */
public record ScoreRows(List<Row> rows) {

  private static final int ROWS_MAX = 10_000;
  private static final int CELLS_MAX = 1_000_000;

  /** Copies the rows. */
  public ScoreRows {
    rows = List.copyOf(rows);
  }

  /** The cells of a line, in the order of the declared inputs, and its score. */
  public record Row(int line, List<String> cells, double score) {}

  /**
   * Reads a file.
   *
   * @param byPosition whether the columns may have other names than the inputs
   * @throws IOException if the file does not have the form; the message says why
   */
  public static ScoreRows read(String csv, List<String> inputs, boolean byPosition)
      throws IOException {
    Set<String> wanted = Set.copyOf(inputs);
    Predicate<String> isInput = it -> wanted.contains(it) || wanted.contains(joined(it));
    try (CsvRows file =
        CsvRows.withSpaces(
            csv,
            line ->
                line.stream().anyMatch(isInput)
                    && line.stream().filter(it -> !it.isBlank()).count() > 1)) {
      List<String> header = new ArrayList<>(file.columns());
      if (!header.isEmpty() && header.getLast().isBlank()) {
        header.removeLast();
      }
      List<Integer> columns = columns(header, inputs, byPosition);
      int rowsMax = Math.min(ROWS_MAX, CELLS_MAX / header.size());
      List<Row> rows = new ArrayList<>();
      for (List<String> cells = file.next(); !cells.isEmpty(); cells = file.next()) {
        int line = file.line();
        if (cells.size() < header.size() && file.width() >= header.size()) {
          throw new IOException("the score in the last column of line " + line + " is empty");
        }
        if (cells.size() != header.size()) {
          throw new IOException(
              "line %d has %d cells, but the header has %d; the separator is %s"
                  .formatted(line, cells.size(), header.size(), CsvRows.shown(file.separator())));
        }
        if (rows.size() == rowsMax) {
          throw new IOException("it has more than " + rowsMax + " rows");
        }
        rows.add(new Row(line, columns.stream().map(cells::get).toList(), score(cells, line)));
      }
      if (rows.isEmpty()) {
        throw new IOException("it has no rows");
      }
      return new ScoreRows(rows);
    } catch (JsonProcessingException e) {
      throw new IOException("it is no valid CSV: " + e.getOriginalMessage(), e);
    }
  }

  /** LightGBM replaces the spaces in the names of its inputs. */
  private static String joined(String name) {
    return name.strip().replace(' ', '_');
  }

  private static List<Integer> columns(List<String> header, List<String> inputs, boolean byPosition)
      throws IOException {
    if (header.size() < 2) {
      throw new IOException("its first line has no names of columns");
    }
    List<String> names = header.subList(0, header.size() - 1);
    List<String> joined = names.stream().map(ScoreRows::joined).toList();
    List<Integer> columns =
        inputs.stream()
            .map(it -> names.contains(it) ? names.indexOf(it) : joined.indexOf(it))
            .toList();
    if (!columns.contains(-1)) {
      return columns;
    }
    // A first column without a name has the numbers of the rows.
    int first = names.getFirst().isEmpty() ? 1 : 0;
    if (byPosition
        && names.size() - first == inputs.size()
        && columns.stream().allMatch(it -> it < 0)) {
      return IntStream.range(first, names.size()).boxed().toList();
    }
    throw new IOException(
        "it has no column '%s' before its last column".formatted(inputs.get(columns.indexOf(-1))));
  }

  private static double score(List<String> cells, int line) throws IOException {
    try {
      double score = Double.parseDouble(cells.getLast().replace(',', '.'));
      if (Double.isFinite(score)) {
        return score;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new IOException("the last cell of line " + line + " is no number");
  }
}
