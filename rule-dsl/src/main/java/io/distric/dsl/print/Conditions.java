package io.distric.dsl.print;

import io.distric.dsl.ast.ConditionOperator;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Converts conditions to lists of comparisons for YAML and JSON: {@code {field: amount, operator:
 * greater_than, value: 5}}. Other conditions stay expressions.
 */
final class Conditions {

  /**
   * Maximum number of conditions that one expression can join, because of the limit of operators.
   */
  private static final int JOINED_MAX = 1_001;

  private Conditions() {}

  /** Converts conditions that are too many for one expression to a list; otherwise empty. */
  static Optional<Value> longList(Expr expr) {
    if (!(expr instanceof Expr.Binary joined)
        || (joined.operator() != Expr.BinaryOperator.AND
            && joined.operator() != Expr.BinaryOperator.OR)) {
      return Optional.empty();
    }
    List<Expr> operands = joined.operands();
    if (operands.size() <= JOINED_MAX) {
      return Optional.empty();
    }
    List<Value> conditions =
        operands.stream()
            .map(one -> comparison(one).orElseGet(() -> Parameters.expression(one)))
            .toList();
    String key = joined.operator() == Expr.BinaryOperator.AND ? "all" : "any";
    return Optional.of(new MapBuilder().put(key, new Value.Items(conditions)).done());
  }

  /** Converts comparisons that are joined with {@code and}; empty for other expressions. */
  static Optional<List<Value>> conjunction(Expr expr) {
    List<Value> comparisons = new ArrayList<>();
    Expr rest = expr;
    while (rest instanceof Expr.Binary(Expr.BinaryOperator op, Expr left, Expr right, _)
        && op == Expr.BinaryOperator.AND) {
      Optional<Value> last = comparison(right);
      if (last.isEmpty()) {
        return Optional.empty();
      }
      comparisons.add(last.get());
      rest = left;
    }
    Optional<Value> first = comparison(rest);
    if (first.isEmpty()) {
      return Optional.empty();
    }
    comparisons.add(first.get());
    Collections.reverse(comparisons);
    return Optional.of(comparisons);
  }

  private static Optional<Value> comparison(Expr expr) {
    return switch (expr) {
      case Expr.Binary binary -> binary(binary);
      case Expr.Between(Expr.Path path, Expr low, Expr high, boolean negated, _) when !negated ->
          Optional.of(
              comparison(path, ConditionOperator.BETWEEN)
                  .put(
                      "value",
                      new Value.Items(List.of(Parameters.value(low), Parameters.value(high))))
                  .done());
      case Expr.Is(Expr.Path path, Expr.Presence state, boolean negated, _) ->
          Optional.of(presence(path, state, negated));
      default -> Optional.empty();
    };
  }

  private static Value presence(Expr.Path path, Expr.Presence state, boolean negated) {
    MapBuilder builder = comparison(path, ConditionOperator.of(state));
    return (negated ? builder.put("value", Value.Bool.FALSE) : builder).done();
  }

  private static Optional<Value> binary(Expr.Binary binary) {
    Optional<ConditionOperator> operator = ConditionOperator.of(binary.operator());
    if (operator.isEmpty() || !(binary.left() instanceof Expr.Path path)) {
      return Optional.empty();
    }
    Value value = Parameters.value(binary.right());
    // YAML and JSON only accept a list or a reference as the value of in and not_in.
    boolean member =
        operator.get() == ConditionOperator.IN || operator.get() == ConditionOperator.NOT_IN;
    boolean scalar = !(value instanceof Value.Items) && !(value instanceof Value.Fields);
    return member && scalar
        ? Optional.empty()
        : Optional.of(comparison(path, operator.get()).put("value", value).done());
  }

  private static MapBuilder comparison(Expr.Path path, ConditionOperator operator) {
    return new MapBuilder()
        .put("field", ExpressionPrinter.path(path))
        .put("operator", operator.word());
  }
}
