package io.distric.dsl.check.condition;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.check.condition.Atom.Test;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.value.Network;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Splits a condition without lets into cases, of which one is true whenever the condition is. No
 * atom of a case is opaque, so each test at least excludes its own negation.
 */
public record Cases(AtomReader atoms) {

  /** An operand of {@code and} that would give more cases counts as one test. */
  private static final int CASES_MAX = 256;

  public List<Conjunction> of(Expr condition) {
    return of(condition, false).stream().map(Conjunction::new).toList();
  }

  private List<List<Atom>> of(Expr expr, boolean negated) {
    return switch (expr) {
      case Expr.Unary not when not.operator() == Expr.UnaryOperator.NOT ->
          of(not.operand(), !negated);
      case Expr.Binary all
          when all.operator() == (negated ? BinaryOperator.OR : BinaryOperator.AND) ->
          product(all.operands(), negated);
      case Expr.Binary any
          when any.operator() == (negated ? BinaryOperator.AND : BinaryOperator.OR) ->
          any.operands().stream().flatMap(it -> of(it, negated).stream()).toList();
      case Expr.Binary(var operator, var left, var right, var span)
          when operator == BinaryOperator.NOT_IN && isSingle(expr) ->
          of(new Expr.Binary(BinaryOperator.IN, left, right, span), !negated);
      case Expr.Between(var operand, var low, var high, var not, var span) when isSingle(expr) -> {
        Expr above = new Expr.Binary(BinaryOperator.GREATER_OR_EQUAL, operand, low, span);
        Expr below = new Expr.Binary(BinaryOperator.LESS_OR_EQUAL, operand, high, span);
        yield of(new Expr.Binary(BinaryOperator.AND, above, below, span), negated != not);
      }
      case Expr.Binary(var operator, Expr.Binary value, var right, var span)
          when value.operator() == BinaryOperator.COALESCE && operator.isTest() ->
          withFallback(value, it -> new Expr.Binary(operator, it, right, span), negated);
      case Expr.Binary value when value.operator() == BinaryOperator.COALESCE ->
          withFallback(value, it -> it, negated);
      default -> test(expr, negated);
    };
  }

  private List<List<Atom>> product(List<Expr> operands, boolean negated) {
    List<List<Atom>> cases = List.of(List.of());
    for (Expr operand : operands) {
      List<List<Atom>> own = of(operand, negated);
      boolean fits = cases.size() == 1 || (long) cases.size() * own.size() <= CASES_MAX;
      List<List<Atom>> next = new ArrayList<>();
      for (List<Atom> more : fits ? own : List.of(List.of(truth(operand, negated)))) {
        cases.forEach(it -> next.add(Stream.concat(it.stream(), more.stream()).toList()));
      }
      cases = next;
    }
    return cases;
  }

  /** A test of {@code a ?? b} tests {@code a}, or else {@code b} if {@code a} has no value. */
  private List<List<Atom>> withFallback(
      Expr.Binary value, UnaryOperator<Expr> test, boolean negated) {
    List<List<Atom>> cases = new ArrayList<>(of(test.apply(value.left()), negated));
    // A constant fallback fails the test if a value that equals it does.
    Expr same = new Expr.Binary(BinaryOperator.EQUAL, value.left(), value.right(), value.span());
    if (atoms.known(value.right(), Map.of()).isPresent()) {
      Conjunction equal = new Conjunction(test(same, false).getFirst());
      if (cases.stream().allMatch(it -> new Conjunction(it).excludes(equal))) {
        return cases;
      }
    }
    for (Expr.Presence none : List.of(Expr.Presence.MISSING, Expr.Presence.NULL)) {
      List<Atom> absent =
          test(new Expr.Is(value.left(), none, false, value.span()), false).getFirst();
      for (List<Atom> other : of(test.apply(value.right()), negated)) {
        cases.add(Stream.concat(absent.stream(), other.stream()).toList());
      }
    }
    return cases;
  }

  private List<List<Atom>> test(Expr expr, boolean negated) {
    List<Atom> plain = new ArrayList<>();
    atoms.test(expr, negated, Map.of(), plain);
    if (plain.stream().noneMatch(it -> it.test() instanceof Test.Opaque)) {
      return List.of(plain);
    }
    List<Atom> own = new ArrayList<>(List.of(truth(expr, negated)));
    if (expr instanceof Expr.Binary binary && isSingle(expr)) {
      compared(binary, negated, own.getFirst().expr()).ifPresent(it -> own.set(0, it));
      own.addAll(negated ? List.of() : characters(binary));
    }
    List<Network> networks = negated || !isSingle(expr) ? List.of() : networks(expr);
    return networks.isEmpty()
        ? List.of(own)
        : networks.stream().map(it -> inside(it, expr, own.getFirst())).toList();
  }

