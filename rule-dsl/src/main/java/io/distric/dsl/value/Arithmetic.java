package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;

import io.distric.dsl.decimal.Decimal128;
import io.distric.dsl.value.Value.Length;
import io.distric.dsl.value.Value.Num;
import io.distric.dsl.value.Value.Text;
import io.distric.dsl.value.Value.Time;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.DateTimeException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exact arithmetic for numbers, texts, timestamps and durations. Messages contain timestamps and
 * durations as texts, so such a text can also be added to a timestamp or subtracted from it. The
 * result is missing if an operand is missing, types do not fit, a divisor is zero, or a number
 * exceeds the limits of a message.
 */
public final class Arithmetic {

  /** Maximum number of digits of a number. */
  public static final int DIGITS_MAX = 100;

  /** Maximum distance between the decimal point and the last digit of a number. */
  public static final int SCALE_MAX = 400;

  static final MathContext DIVISION = new MathContext(34, RoundingMode.HALF_EVEN);

  /** The last digits of a calculation with a rounded quotient can be wrong. These are not. */
  private static final MathContext CERTAIN = new MathContext(30, RoundingMode.HALF_EVEN);

  /** Only a rounded quotient brings a result so close to a number with this many digits. */
  private static final int SETTLED_DIGITS_MAX = 22;

  private static final BigDecimal NANOS = BigDecimal.valueOf(1_000_000_000);

  private Arithmetic() {}

  /** Adds numbers or durations, joins texts, or moves a timestamp by a duration. */
  public static Value add(Value left, Value right) {
    return switch (left) {
      case Num(var a) when right instanceof Num(var b) -> number(a.add(b));
      case Text(var a) when right instanceof Text(var b) ->
          ValueBudget.built(new Text(a + b), left, right);
      case Time(var a) when Functions.durationOrSame(right) instanceof Length(var b) ->
          orMissing(() -> new Time(a.plus(b)));
      case Length(var a) when right instanceof Length(var b) ->
          orMissing(() -> new Length(a.plus(b)));
      case Length a when Times.instantOrSame(right) instanceof Time b -> add(b, a);
      case Text a when right instanceof Length && Times.instantOrSame(a) instanceof Time t ->
          add(t, right);
      case Num _, Text _, Time _, Length _ -> MISSING;
      case Value.Bool _, Value.Items _, Value.Fields _, Value.Missing _, Value.Null _ -> MISSING;
    };
  }

  /** Subtracts numbers, durations or timestamps, or moves a timestamp back by a duration. */
  public static Value subtract(Value left, Value right) {
    return switch (left) {
      case Num(var a) when right instanceof Num(var b) -> number(a.subtract(b));
      case Time(var a) when Times.like(left, right) instanceof Time(var b) ->
          orMissing(() -> new Length(Duration.between(b, a)));
      case Time(var a) when Functions.durationOrSame(right) instanceof Length(var b) ->
          orMissing(() -> new Time(a.minus(b)));
      case Length(var a) when Functions.durationOrSame(right) instanceof Length(var b) ->
          orMissing(() -> new Length(a.minus(b)));
      case Text a
          when (right instanceof Time || right instanceof Length)
              && Times.instantOrSame(a) instanceof Time t ->
          subtract(t, right);
      case Num _, Text _, Time _, Length _ -> MISSING;
      case Value.Bool _, Value.Items _, Value.Fields _, Value.Missing _, Value.Null _ -> MISSING;
    };
  }

  /** Multiplies numbers, or a duration by a number. */
  public static Value multiply(Value left, Value right) {
    if (left instanceof Num(var a) && right instanceof Num(var b)) {
      return number(a.multiply(b));
    }
    if (left instanceof Length(var a) && right instanceof Num(var b)) {
      return length(seconds(a).multiply(b));
    }
    return left instanceof Num && right instanceof Length ? multiply(right, left) : MISSING;
  }

  /** Divides with 34 digits, rounding half to even. Missing if the divisor is zero. */
  public static Value divide(Value left, Value right) {
    BigDecimal divisor = magnitude(right);
    if (divisor == null || divisor.signum() == 0) {
      return MISSING;
    }
    if (left instanceof Length(var a)) {
      BigDecimal quotient = seconds(a).divide(divisor, DIVISION);
      return right instanceof Length ? number(quotient) : length(quotient);
    }
    return left instanceof Num(var a) && right instanceof Num
        ? number(Decimal128.divide(a, divisor))
        : MISSING;
  }

  /**
   * Removes the error that a rounded quotient leaves in a result: 99.999…9 becomes 100. Any other
   * value stays as it is.
   */
  static Value settle(Value result) {
    if (result instanceof Num(var number) && number.precision() > CERTAIN.getPrecision()) {
      Num near = new Num(number.round(CERTAIN));
      if (number.scale() > 0
          && near.value().stripTrailingZeros().precision() <= SETTLED_DIGITS_MAX) {
        return near;
      }
    }
    return result;
  }

  /** The remainder of a division of numbers. It has the sign of the left one. */
  public static Value remainder(Value left, Value right) {
    if (!(left instanceof Num(var a) && right instanceof Num(var b)) || b.signum() == 0) {
      return MISSING;
    }
    int scale = Math.max(a.scale(), b.scale());
    BigInteger rest =
        a.setScale(scale).unscaledValue().remainder(b.setScale(scale).unscaledValue());
    return number(new BigDecimal(rest, scale));
  }

  /** Raises a number to a power, with 34 digits. Missing if the result is no real number. */
  public static Value power(Value left, Value right) {
    return left instanceof Num(var a) && right instanceof Num(var b) ? Powers.power(a, b) : MISSING;
  }

  /** Changes the sign of a number or duration. */
  public static Value negate(Value operand) {
    return switch (operand) {
      case Num(var a) -> number(a.negate());
      case Length(var a) -> orMissing(() -> new Length(a.negated()));
      case Text _, Time _, Value.Bool _, Value.Items _, Value.Fields _ -> MISSING;
      case Value.Missing _, Value.Null _ -> MISSING;
    };
  }

  /**
   * Rounds half up to a number of decimal places. A negative number rounds digits before the point.
   */
  public static Value round(Value operand, int places) {
    return operand instanceof Num(var a)
        ? number(a.setScale(places, RoundingMode.HALF_UP))
        : MISSING;
  }

  /** Returns a number, or missing if it exceeds the limits of a message. */
  public static Value number(BigDecimal exact) {
    Num number = new Num(exact);
    BigDecimal value = number.value();
    boolean fits = value.precision() <= DIGITS_MAX && Math.abs(value.scale()) <= SCALE_MAX;
    return fits ? number : MISSING;
  }

  private static @Nullable BigDecimal magnitude(Value value) {
    if (value instanceof Num(var a)) {
      return a;
    }
    return value instanceof Length(var a) ? seconds(a) : null;
  }

  private static BigDecimal seconds(Duration length) {
    return BigDecimal.valueOf(length.getSeconds()).add(BigDecimal.valueOf(length.getNano(), 9));
  }

  static Value length(BigDecimal seconds) {
    return orMissing(
        () -> {
          BigDecimal nanos = seconds.multiply(NANOS).setScale(0, RoundingMode.HALF_UP);
          var parts = nanos.toBigInteger().divideAndRemainder(NANOS.toBigInteger());
          return new Length(
              Duration.ofSeconds(parts[0].longValueExact(), parts[1].longValueExact()));
        });
  }

  private static Value orMissing(Supplier<Value> result) {
    try {
      return result.get();
    } catch (ArithmeticException | DateTimeException e) {
      return MISSING;
    }
  }
}
