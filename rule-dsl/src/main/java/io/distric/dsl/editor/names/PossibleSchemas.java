package io.distric.dsl.editor.names;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.editor.names.Name.Kind;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the schemas that a message can have if none is named. The results contain {@link
 * Name#UNKNOWN} if it can also have none.
 *
 * @param schemas in the order in which their conditions are tried
 */
record PossibleSchemas(List<Schema> schemas) {

  /** In this order, {@code and} is the minimum and {@code or} is the maximum. */
  private enum Match {
    NO,
    MAYBE,
    YES
  }

  /** The schemas of the messages that pass the condition of a rule or window. */
  Set<Name> passing(Optional<Expr> condition) {
    Map<List<Expr.Segment>, Value> required = new HashMap<>();
    for (Expr part : condition.map(it -> it.operands(Expr.BinaryOperator.AND)).orElse(List.of())) {
      if (part instanceof Expr.Binary(var operator, Expr.Path path, Expr.Literal literal, _)
          && operator == Expr.BinaryOperator.EQUAL) {
        required.put(path.field(), literal.value());
      }
    }
    return select(path -> Optional.ofNullable(required.get(path.field())), Match.MAYBE);
  }

  /** The schemas of a message that a test or a task writes out. */
  Set<Name> of(Expr message) {
    return select(path -> field(message, path.field()), Match.NO);
  }

  private static Optional<Value> field(Expr value, List<Expr.Segment> path) {
    if (path.isEmpty()) {
      return value instanceof Expr.Literal literal
          ? Optional.of(literal.value())
          : Optional.empty();
    }
    if (!(ExpressionWords.unfolded(value) instanceof Expr.MapOf map
        && path.getFirst() instanceof Expr.Segment.Name(String key))) {
      return Optional.empty();
    }
    return map.entries().stream()
        .filter(entry -> entry.key().equals(key))
        .findFirst()
        .map(entry -> field(entry.value(), path.subList(1, path.size())))
        .orElse(Optional.of(Value.Missing.MISSING));
  }

  private Set<Name> select(Function<Expr.Path, Optional<Value>> fields, Match withoutCondition) {
    Set<Name> possible = new LinkedHashSet<>();
    for (Schema schema : schemas) {
      Match match = schema.match().map(it -> match(it, fields)).orElse(withoutCondition);
      if (match != Match.NO) {
        possible.add(Name.of(Kind.SCHEMA, schema.name()));
      }
      if (match == Match.YES) {
        return possible;
      }
    }
    possible.add(Name.UNKNOWN);
    return possible;
  }

  private static Match match(Expr condition, Function<Expr.Path, Optional<Value>> fields) {
    if (!(condition instanceof Expr.Binary(var operator, var left, var right, _))) {
      return Match.MAYBE;
    }
    Optional<Value> field = left instanceof Expr.Path path ? fields.apply(path) : Optional.empty();
    return switch (operator) {
      case AND -> Collections.min(List.of(match(left, fields), match(right, fields)));
      case OR -> Collections.max(List.of(match(left, fields), match(right, fields)));
      case EQUAL -> isAmong(field, List.of(right));
      case IN ->
          ExpressionWords.unfolded(right) instanceof Expr.ListOf list
              ? isAmong(field, list.elements())
              : Match.MAYBE;
      default -> Match.MAYBE;
    };
  }

  private static Match isAmong(Optional<Value> field, List<Expr> allowed) {
    if (field.isEmpty() || !allowed.stream().allMatch(Expr.Literal.class::isInstance)) {
      return Match.MAYBE;
    }
    return allowed.contains(new Expr.Literal(field.get(), Span.NONE)) ? Match.YES : Match.NO;
  }
}
