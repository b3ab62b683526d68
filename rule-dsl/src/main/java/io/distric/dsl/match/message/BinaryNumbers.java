package io.distric.dsl.match.message;

import java.math.BigDecimal;

/**
 * Converts finite floating-point numbers to decimals. The result is the shortest decimal that
 * identifies the number, so that 0.1 stays 0.1 and 1e11 stays 1e11. If that would round the last
 * digits of a whole number of up to 64 bits, the result is exact: 2147483648 stays 2147483648.
 */
public final class BinaryNumbers {

  /** Each decimal with so many digits is unchanged after a conversion to the type and back. */
  private static final int FLOAT_DIGITS = 6;

  private static final int DOUBLE_DIGITS = 15;
  private static final double WHOLE_MAX = 0x1p64;

  private BinaryNumbers() {}

  /** Converts a number of 32 bits. */
  public static BigDecimal ofFloat(float value) {
    return choose(new BigDecimal(Float.toString(value)), FLOAT_DIGITS, value);
  }

  /** Converts a number of 64 bits. */
  public static BigDecimal ofDouble(double value) {
    return choose(BigDecimal.valueOf(value), DOUBLE_DIGITS, value);
  }

  private static BigDecimal choose(BigDecimal shortest, int digits, double value) {
    boolean rounded = shortest.scale() < 0 && shortest.precision() > digits;
    return rounded && Math.abs(value) <= WHOLE_MAX ? new BigDecimal(value) : shortest;
  }
}
