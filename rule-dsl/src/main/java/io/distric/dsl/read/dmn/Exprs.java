package io.distric.dsl.read.dmn;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;

/** Builds the expressions of a translation. FEEL's null is a missing value or null. */
final class Exprs {
  static final Expr NULL = literal(Value.Null.NULL);
  static final Expr TRUE = literal(Value.Bool.TRUE);
  static final Expr FALSE = literal(Value.Bool.FALSE);

  /** No literal is missing, but the element of an empty list is. */
  static final Expr MISSING = at(list(List.of()), number(0));

  /** The current element in {@link #each}. */
  static final Expr ELEMENT = new Expr.Element("each", Span.NONE);

  private Exprs() {}

  static Expr literal(Value value) {
    return new Expr.Literal(value, Span.NONE);
  }

  static Expr number(int value) {
    return literal(Value.Num.of(value));
  }

  static Expr list(List<Expr> elements) {
    return new Expr.ListOf(elements, Span.NONE);
  }

  static Expr at(Expr list, Expr position) {
    return new Expr.At(list, position, Span.NONE);
  }

  /** A field of the message, even if a declaration has its name. */
  static Expr field(String name) {
    return member(new Expr.Path(List.of(message()), Span.NONE), name);
  }

  static Expr member(Expr target, String name) {
    if (target instanceof Expr.Path(var segments, _) && segments.getFirst().equals(message())) {
      List<Expr.Segment> longer = new ArrayList<>(segments);
      longer.add(new Expr.Segment.Name(name));
      return new Expr.Path(longer, Span.NONE);
    }
    return new Expr.Member(target, name, Span.NONE);
  }

  private static Expr.Segment message() {
    return new Expr.Segment.Name("msg");
  }

  static Expr call(String function, Expr... arguments) {
    return new Expr.Call(function, List.of(arguments), Span.NONE);
  }

  /** Calls a list function with a body that reads {@link #ELEMENT}. */
  static Expr each(String function, Expr list, Expr body) {
    return call(function, list, new Expr.Lambda("each", body, Span.NONE));
  }

  static Expr binary(BinaryOperator operator, Expr left, Expr right) {
    return new Expr.Binary(operator, left, right, Span.NONE);
  }

  static Expr and(Expr left, Expr right) {
    return binary(BinaryOperator.AND, left, right);
  }

  /** Joins at least one condition, as a tree of little depth. */
  static Expr anyOf(List<Expr> conditions) {
    int half = conditions.size() / 2;
    return half == 0
        ? conditions.getFirst()
        : binary(
            BinaryOperator.OR,
            anyOf(conditions.subList(0, half)),
            anyOf(conditions.subList(half, conditions.size())));
  }

  static Expr not(Expr condition) {
    return new Expr.Unary(Expr.UnaryOperator.NOT, condition, Span.NONE);
  }

  static Expr choice(Expr condition, Expr then, Expr otherwise) {
    return new Expr.Conditional(condition, then, otherwise, Span.NONE);
  }

  static Expr orElse(Expr value, Expr fallback) {
    return value instanceof Expr.Literal && !value.equals(NULL)
        ? value
        : binary(BinaryOperator.COALESCE, value, fallback);
  }

  /** Is true or false, and never unknown. */
  static Expr isNull(Expr value) {
    return new Expr.Is(orElse(value, NULL), Expr.Presence.NULL, false, Span.NONE);
  }

  static Expr hasValue(Expr value) {
    return not(isNull(value));
  }

  /** Whether a condition is false or unknown. */
  static Expr isNotTrue(Expr condition) {
    return not(orElse(condition, FALSE));
  }
}
