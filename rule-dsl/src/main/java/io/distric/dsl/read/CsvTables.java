package io.distric.dsl.read;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Table;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Fills lookup tables with the rows of CSV and xlsx files. The header contains the names of the
 * columns. In a column without a declared type, a cell with a JSON number becomes a number, and
 * {@code true} and {@code false} become booleans, also in capitals. An empty cell is a missing
 * value. All other cells, and all cells of the key column, are texts.
 */
public final class CsvTables {

  private static final int COLUMNS_MAX = 256;
  private static final int MENTIONS_MAX = 64;
  private static final String WORKBOOK = ".xlsx";

  private static final String WHERE_TO_DECLARE =
      " (in braces after the key of the table, or under 'columns' in YAML and JSON)";

  /** Maximum number of characters that are searched before and after an extension. */
  private static final int AROUND_MAX = 1_000;

  private static final Pattern MENTION =
      Pattern.compile(
          "\"([^\"\\n]{1,200}\\.(?:csv|dmn|xlsx))\""
              + "|'([^'\\n]{1,200}\\.(?:csv|dmn|xlsx))'"
              + "|([^\\s\"',:{}\\[\\]]{1,200}\\.(?:csv|dmn|xlsx))",
          Pattern.CASE_INSENSITIVE);

  private final Diagnostics diagnostics;

  CsvTables(Diagnostics diagnostics) {
    this.diagnostics = diagnostics;
  }

  /**
   * Finds the names of the CSV and xlsx files that a rule file uses, so that callers can read them
   * too.
   */
  public static List<String> mentioned(String source) {
    List<String> names = new ArrayList<>();
    Matcher matcher = MENTION.matcher(source);
    // Only text around the extension is searched, because a source can have many megabytes.
    int end = 0;
    for (int at = suffix(source, 0);
        at >= 0 && names.size() < MENTIONS_MAX;
        at = suffix(source, end)) {
      int start = at;
      while (start > Math.max(0, at - AROUND_MAX) && source.charAt(start - 1) != '\n') {
        start--;
      }
      end = at;
      while (end < Math.min(source.length(), at + AROUND_MAX) && source.charAt(end) != '\n') {
        end++;
      }
      collect(matcher.region(start, end), names);
      // An extension can begin just before the end of the region.
      end = Math.max(at + 1, end - WORKBOOK.length());
    }
    // Only decisions and tables read workbooks. Elsewhere, such a name is an ordinary text.
    if (!names.isEmpty() && !source.contains("decision")) {
      names.removeIf(
          name -> DmnSource.isDmn(name) || (isWorkbook(name) && !isFileOfTable(name, source)));
    }
    names.addAll(ModelFiles.mentioned(source));
    return names;
  }

  private static boolean isFileOfTable(String name, String source) {
    return source.contains("table")
        && Pattern.compile("from[\"':\\s]+" + Pattern.quote(name)).matcher(source).find();
  }

  /** Returns the position of the next extension, in capitals or not; -1 if there is none. */
  private static int suffix(String source, int from) {
    int at = source.indexOf('.', from);
    while (at >= 0
        && !isAt(source, at, ".csv")
        && !isAt(source, at, ".dmn")
        && !isAt(source, at, WORKBOOK)) {
      at = source.indexOf('.', at + 1);
    }
    return at;
  }

  private static boolean isAt(String text, int at, String part) {
    return text.regionMatches(true, at, part, 0, part.length());
  }

  /** Whether a file is an xlsx file, whose bytes {@link SourceText#beside} contains in Base64. */
  public static boolean isWorkbook(String file) {
    return isAt(file, file.length() - WORKBOOK.length(), WORKBOOK);
  }

  private static void collect(Matcher matcher, List<String> names) {
    while (matcher.find() && names.size() < MENTIONS_MAX) {
      for (int group = 1; group <= 3; group++) {
        if (matcher.group(group) != null && !names.contains(matcher.group(group))) {
          names.add(matcher.group(group));
        }
      }
    }
  }

  /** Fills the tables whose file was read. The checker reports the others. */
  Model fill(Model model, SourceText source) {
    if (source.beside().isEmpty()) {
      return model;
    }
    List<Table> filled = new ArrayList<>();
    for (Table table : model.tables()) {
      String content = table.from().map(source.beside()::get).orElse(null);
      filled.add(content == null || !table.rows().isEmpty() ? table : fill(table, content));
    }
    return model.withTables(filled);
  }

