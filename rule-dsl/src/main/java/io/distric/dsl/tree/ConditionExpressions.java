package io.distric.dsl.tree;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Builds the expressions that decide whether a step runs, and which case a switch chooses. */
public final class ConditionExpressions {

  private ConditionExpressions() {}

  /** An approval is skipped only by a false condition, so that bad input cannot avoid it. */
  public static Optional<Expr> of(Step step) {
    boolean isApproval = step instanceof Step.Wait pause && pause.answer().isApproval();
    return isApproval ? step.condition().map(ConditionExpressions::notFalse) : step.condition();
  }

  private static Expr notFalse(Expr condition) {
    Span span = condition.span();
    Expr differs =
        new Expr.Binary(
            Expr.BinaryOperator.NOT_EQUAL,
            condition,
            new Expr.Literal(Value.Bool.FALSE, span),
            span);
    return new Expr.Binary(
        Expr.BinaryOperator.COALESCE, differs, new Expr.Literal(Value.Bool.TRUE, span), span);
  }

  public static Expr isCase(Step.Switch choice, Expr value) {
    return new Expr.Binary(Expr.BinaryOperator.EQUAL, choice.on(), value, Span.NONE);
  }

  public static Expr isAnyCase(Step.Switch choice) {
    List<Expr> cases = choice.cases().stream().flatMap(it -> it.is().stream()).toList();
    return new Expr.Binary(
        Expr.BinaryOperator.IN, choice.on(), new Expr.ListOf(cases, Span.NONE), Span.NONE);
  }
}
