package io.distric.dsl.read;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellParser;
import io.distric.dsl.read.mapping.CellValues;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Fills a decision table with the rows of its file. */
record DecisionFile(Decision decision, Diagnostics diagnostics) {
  /** Maximum number of rows above the header, such as a title. */
  private static final int TITLE_ROWS_MAX = 10;

  /** The rows of a longer file are too many in any case. */
  static final int LINES_MAX = Decision.ROWS_MAX + TITLE_ROWS_MAX + 2;

  /** Fills the decisions whose file was read. The checker reports the others. */
  static Model fill(Model model, SourceText source, Diagnostics diagnostics) {
    List<Decision> filled = new ArrayList<>();
    for (Decision decision : model.decisions()) {
      String content = decision.from().map(source.beside()::get).orElse(null);
      boolean needed = decision.rows().isEmpty() && !decision.columns().isEmpty();
      filled.add(
          content != null && needed
              ? new DecisionFile(decision, diagnostics).read(content)
              : decision);
    }
    return filled.isEmpty() ? model : model.withDecisions(filled);
  }

  private String file() {
    return decision.from().orElse("");
  }

  private Decision read(String content) {
    try {
      return decision.withRows(
          rows(CsvTables.isWorkbook(file()) ? sheet(Workbook.read(content)) : csv(content)));
    } catch (BadCell e) {
      diagnostics.error(
          DiagnosticCode.DECISION_FILE,
          decision.span(),
          "",
          "the file '%s' of decision '%s' cannot be used: %s"
              .formatted(file(), decision.name(), e.getMessage()),
          e.hint());
      return decision;
    }
  }

  /** Takes the named sheet, or the only one with all columns. */
  private Sheet sheet(List<Sheet> sheets) throws BadCell {
    if (decision.sheet().isPresent()) {
      String name = decision.sheet().get();
      List<String> names = sheets.stream().map(Sheet::name).toList();
      if (!names.contains(name)) {
        throw new BadCell("it has no sheet '" + name + "'", Suggestion.hint(name, names));
      }
      return sheets.get(names.indexOf(name));
    }
    List<String> fitting =
        sheets.stream()
            .filter(it -> columnsFound(it) == decision.columns().size())
            .map(Sheet::name)
            .toList();
    if (fitting.size() > 1) {
      throw new BadCell(
          "the sheets '%s' and '%s' both have its columns"
              .formatted(fitting.get(0), fitting.get(1)),
          "name one in the decision: sheet \"" + fitting.getFirst() + "\"");
    }
    return sheets.stream().max(Comparator.comparingLong(this::columnsFound)).orElseThrow();
  }

  /** Takes the separator with which the header has the most columns of the decision. */
  private Sheet csv(String content) throws BadCell {
    char separator =
        CsvRows.SEPARATORS.stream()
            .max(Comparator.comparingLong(candidate -> columnsFound(content, candidate)))
            .orElseThrow();
    return Sheet.ofCsv(content, separator, LINES_MAX);
  }

  private long columnsFound(String content, char separator) {
    long found = 0;
    // With the wrong separator, a row below the header can be malformed, and with the right one
    // too.
    for (int lines = 1; lines <= TITLE_ROWS_MAX + 1; lines++) {
      try {
        found = columnsFound(Sheet.ofCsv(content, separator, lines));
      } catch (BadCell malformed) {
        break;
      }
    }
    return found;
  }

  private long columnsFound(Sheet sheet) {
    return sheet.lines().isEmpty() ? 0 : columnsFound(header(sheet));
  }

  private long columnsFound(Sheet.Line line) {
    return decision.columns().stream().filter(it -> !positions(line, it).isEmpty()).count();
  }

  private Sheet.Line header(Sheet sheet) {
    return sheet.lines().stream()
        .limit(TITLE_ROWS_MAX + 1)
        .max(Comparator.comparingLong(this::columnsFound))
        .orElseThrow();
  }

  private static List<Integer> positions(Sheet.Line header, Column column) {
    String name = plain(column.name());
    return IntStream.range(0, header.cells().size())
        .filter(at -> plain(header.cell(at).text()).equals(name))
        .boxed()
        .toList();
  }