  private Table fill(Table table, String content) {
    try {
      try {
        return fill(table, content, true);
      } catch (BadCell e) {
        // The spaces around two keys can be their only difference.
        return fill(table, content, false);
      }
    } catch (BadCell e) {
      error(table, String.valueOf(e.getMessage()), e.hint());
    } catch (JsonProcessingException e) {
      error(
          table,
          String.valueOf(e.getOriginalMessage()),
          "close every double quote; to write one inside a cell, double it: \"19\"\" monitor\"");
    } catch (IOException e) {
      error(table, String.valueOf(e.getMessage()), "");
    }
    return table;
  }

  private Table fill(Table table, String content, boolean stripsKeys) throws IOException, BadCell {
    try (FileRows file =
        isWorkbook(table.from().orElse(""))
            ? new SheetRows(content, table, new Header(known(table)))
            : CsvRows.open(content, known(table))) {
      if (file instanceof SheetRows sheet) {
        sheet.hiddenColumn().ifPresent(doubt -> warnOfHidden(table, doubt));
      }
      return areColumns(file.columns(), table) ? fill(table, file, stripsKeys) : table;
    }
  }

  /** The columns that the header must have. */
  private static List<String> known(Table table) {
    return Stream.concat(table.keys().stream(), table.columns().stream().map(Decision.Column::name))
        .distinct()
        .toList();
  }

  private void warnOfHidden(Table table, BadCell doubt) {
    DiagnosticCode code = DiagnosticCode.TABLE_FILE;
    if (!table.comments().intends(code.code())) {
      String message = table.from().orElse("") + ": " + doubt.getMessage();
      diagnostics.warning(code, table.span(), "", message, doubt.hint());
    }
  }

  private Table fill(Table table, FileRows file, boolean stripsKeys) throws IOException, BadCell {
    List<String> columns = file.columns();
    KeyedRows rows = new KeyedRows(table, file);
    List<CsvColumn> content = columns.stream().map(name -> new CsvColumn(name, table)).toList();
    int headerLine = file.line();
    List<CsvColumn.Doubt> doubts = new ArrayList<>();
    for (List<String> cells = file.next(); !cells.isEmpty(); cells = file.next()) {
      if (cells.size() > columns.size()) {
        error(
            table,
            "line %d has %d cells, but the header has %d"
                .formatted(file.line(), cells.size(), columns.size()),
            "put cells that contain " + CsvRows.shown(file.separator()) + " in double quotes");
        return table;
      }
      if (doubts.isEmpty() && file instanceof CsvRows) {
        otherSeparator(file, cells).ifPresent(doubts::add);
      }
      rows.add(row(content, cells, file, table, stripsKeys));
    }
    if (rows.size() == 0) {
      return empty(table, file, headerLine);
    }
    List<CsvColumn.Doubt> misfits = content.stream().flatMap(it -> it.misfit().stream()).toList();
    // This can throw, and the file is then read again. So it comes before all reports.
    Table filled = misfits.isEmpty() ? table.withRows(rows.build()) : table;
    // The checker refuses each network and range that it cannot read.
    boolean checksKeys = table.by() == KeyMatch.NETWORK || table.by() == KeyMatch.RANGE;
    content.stream()
        .filter(column -> !(checksKeys && table.keys().contains(column.name())))
        .forEach(column -> doubts.addAll(column.doubts()));
    if (table.by() == KeyMatch.EXACT) {
      content.forEach(column -> column.dateKeys().ifPresent(doubts::add));
    }
    doubts.forEach(it -> warn(table, file, it));
    for (CsvColumn.Doubt it : misfits) {
      diagnostics.error(it.code(), table.span(), "", message(table, file, it), it.hint());
    }
    return filled;
  }

  /** Returns an empty table. It names no file, because that would mean that the file is missing. */
  private Table empty(Table table, FileRows file, int headerLine) {
    // Sorting a file can move its header to the end.
    if (headerLine > 1) {
      warn(
          table,
          file,
          new CsvColumn.Doubt(
              DiagnosticCode.TABLE_FILE,
              headerLine,
              "the header, and no row follows, so the table is empty",
              "move the header to the first line; the lines above it are ignored",
              true));
    }
    return table.inline(List.of());
  }