  private static Atom truth(Expr expr, boolean negated) {
    return new Atom(
        ExpressionPrinter.print(expr),
        new Test.OneOf(Set.of(Value.Bool.of(!negated))),
        negated ? new Expr.Unary(Expr.UnaryOperator.NOT, expr, expr.span()) : expr);
  }

  /** Reads a comparison as a test of a number: of a time, or of the difference of both sides. */
  private Optional<Atom> compared(Expr.Binary test, boolean negated, Expr whole) {
    BinaryOperator operator = negated ? AtomReader.opposite(test.operator()) : test.operator();
    BinaryOperator mirrored = operator.mirrored();
    if (mirrored == null) {
      return Optional.empty();
    }
    String left = ExpressionPrinter.print(test.left());
    String right = ExpressionPrinter.print(test.right());
    Value zero = Value.Num.of(0);
    return seconds(test.right())
        .flatMap(it -> atom("seconds of " + left, operator, it, whole))
        .or(
            () ->
                seconds(test.left())
                    .flatMap(it -> atom("seconds of " + right, mirrored, it, whole)))
        .or(
            () ->
                left.compareTo(right) < 0
                    ? atom(left + " minus " + right, operator, zero, whole)
                    : atom(right + " minus " + left, mirrored, zero, whole));
  }

  private static Optional<Atom> atom(
      String subject, BinaryOperator operator, Value to, Expr whole) {
    return AtomReader.test(operator, to).map(test -> new Atom(subject, test, whole));
  }

  private Optional<Value> seconds(Expr expr) {
    return atoms.known(expr, Map.of()).flatMap(Cases::seconds);
  }

  private static Optional<Value> seconds(Value value) {
    return switch (value) {
      case Value.Time(var at) -> seconds(at.getEpochSecond(), at.getNano());
      case Value.Length(var length) -> seconds(length.getSeconds(), length.getNano());
      case Value.Text(var text) ->
          Times.instant(text)
              .<Value>map(Value.Time::new)
              .or(() -> Times.length(text).map(Value.Length::new))
              .flatMap(Cases::seconds);
      default -> Optional.empty();
    };
  }

  private static Optional<Value> seconds(long whole, int nanos) {
    return Optional.of(new Value.Num(BigDecimal.valueOf(whole).add(BigDecimal.valueOf(nanos, 9))));
  }

  /** A prefix or suffix fixes the character at each of its positions. */
  private List<Atom> characters(Expr.Binary test) {
    boolean starts = test.operator() == BinaryOperator.STARTS_WITH;
    List<Atom> fixed = new ArrayList<>();
    if ((starts || test.operator() == BinaryOperator.ENDS_WITH)
        && atoms.known(test.right(), Map.of()).orElse(null) instanceof Value.Text(var text)) {
      String subject = " of " + ExpressionPrinter.print(test.left());
      for (int i = 0; i < text.length(); i++) {
        Test character = new Test.OneOf(Set.of(Value.Num.of(text.charAt(i))));
        fixed.add(new Atom((starts ? i : i - text.length()) + subject, character, test));
      }
    }
    return fixed;
  }

  /** The constant networks in which a test looks for an address; empty for other tests. */
  private List<Network> networks(Expr test) {
    boolean isTest =
        (test instanceof Expr.Binary binary && binary.isNetworkTest())
            || (test instanceof Expr.Call call && call.function().equals("in_network"));
    List<Value> all =
        isTest
            ? atoms
                .known(SubExpressions.of(test).getLast(), Map.of())
                .map(it -> it instanceof Value.Items(var elements) ? elements : List.of(it))
                .orElse(List.of())
            : List.of();
    return all.size() > CASES_MAX
        ? List.of()
        : all.stream()
            .map(it -> it instanceof Value.Text(var text) ? Network.parse(text) : null)
            .filter(Objects::nonNull)
            .toList();
  }

  private static List<Atom> inside(Network network, Expr test, Atom truth) {
    String subject = "address of " + ExpressionPrinter.print(SubExpressions.of(test).getFirst());
    return List.of(
        truth,
        atom(subject, BinaryOperator.GREATER_OR_EQUAL, network.firstNumber(), test).orElseThrow(),
        atom(subject, BinaryOperator.LESS_OR_EQUAL, network.lastNumber(), test).orElseThrow());
  }

  /** Two tests with [*] can be true for different elements. */
  private static boolean isSingle(Expr test) {
    return ReadPaths.of(test).stream()
        .noneMatch(it -> it.segments().contains(Expr.Segment.Any.ANY));
  }
}
