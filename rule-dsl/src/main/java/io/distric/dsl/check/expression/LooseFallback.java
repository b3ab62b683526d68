package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Value;
import java.util.Optional;

/**
 * A {@code ??} that applies to a whole calculation, although it is probably meant for the operand
 * beside it. Models keep no brackets, so only the operands can show the intent.
 *
 * @param isFallback whether the calculation is after the {@code ??}, and not before it
 */
public record LooseFallback(Expr.Binary written, boolean isFallback) {

  private static final Value ZERO = Value.Num.of(0);
  private static final Value ONE = Value.Num.of(1);

  /** Finds {@code a ?? 0 + b}, {@code a ?? 1 * b} and {@code a + b ?? 0} in a use of {@code ??}. */
  public static Optional<LooseFallback> of(Expr.Binary written) {
    if (beginsWithNeutral(written.right())) {
      return Optional.of(new LooseFallback(written, true));
    }
    boolean dropsSum =
        written.left() instanceof Expr.Binary(var operator, _, Expr.Path _, _)
            && operator == Expr.BinaryOperator.ADD
            && is(written.right(), ZERO);
    return dropsSum ? Optional.of(new LooseFallback(written, false)) : Optional.empty();
  }

  private static boolean beginsWithNeutral(Expr expr) {
    if (!(expr instanceof Expr.Binary binary) || !isCalculation(binary)) {
      return false;
    }
    return is(binary.left(), ZERO)
        || (is(binary.left(), ONE) && binary.operator() == Expr.BinaryOperator.MULTIPLY)
        || beginsWithNeutral(binary.left());
  }

  private static boolean is(Expr expr, Value constant) {
    return expr instanceof Expr.Literal(Value value, _) && value.equals(constant);
  }

  public static boolean isCalculation(Expr expr) {
    return expr instanceof Expr.Binary binary
        && switch (binary.operator()) {
          case ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER -> true;
          default -> false;
        };
  }

  /** Says what the expression does. */
  public String message() {
    String left = ExpressionPrinter.shown(written.left());
    String right = ExpressionPrinter.shown(written.right());
    return isFallback
        ? "all of %s is the fallback, so it is not computed if %s has a value"
            .formatted(right, left)
        : "all of %s becomes %s if one of its values is missing".formatted(left, right);
  }

  /** Gives the expression with brackets around the {@code ??} and the operands beside it. */
  public String remedy() {
    Expr meant = bracketed(isFallback ? written.right() : written.left());
    return "write " + ExpressionPrinter.shortened(ExpressionPrinter.print(meant), 200);
  }

  private Expr bracketed(Expr part) {
    if (part instanceof Expr.Binary(var operator, var left, var right, var span)
        && isCalculation(part)) {
      return isFallback
          ? new Expr.Binary(operator, bracketed(left), right, span)
          : new Expr.Binary(operator, left, bracketed(right), span);
    }
    return isFallback
        ? new Expr.Binary(written.operator(), written.left(), part, written.span())
        : new Expr.Binary(written.operator(), part, written.right(), written.span());
  }
}
