package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Analyses how rules change a field, which is given as the text of its path. */
final class FieldUpdates {

  private FieldUpdates() {}

  /**
   * The operator with which a rule updates a field that it does not use in any other way. The order
   * of updates with the same operator has no effect.
   */
  static Optional<BinaryOperator> operator(Rule rule, String field) {
    List<Expr> values = new ArrayList<>();
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.SetField set && is(set.path(), field)) {
        values.add(set.value());
      } else if (effect instanceof Effect.Stop
          || (effect instanceof Effect.RemoveField remove && is(remove.path(), field))) {
        return Optional.empty();
      }
    }
    long reads = ReadPaths.of(rule).stream().filter(path -> is(path, field)).count();
    if (values.size() != 1 || reads != 1) {
      return Optional.empty();
    }
    return Stream.of(BinaryOperator.ADD, BinaryOperator.MULTIPLY)
        .filter(operator -> updates(values.getFirst(), operator, field))
        .findFirst();
  }

  private static boolean updates(Expr value, BinaryOperator operator, String field) {
    if (!(value instanceof Expr.Binary(var own, var left, var right, _))) {
      return false;
    }
    boolean subtracts = operator == BinaryOperator.ADD && own == BinaryOperator.SUBTRACT;
    // The operator + also joins texts, whose order matters.
    if ((own != operator && !subtracts) || isText(left) || isText(right)) {
      return false;
    }
    return isOldValue(left, field)
        || updates(left, operator, field)
        || (!subtracts && isOldValue(right, field));
  }

  private static boolean isText(Expr expr) {
    return expr instanceof Expr.Template || expr instanceof Expr.Literal(Value.Text _, _);
  }

  /** Whether an expression is the field, or the field with a number as its default. */
  private static boolean isOldValue(Expr expr, String field) {
    return expr instanceof Expr.Binary(var operator, var left, Expr.Literal(Value.Num _, _), _)
            && operator == BinaryOperator.COALESCE
        ? is(left, field)
        : is(expr, field);
  }

  private static boolean is(Expr expr, String field) {
    return expr instanceof Expr.Path path && ExpressionPrinter.path(path).equals(field);
  }
}
