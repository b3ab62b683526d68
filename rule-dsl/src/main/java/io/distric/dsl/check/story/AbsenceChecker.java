package io.distric.dsl.check.story;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.stream.Stream;

/**
 * Warns of {@code expect FIELD is missing} if nothing declares the field. The expectation then
 * always passes.
 */
record AbsenceChecker(Model model, DeclaredNames declared, ItemDiagnostics diagnostics) {

  void check(Expr condition, Test test) {
    for (Expr operand : condition.operands(Expr.BinaryOperator.AND)) {
      if (operand instanceof Expr.Is(Expr.Path path, var state, boolean negated, _)
          && state == (negated ? Expr.Presence.PRESENT : Expr.Presence.MISSING)
          && !isKnown(path, test)) {
        diagnostics.warning(
            DiagnosticCode.UNKNOWN_IN_STORY,
            path.span(),
            "'%s' is always missing: no message of the test has it, and no rule or schema names it"
                .formatted(ExpressionPrinter.path(path)),
            "correct the name, or add the field to a given message");
      }
    }
  }

  private boolean isKnown(Expr.Path path, Test test) {
    List<Expr.Segment> field = path.field();
    return declared.constant(path.head()).isPresent()
        || declared.isScore(path.head())
        || test.givens().stream().anyMatch(it -> mayHave(it.message(), field))
        || model.schemas().stream().anyMatch(it -> FieldPaths.type(it.fields(), field).isPresent())
        || model.rules().stream().anyMatch(rule -> names(rule, field));
  }

  private static boolean mayHave(Expr value, List<Expr.Segment> field) {
    if (field.isEmpty()
        || !(value instanceof Expr.MapOf map
            && field.getFirst() instanceof Expr.Segment.Name first)) {
      return true;
    }
    return map.entries().stream()
        .anyMatch(
            it ->
                it.key().equals(first.name())
                    && mayHave(it.value(), field.subList(1, field.size())));
  }

  private boolean names(Rule rule, List<Expr.Segment> field) {
    return declared.messagePaths(rule).stream().anyMatch(it -> startsWith(it.field(), field))
        || rule.effects().stream()
            .flatMap(AbsenceChecker::changed)
            .anyMatch(it -> startsWith(it.field(), field) || startsWith(field, it.field()));
  }

  private static Stream<Expr.Path> changed(Effect effect) {
    if (effect instanceof Effect.RemoveField removed) {
      return Stream.of(removed.path());
    }
    return effect instanceof Effect.SetField set ? Stream.of(set.path()) : Stream.empty();
  }

  private static boolean startsWith(List<Expr.Segment> path, List<Expr.Segment> start) {
    return path.size() >= start.size() && path.subList(0, start.size()).equals(start);
  }
}