  /** The header "Card type" names the column card_type. */
  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("\\s+", "_");
  }

  private List<Decision.Row> rows(Sheet sheet) throws BadCell {
    if (sheet.lines().isEmpty()) {
      throw new BadCell("it is empty", "write the names of the columns in the first row");
    }
    Sheet.Line header = header(sheet);
    List<Integer> positions = new ArrayList<>();
    for (Column column : decision.columns()) {
      positions.add(position(header, column));
    }
    List<Decision.Row> rows = new ArrayList<>();
    for (Sheet.Line line : sheet.lines()) {
      if (line.number() > header.number() && isRow(sheet, line, header, positions)) {
        rows.add(row(sheet, line, positions));
      }
    }
    if (rows.isEmpty() || sheet.lines().size() >= LINES_MAX) {
      throw rows.isEmpty()
          ? new BadCell("no row follows the header in row " + header.number(), "add a row below it")
          : new BadCell("it has more than " + Decision.ROWS_MAX + " rows", "split the table");
    }
    return rows;
  }

  private static int position(Sheet.Line header, Column column) throws BadCell {
    List<Integer> found = positions(header, column);
    if (found.size() == 1) {
      return found.getFirst();
    }
    throw new BadCell(
        "the header in row %s has %s column '%s'"
            .formatted(header.number(), found.isEmpty() ? "no" : "more than one", column.name()),
        "write the name of each column of 'when' and 'then' once in the first row");
  }

  /** Rows with only notes, and repeated headers, are skipped. */
  private static boolean isRow(
      Sheet sheet, Sheet.Line line, Sheet.Line header, List<Integer> positions) throws BadCell {
    // In a CSV file, a separator inside a cell moves all later cells to other columns.
    if (sheet.name().isEmpty() && line.cells().size() > header.cells().size()) {
      throw new BadCell(
          "row %s has %s cells, but the header has %s"
              .formatted(line.number(), line.cells().size(), header.cells().size()),
          "put lists and other cells that contain the separator in double quotes");
    }
    return positions.stream().anyMatch(at -> !line.cell(at).text().isEmpty())
        && !positions.stream().allMatch(at -> line.cell(at).equals(header.cell(at)));
  }

  private Decision.Row row(Sheet sheet, Sheet.Line line, List<Integer> positions) {
    List<Cell> when = new ArrayList<>();
    List<Value> then = new ArrayList<>();
    List<Column> columns = decision.columns();
    for (int i = 0; i < columns.size(); i++) {
      boolean isCondition = i < decision.when().size();
      Sheet.Entry entry = line.cell(positions.get(i));
      CellValues values = new CellValues(columns.get(i), entry.kind().points());
      Cell cell = Cell.ANY;
      Value result = Value.Missing.MISSING;
      try {
        String text = text(entry, values.column());
        if (isCondition) {
          cell = new CellParser(values).cell(text);
        } else {
          result = text.isEmpty() ? values.empty() : values.value(text);
        }
      } catch (BadCell e) {
        report(sheet, Sheet.address(positions.get(i), line.number()), values.column(), e);
      }
      var _ = isCondition ? when.add(cell) : then.add(result);
    }
    return new Decision.Row(when, then, line.number(), decision.span());
  }

  /** Refuses cells that a spreadsheet has probably changed, or shows differently. */
  private static String text(Sheet.Entry entry, Column column) throws BadCell {
    String text = entry.text();
    String asText = "format the column as text, and enter the cell again";
    if (entry.kind() == Sheet.Kind.ERROR) {
      throw new BadCell(text, "correct the cell in a spreadsheet, and save the file again");
    }
    if (entry.kind() == Sheet.Kind.MERGED) {
      throw new BadCell(
          "the cell is merged with another column",
          "unmerge it, and give each column its own cell");
    }
    if (entry.kind() == Sheet.Kind.DATE && column.type() != Schema.Type.Scalar.TIMESTAMP) {
      throw new BadCell("the spreadsheet has stored the date or time " + text, asText);
    }
    if (entry.kind() == Sheet.Kind.FORMATTED && column.isText()) {
      throw new BadCell("the spreadsheet has stored the number " + text + ", not a text", asText);
    }
    String damage = text.isEmpty() || !column.isText() ? "" : CellNotations.ofKey(text);
    if (!damage.isEmpty()) {
      throw new BadCell("'" + text + "' is probably not the intended text", damage);
    }
    return text;
  }

  private void report(Sheet sheet, String address, Column column, BadCell fault) {
    String place = sheet.name().isEmpty() ? "" : "sheet '" + sheet.name() + "', ";
    diagnostics.error(
        DiagnosticCode.BAD_CELL,
        decision.span(),
        "",
        "%s, %scell %s (column '%s'): %s"
            .formatted(file(), place, address, column.name(), fault.getMessage()),
        fault.hint());
  }
}
