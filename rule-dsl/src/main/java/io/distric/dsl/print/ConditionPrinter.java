package io.distric.dsl.print;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Prints a condition for readers who do not know the precedence of operators. It puts parentheses
 * around an operand with {@code ??}, and around {@code and} inside {@code or}. Other expressions,
 * such as calls, are left to {@link ExpressionPrinter}.
 */
public final class ConditionPrinter {

  private ConditionPrinter() {}

  public static String print(Expr expr) {
    return switch (expr) {
      case Expr.Binary it
          when it.operator() == BinaryOperator.AND || it.operator() == BinaryOperator.OR ->
          it.operands().stream()
              .map(ConditionPrinter::operand)
              .collect(Collectors.joining(" " + it.operator().word() + " "));
      case Expr.Binary it when Precedence.of(it) == Precedence.COMPARISON ->
          compared(it.left()) + " " + it.operator().word() + " " + compared(it.right());
      case Expr.Between it ->
          compared(it.operand())
              + (it.negated() ? " not in " : " in ")
              + compared(it.low())
              + ".."
              + compared(it.high());
      case Expr.Is it ->
          compared(it.operand())
              + (it.negated() ? " is not " : " is ")
              + it.state().name().toLowerCase(Locale.ROOT);
      // A long row of signs would overflow the stack here.
      case Expr.Unary it
          when it.operator() == Expr.UnaryOperator.NOT && !(it.operand() instanceof Expr.Unary) ->
          "not " + operand(it.operand());
      default -> ExpressionPrinter.print(expr);
    };
  }

  private static String compared(Expr expr) {
    return ExpressionPrinter.above(expr, Precedence.COALESCING);
  }

  private static String operand(Expr expr) {
    Precedence level = Precedence.of(expr);
    boolean enclosed = level.compareTo(Precedence.NEGATION) < 0 || level == Precedence.COALESCING;
    return enclosed ? "(" + print(expr) + ")" : print(expr);
  }
}