  /** Finds a line with another separator than the header, which is read as a single cell. */
  private static Optional<CsvColumn.Doubt> otherSeparator(FileRows file, List<String> cells) {
    boolean other =
        cells.size() == 1
            && file.columns().size() > 1
            && CsvRows.SEPARATORS.stream().anyMatch(c -> cells.getFirst().indexOf(c) >= 0);
    return other
        ? Optional.of(
            new CsvColumn.Doubt(
                DiagnosticCode.TABLE_FILE,
                file.line(),
                "only one cell, '" + cells.getFirst() + "'",
                "separate the cells by " + CsvRows.shown(file.separator()) + ", as in the header",
                true))
        : Optional.empty();
  }

  private void warn(Table table, FileRows file, CsvColumn.Doubt doubt) {
    DiagnosticCode code = doubt.code();
    if (!doubt.canBeMeant()) {
      String where = table.columns().isEmpty() ? WHERE_TO_DECLARE : "";
      diagnostics.warning(
          code, table.span(), "", message(table, file, doubt), doubt.hint() + where);
    } else if (!table.comments().intends(code.code())) {
      diagnostics.warning(
          code, table.span(), "", message(table, file, doubt), code.unlessIntended(doubt.hint()));
    }
  }

  private static String message(Table table, FileRows file, CsvColumn.Doubt doubt) {
    return "%s of the file '%s' has %s"
        .formatted(file.place(doubt.line()), table.from().orElse(""), doubt.found());
  }

  /** Checks the header. One column can have no name, because some programs add row numbers. */
  private boolean areColumns(List<String> columns, Table table) {
    if (columns.isEmpty()) {
      error(table, "it is empty", "write the names of the columns in the first line");
    } else if (columns.size() > COLUMNS_MAX) {
      error(table, "it has more than " + COLUMNS_MAX + " columns", "delete unused columns");
    } else if (!columns.containsAll(known(table))) {
      String key =
          known(table).stream().filter(name -> !columns.contains(name)).findFirst().orElseThrow();
      error(
          table,
          "it has no column '%s', which %s"
              .formatted(
                  key,
                  table.keys().contains(key) ? "is the key of the table" : "the table declares"),
          Suggestion.hint(key, columns));
    } else if (columns.indexOf("") < columns.lastIndexOf("")) {
      error(
          table,
          "columns %d and %d have no name"
              .formatted(columns.indexOf("") + 1, columns.lastIndexOf("") + 1),
          "name them in the header, or delete them");
    } else if (new HashSet<>(columns).size() < columns.size()) {
      String twice =
          columns.stream()
              .filter(name -> columns.indexOf(name) < columns.lastIndexOf(name))
              .findFirst()
              .orElseThrow();
      error(
          table,
          "two of its columns have the name '" + twice + "'",
          "rename one of them in the first line, which must contain the names of the columns");
    } else {
      return true;
    }
    return false;
  }

  private void error(Table table, String what, String hint) {
    diagnostics.error(
        DiagnosticCode.TABLE_FILE,
        table.span(),
        "",
        "the file '%s' of table '%s' cannot be used: %s"
            .formatted(table.from().orElse(""), table.name(), what),
        hint);
  }

  private static Expr.MapOf row(
      List<CsvColumn> columns, List<String> cells, FileRows file, Table table, boolean stripsKeys) {
    List<Expr.Entry> entries = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      String cell = i < cells.size() ? cells.get(i) : "";
      boolean strips = stripsKeys && table.keys().contains(columns.get(i).name());
      Value value =
          columns.get(i).read(strips ? stripped(cell) : cell, file.line(), file.points(i));
      if (!(value instanceof Value.Missing)) {
        entries.add(new Expr.Entry(columns.get(i).name(), new Expr.Literal(value, table.span())));
      }
    }
    return new Expr.MapOf(entries, table.span());
  }

  /** Removes no-break spaces around a key, which come with texts from web pages. */
  private static String stripped(String key) {
    int start = 0;
    int end = key.length();
    while (start < end && isNoBreakSpace(key.charAt(start))) {
      start++;
    }
    while (start < end && isNoBreakSpace(key.charAt(end - 1))) {
      end--;
    }
    return start == end ? key : key.substring(start, end);
  }

  private static boolean isNoBreakSpace(char c) {
    return c == '\u00A0' || c == '\u202F';
  }
}
