package io.distric.dsl.tree;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.meaning.Counting;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the positions in lists that begin with a negative constant. Immutable. */
public final class NegativeConstants {

  /** The value of each constant, as far as it is known without a compiler; the rest is missing. */
  private final Map<String, Value> values = new HashMap<>();

  private final boolean mayHaveAny;

  /** Takes constants of which each one follows those that it reads. */
  public NegativeConstants(List<Expr.Entry> constants) {
    constants.forEach(entry -> values.put(entry.key(), value(entry.value())));
    mayHaveAny = values.values().stream().anyMatch(NegativeConstants::mayHaveNegative);
  }

  /** Returns false if no position can begin with a negative constant. */
  public boolean mayHaveAny() {
    return mayHaveAny;
  }

  /**
   * Returns the counting of a position as its author has written it.
   *
   * @param hidden the names of variables, which hide constants
   */
  public Counting counting(Expr.At at, Set<String> hidden) {
    if (!(at.firstOperand() instanceof Expr.Path first)
        || hidden.contains(first.head())
        || !values.containsKey(first.head())) {
      return at.written();
    }
    Value value = value(first);
    // The sign of a computed constant is unknown here. If it is the whole key, it does not matter.
    boolean counts = value instanceof Value.Missing ? first.equals(at.key()) : isNegative(value);
    return counts ? Counting.CONSTANT : Counting.UNSIGNED;
  }

  /** Marks an expression if it is such a position, and no meaning has fixed its counting. */
  public Expr marked(Expr expr, Set<String> hidden) {
    return mayHaveAny && expr instanceof Expr.At at && at.counting() == Counting.UNSIGNED
        ? at.with(counting(at, hidden))
        : expr;
  }

  /** Returns the value of an expression; missing if it is not known. */
  public Value value(Expr expr) {
    return switch (expr) {
      case Expr.Literal(var value, _) -> value;
      case Expr.Path path -> read(path);
      case Expr.Unary(var operator, var operand, _) ->
          operator == Expr.UnaryOperator.NEGATE ? Arithmetic.negate(value(operand)) : MISSING;
      case Expr.Binary binary -> calculated(binary);
      case Expr.MapOf(var entries, _) -> {
        LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
        entries.forEach(entry -> fields.put(entry.key(), value(entry.value())));
        yield new Value.Fields(fields);
      }
      case Expr.ListOf(var elements, _) ->
          new Value.Items(elements.stream().map(this::value).toList());
      case Expr.At _, Expr.Member _, Expr.Between _, Expr.Is _, Expr.Conditional _ -> MISSING;
      case Expr.Call _, Expr.Template _, Expr.Lambda _, Expr.Element _ -> MISSING;
    };
  }

  private Value read(Expr.Path path) {
    Value value = values.getOrDefault(path.head(), MISSING);
    for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
      value =
          switch (segment) {
            case Expr.Segment.Name(var name) -> Paths.field(value, name);
            case Expr.Segment.Index(var position) -> Paths.element(value, position);
            case Expr.Segment.Any _ -> MISSING;
          };
    }
    return value;
  }

  private Value calculated(Expr.Binary binary) {
    boolean adds = binary.operator() == Expr.BinaryOperator.ADD;
    if ((adds || binary.operator() == Expr.BinaryOperator.SUBTRACT)
        && value(binary.left()) instanceof Value.Num left
        && value(binary.right()) instanceof Value.Num right) {
      return adds ? Arithmetic.add(left, right) : Arithmetic.subtract(left, right);
    }
    return MISSING;
  }

  private static boolean isNegative(Value value) {
    return value instanceof Value.Num(var number) && number.signum() < 0;
  }

  /** Constants can contain each other many times, so this looks only one level deep. */
  private static boolean mayHaveNegative(Value value) {
    List<Value> parts =
        value instanceof Value.Fields(var fields) ? List.copyOf(fields.values()) : List.of(value);
    return (value instanceof Value.Items(var elements) ? elements : parts)
        .stream()
            .anyMatch(
                it ->
                    isNegative(it)
                        || it instanceof Value.Missing
                        || it instanceof Value.Fields
                        || it instanceof Value.Items);
  }
}
