package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;

/** Checks the workflow steps {@code fail} and {@code escalate}. */
record FailChecker(ExpressionChecker expressions, ItemDiagnostics diagnostics) {

  void check(Step.Fail failure, boolean runsOnFailure) {
    if (failure.escalates() && runsOnFailure) {
      diagnostics.error(
          DiagnosticCode.NOT_IN_WORKFLOW,
          failure.span(),
          "'%s' cannot escalate in 'on failure', because the undos have already run"
              .formatted(failure.id()),
          "write 'fail' here, which also leaves a dead letter");
    }
    checkText(failure, "code", failure.code());
    failure.message().ifPresent(message -> checkText(failure, "message", message));
    if (failure.code() instanceof Expr.Literal(Value.Text(String code), _)
        && !Step.Fail.isCode(code)) {
      diagnostics.error(
          DiagnosticCode.BAD_ERROR_CODE,
          failure.code().span(),
          "'%s' cannot fail with the code %s"
              .formatted(failure.id(), ExpressionPrinter.shown(failure.code())),
          "write a short code such as \"not_approved\", and the details as with { message: \"…\""
              + " }");
    }
  }

  private void checkText(Step.Fail failure, String part, Expr value) {
    Kind kind = expressions.kind(value);
    if (!kind.isOneOf(Kind.ANY, Kind.TEXT)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          value.span(),
          "the %s of '%s' must be a text, but %s is %s"
              .formatted(part, failure.id(), ExpressionPrinter.shown(value), kind.words()),
          "put it in quotes");
    }
  }
}
