package io.distric.dsl.check.table;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.print.ColumnText;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Network;
import io.distric.dsl.window.BadKeyException;
import io.distric.dsl.window.KeyIndex;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a table's file was read, that each row has its own key, and that all cells are
 * constants of their declared types.
 */
public final class TableChecker {

  /** Maximum number of errors for a table. A large one could have millions. */
  private static final int ERRORS_MAX = 1_000;

  private static final List<String> SPREADSHEETS = List.of("xlsm", "xlsb", "xls", "ods", "numbers");

  private TableChecker() {}

  public static void check(Table table, ItemDiagnostics diagnostics) {
    checkSearchedKeys(table, diagnostics);
    checkTypes(table, diagnostics);
    checkNetworks(table, diagnostics);
    if (table.rows().isEmpty() && table.from().isPresent()) {
      reportNoRows(table, diagnostics);
    } else if (!(table.rows() instanceof CompactRows rows && rows.hasUniqueKeys(table.keys()))) {
      checkRows(table, diagnostics);
    }
  }

  /** Checks the declarations of the columns, and then the cells of a table. */
  public static void checkDeclared(Table table, ItemDiagnostics diagnostics) {
    for (Column column : table.columns()) {
      String fault = fault(column, table.keys().contains(column.name()));
      if (!fault.isEmpty()) {
        diagnostics.error(
            DiagnosticCode.BAD_COLUMN,
            table.span(),
            "table '%s' cannot have the column `%s`"
                .formatted(table.name(), ColumnText.declaration(column)),
            fault);
        return;
      }
    }
    check(table, diagnostics);
  }

  private static String fault(Column column, boolean isKey) {
    if (column.value().isPresent()) {
      return "remove the value, and give a default with ?? where a rule reads the column";
    }
    if (!column.hasCellType() && column.type() != Schema.Type.Scalar.ANY) {
      return "use string, int, decimal, boolean, timestamp, duration, ip, any or enum(…)";
    }
    return isKey && column.type() == Schema.Type.Scalar.BOOLEAN
        ? "a key is a text or a number; declare it as string"
        : "";
  }

  private static void checkTypes(Table table, ItemDiagnostics diagnostics) {
    int rows = table.columns().isEmpty() ? 0 : table.rows().size();
    for (int i = 0; i < rows && diagnostics.errors() < ERRORS_MAX; i++) {
      Expr.MapOf row = table.rows().get(i);
      int number = i + 1;
      Span span = table.rows() instanceof CompactRows ? table.span() : row.span();
      TableRows.constant(row)
          .flatMap(cells -> Misfit.in(table.columns(), cells))
          .ifPresent(
              it ->
                  diagnostics.error(
                      DiagnosticCode.CELL_TYPE,
                      span,
                      "in row %d of table '%s', %s".formatted(number, table.name(), it.problem()),
                      it.hint()));
    }
  }

  /** The reader of a file checks the keys of that file. */
  private static void checkNetworks(Table table, ItemDiagnostics diagnostics) {
    if (table.by() != KeyMatch.EXACT
        || table.from().isPresent()
        || table.columns().stream().anyMatch(it -> it.name().equals(table.key()))) {
      return;
    }
    table.rows().stream()
        .flatMap(row -> TableRows.key(table, row).stream())
        .filter(key -> key.contains("/") && Network.parse(key) != null)
        .findFirst()
        .ifPresent(
            key ->
                diagnostics.warning(
                    DiagnosticCode.NETWORK_AS_TEXT,
                    table.span(),
                    "table '%s' compares the network \"%s\" as a text, so no address finds it"
                        .formatted(table.name(), key),
                    "add 'by network' to the key, or declare its column as string"));
  }

