package io.distric.dsl.feel;

import static io.distric.dsl.value.Comparison.isAbsent;
import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Paths;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.Value.Bool;
import io.distric.dsl.value.Value.Items;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/** FEEL's operations on numbers, strings, lists and structures. */
final class FeelValues {
  private FeelValues() {}

  /** Null equals only null, and values of different types give null. */
  static Value equal(Value left, Value right) {
    if (isAbsent(left) || isAbsent(right)) {
      return Bool.of(isAbsent(left) && isAbsent(right));
    }
    return left.getClass() == right.getClass() ? Bool.of(left.equals(right)) : MISSING;
  }

  static Value passes(Value input, Value test, DmnEngine engine) {
    if (engine.isCamunda() && test.equals(Bool.TRUE)) {
      return test;
    }
    Value equal = equal(input, test);
    if (test instanceof Items && !equal.equals(Bool.TRUE)) {
      return contains(test, input);
    }
    boolean isFalseCondition = engine == DmnEngine.CAMUNDA_7 && test.equals(Bool.FALSE);
    return isFalseCondition && isAbsent(equal) ? test : equal;
  }

  static Value field(Value target, String name, DmnEngine engine) {
    if (target instanceof Items(var elements)) {
      return Functions.list(
          elements.stream().map(it -> field(it, name, engine)).toArray(Value[]::new));
    }
    // A variable of Camunda 7 can be a date without a declaration.
    return target instanceof Value.Fields || engine != DmnEngine.CAMUNDA_7
        ? Paths.field(target, name)
        : TemporalFunctions.property(target, name);
  }

  static Value contains(Value list, Value element) {
    return list instanceof Items(var elements)
        ? Bool.of(elements.contains(isAbsent(element) ? Value.Null.NULL : element))
        : MISSING;
  }

  static Value count(Value list, boolean distinct) {
    return list instanceof Items(var elements)
        ? Num.of(distinct ? elements.stream().distinct().count() : elements.size())
        : MISSING;
  }

  static Value sum(Value list) {
    return list instanceof Items(var elements) && elements.stream().allMatch(Num.class::isInstance)
        ? elements.stream().reduce(Arithmetic::add).orElse(MISSING)
        : MISSING;
  }

  /** Engines write lists and structures in different ways, so these have no string. */
  static Value string(Value value) {
    return switch (value) {
      case Num(var number) -> new Text(number.toPlainString());
      case Text _, Bool _ -> Functions.text(value);
      case Value.Time _, Value.Length _ -> Temporals.write(Temporals.read(value));
      case Items _, Value.Fields _, Value.Missing _, Value.Null _ -> MISSING;
    };
  }

  static Value utf16Length(Value value) {
    return value instanceof Text(var text) ? Num.of(text.length()) : MISSING;
  }

  static Value add(Value left, Value right) {
    return left instanceof Num(var a) && right instanceof Num(var b)
        ? Arithmetic.number(a.add(b, MathContext.DECIMAL128))
        : MISSING;
  }

  /** A power that is too small for a number is 0. */
  static Value power(Value left, Value right) {
    Value power = Arithmetic.power(left, right);
    boolean tooSmall =
        power instanceof Value.Missing
            && left instanceof Num(var base)
            && right instanceof Num(var exponent)
            && StrictMath.pow(base.doubleValue(), exponent.doubleValue()) == 0;
    return tooSmall ? Num.of(0) : Arithmetic.divide(power, Num.of(1));
  }

  static Value decimal(Value value, Value places) {
    return value instanceof Num(var number)
            && places instanceof Num(var scale)
            && scale.abs().compareTo(BigDecimal.valueOf(Arithmetic.SCALE_MAX)) <= 0
        ? Arithmetic.number(number.setScale(scale.intValue(), RoundingMode.HALF_EVEN))
        : MISSING;
  }

  /** The result has the sign of the divisor. */
  static Value modulo(Value dividend, Value divisor) {
    Value rest = Arithmetic.remainder(dividend, divisor);
    return rest instanceof Num(var a) && divisor instanceof Num(var b) && a.signum() == -b.signum()
        ? Arithmetic.add(rest, divisor)
        : rest;
  }
}
