package io.distric.dsl.expand;

import io.distric.dsl.ast.CompactRows;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Table;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.TextFunctions;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.SearchedRows;
import java.util.LinkedHashMap;
import java.util.Optional;

/** Converts lookup tables to values. */
public final class TableRows {

  private TableRows() {}

  /** Returns a table as a map in which {@code fx[currency]} finds the row for a value. */
  public static Value.Fields of(Table table) {
    return new Value.Fields(new Paths.Rows(SearchedRows.of(table.by(), byKey(table))));
  }

  /** Returns a table as a hash map from the keys, as they are written, to the rows. */
  public static Value.Fields byKey(Table table) {
    if (table.rows() instanceof CompactRows compact && compact.hasUniqueKeys(table.keys())) {
      return new Value.Fields(new RowsByKey(compact));
    }
    LinkedHashMap<String, Value> rows = LinkedHashMap.newLinkedHashMap(table.rows().size());
    for (Expr.MapOf row : table.rows()) {
      Optional<Value> value = constant(row);
      key(table, row).ifPresent(key -> value.ifPresent(v -> rows.putIfAbsent(key, v)));
    }
    return new Value.Fields(rows);
  }

  /**
   * Returns the key of a row, if it has one. A number is converted to text: the key of 978 is
   * "978".
   */
  public static Optional<String> key(Table table, Expr.MapOf row) {
    if (table.keys().size() == 1) {
      return key(cell(row, table.key()));
    }
    return key(
        TextFunctions.rowKey(
            table.keys().stream().map(column -> cell(row, column)).toArray(Value[]::new)));
  }

  private static Value cell(Expr.MapOf row, String column) {
    for (Expr.Entry cell : row.entries()) {
      if (cell.key().equals(column)) {
        return constant(cell.value()).orElse(Value.Missing.MISSING);
      }
    }
    return Value.Missing.MISSING;
  }

  private static Optional<String> key(Value value) {
    return switch (value) {
      case Value.Text(var text) -> Optional.of(text);
      case Value.Num(var number) -> Optional.of(JsonWriter.spell(number));
      case Value.Bool _, Value.Null _, Value.Missing _, Value.Time _ -> Optional.empty();
      case Value.Length _, Value.Items _, Value.Fields _ -> Optional.empty();
    };
  }

  /** Returns the value of a cell, if it is constant. */
  public static Optional<Value> constant(Expr expr) {
    return Optional.ofNullable(Constants.of(expr, _ -> null));
  }
}
