package io.distric.dsl.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import io.distric.dsl.read.mapping.CellValues.Points;
import io.distric.dsl.source.TextDecoder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Reads the rows of a CSV file. Accepts the variants that spreadsheets create: other separators
 * than commas, a title above the header, empty lines, and empty cells at the end of a row.
 */
final class CsvRows implements FileRows {

  static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

  private static final CsvFactory FACTORY =
      CsvFactory.builder()
          .enable(CsvParser.Feature.TRIM_SPACES)
          .enable(CsvParser.Feature.SKIP_EMPTY_LINES)
          .build();

  private static final CsvFactory WITH_SPACES =
      CsvFactory.builder().enable(CsvParser.Feature.SKIP_EMPTY_LINES).build();

  private final String csv;
  private final CsvParser parser;
  private final char separator;
  private List<String> columns = List.of();
  private int line;
  private int width;
  private int breaks;
  private int breaksBefore;
  private final BitSet quoted = new BitSet();

  private CsvRows(String csv, char separator) throws IOException {
    this(csv, separator, FACTORY);
  }

  private CsvRows(String csv, char separator, CsvFactory factory) throws IOException {
    this.csv = csv;
    this.parser = factory.createParser(csv);
    this.separator = separator;
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
  }

  /**
   * Opens a file and finds the header, which contains the names of the columns.
   *
   * @param csv content of the file
   * @param keys names of the columns that the header should have; if no line has the first of them,
   *     the first line counts as the header
   */
  static CsvRows open(String csv, List<String> keys) throws IOException {
    String text = TextDecoder.withoutMark(csv);
    Header header = new Header(keys);
    // The exact spelling comes first, because a title can be the key in capitals.
    for (UnaryOperator<List<String>> names :
        List.<UnaryOperator<List<String>>>of(written -> written, header::columns)) {
      for (char separator : SEPARATORS) {
        CsvRows rows = new CsvRows(text, separator);
        if (rows.find(it -> names.apply(it).contains(keys.getFirst()))) {
          rows.columns = header.columns(rows.columns);
          return rows;
        }
        rows.close();
      }
    }
    CsvRows rows = new CsvRows(text, likelySeparator(text));
    rows.columns = rows.header();
    return rows;
  }

  /** As {@link #open}, for a file in which the spaces around a cell count. */
  static CsvRows withSpaces(String csv, Predicate<List<String>> isHeader) throws IOException {
    String text = TextDecoder.withoutMark(csv);
    for (char separator : SEPARATORS) {
      CsvRows rows = new CsvRows(text, separator, WITH_SPACES);
      if (rows.find(isHeader)) {
        return rows;
      }
      rows.close();
    }
    CsvRows rows = new CsvRows(text, likelySeparator(text), WITH_SPACES);
    rows.columns = rows.header();
    return rows;
  }

  /** Opens a file whose header the caller reads as a row. */
  static CsvRows withoutHeader(String csv, char separator) throws IOException {
    return new CsvRows(TextDecoder.withoutMark(csv), separator);
  }

  /** Returns the separator that the first line has most often, or a comma. */
  private static char likelySeparator(String text) {
    String first = text.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    return Collections.max(
        SEPARATORS,
        Comparator.comparingLong(separator -> first.chars().filter(c -> c == separator).count()));
  }

  /** Skips lines above the header, which has the key column. Returns false if there is none. */
  private boolean find(Predicate<List<String>> hasKey) throws IOException {
    try {
      for (int i = 0; i <= Header.TITLE_ROWS_MAX; i++) {
        columns = header();
        if (columns.isEmpty() || hasKey.test(columns)) {
          return !columns.isEmpty();
        }
      }
    } catch (JsonProcessingException e) {
      // With the wrong separator, there can be text after the closing quote of a cell.
      return false;
    }
    return false;
  }

  /**
   * Reads the header. One column may have no name, such as the row numbers that some programs add.
   */
  private List<String> header() throws IOException {
    List<String> names = cells();
    while (names.size() > 1 && names.getLast().isBlank() && names.get(names.size() - 2).isBlank()) {
      names.removeLast();
    }
    return names;
  }

  @Override
  public List<String> columns() {
    return columns;
  }

  @Override
  public char separator() {
    return separator;
  }

  static String shown(char separator) {
    return switch (separator) {
      case ',' -> "a comma";
      case ';' -> "a semicolon";
      case '\t' -> "a tab";
      default -> "'" + separator + "'";
    };
  }

  @Override
  public String place(int number) {
    return "line " + number;
  }

  @Override
  public int line() {
    return line;
  }

  /** Like {@link #line}, but without the line breaks inside cells, as spreadsheets count. */
  int row() {
    return line - breaksBefore;
  }

  /** Whether a cell of the last line is in double quotes. */
  boolean isQuoted(int column) {
    return quoted.get(column);
  }

  @Override
  public Points points(int column) {
    // Where a point separates thousands, spreadsheets use other separators, or quotes.
    return separator == ',' && !isQuoted(column) ? Points.MOSTLY_DECIMAL : Points.UNKNOWN;
  }

  @Override
  public List<String> next() throws IOException {
    List<String> cells = cells();
    width = cells.size();
    while (!cells.isEmpty() && cells.getLast().isBlank()) {
      cells.removeLast();
    }
    return cells;
  }

  /** The number of cells in the last row, with the empty ones at its end. */
  int width() {
    return width;
  }

  /** All cells of the next line that is not empty. An empty list at the end of the file. */
  private List<String> cells() throws IOException {
    List<String> cells = new ArrayList<>();
    boolean blank = true;
    while (blank) {
      cells.clear();
      if (parser.nextToken() != JsonToken.START_ARRAY) {
        return cells;
      }
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        if (cells.isEmpty()) {
          line = parser.currentTokenLocation().getLineNr();
          breaksBefore = breaks;
        }
        quoted.set(cells.size(), isAtQuote());
        cells.add(parser.getText());
        blank = blank && cells.getLast().isBlank();
        if (quoted.get(cells.size() - 1)) {
          breaks += (int) cells.getLast().chars().filter(c -> c == '\n').count();
        }
      }
    }
    return cells;
  }

  /** Whether the current cell begins with a double quote, which the parser does not tell. */
  private boolean isAtQuote() {
    return csv.startsWith("\"", (int) parser.currentTokenLocation().getCharOffset());
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }
}
