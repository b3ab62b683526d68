package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Table;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.TableRows;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The key of a table, as far as it concerns the expressions that read the table. */
record TableKey(List<String> columns, KeyMatch by, Optional<Table> table) {

  private static final Pattern DATE = Pattern.compile("[0-9]{4}-[0-9]{2}-[0-9]{2}");

  /** For a name that is no table. */
  static final TableKey NONE = new TableKey(List.of(), KeyMatch.EXACT, Optional.empty());

  static TableKey of(Table table) {
    return new TableKey(table.keys(), table.by(), Optional.of(table));
  }

  /** The number of values that a lookup needs. */
  int values() {
    return by == KeyMatch.EXACT ? columns.size() : 1;
  }

  /** Reports a lookup by {@code date(…)} if no key of the table is a date. */
  void checkDate(Expr.At at, ItemDiagnostics diagnostics) {
    Table read = table.orElse(null);
    if (read == null
        || by != KeyMatch.EXACT
        || !(at.key() instanceof Expr.Call call && call.function().equals("date"))
        || read.comments().intends(DiagnosticCode.DATE_KEY.code())) {
      return;
    }
    List<String> keys =
        read.rows().stream().flatMap(row -> TableRows.key(read, row).stream()).toList();
    if (columns.size() == 1
        && !keys.isEmpty()
        && keys.stream().noneMatch(DATE.asMatchPredicate())) {
      diagnostics.doubt(
          DiagnosticCode.DATE_KEY,
          at.span(),
          "no date finds a row of table '%s', which has keys such as '%s'"
              .formatted(read.name(), keys.getFirst()),
          ("write the keys as in 2026-01-31, or declare their notation without a zone, as in"
                  + " `%s: timestamp(\"yyyyMMdd\")`")
              .formatted(read.key()));
    }
  }

  /** Reports a way of reading that would find only equal keys, or nothing. */
  void refuseIfSearched(Expr.Path path, String way, ItemDiagnostics diagnostics) {
    if (by != KeyMatch.EXACT) {
      diagnostics.error(
          DiagnosticCode.TABLE_KEYS,
          path.span(),
          "table '%s' is searched by %s, and cannot be read %s"
              .formatted(path.head(), by.word(), way),
          "read it by one value, as in: let row = %s[value]".formatted(path.head()));
    }
  }
}
