package io.distric.dsl.match.message;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Short decimal numbers: a long with at most 18 digits, and the number of decimal places. Trailing
 * zeros are removed, so equal numbers have equal digits and places.
 */
public final class Decimals {

  /** Exponent of the largest power of ten that a double represents exactly. */
  public static final int SCALE_EXACT = 22;

  private static final int DIGITS_MAX = 18;
  private static final long[] TENS = new long[DIGITS_MAX + 1];
  private static final double[] DOUBLE_TENS = new double[SCALE_EXACT + 1];

  static {
    TENS[0] = 1;
    for (int i = 1; i < TENS.length; i++) {
      TENS[i] = TENS[i - 1] * 10;
    }
    DOUBLE_TENS[0] = 1;
    for (int i = 1; i < DOUBLE_TENS.length; i++) {
      DOUBLE_TENS[i] = DOUBLE_TENS[i - 1] * 10;
    }
  }

  private Decimals() {}

  /** Converts a number to the short form; null if it has too many digits. */
  public static @Nullable BigDecimal shorten(BigDecimal number) {
    BigDecimal stripped = number.stripTrailingZeros();
    if (!isShort(stripped)) {
      return null;
    }
    return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
  }

  /** Whether a number has few enough digits, including its trailing zeros. */
  static boolean isShort(BigDecimal number) {
    return number.precision() + Math.max(0, -number.scale()) <= DIGITS_MAX;
  }

  /**
   * Returns the nearest double of a number with at most 15 digits and {@link #SCALE_EXACT} decimal
   * places. Both operands are exact, so the quotient is rounded only once.
   */
  static double nearest(long digits, int scale) {
    return digits / DOUBLE_TENS[scale];
  }

  /** Compares two short numbers. */
  static int compare(long left, int leftScale, long right, int rightScale) {
    if (leftScale == rightScale) {
      return Long.compare(left, right);
    }
    return leftScale < rightScale
        ? compareRaised(left, rightScale - leftScale, right)
        : -compareRaised(right, leftScale - rightScale, left);
  }

  /** Compares {@code left * 10^places} with {@code right}. */
  private static int compareRaised(long left, int places, long right) {
    if (left == 0) {
      return Long.compare(0, right);
    }
    if (places >= TENS.length) {
      return left < 0 ? -1 : 1;
    }
    long high = Math.multiplyHigh(left, TENS[places]);
    long low = left * TENS[places];
    // The product does not fit into a long.
    if (high != low >> 63) {
      return high < 0 ? -1 : 1;
    }
    return Long.compare(low, right);
  }
}
