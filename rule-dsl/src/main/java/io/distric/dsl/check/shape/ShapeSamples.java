package io.distric.dsl.check.shape;

import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Sample values for each shape. If an operation has no result for any of them, it never has one. So
 * the checker can ask the code that evaluates expressions, and needs no copy of its rules.
 */
final class ShapeSamples {

  private static final Value TIME = new Value.Time(Instant.EPOCH);
  private static final Value DURATION = new Value.Length(Duration.ofHours(1));
  private static final Value TIME_TEXT = new Value.Text("1970-01-01T00:00:00Z");
  private static final Value DURATION_TEXT = new Value.Text("1h");
  private static final Value NUMBER = Value.Num.of(1);
  private static final Value BOOLEAN = new Value.Bool(true);
  private static final Value LIST = new Value.Items(List.of(NUMBER));
  private static final Value MAP = new Value.Fields(new LinkedHashMap<>());

  private static final List<Value> TEXTS = List.of(new Value.Text("1"), TIME_TEXT, DURATION_TEXT);
  private static final List<Value> DATA =
      Stream.of(List.of(NUMBER), TEXTS, List.of(BOOLEAN, LIST, MAP)).flatMap(List::stream).toList();
  private static final List<Value> ALL =
      Stream.concat(DATA.stream(), Stream.of(TIME, DURATION)).toList();

  private ShapeSamples() {}

  static List<Value> of(ValueShape shape) {
    return switch (shape) {
      case ValueShape.Unknown _ -> shape == ValueShape.Unknown.DATA ? DATA : ALL;
      case ValueShape.Plain _, ValueShape.Whole _, ValueShape.Normalised _ -> of(shape.kind());
      case ValueShape.Fields _, ValueShape.Rows _, ValueShape.Guessed _ -> of(shape.kind());
      case ValueShape.Untyped(var meant) -> of(new ValueShape.Spelt(meant));
      case ValueShape.Constant(var value) -> List.of(value);
      case ValueShape.Words(var words) -> words.stream().<Value>map(Value.Text::new).toList();
      case ValueShape.Range(var low, var high) -> List.of(Value.Num.of(low), Value.Num.of(high));
      case ValueShape.Probability _ -> List.of(Value.Num.of(0), Value.Num.of(1));
      case ValueShape.Spelt(var meant) -> List.of(meant == Kind.TIME ? TIME_TEXT : DURATION_TEXT);
      case ValueShape.Items _ ->
          (shape.elements() instanceof ValueShape.Items ? List.of(LIST) : of(shape.elements()))
              .stream().<Value>map(element -> new Value.Items(List.of(element))).toList();
    };
  }

  private static List<Value> of(Kind kind) {
    return switch (kind) {
      case BOOLEAN -> List.of(BOOLEAN);
      case NUMBER -> List.of(NUMBER);
      case TEXT -> TEXTS;
      case TIME -> List.of(TIME);
      case DURATION -> List.of(DURATION);
      case LIST -> List.of(LIST);
      case MAP -> List.of(MAP);
      case ANY, NULL, TEMPORAL -> ALL;
    };
  }

  /** The shape of the results of an operation; empty if all are missing. */
  static Optional<ValueShape> results(
      ValueShape left, ValueShape right, BiFunction<Value, Value, Value> operation) {
    boolean exact = left instanceof ValueShape.Constant && right instanceof ValueShape.Constant;
    ValueShape all = null;
    List<Value> others = of(right);
    for (Value one : of(left)) {
      for (Value other : others) {
        Value result = operation.apply(one, other);
        if (!(result instanceof Value.Missing)) {
          // A text is not kept, because each operation can double its length.
          ValueShape shape =
              exact && !(result instanceof Value.Text)
                  ? ValueShape.of(result)
                  : ValueShape.of(Kind.of(result));
          all = all == null ? shape : all.or(shape);
        }
      }
    }
    return Optional.ofNullable(all);
  }

  /** Whether a test holds for some pair of samples. */
  static boolean anyPair(ValueShape left, ValueShape right, BiPredicate<Value, Value> test) {
    List<Value> others = of(right);
    for (Value one : of(left)) {
      for (Value other : others) {
        if (test.test(one, other)) {
          return true;
        }
      }
    }
    return false;
  }
}
