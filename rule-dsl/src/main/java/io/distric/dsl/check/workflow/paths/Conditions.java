package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Confined to one thread. Computes the runs in which a condition is true. A test of unknown values
 * is a free choice, which is the same wherever the test stands.
 */
final class Conditions {

  private static final Expr TRUE = new Expr.Literal(Value.Bool.TRUE, Span.NONE);

  /** Maximum number of constants with which one value is compared exactly. */
  private static final int BOUNDS_MAX = 64;

  private final Facts facts;
  private final Map<String, Expr> constants = new HashMap<>();
  private final Map<Expr, Runs> tests = new HashMap<>();
  private final Map<Expr, Map<Bound, Runs>> bounds = new HashMap<>();

  /** A value that an expression has in some runs. */
  private record Case(Expr value, Runs runs) {}

  /** A comparison with a constant, by {@code ==}, {@code <} or {@code >}. */
  private record Bound(BinaryOperator operator, Value limit) {

    boolean holdsFor(Value value) {
      return Truth.TRUE
          == switch (operator) {
            case LESS -> Comparison.less(value, limit);
            case GREATER -> Comparison.greater(value, limit);
            default -> Comparison.equal(value, limit);
          };
    }
  }

  Conditions(Facts facts, List<Expr.Entry> constants) {
    this.facts = facts;
    constants.forEach(it -> this.constants.put(it.key(), it.value()));
  }

  Runs holding(Expr condition) {
    return switch (condition) {
      case Expr.Unary(_, var operand, _) -> holding(operand).others();
      case Expr.Is(var operand, var state, var negated, _) -> presence(operand, state, negated);
      case Expr.Conditional(var test, var then, var otherwise, _) -> {
        Runs chosen = holding(test);
        yield holding(then).and(chosen).or(holding(otherwise).without(chosen));
      }
      case Expr.Binary binary -> binary(binary);
      default -> compare(BinaryOperator.EQUAL, condition, TRUE);
    };
  }

  /** Returns the runs in which a value equals one of some others. */
  Runs among(Expr value, List<Expr> others) {
    return others.stream()
        .map(it -> compare(BinaryOperator.EQUAL, value, it))
        .reduce(facts.choices.none(), Runs::or);
  }

  private Runs presence(Expr operand, Expr.Presence state, boolean negated) {
    Runs present = facts.present(operand);
    Runs runs = state == Expr.Presence.PRESENT ? present : present.others();
    if (state == Expr.Presence.NULL && operand instanceof Expr.Path path) {
      runs = runs.without(facts.lacking(path));
    }
    return negated ? runs.others() : runs;
  }

  private Runs binary(Expr.Binary test) {
    Expr left = test.left();
    Expr right = test.right();
    return switch (test.operator()) {
      case AND -> test.operands().stream().map(this::holding).reduce(Runs::and).orElseThrow();
      case OR -> test.operands().stream().map(this::holding).reduce(Runs::or).orElseThrow();
      case EQUAL, LESS, GREATER -> compare(test.operator(), left, right);
      case NOT_EQUAL -> compare(BinaryOperator.EQUAL, left, right).others();
      case LESS_OR_EQUAL -> compare(BinaryOperator.GREATER, left, right).others();
      case GREATER_OR_EQUAL -> compare(BinaryOperator.LESS, left, right).others();
      case IN -> contained(left, right);
      case NOT_IN -> contained(left, right).others();
      default -> compare(BinaryOperator.EQUAL, test, TRUE);
    };
  }

  private Runs contained(Expr value, Expr list) {
    return resolved(list) instanceof Expr.ListOf(var elements, _) && elements.size() <= BOUNDS_MAX
        ? among(value, elements)
        : choice(new Expr.Binary(BinaryOperator.IN, value, list, Span.NONE));
  }

  private Expr resolved(Expr value) {
    return value instanceof Expr.Path path && path.segments().size() == 1
        ? constants.getOrDefault(path.head(), value)
        : value;
  }

  private Runs compare(BinaryOperator operator, Expr left, Expr right) {
    Runs runs = facts.choices.none();
    List<Case> others = cases(right);
    for (Case one : cases(left)) {
      for (Case other : others) {
        runs = runs.or(one.runs.and(other.runs).and(test(operator, one.value, other.value)));
      }
    }
    return runs;
  }

  /** Returns the cases in which an expression has a value. */
  private List<Case> cases(Expr expr) {
    List<Case> cases = new ArrayList<>();
    List<Expr> operands = expr.operands(BinaryOperator.COALESCE);
    Runs rest = facts.choices.all();
    for (int i = 0; i < operands.size(); i++) {
      Expr operand = resolved(operands.get(i));
      Runs used = i == operands.size() - 1 ? rest : rest.and(facts.present(operand));
      casesOfOperand(operand).forEach(it -> cases.add(new Case(it.value, it.runs.and(used))));
      rest = rest.without(used);
    }
    return cases;
  }

