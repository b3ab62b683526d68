package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;

/** The key of a table, as far as it concerns the expressions that read the table. */
record TableKey(List<String> columns, KeyMatch by) {

  /** For a name that is no table. */
  static final TableKey NONE = new TableKey(List.of(), KeyMatch.EXACT);

  static TableKey of(Table table) {
    return new TableKey(table.keys(), table.by());
  }

  /** The number of values that a lookup needs. */
  int values() {
    return by == KeyMatch.EXACT ? columns.size() : 1;
  }

  /** Reports a way of reading that would find only equal keys, or nothing. */
  void refuseIfSearched(Expr.Path table, String way, ItemDiagnostics diagnostics) {
    if (by != KeyMatch.EXACT) {
      diagnostics.error(
          DiagnosticCode.TABLE_KEYS,
          table.span(),
          "table '%s' is searched by %s, and cannot be read %s"
              .formatted(table.head(), by.word(), way),
          "read it by one value, as in: let row = %s[value]".formatted(table.head()));
    }
  }
}
