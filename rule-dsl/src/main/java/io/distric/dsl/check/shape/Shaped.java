package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.print.ExpressionPrinter;

/** An expression with the shape of its values. */
record Shaped(Expr expr, ValueShape shape) {

  Kind kind() {
    return shape.kind();
  }

  String shown() {
    return ExpressionPrinter.shown(expr);
  }

  /** A clause for messages, such as "input.at is a time as text". */
  String described() {
    return shown() + " is " + shape.described();
  }

  /** The expression with the shape that an operator sees. */
  Shaped asOperand() {
    return new Shaped(expr, shape.asOperand());
  }

  String convertedTo(Kind kind) {
    return (kind == Kind.TIME ? "timestamp(" : "duration(") + shown() + ")";
  }
}
