package io.distric.dsl.check.expression;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Value;
import java.util.Optional;
import java.util.function.Function;

/** Finds texts such as {@code "10.0.0.0/8"} in literals, lists and constants. */
final class NetworkTexts {

  private NetworkTexts() {}

  /**
   * Returns the first network in an expression.
   *
   * @param constants returns the first network in the constant or list with a name
   */
  static Optional<String> first(Expr expr, Function<String, Optional<String>> constants) {
    return switch (expr) {
      case Expr.Literal(Value.Text(var text), _) when text.contains("/") ->
          Optional.of(text).filter(it -> Network.parse(it) != null);
      case Expr.Path name when name.segments().size() == 1 -> constants.apply(name.head());
      case Expr.ListOf list ->
          list.elements().stream().flatMap(it -> first(it, constants).stream()).findFirst();
      default -> Optional.empty();
    };
  }
}
