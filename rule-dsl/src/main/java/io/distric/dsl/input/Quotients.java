package io.distric.dsl.input;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.ExpressionRewriter;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Makes {@code 100 / 3 * 3} equal to 100. A quotient has 34 digits, and its rounding would decide
 * about a cent. So {@link Builtin#SETTLE} is applied to each number that is rounded, and to each
 * product of a declaration that divides. Other calculations stay exact with up to 100 digits, and
 * DMN files keep the results of their standard.
 *
 * <p>Replicas of a workflow must agree on the result. A change here needs a new engine level.
 */
public final class Quotients {

  private static final Set<String> ROUNDING = Set.of("round", "floor", "ceil", "format_number");

  private Quotients() {}

  /** Returns a model with the calls. */
  public static Model settled(Model model) {
    return model
        .withRules(model.rules().stream().map(Quotients::settled).toList())
        .withMacros(model.macros().stream().map(Quotients::declaration).toList())
        .withConstants(model.constants().stream().map(Quotients::declaration).toList())
        .withDecisions(model.decisions().stream().map(Quotients::declaration).toList());
  }

  /** There can be a million rules, and most do not calculate. */
  private static Rule settled(Rule rule) {
    return SubExpressions.of(rule, _ -> true).stream().anyMatch(it -> changes(it, true))
        ? declaration(rule)
        : rule;
  }

  private static <T> T declaration(T declaration) {
    boolean divides = divides(declaration);
    return DeclarationTree.rewritten(declaration, whole -> settled(whole, divides));
  }

  /**
   * Returns an expression with its calls, or the same object if it needs none.
   *
   * @param divides whether its declaration {@link #divides}
   */
  public static Expr settled(Expr expr, boolean divides) {
    return changes(expr, divides) ? rewritten(expr, divides) : expr;
  }

  /** Whether a declaration computes a quotient that can be rounded. */
  public static boolean divides(Object declaration) {
    return DeclarationTree.expressions(declaration).stream()
        .flatMap(whole -> SubExpressions.deep(whole).stream())
        .anyMatch(Quotients::isInexact);
  }

  /** Whether an expression is a call that rounds its first argument. */
  public static boolean rounds(Expr expr) {
    return expr instanceof Expr.Call call
        && ROUNDING.contains(call.function())
        && !call.arguments().isEmpty()
        && !(call.arguments().getFirst() instanceof Expr.Path path
            && path.segments().contains(Expr.Segment.Any.ANY));
  }

  /** Whether an expression is a multiplication. */
  public static boolean isProduct(Expr expr) {
    return expr instanceof Expr.Binary(var operator, _, _, _)
        && operator == Expr.BinaryOperator.MULTIPLY;
  }

  private static boolean isInexact(Expr expr) {
    if (expr instanceof Expr.Binary(var operator, _, var divisor, _)
        && operator == Expr.BinaryOperator.DIVIDE) {
      return !(divisor instanceof Expr.Literal(Value.Num(var number), _)
          && number.signum() != 0
          && BigDecimal.ONE
                  .divide(number, MathContext.DECIMAL128)
                  .multiply(number)
                  .compareTo(BigDecimal.ONE)
              == 0);
    }
    return expr instanceof Expr.Call call && call.function().equals("avg");
  }

  private static boolean changes(Expr expr, boolean divides) {
    return SubExpressions.deep(expr).stream()
        .anyMatch(part -> rounds(part) || (divides && isProduct(part)));
  }

  private static Expr rewritten(Expr expr, boolean divides) {
    Expr inside = ExpressionRewriter.parts(expr, part -> rewritten(part, divides));
    if (inside instanceof Expr.Call call && rounds(call)) {
      List<Expr> arguments = new ArrayList<>(call.arguments());
      arguments.set(0, call(arguments.getFirst()));
      return new Expr.Call(call.function(), arguments, call.span());
    }
    return divides && isProduct(inside) ? call(inside) : inside;
  }

  private static Expr call(Expr operand) {
    return operand instanceof Expr.Call call && call.function().equals(Builtin.SETTLE_NAME)
        ? operand
        : new Expr.Call(Builtin.SETTLE_NAME, List.of(operand), operand.span());
  }
}
