package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Evaluates constant expressions. */
public final class Constants {

  private Constants() {}

  /**
   * Returns the value of a literal, a constant name or its negative, or a list or map of these.
   * Returns null for other expressions, also for calculations such as {@code 1 + 2}.
   *
   * @param names returns the value of a path, or null if it is not constant
   */
  public static @Nullable Value of(Expr expr, Function<Expr.Path, @Nullable Value> names) {
    return switch (expr) {
      case Expr.Literal(var value, _) -> value;
      case Expr.Path path -> names.apply(path);
      case Expr.Unary(var operator, var operand, _) when operator == Expr.UnaryOperator.NEGATE -> {
        Value value = of(operand, names);
        yield value == null ? null : Arithmetic.negate(value);
      }
      case Expr.ListOf(var elements, _) -> {
        Value[] values = all(elements, names);
        yield values == null ? null : Functions.list(values);
      }
      case Expr.MapOf(var entries, _) -> {
        Value[] values = all(entries.stream().map(Expr.Entry::value).toList(), names);
        yield values == null
            ? null
            : Functions.map(entries.stream().map(Expr.Entry::key).toArray(String[]::new), values);
      }
      case Expr.At _, Expr.Member _, Expr.Unary _, Expr.Binary _, Expr.Between _ -> null;
      case Expr.Lambda _, Expr.Element _ -> null;
      case Expr.Is _, Expr.Conditional _, Expr.Call _, Expr.Template _ -> null;
    };
  }

  private static Value @Nullable [] all(
      List<Expr> exprs, Function<Expr.Path, @Nullable Value> names) {
    Value[] values = new Value[exprs.size()];
    for (int i = 0; i < values.length; i++) {
      Value value = of(exprs.get(i), names);
      if (value == null) {
        return null;
      }
      values[i] = value;
    }
    return values;
  }
}
