package io.distric.dsl.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvParser;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Reads the rows of a CSV file. Accepts the variants that spreadsheets create: other separators
 * than commas, a title above the header, empty lines, and empty cells at the end of a row.
 */
final class CsvRows implements AutoCloseable {

  static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

  /** Maximum number of lines above the header, such as a title. */
  private static final int TITLE_LINES_MAX = 10;

  private static final CsvFactory FACTORY =
      CsvFactory.builder()
          .enable(CsvParser.Feature.TRIM_SPACES)
          .enable(CsvParser.Feature.SKIP_EMPTY_LINES)
          .build();

  private final String csv;
  private final CsvParser parser;
  private final char separator;
  private List<String> columns = List.of();
  private int line;
  private int breaks;
  private int breaksBefore;
  private final BitSet quoted = new BitSet();

  private CsvRows(String csv, char separator) throws IOException {
    this.csv = csv;
    this.parser = FACTORY.createParser(csv);
    this.separator = separator;
    parser.setSchema(CsvSchema.emptySchema().withColumnSeparator(separator));
  }

  /**
   * Opens a file and finds the header, which contains the names of the columns.
   *
   * @param csv content of the file
   * @param key name of a column that the header should have; if no line has it, the first line
   *     counts as the header
   */
  static CsvRows open(String csv, String key) throws IOException {
    String text = csv.startsWith("\uFEFF") ? csv.substring(1) : csv;
    for (char separator : SEPARATORS) {
      CsvRows rows = new CsvRows(text, separator);
      if (rows.find(key)) {
        return rows;
      }
      rows.close();
    }
    CsvRows rows = new CsvRows(text, likelySeparator(text));
    rows.columns = rows.header();
    return rows;
  }

  /** Opens a file whose header the caller reads as a row. */
  static CsvRows withoutHeader(String csv, char separator) throws IOException {
    return new CsvRows(csv.startsWith("\uFEFF") ? csv.substring(1) : csv, separator);
  }

  /** Returns the separator that the first line has most often, or a comma. */
  private static char likelySeparator(String text) {
    String first = text.lines().filter(line -> !line.isBlank()).findFirst().orElse("");
    return Collections.max(
        SEPARATORS,
        Comparator.comparingLong(separator -> first.chars().filter(c -> c == separator).count()));
  }

  /** Skips lines above the header, which has the key column. Returns false if there is none. */
  private boolean find(String key) throws IOException {
    try {
      for (int i = 0; i <= TITLE_LINES_MAX; i++) {
        columns = header();
        if (columns.isEmpty() || columns.contains(key)) {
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

  List<String> columns() {
    return columns;
  }

  /** The separator between cells. */
  char separator() {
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

  /** The number of the last line that was read, starting from 1. */
  int line() {
    return line;
  }

  /** Like {@link #line}, but without the line breaks inside cells, as spreadsheets count. */
  int row() {
    return line - breaksBefore;
  }

  /** Whether a cell of the last line that was read is in double quotes. */
  boolean isQuoted(int column) {
    return quoted.get(column);
  }

  /** The cells of the next line that is not empty, without empty cells at the end. */
  List<String> next() throws IOException {
    List<String> cells = cells();
    while (!cells.isEmpty() && cells.getLast().isBlank()) {
      cells.removeLast();
    }
    return cells;
  }

  /** All cells of the next line that is not empty. An empty list at the end of the file. */
  private List<String> cells() throws IOException {
    List<String> cells = new ArrayList<>();
    while (cells.stream().allMatch(String::isBlank)) {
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
