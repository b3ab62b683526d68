package io.distric.dsl.print;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.stream.Collectors;

/** Prints the declared columns of lookup tables and decision tables. */
public final class ColumnText {

  private ColumnText() {}

  /** Returns a column in the rule language, such as {@code rate?: decimal("1.234,56")}. */
  public static String declaration(Column column) {
    return SchemaText.field(
        new Schema.Field(column.name(), column.type(), column.optional(), column.value()),
        type(column));
  }

  /** Returns columns as YAML and JSON have them. */
  public static Value.Fields fields(List<Column> columns) {
    MapBuilder all = new MapBuilder();
    for (Column column : columns) {
      String type = type(column);
      all.put(
          column.name() + (column.optional() ? "?" : ""),
          column
              .value()
              .map(ExpressionPrinter::print)
              .<Value>map(expr -> new MapBuilder().put("type", type).put("expr", expr).done())
              .orElse(new Value.Text(type)));
    }
    return all.done();
  }

  private static String type(Column column) {
    String type = column.ip() ? Column.IP : SchemaText.type(column.type());
    return column.notation().isEmpty()
        ? type
        : column.notation().stream()
            .map(TextLiterals::quoted)
            .collect(Collectors.joining(", ", type + "(", ")"));
  }
}