  private static void checkSearchedKeys(Table table, ItemDiagnostics diagnostics) {
    if (table.by() == KeyMatch.EXACT || !hasItsColumns(table, diagnostics)) {
      return;
    }
    Map<String, Integer> positions = new LinkedHashMap<>();
    for (int i = 0; i < table.rows().size(); i++) {
      int position = i;
      TableRows.key(table, table.rows().get(i))
          .ifPresent(it -> positions.putIfAbsent(it, position));
    }
    var _ =
        KeyIndex.of(
            table.by(),
            positions.keySet(),
            (key, bad) -> report(table, positions.getOrDefault(key, 0), bad, diagnostics));
  }

  private static boolean hasItsColumns(Table table, ItemDiagnostics diagnostics) {
    boolean isRange = table.by() == KeyMatch.RANGE;
    if (table.keys().size() == (isRange ? 2 : 1)) {
      return true;
    }
    diagnostics.error(
        DiagnosticCode.SEARCHED_KEY,
        table.span(),
        "table '%s' is searched by %s, which needs %s, but it has %d"
            .formatted(
                table.name(),
                table.by().word(),
                isRange ? "two key columns" : "one key column",
                table.keys().size()),
        isRange
            ? "name the columns of both ends: key low, high by range"
            : "name only the column with the " + table.by().word());
    return false;
  }

  private static void report(Table table, int row, BadKeyException bad, ItemDiagnostics to) {
    if (to.errors() < ERRORS_MAX) {
      to.error(
          DiagnosticCode.SEARCHED_KEY,
          table.rows() instanceof CompactRows ? table.span() : table.rows().get(row).span(),
          "in row %d of table '%s', %s".formatted(row + 1, table.name(), bad.getMessage()),
          bad.hint());
    }
  }

  private static void reportNoRows(Table table, ItemDiagnostics diagnostics) {
    String file = table.from().orElse("");
    String extension = file.substring(file.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    String reason = "";
    String hint =
        "write the rows in the table, or put its CSV file into the folder of the rule file";
    if (SPREADSHEETS.contains(extension)) {
      reason = ", because file '%s' is a spreadsheet, which cannot be read".formatted(file);
      hint = "save it as xlsx or as CSV in UTF-8, and name that file here";
    } else if (extension.equals("csv") || extension.equals("xlsx")) {
      reason = ", because file '%s' was not found".formatted(file);
      hint =
          "put it into the folder of the rule file; a Java application passes its text in"
              + " SourceText.beside";
    } else if (!file.isEmpty()) {
      reason = ", because the name of file '%s' does not end with .csv or .xlsx".formatted(file);
      hint = "save it as CSV, or rename it; commas, semicolons, tabs or | can separate its cells";
    }
    diagnostics.error(
        DiagnosticCode.TABLE_FILE,
        table.span(),
        "table '" + table.name() + "' has no rows" + reason,
        hint);
  }

  private static void checkRows(Table table, ItemDiagnostics diagnostics) {
    Set<String> keys = new HashSet<>();
    String columns = String.join(", ", table.keys());
    int number = 0;
    for (Expr.MapOf row : table.rows()) {
      if (diagnostics.errors() >= ERRORS_MAX) {
        return;
      }
      number++;
      for (Expr.Entry cell : row.entries()) {
        if (TableRows.constant(cell.value()).isEmpty()) {
          diagnostics.error(
              DiagnosticCode.BAD_TABLE,
              cell.value().span(),
              "the cell '%s' in row %d of table '%s' is not a constant"
                  .formatted(cell.key(), number, table.name()),
              "write a value without calculations, and text in quotes");
        }
      }
      Optional<String> key = TableRows.key(table, row);
      if (key.isEmpty()) {
        diagnostics.error(
            DiagnosticCode.BAD_TABLE,
            row.span(),
            "row %d of table '%s' needs a text or a number in the key column '%s'"
                .formatted(number, table.name(), columns),
            "add a value for " + columns);
      } else if (!keys.add(key.get())) {
        diagnostics.error(
            DiagnosticCode.BAD_TABLE,
            row.span(),
            "table '%s' has two rows with %s '%s'".formatted(table.name(), columns, key.get()),
            "remove one of them");
      }
    }
  }
}
