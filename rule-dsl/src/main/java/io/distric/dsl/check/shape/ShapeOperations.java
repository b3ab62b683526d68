package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.check.expression.ArithmeticKinds;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Builtin;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.IsoDurations;
import io.distric.dsl.value.TimeOperands;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Finds the shapes of calculations and calls, and warns of those that never have a result. */
record ShapeOperations(ShapeWarnings warnings) {

  /** Their results do not depend on their arguments alone. */
  private static final Set<Builtin> OF_THE_MESSAGE =
      Set.of(
          Builtin.NOW,
          Builtin.TODAY,
          Builtin.CLOCK,
          Builtin.IS_VALID,
          Builtin.FROM_ENDPOINT,
          Builtin.FROM_ROLE,
          Builtin.FROM_WORKFLOW);

  /** They convert times and durations, as operators do. */
  private static final Set<Builtin> AGGREGATES =
      Set.of(Builtin.MIN, Builtin.MAX, Builtin.SUM, Builtin.AVG);

  private static final Map<Builtin, ValueShape> SPECIAL_RESULTS =
      Map.of(
          Builtin.HOUR, new ValueShape.Range(0, 23),
          Builtin.MINUTE, new ValueShape.Range(0, 59),
          Builtin.WEEKDAY, new ValueShape.Range(1, 7),
          Builtin.LENGTH, ValueShape.Range.COUNT,
          Builtin.LOWER, new ValueShape.Normalised(Builtin.LOWER),
          Builtin.UPPER, new ValueShape.Normalised(Builtin.UPPER),
          Builtin.TRIM, new ValueShape.Normalised(Builtin.TRIM),
          Builtin.SPLIT, new ValueShape.Items(ValueShape.of(Kind.TEXT), false),
          Builtin.JSON, ValueShape.Unknown.DATA);

  ValueShape arithmetic(Expr.Binary binary, Shaped left, Shaped right) {
    if (dividesByZero(binary.operator(), right)) {
      return warnings.missing(binary, "it divides by 0", "use another divisor");
    }
    boolean adds = binary.operator() == Expr.BinaryOperator.ADD;
    Optional<ValueShape> result =
        adds && (isSpelt(left) || isSpelt(right))
            ? ShapeSamples.results(left.shape(), right.shape(), TimeOperands::add)
            : ShapeSamples.results(
                left.shape().asOperand(), right.shape().asOperand(), operation(binary.operator()));
    if (adds
        && left.shape() instanceof ValueShape.Untyped
        && right.shape() instanceof ValueShape.Untyped) {
      warnings.warn(
          DiagnosticCode.TIME_AS_TEXT,
          binary,
          "'+' joins the texts %s and %s".formatted(left.shown(), right.shown()),
          "declare their types");
      return ValueShape.Unknown.ANY;
    }
    if (isSpelt(left) && isSpelt(right) && result.equals(Optional.of(ValueShape.of(Kind.TEXT)))) {
      warnings.warn(
          DiagnosticCode.TIME_AS_TEXT,
          binary,
          "'+' joins two texts here, because two times have no sum",
          "add a duration to a time, or subtract two times");
      return ValueShape.Unknown.ANY;
    }
    return result.orElseGet(
        () ->
            warnings.missing(
                binary,
                "'%s' has no result if %s and %s"
                    .formatted(
                        binary.operator().word(),
                        left.asOperand().described(),
                        right.asOperand().described()),
                ArithmeticKinds.functionHint(binary.operator(), left.kind(), right.kind())
                    .orElse(
                        "use other values, or convert them with number(), text(), timestamp() or"
                            + " duration()")));
  }

  private static boolean dividesByZero(Expr.BinaryOperator operator, Shaped right) {
    return (operator == Expr.BinaryOperator.DIVIDE || operator == Expr.BinaryOperator.REMAINDER)
        && right.shape() instanceof ValueShape.Constant(Value.Num(var divisor))
        && divisor.signum() == 0;
  }

