package io.distric.dsl.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The rows of the CSV file that verifies a model. Its last column has the library's score. Spaces
 * in a cell count, because they can belong to the name of a category.
 */
record ScoreRows(List<Row> rows) {

  private static final int ROWS_MAX = 10_000;
  private static final int CELLS_MAX = 1_000_000;
  private static final CsvFactory CSV =
      CsvFactory.builder().enable(CsvParser.Feature.SKIP_EMPTY_LINES).build();

  /** The cells of a line, in the order of the declared inputs, and its score. */
  record Row(int line, List<String> cells, double score) {}

  /**
   * Reads a file.
   *
   * @param byPosition whether the columns may have other names than the inputs
   * @throws IOException if the file does not have the form; the message says why
   */
  static ScoreRows read(String csv, List<String> inputs, boolean byPosition) throws IOException {
    try (CsvParser parser = CSV.createParser(csv.startsWith("\uFEFF") ? csv.substring(1) : csv)) {
      List<String> header = parser.nextToken() == null ? List.of() : cells(parser);
      List<Integer> columns = columns(header, inputs, byPosition);
      int rowsMax = Math.min(ROWS_MAX, CELLS_MAX / header.size());
      List<Row> rows = new ArrayList<>();
      while (parser.nextToken() != null) {
        int line = parser.currentLocation().getLineNr();
        List<String> cells = cells(parser);
        if (cells.size() != header.size()) {
          throw new IOException(
              "line %d has %d cells, but the header has %d"
                  .formatted(line, cells.size(), header.size()));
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

  private static List<String> cells(CsvParser parser) throws IOException {
    List<String> cells = new ArrayList<>();
    while (parser.nextToken() == JsonToken.VALUE_STRING) {
      if (cells.size() == CELLS_MAX) {
        throw new IOException("it has more than " + CELLS_MAX + " cells");
      }
      cells.add(parser.getText());
    }
    return cells;
  }

  private static List<Integer> columns(List<String> header, List<String> inputs, boolean byPosition)
      throws IOException {
    if (header.size() < 2) {
      throw new IOException("its first line has no names of columns with commas between them");
    }
    List<String> names = header.subList(0, header.size() - 1);
    // LightGBM replaces the spaces in the names of its inputs.
    List<String> joined = names.stream().map(it -> it.strip().replace(' ', '_')).toList();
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
      double score = Double.parseDouble(cells.getLast());
      if (Double.isFinite(score)) {
        return score;
      }
    } catch (NumberFormatException e) {
      // Reported below.
    }
    throw new IOException("the last cell of line " + line + " is no number");
  }
}
