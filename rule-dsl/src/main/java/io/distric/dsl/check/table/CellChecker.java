package io.distric.dsl.check.table;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Checks the expressions in the cells of a decision table. */
final class CellChecker {
  private final Decision decision;
  private final DecisionCall call;
  private final ExpressionChecker expressions;
  private final ItemDiagnostics diagnostics;

  CellChecker(Decision decision, DeclaredNames declared, ItemDiagnostics diagnostics) {
    this.decision = decision;
    this.call = new DecisionCall(decision);
    this.expressions =
        new ExpressionChecker(new RuleScope(declared, Optional.empty()), diagnostics);
    this.diagnostics = diagnostics;
  }

  void check() {
    List<Expr> computed = call.arguments().subList(decision.when().size(), call.arguments().size());
    if (computed.size() > Decision.EXPRESSIONS_MAX) {
      diagnostics.error(
          DiagnosticCode.BAD_DECISION,
          decision.span(),
          "decision '%s' has %s different expressions in its cells, but %s are allowed"
              .formatted(decision.name(), computed.size(), Decision.EXPRESSIONS_MAX),
          "keep the numbers that differ in a column, and compute with them in the rule");
      return;
    }
    List<Kind> kinds = computed.stream().map(expressions::kind).toList();
    for (int row = 0; !kinds.isEmpty() && row < decision.rows().size(); row++) {
      checkRow(row, kinds);
    }
  }

  private void checkRow(int position, List<Kind> kinds) {
    Decision.Row row = decision.rows().get(position);
    for (int i = 0; i < row.when().size(); i++) {
      Column column = decision.when().get(i);
      row.when().get(i).computed().stream()
          .filter(test -> !fits(test.value(), column, kinds))
          .forEach(test -> report(position, column, test.value()));
    }
    for (Decision.Result result : row.computed()) {
      Column column = decision.then().get(result.column());
      boolean lost =
          result.value() instanceof Expr.Literal(var value, _)
              && column.typed(value) instanceof Value.Missing;
      if (lost || !fits(result.value(), column, kinds)) {
        report(position, column, result.value());
      }
    }
  }

  private boolean fits(Expr written, Column column, List<Kind> kinds) {
    Kind kind = kinds.get(call.position(written) - decision.when().size());
    // A text can contain a time, but a time is no text.
    return column.isText()
        ? kind.isOneOf(Kind.ANY, Kind.TEXT)
        : kind.canEqual(Kind.of(column.type()));
  }

  private void report(int row, Column column, Expr written) {
    diagnostics.error(
        DiagnosticCode.BAD_CELL,
        written.span(),
        "%s of decision '%s', column '%s': %s does not have the type of the column"
            .formatted(
                decision.rowName(row),
                decision.name(),
                column.name(),
                ExpressionPrinter.shown(written)),
        "correct the expression, or the type of the column");
  }
}
