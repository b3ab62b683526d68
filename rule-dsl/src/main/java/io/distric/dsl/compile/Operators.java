package io.distric.dsl.compile;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import java.util.ArrayList;
import java.util.List;

/**
 * Splits conditions such as {@code a and b and c} into their operands, and maps operators to the
 * methods that implement them.
 */
final class Operators {

  private static final int OPERANDS_MAX = 40;

  private Operators() {}

  static boolean isChain(Expr.Binary binary) {
    return binary.operator() == BinaryOperator.AND || binary.operator() == BinaryOperator.OR;
  }

  /** Returns the name of the method in {@link io.distric.dsl.value.Comparison} for a test. */
  static String method(BinaryOperator operator) {
    return switch (operator) {
      case EQUAL -> "equal";
      case LESS -> "less";
      case LESS_OR_EQUAL -> "lessOrEqual";
      case GREATER -> "greater";
      case GREATER_OR_EQUAL -> "greaterOrEqual";
      case IN -> "in";
      case CONTAINS -> "contains";
      case STARTS_WITH -> "startsWith";
      case ENDS_WITH -> "endsWith";
      case MATCHES -> "matches";
      case NOT_EQUAL,
          NOT_IN,
          AND,
          OR,
          ADD,
          SUBTRACT,
          MULTIPLY,
          DIVIDE,
          REMAINDER,
          POWER,
          COALESCE ->
          throw new IllegalArgumentException(
              "internal error: " + operator + " is not a comparison");
    };
  }

  /**
   * Returns the operands of a chain. Long chains are split into chains of chains, so that each part
   * can get a method of its own.
   */
  static List<Expr> operands(Expr.Binary chain) {
    List<Expr> operands = chain.operands();
    if (operands.size() <= OPERANDS_MAX) {
      return operands;
    }
    int size = Math.max(OPERANDS_MAX, Math.ceilDiv(operands.size(), OPERANDS_MAX));
    List<Expr> parts = new ArrayList<>();
    for (int from = 0; from < operands.size(); from += size) {
      List<Expr> part = operands.subList(from, Math.min(operands.size(), from + size));
      parts.add(join(chain.operator(), part));
    }
    return parts;
  }

  private static Expr join(BinaryOperator operator, List<Expr> operands) {
    Expr joined = operands.getFirst();
    for (Expr operand : operands.subList(1, operands.size())) {
      joined = new Expr.Binary(operator, joined, operand, operand.span());
    }
    return joined;
  }
}
