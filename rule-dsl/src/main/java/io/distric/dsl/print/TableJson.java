package io.distric.dsl.print;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Table;
import io.distric.dsl.value.Json;
import java.util.List;

/** Writes a table as JSON row by row, so that the values of a large one are never all in memory. */
public final class TableJson {

  private TableJson() {}

  /** Returns the JSON text of {@link ModelPrinter#declaration}. */
  public static String of(Table table) {
    List<Expr.MapOf> rows = table.rows();
    String first = Json.text(ModelPrinter.declaration(shortened(table)));
    if (rows.size() <= 1) {
      return first;
    }
    // The rows are the last member of the object.
    StringBuilder text = new StringBuilder().append(first, 0, first.length() - "]}".length());
    for (Expr.MapOf row : rows.subList(1, rows.size())) {
      text.append(',').append(Json.text(Parameters.value(row)));
    }
    return text.append("]}").toString();
  }

  private static Table shortened(Table table) {
    return table.withRows(table.rows().stream().limit(1).toList());
  }
}
