package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;

/** Checks the expression of an option that needs a duration or a time. Both can be texts. */
public record TimeOptionChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  public void checkDuration(String option, Expr value) {
    expect(option, value, Kind.DURATION, "write a duration such as 10m, or 1s * input.seconds");
  }

  public void checkTime(String option, Expr value) {
    String hint = "write a time such as input.due + 14d; for a duration, use timeout";
    if (value instanceof Expr.Literal(Value.Text(String text), _)
        && Times.instant(text).isEmpty()) {
      diagnostics.error(
          DiagnosticCode.BAD_VALUE,
          value.span(),
          "%s is '%s', which is not a time".formatted(option, text),
          hint);
    }
    expect(option, value, Kind.TIME, hint);
  }

  private void expect(String option, Expr value, Kind expected, String hint) {
    Kind kind = expressions.kind(value);
    if (kind != Kind.ANY && kind != Kind.TEMPORAL && !kind.isOneOf(expected, Kind.TEXT)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          value.span(),
          "%s needs %s, but %s is %s"
              .formatted(option, expected.words(), ExpressionPrinter.shown(value), kind.words()),
          hint);
    }
  }
}
