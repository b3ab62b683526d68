package io.distric.dsl.print;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.value.Value;

/** Precedence of operators, beginning with those that bind least. */
enum Precedence {
  CONDITIONAL,
  DISJUNCTION,
  CONJUNCTION,
  NEGATION,
  COMPARISON,
  COALESCING,
  SUM,
  PRODUCT,
  SIGNED,
  POWER,
  POSTFIX;

  static Precedence of(Expr expr) {
    return switch (expr) {
      case Expr.Conditional _, Expr.Lambda _ -> CONDITIONAL;
      case Expr.Binary binary -> of(binary.operator());
      case Expr.Between _, Expr.Is _ -> COMPARISON;
      case Expr.Unary unary ->
          switch (unary.operator()) {
            case NOT -> NEGATION;
            case NEGATE -> SIGNED;
          };
      case Expr.Call call when ExpressionPrinter.isInserted(call) ->
          of(ExpressionPrinter.written(call));
      case Expr.Literal _ -> isNegative(expr) ? SIGNED : POSTFIX;
      case Expr.Path _,
          Expr.Element _,
          Expr.At _,
          Expr.Member _,
          Expr.Call _,
          Expr.ListOf _,
          Expr.MapOf _,
          Expr.Template _ ->
          POSTFIX;
    };
  }

  static Precedence of(BinaryOperator operator) {
    return switch (operator) {
      case OR -> DISJUNCTION;
      case AND -> CONJUNCTION;
      case EQUAL,
          NOT_EQUAL,
          LESS,
          LESS_OR_EQUAL,
          GREATER,
          GREATER_OR_EQUAL,
          IN,
          NOT_IN,
          CONTAINS,
          STARTS_WITH,
          ENDS_WITH,
          MATCHES ->
          COMPARISON;
      case COALESCE -> COALESCING;
      case ADD, SUBTRACT -> SUM;
      case MULTIPLY, DIVIDE, REMAINDER -> PRODUCT;
      case POWER -> POWER;
    };
  }

  static boolean isNegative(Expr expr) {
    return switch (expr) {
      case Expr.Literal(Value.Num number, _) -> number.value().signum() < 0;
      case Expr.Literal(Value.Length length, _) -> length.value().isNegative();
      default -> false;
    };
  }
}
