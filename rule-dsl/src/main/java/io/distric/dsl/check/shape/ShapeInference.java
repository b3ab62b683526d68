package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.expand.ListExpression;
import io.distric.dsl.value.Builtin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the shape of an expression from the shapes of its parts, and warns of each part that can
 * never work. The expression must have no errors, and its macros must be expanded. Confined to one
 * thread.
 */
final class ShapeInference {

  private final ShapeNames names;
  private final ShapeParts parts;
  private final ShapeOperations operations;
  private final ShapeComparisons comparisons;

  /** The elements of the surrounding lambdas. */
  private final Map<String, ValueShape> elements = new HashMap<>();

  ShapeInference(ShapeNames names, ShapeWarnings warnings) {
    this.names = names;
    this.parts = new ShapeParts(warnings);
    this.operations = new ShapeOperations(warnings);
    this.comparisons = new ShapeComparisons(warnings);
  }

  ValueShape of(Expr expr) {
    return switch (expr) {
      case Expr.Literal(var value, _) -> ValueShape.of(value);
      case Expr.Path path ->
          ExpressionChecker.isAnyElement(path)
              ? new ValueShape.Items(path(path), false)
              : path(path);
      case Expr.At at -> parts.at(at, shaped(at.target()), shaped(at.key()));
      case Expr.Member member -> {
        Shaped target = shaped(member.target());
        yield names.whole(member).orElseGet(() -> parts.field(member, target, member.name()));
      }
      case Expr.Unary unary ->
          unary.operator() == Expr.UnaryOperator.NOT
              ? condition(unary.operand())
              : operations.negation(unary, shaped(unary.operand()));
      case Expr.Binary binary -> binary.operator().isTest() ? test(binary) : row(binary);
      case Expr.Between between -> between(between);
      case Expr.Is is -> {
        of(is.operand());
        yield ValueShape.of(Kind.BOOLEAN);
      }
      case Expr.Conditional(var condition, var then, var otherwise, _) -> {
        condition(condition);
        yield of(then).or(of(otherwise));
      }
      case Expr.Call call -> call(call);
      case Expr.Lambda _ -> ValueShape.Unknown.ANY;
      case Expr.Element(var name, _) -> elements.getOrDefault(name, ValueShape.Unknown.ANY);
      case Expr.ListOf(var all, _) ->
          new ValueShape.Items(
              all.stream().map(this::of).reduce(ValueShape::or).orElse(ValueShape.Unknown.ANY),
              false);
      case Expr.MapOf(var entries, _) -> entries(entries);
      case Expr.Template(var all, _) -> {
        all.forEach(this::of);
        yield ValueShape.of(Kind.TEXT);
      }
    };
  }

  /** Checks an expression that must be a condition, and returns the shape of all conditions. */
  ValueShape condition(Expr expr) {
    requireCondition(compared(expr));
    return ValueShape.of(Kind.BOOLEAN);
  }

  /** Returns the shape of a map with these entries. */
  ValueShape entries(List<Expr.Entry> entries) {
    Map<String, ValueShape> known = new LinkedHashMap<>();
    entries.forEach(entry -> known.put(entry.key(), of(entry.value())));
    return new ValueShape.Fields(known, ValueShape.Others.NONE, false);
  }

  /** Checks an expression that must be a list, and returns the shape of its elements. */
  ValueShape elementsOf(Expr list) {
    Shaped shaped = shaped(list);
    comparisons.require(shaped, "a list", Kind.LIST);
    return shaped.shape().elements();
  }

  /** Checks that a value can equal each of some others. */
  void cases(Shaped value, List<Expr> cases) {
    for (Expr each : cases) {
      Shaped other = shaped(each);
      comparisons.equality(each, value, other);
      names.equality(value, other);
    }
  }

  Shaped shaped(Expr expr) {
    return new Shaped(expr, of(expr));
  }