  private List<Case> casesOfOperand(Expr operand) {
    if (!(operand instanceof Expr.Path path)) {
      return List.of(new Case(operand, facts.choices.all()));
    }
    Map<Value, Runs> values = facts.values(path);
    return values.isEmpty()
        ? List.of(new Case(path, facts.lacking(path).others()))
        : values.entrySet().stream()
            .map(it -> new Case(new Expr.Literal(it.getKey(), Span.NONE), it.getValue()))
            .toList();
  }

  private Runs test(BinaryOperator operator, Expr left, Expr right) {
    if (!(right instanceof Expr.Literal(var limit, _))) {
      return left instanceof Expr.Literal || operator == BinaryOperator.LESS
          ? mirrored(operator, left, right)
          : choice(new Expr.Binary(operator, left, right, Span.NONE));
    }
    Bound bound = new Bound(operator, limit);
    if (left instanceof Expr.Literal(var value, _)) {
      return bound.holdsFor(value) ? facts.choices.all() : facts.choices.none();
    }
    if (limit instanceof Value.Bool(boolean wanted)) {
      return wanted ? choice(left) : choice(left).others();
    }
    Runs runs = within(left, bound).and(facts.causing(left, limit));
    if (left instanceof Expr.Path path && Facts.field(path).equals("round")) {
      Runs first = facts.firstRound(path.head()).orElse(facts.choices.none());
      return bound.holdsFor(Value.Num.of(1)) ? runs.or(first) : runs.without(first);
    }
    return runs;
  }

  private Runs mirrored(BinaryOperator operator, Expr one, Expr other) {
    return test(Objects.requireNonNull(operator.mirrored()), other, one);
  }

  /** Makes a comparison agree with the earlier ones: a value above 100 is also above 10. */
  private Runs within(Expr value, Bound bound) {
    Map<Bound, Runs> known =
        changes(value)
            ? new HashMap<>()
            : bounds.computeIfAbsent(value, _ -> new LinkedHashMap<>());
    Runs runs = known.get(bound);
    if (runs != null) {
      return runs;
    }
    runs = facts.choices.all().some();
    for (var earlier : known.entrySet().stream().limit(BOUNDS_MAX).toList()) {
      var samples =
          samples(bound, earlier.getKey())
              .collect(Collectors.partitioningBy(earlier.getKey()::holdsFor));
      runs = decided(runs, earlier.getValue(), bound, samples.getOrDefault(true, List.of()));
      runs =
          decided(runs, earlier.getValue().others(), bound, samples.getOrDefault(false, List.of()));
    }
    known.put(bound, runs);
    return runs;
  }

  /** Adds or removes a part of the runs, if all samples of this part give the same answer. */
  private static Runs decided(Runs runs, Runs part, Bound bound, List<Value> samples) {
    if (samples.stream().map(bound::holdsFor).distinct().count() != 1) {
      return runs;
    }
    return bound.holdsFor(samples.getFirst()) ? runs.or(part) : runs.without(part);
  }

  /** Returns a value for each combination of two bounds that is possible; none if unknown. */
  private static Stream<Value> samples(Bound one, Bound other) {
    if (one.limit instanceof Value.Num(var a) && other.limit instanceof Value.Num(var b)) {
      BigDecimal middle = a.add(b).divide(BigDecimal.TWO);
      return Stream.of(
              a, b, middle, a.min(b).subtract(BigDecimal.ONE), a.max(b).add(BigDecimal.ONE))
          .map(Value.Num::new);
    }
    return one.operator == BinaryOperator.EQUAL && other.operator == BinaryOperator.EQUAL
        ? Stream.of(one.limit, other.limit, Value.Null.NULL)
        : Stream.of();
  }

  private Runs choice(Expr test) {
    return changes(test)
        ? facts.choices.all().some()
        : tests.computeIfAbsent(test, _ -> facts.choices.all().some());
  }

  /** Forgets the tests of a loop's values, because these change at the end of a round. */
  void forget(String loop) {
    Predicate<Expr> reads =
        it -> ReadPaths.of(it).stream().anyMatch(path -> path.head().equals(loop));
    facts.forget(reads);
    tests.keySet().removeIf(reads);
    bounds.keySet().removeIf(reads);
  }

  private static boolean changes(Expr expr) {
    return Calls.in(expr).stream().anyMatch(it -> it.function().equals("clock"));
  }
}
