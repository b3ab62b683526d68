package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.source.DiagnosticCode;

/** Checks the action {@code add}. */
final class ScoreChecker {

  private ScoreChecker() {}

  static void check(
      Effect.Add add, Kind points, DeclaredNames declared, ItemDiagnostics diagnostics) {
    if (add.score().equals(RuleScope.MESSAGE) || declared.constant(add.score()).isPresent()) {
      diagnostics.error(
          DiagnosticCode.BAD_SCORE,
          add.span(),
          "'%s' cannot be a score, because this name has another meaning".formatted(add.score()),
          "give the score another name");
    } else if (!points.isOneOf(Kind.NUMBER, Kind.ANY)) {
      diagnostics.error(
          DiagnosticCode.BAD_SCORE,
          add.points().span(),
          "the points for '%s' must be a number, but this is %s"
              .formatted(add.score(), points.words()),
          "write them as in: add risk 50");
    }
  }
}
