package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds limits that a message passes because a row or an optional field is missing. A limit is an
 * order comparison, {@code !=} or {@code not in}, in a rule that replies, stops or adds.
 */
public record OpenLimits(Rule written, MissingOperands operands, ItemDiagnostics diagnostics) {

  public static boolean concerns(Rule rule) {
    return rule.enabled()
        && rule.effects().stream()
            .anyMatch(
                it ->
                    it instanceof Effect.Reply
                        || it instanceof Effect.Stop
                        || it instanceof Effect.Add);
  }

  /** Checks a rule, given as its author wrote it and with its macros expanded. */
  public static void check(
      Rule written,
      Rule expanded,
      DeclaredNames declared,
      Safeguards safeguards,
      ItemDiagnostics diagnostics) {
    Rule rule = RuleCases.withoutLets(expanded);
    OpenLimits limits =
        new OpenLimits(written, new MissingOperands(rule, declared, safeguards), diagnostics);
    List<Expr> deciding = new ArrayList<>(rule.when().stream().toList());
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.Reply reply) {
        reply.fields().forEach(field -> addConditions(field.value(), deciding));
      } else if (effect instanceof Effect.Add add) {
        addConditions(add.points(), deciding);
      }
    }
    deciding.forEach(limits::addHandled);
    rule.excepts().forEach(except -> limits.addHandled(except.when()));
    deciding.forEach(it -> limits.check(it, false));
  }

  /** A condition with a missing value is left out of a reply, or chooses the second result. */
  private static void addConditions(Expr value, List<Expr> conditions) {
    if (isCondition(value)) {
      conditions.add(value);
      return;
    }
    for (Expr part : SubExpressions.deep(value)) {
      if (part instanceof Expr.Conditional choice) {
        conditions.add(choice.condition());
      }
    }
  }

  private static boolean isCondition(Expr value) {
    return switch (value) {
      case Expr.Unary unary -> unary.operator() == Expr.UnaryOperator.NOT;
      case Expr.Binary(var operator, _, _, _)
          when operator == BinaryOperator.AND || operator == BinaryOperator.OR ->
          true;
      default -> isLimit(value, false);
    };
  }

  /** Notes the values for which the author has chosen what happens without them. */
  private void addHandled(Expr condition) {
    for (Expr part : SubExpressions.deep(condition)) {
      if (part instanceof Expr.Is is && is.state() != Expr.Presence.NULL) {
        operands.addTested(is.operand());
      } else if (MissingOperands.isDefaulted(part)) {
        operands.addTested(SubExpressions.of(part).getFirst());
      }
    }
    // Such a test selects the messages that have the value.
    condition.operands(BinaryOperator.AND).stream()
        .filter(
            it ->
                SubExpressions.deep(it).stream()
                    .noneMatch(
                        part ->
                            isLimit(part, false)
                                || part instanceof Expr.Unary
                                || part instanceof Expr.Is
                                || part.operands(BinaryOperator.OR).size() > 1))
        .forEach(operands::addTested);
  }

  private void check(Expr expr, boolean negated) {
    // The inputs of a decision or model are no limits.
    if (expr instanceof Expr.Call call && FactNames.isDecision(call.function())) {
      return;
    }
    if (MissingOperands.isDefaulted(expr)) {
      check(SubExpressions.of(expr).getLast(), negated);
      return;
    }
    if (expr instanceof Expr.Call call) {
      operands.bindElement(call);
    }
    boolean not = expr instanceof Expr.Unary unary && unary.operator() == Expr.UnaryOperator.NOT;
    SubExpressions.of(expr).forEach(part -> check(part, negated != not));
    if (isLimit(expr, negated)) {
      operands
          .firstCompared(SubExpressions.of(expr))
          .ifPresent(value -> report(expr, value, negated));
    }
  }

  private static boolean isLimit(Expr expr, boolean negated) {
    return expr instanceof Expr.Between
        || (expr instanceof Expr.Binary test
            && switch (test.operator()) {
              case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL -> true;
              case NOT_EQUAL, NOT_IN -> !negated;
              case EQUAL, IN -> negated;
              default -> false;
            });
  }

  private void report(Expr limit, Expr value, boolean negated) {
    operands.addTested(value);
    String shown = ExpressionPrinter.print(value);
    String matching = negated ? " is present and " : " is missing or ";
    diagnostics.doubt(
        DiagnosticCode.LIMIT_WITHOUT_VALUE,
        limit.span(),
        "if %s is missing, %s is neither true nor false, so the message passes rule '%s'"
            .formatted(
                ExpressionPrinter.shown(value), ExpressionPrinter.shown(limit), written.id()),
        asWritten(limit)
                .map(
                    it ->
                        FixHint.INSTEAD.of(
                            "(" + shown + matching + ExpressionPrinter.print(it) + ")"))
                .orElse("test whether " + shown + " is missing")
            + "; or test that it is present, so that such a message passes; or use ?? for a"
            + " default");
  }

  /** Empty for a comparison inside a macro, which has the position of the call. */
  private Optional<Expr> asWritten(Expr limit) {
    return SubExpressions.of(written, _ -> false).stream()
        .flatMap(it -> SubExpressions.deep(it).stream())
        .filter(it -> isLimit(it, false) || isLimit(it, true))
        .filter(it -> it.span().toString().equals(limit.span().toString()))
        .findFirst();
  }
}