  /** In a comparison, {@code items[*]} is each element, and not the list. */
  private Shaped compared(Expr expr) {
    return new Shaped(expr, expr instanceof Expr.Path path ? path(path) : of(expr));
  }

  private ValueShape path(Expr.Path path) {
    return names.whole(path).orElseGet(() -> parts.path(path, names.named(path.head())));
  }

  private void requireCondition(Shaped value) {
    comparisons.require(value, "a condition", Kind.BOOLEAN);
  }

  private ValueShape test(Expr.Binary test) {
    Shaped left = compared(test.left());
    boolean member =
        test.operator() == Expr.BinaryOperator.IN || test.operator() == Expr.BinaryOperator.NOT_IN;
    if (member && test.right() instanceof Expr.ListOf(var all, _)) {
      cases(left, all);
    } else {
      Shaped right = compared(test.right());
      comparisons.check(test, left, right);
      if (test.operator() == Expr.BinaryOperator.EQUAL
          || test.operator() == Expr.BinaryOperator.NOT_EQUAL) {
        names.equality(left, right);
        names.equality(right, left);
      }
    }
    return ValueShape.of(Kind.BOOLEAN);
  }

  private ValueShape between(Expr.Between between) {
    Shaped operand = compared(between.operand());
    comparisons.order(
        between, operand, Expr.BinaryOperator.GREATER_OR_EQUAL, compared(between.low()));
    comparisons.order(
        between, operand, Expr.BinaryOperator.LESS_OR_EQUAL, compared(between.high()));
    return ValueShape.of(Kind.BOOLEAN);
  }

  /** Follows the left operands in a loop, because a thousand of them would overflow the stack. */
  private ValueShape row(Expr.Binary last) {
    List<Expr.Binary> row = new ArrayList<>();
    Expr first = last;
    while (first instanceof Expr.Binary next && !next.operator().isTest()) {
      row.add(next);
      first = next.left();
    }
    ValueShape shape = (isLogical(row.getLast()) ? compared(first) : shaped(first)).shape();
    for (Expr.Binary next : row.reversed()) {
      Shaped left = new Shaped(next.left(), shape);
      if (isLogical(next)) {
        requireCondition(left);
        shape = condition(next.right());
      } else if (next.operator() == Expr.BinaryOperator.COALESCE) {
        shape = shape.or(of(next.right()));
      } else {
        shape = operations.arithmetic(next, left, shaped(next.right()));
      }
    }
    return shape;
  }

  private static boolean isLogical(Expr.Binary binary) {
    return binary.operator() == Expr.BinaryOperator.AND
        || binary.operator() == Expr.BinaryOperator.OR;
  }

  private ValueShape call(Expr.Call call) {
    Builtin function = Builtin.named(call.function()).orElse(null);
    if (function != null && ListExpression.isOne(call)) {
      return listExpression(call, function, (Expr.Lambda) call.arguments().getLast());
    }
    List<Shaped> arguments = call.arguments().stream().map(this::shaped).toList();
    return function == null
        ? names.whole(call).orElse(ValueShape.Unknown.ANY)
        : operations.call(call, function, arguments);
  }

  private ValueShape listExpression(Expr.Call call, Builtin function, Expr.Lambda lambda) {
    ValueShape element = elementsOf(call.arguments().getFirst());
    ValueShape hidden = elements.put(lambda.name(), element);
    boolean tests = function.needsLambda() && function != Builtin.MAP;
    ValueShape body = tests ? condition(lambda.body()) : of(lambda.body());
    elements.put(lambda.name(), hidden == null ? ValueShape.Unknown.ANY : hidden);
    if (function == Builtin.MAP || function == Builtin.FILTER || function == Builtin.SORT) {
      return new ValueShape.Items(function == Builtin.MAP ? body : element, false);
    }
    return function == Builtin.COUNT ? ValueShape.Range.COUNT : ValueShape.of(Kind.of(function));
  }
}
