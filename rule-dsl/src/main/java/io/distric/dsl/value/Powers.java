package io.distric.dsl.value;

import static io.distric.dsl.value.Value.Missing.MISSING;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TWO;

import io.distric.dsl.value.Value.Num;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * Powers and roots with the digits of a division. They use only decimal arithmetic, so all machines
 * get the same result, and the number of steps does not grow with the operands.
 */
final class Powers {
  private static final MathContext WORK = new MathContext(50, RoundingMode.HALF_EVEN);
  private static final BigDecimal HALF = new BigDecimal("0.5");
  private static final BigDecimal LOG_2 = logNearOne(TWO);
  private static final BigDecimal LOG_10 =
      LOG_2.multiply(BigDecimal.valueOf(3)).add(logNearOne(new BigDecimal("1.25")), WORK);

  /** Whole exponents up to this one are computed by multiplication. */
  private static final BigDecimal MULTIPLIED_MAX = BigDecimal.valueOf(9_999);

  /** No number within the limits of {@link Arithmetic} has a larger natural logarithm. */
  private static final BigDecimal LOG_MAX = BigDecimal.valueOf(1_200);

  /** Halving {@link #LOG_MAX} so often gives a number below 1. */
  private static final int HALVINGS = 12;

  private Powers() {}

  static Value squareRoot(Value operand) {
    return operand instanceof Num(var number) && number.signum() >= 0
        ? Arithmetic.number(number.sqrt(Arithmetic.DIVISION))
        : MISSING;
  }

  static Value power(BigDecimal base, BigDecimal exponent) {
    if (exponent.signum() == 0) {
      return Num.of(1);
    }
    if (base.signum() == 0) {
      return exponent.signum() > 0 ? Num.of(0) : MISSING;
    }
    boolean whole = exponent.stripTrailingZeros().scale() <= 0;
    if (whole && exponent.abs().compareTo(MULTIPLIED_MAX) <= 0) {
      return rounded(base.pow(exponent.intValueExact(), WORK));
    }
    if (base.signum() < 0 && !whole) {
      return MISSING;
    }
    BigDecimal logarithm = log(base.abs()).multiply(exponent, WORK);
    if (logarithm.abs().compareTo(LOG_MAX) > 0) {
      return MISSING;
    }
    boolean negative = base.signum() < 0 && exponent.toBigInteger().testBit(0);
    return rounded(negative ? exp(logarithm).negate() : exp(logarithm));
  }

  private static Value rounded(BigDecimal result) {
    return Arithmetic.number(result.round(Arithmetic.DIVISION));
  }

  private static BigDecimal log(BigDecimal positive) {
    if (positive.compareTo(HALF) >= 0 && positive.compareTo(TWO) <= 0) {
      return logNearOne(positive);
    }
    int tens = positive.precision() - positive.scale() - 1;
    BigDecimal rest = positive.scaleByPowerOfTen(-tens);
    BigDecimal taken = LOG_10.multiply(BigDecimal.valueOf(tens));
    while (rest.compareTo(TWO) > 0) {
      rest = rest.multiply(HALF);
      taken = taken.add(LOG_2);
    }
    return taken.add(logNearOne(rest), WORK);
  }

  /** Sums the series of 2 artanh((x - 1) / (x + 1)), for x from 0.5 to 2. */
  private static BigDecimal logNearOne(BigDecimal x) {
    BigDecimal power = x.subtract(ONE).divide(x.add(ONE), WORK);
    BigDecimal square = power.multiply(power, WORK);
    BigDecimal sum = power;
    BigDecimal before = BigDecimal.ZERO;
    for (int divisor = 3; sum.compareTo(before) != 0; divisor += 2) {
      before = sum;
      power = power.multiply(square, WORK);
      sum = sum.add(power.divide(BigDecimal.valueOf(divisor), WORK), WORK);
    }
    return sum.multiply(TWO, WORK);
  }

  private static BigDecimal exp(BigDecimal x) {
    BigDecimal small = x.multiply(HALF.pow(HALVINGS), WORK);
    BigDecimal term = ONE;
    BigDecimal sum = ONE;
    BigDecimal before = BigDecimal.ZERO;
    for (int divisor = 1; sum.compareTo(before) != 0; divisor++) {
      before = sum;
      term = term.multiply(small).divide(BigDecimal.valueOf(divisor), WORK);
      sum = sum.add(term, WORK);
    }
    return sum.pow(1 << HALVINGS, WORK);
  }
}
