package io.distric.dsl.read;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.read.dmn.DmnFile;
import io.distric.dsl.read.mapping.BadCell;
import io.distric.dsl.read.mapping.CellDamage;
import io.distric.dsl.read.mapping.CellDoubts;
import io.distric.dsl.read.mapping.CellValues;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Diagnostics;
import io.distric.dsl.source.SourceText;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.value.Value;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Fills a decision table with the rows of its file. */
record DecisionFile(Decision decision, Diagnostics diagnostics) {
  /** The rows of a longer file are too many in any case. */
  static final int LINES_MAX = Decision.ROWS_MAX + Header.TITLE_ROWS_MAX + 2;

  /** Fills the decisions whose file was read. The checker reports the others. */
  static Model fill(Model model, SourceText source, Diagnostics diagnostics) {
    List<Decision> filled = new ArrayList<>();
    for (Decision decision : model.decisions()) {
      if (decision.dmn().isPresent()) {
        filled.add(DmnFile.fill(decision, source.beside(), diagnostics));
        continue;
      }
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
          CsvTables.isWorkbook(file()) ? rows(Workbook.read(content)) : rows(csv(content)));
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

  private Header header() {
    return new Header(decision.columns().stream().map(Column::name).toList());
  }

  /** Reads the named sheet, or the only visible one with all columns. */
  private List<Decision.Row> rows(List<Sheet> sheets) throws BadCell {
    if (decision.sheet().isPresent()) {
      String name = decision.sheet().get();
      List<String> names = sheets.stream().map(Sheet::name).toList();
      if (!names.contains(name)) {
        throw new BadCell("it has no sheet '" + name + "'", Suggestion.hint(name, names));
      }
      return rows(sheets.get(names.indexOf(name)));
    }
    Sheet visible = header().sheet(sheets, "name one in the decision: sheet \"NAME\"");
    try {
      return rows(visible);
    } catch (BadCell e) {
      Sheet hidden = sheets.stream().filter(header()::fits).findFirst().orElse(visible);
      throw header().fits(visible) || !hidden.hidden()
          ? e
          : new BadCell(
              "in sheet '%s', %s".formatted(visible.name(), e.getMessage()),
              "correct the header, or name the hidden sheet in the decision: sheet \"%s\""
                  .formatted(hidden.name()));
    }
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
    for (int lines = 1; lines <= Header.TITLE_ROWS_MAX + 1; lines++) {
      try {
        found = header().found(Sheet.ofCsv(content, separator, lines));
      } catch (BadCell malformed) {
        break;
      }
    }
    return found;
  }

  private List<Decision.Row> rows(Sheet sheet) throws BadCell {
    if (sheet.lines().isEmpty()) {
      throw new BadCell("it is empty", "write the names of the columns in the first row");
    }
    Sheet.Line header = header().line(sheet);
    List<Integer> positions = new ArrayList<>();
    for (Column column : decision.columns()) {
      positions.add(position(header, column));
    }
    sheet
        .hiddenColumn(header, positions, DiagnosticCode.BAD_CELL)
        .filter(_ -> !decision.comments().intends(DiagnosticCode.BAD_CELL.code()))
        .ifPresent(doubt -> warn(file() + ": ", doubt));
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
    if (rows.size() > 1) {
      warnOfTotal(sheet, sheet.lines().getLast(), positions);
    }
    return rows;
  }

  private void warnOfTotal(Sheet sheet, Sheet.Line last, List<Integer> positions) {
    for (int i = 0; i < decision.when().size(); i++) {
      String text = last.cell(positions.get(i)).text();
      String hint = CellDamage.ofLastRow(text);
      if (!hint.isEmpty() && decision.when().get(i).type() == Schema.Type.Scalar.STRING) {
        warn(
            place(sheet, positions.get(i), last, decision.when().get(i)),
            new BadCell("'" + text + "' in the last row is read as a condition", hint));
      }
    }
  }

  private static int position(Sheet.Line header, Column column) throws BadCell {
    List<Integer> found = Header.positions(header, column.name());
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
    List<Decision.Result> computed = new ArrayList<>();
    List<Column> columns = decision.columns();
    for (int i = 0; i < columns.size(); i++) {
      boolean isCondition = i < decision.when().size();
      Sheet.Entry entry = line.cell(positions.get(i));
      CellValues values = new CellValues(columns.get(i), entry.points(columns.get(i)));
      Cell cell = Cell.ANY;
      Value result = Value.Missing.MISSING;
      int position = positions.get(i);
      Consumer<BadCell> doubts = it -> warn(place(sheet, position, line, values.column()), it);
      try {
        String text = text(entry, values.column());
        FileExpressions expressions = new FileExpressions(values, decision.span());
        boolean computes = expressions.isIn(text, isCondition);
        if (isCondition) {
          cell =
              computes
                  ? expressions.condition(text)
                  : new CellDoubts(values, CellDoubts.Notation.FILE).read(text, doubts);
        } else if (computes) {
          computed.add(new Decision.Result(then.size(), expressions.expression(text)));
        } else {
          result = text.isEmpty() ? values.empty() : values.value(text);
        }
        expressions
            .doubt(text)
            .filter(_ -> !computes)
            .or(() -> damage(entry, isCondition))
            .filter(_ -> !decision.comments().intends(DiagnosticCode.BAD_CELL.code()))
            .map(
                it ->
                    new BadCell(
                        String.valueOf(it.getMessage()),
                        DiagnosticCode.BAD_CELL.unlessIntended(it.hint())))
            .ifPresent(doubts);
      } catch (BadCell e) {
        String message = place(sheet, position, line, values.column()) + e.getMessage();
        diagnostics.error(DiagnosticCode.BAD_CELL, decision.span(), "", message, e.hint());
      }
      var _ = isCondition ? when.add(cell) : then.add(result);
    }
    return new Decision.Row(when, then, computed, line.number(), decision.span());
  }

  private static String text(Sheet.Entry entry, Column column) throws BadCell {
    String text = entry.usable(column);
    if (text.isEmpty() || !column.isText()) {
      return text;
    }
    String damage = CellNotations.ofKey(text);
    if (!damage.isEmpty()) {
      throw new BadCell("'" + text + "' is probably not the intended text", damage);
    }
    // Some programs save accents as separate characters, unlike those of most messages.
    return text.contains("\"") ? text : Normalizer.normalize(text, Normalizer.Form.NFC);
  }

  private static Optional<BadCell> damage(Sheet.Entry entry, boolean isCondition) {
    if (entry.kind() == Sheet.Kind.ROUNDED) {
      return Optional.of(
          new BadCell(
              "the number is read as " + entry.text() + ", because a spreadsheet keeps 15 digits",
              Sheet.AS_TEXT));
    }
    String hint = isCondition ? "" : CellDamage.ofValue(entry.text());
    return hint.isEmpty()
        ? Optional.empty()
        : Optional.of(new BadCell("'" + entry.text() + "' is read as a text", hint));
  }

  private void warn(String place, BadCell doubt) {
    diagnostics.warning(
        DiagnosticCode.BAD_CELL, decision.span(), "", place + doubt.getMessage(), doubt.hint());
  }

  private String place(Sheet sheet, int position, Sheet.Line line, Column column) {
    return "%s, %scell %s (column '%s'): "
        .formatted(
            file(),
            sheet.name().isEmpty() ? "" : "sheet '" + sheet.name() + "', ",
            Sheet.address(position, line.number()),
            column.name());
  }
}
