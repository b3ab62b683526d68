package io.distric.dsl.check.table;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.print.ColumnText;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** A cell that does not fit its declared column, in a row of a rule file or of a request. */
public record Misfit(Column column, Value cell) {

  /** Finds the first such cell of a row. */
  public static Optional<Misfit> in(List<Column> columns, Value row) {
    for (Column column : columns) {
      Value cell = Paths.field(row, column.name());
      if (!column.takes(cell)) {
        return Optional.of(new Misfit(column, cell));
      }
    }
    return Optional.empty();
  }

  public String problem() {
    String declaration = ColumnText.declaration(column);
    return Functions.isAbsent(cell)
        ? "the column `" + declaration + "` has no value"
        : "%s does not fit the column `%s`"
            .formatted(ExpressionPrinter.shown(new Expr.Literal(cell, Span.NONE)), declaration);
  }

  public String hint() {
    if (Functions.isAbsent(cell)) {
      return "add one, or declare the column with a question mark: " + column.name() + "?";
    }
    if (column.isText() && !(cell instanceof Value.Text)) {
      return "write a text, in quotes";
    }
    return column.isText()
        ? "write a value of this type"
        : "write it as in 1500.5, true, \"2026-01-31\" or \"30m\"; only the cells of CSV and xlsx"
            + " files have a notation";
  }

  /** The problem and the hint. */
  public String sentence() {
    return problem() + "; " + hint();
  }
}