  private static BiFunction<Value, Value, Value> operation(Expr.BinaryOperator operator) {
    return switch (operator) {
      case ADD -> Arithmetic::add;
      case SUBTRACT -> Arithmetic::subtract;
      case MULTIPLY -> Arithmetic::multiply;
      case DIVIDE -> Arithmetic::divide;
      case REMAINDER -> Arithmetic::remainder;
      case POWER -> Arithmetic::power;
      case AND,
          OR,
          COALESCE,
          EQUAL,
          NOT_EQUAL,
          LESS,
          LESS_OR_EQUAL,
          GREATER,
          GREATER_OR_EQUAL,
          IN,
          NOT_IN,
          CONTAINS,
          STARTS_WITH,
          ENDS_WITH,
          MATCHES ->
          throw new IllegalArgumentException("internal error: not arithmetic: " + operator);
    };
  }

  private static boolean isSpelt(Shaped operand) {
    return operand.shape() instanceof ValueShape.Spelt;
  }

  ValueShape negation(Expr.Unary unary, Shaped operand) {
    return apply(operand.shape().asOperand(), Arithmetic::negate)
        .orElseGet(
            () ->
                warnings.missing(
                    unary, operand.asOperand().described(), "use a number or a duration"));
  }

  private static Optional<ValueShape> apply(ValueShape operand, Function<Value, Value> operation) {
    return ShapeSamples.results(
        operand, ValueShape.of(Value.Num.of(0)), (value, _) -> operation.apply(value));
  }

  /** Checks a call without a lambda. */
  ValueShape call(Expr.Call call, Builtin function, List<Shaped> arguments) {
    ValueShape result = SPECIAL_RESULTS.getOrDefault(function, ValueShape.of(Kind.of(function)));
    if (OF_THE_MESSAGE.contains(function)) {
      return result;
    }
    for (int i = 0; i < arguments.size(); i++) {
      Shaped argument =
          AGGREGATES.contains(function) ? arguments.get(i).asOperand() : arguments.get(i);
      Kind expected = Kind.argumentOf(function, i);
      boolean fits =
          arguments.size() == 1
              ? apply(argument.shape(), it -> function.apply(it, new Value[] {it})).isPresent()
              : fits(argument.kind(), expected);
      if (!fits) {
        String reason = "%s() has no result for %s".formatted(call.function(), found(argument));
        return warnings.missing(call, reason, argumentHint(function, expected, argument));
      }
    }
    return switch (function) {
      case CHUNK -> chunks(call, arguments.getFirst(), arguments.getLast());
      case FLATTEN -> flattened(arguments.getFirst().shape());
      case SLICE, SORT, REVERSE ->
          new ValueShape.Items(arguments.getFirst().shape().elements(), false);
      default -> result;
    };
  }

  private ValueShape chunks(Expr.Call call, Shaped list, Shaped size) {
    if (size.shape() instanceof ValueShape.Constant(var value) && !Functions.isChunkSize(value)) {
      return warnings.missing(
          call,
          "no part can have " + size.shown() + " elements",
          "pass a whole number of at least 1");
    }
    return new ValueShape.Items(new ValueShape.Items(list.shape().elements(), false), false);
  }

  private static ValueShape flattened(ValueShape list) {
    ValueShape element = list.elements();
    boolean mayBeList = element.kind().isOneOf(Kind.LIST, Kind.ANY);
    return new ValueShape.Items(mayBeList ? element.elements() : element, false);
  }

  private static boolean fits(Kind found, Kind expected) {
    return expected == Kind.ANY
        || found.isOneOf(Kind.ANY, expected)
        || (expected == Kind.TIME && found == Kind.TEXT);
  }

  private static String found(Shaped argument) {
    return argument.expr() instanceof Expr.Literal
        ? argument.shown()
        : argument.shown() + ", which is " + argument.shape().described();
  }

  private static String argumentHint(Builtin function, Kind expected, Shaped found) {
    if (function == Builtin.SORT && found.kind() == Kind.LIST) {
      return "name the key, as in sort(items, item => item.price)";
    }
    if (function == Builtin.DURATION) {
      return found.shape() instanceof ValueShape.Constant(Value.Text(var text))
              && IsoDurations.hasMonths(text)
          ? IsoDurations.MONTHS_HINT
          : "it takes a text such as \"12h\" or \"PT12H\"; for a number of seconds, write 1s * n";
    }
    if (function == Builtin.TIMESTAMP || expected == Kind.TIME) {
      return "it takes a text such as \"2026-01-15T12:00:00Z\"; for a number, call"
          + " from_epoch_seconds()";
    }
    return expected.isOneOf(Kind.ANY, found.kind())
        ? "pass another value"
        : "pass " + expected.words();
  }
}
