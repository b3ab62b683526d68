package io.distric.dsl.testing;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.LinkedHashMap;

/** Converts between values and the expressions that spell them. */
public final class LiteralValues {

  private LiteralValues() {}

  /** Returns an expression that consists of literals, lists and maps. */
  public static Expr expression(Value value) {
    return switch (value) {
      case Value.Fields fields -> map(fields);
      case Value.Items(var items) ->
          new Expr.ListOf(items.stream().map(LiteralValues::expression).toList(), Span.NONE);
      default -> new Expr.Literal(value, Span.NONE);
    };
  }

  /** Returns the expression of a map. */
  public static Expr.MapOf map(Value.Fields value) {
    return new Expr.MapOf(
        value.fields().entrySet().stream()
            .map(it -> new Expr.Entry(it.getKey(), expression(it.getValue())))
            .toList(),
        Span.NONE);
  }

  /** Evaluates a result of {@link #expression}. As in rules, durations and times become texts. */
  static Value value(Expr expr) {
    return Json.trusted(Json.write(exact(expr)));
  }

  private static Value exact(Expr expr) {
    if (expr instanceof Expr.MapOf map) {
      LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
      map.entries().forEach(it -> fields.put(it.key(), exact(it.value())));
      return new Value.Fields(fields);
    }
    return expr instanceof Expr.ListOf list
        ? new Value.Items(list.elements().stream().map(LiteralValues::exact).toList())
        : ((Expr.Literal) expr).value();
  }
}
