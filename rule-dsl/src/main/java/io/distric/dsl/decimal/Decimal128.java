package io.distric.dsl.decimal;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the same values as {@link BigDecimal} with {@link MathContext#DECIMAL128}, in less time
 * and memory. Only the number of trailing zeros can differ.
 *
 * <p>Doubles estimate corrections of a result, until its exact remainder shows that it is the
 * nearest one. The JDK takes long operands, and the cases that doubles cannot decide, such as ties.
 */
public final class Decimal128 {

  private static final int DIGITS = 34;

  /** With more digits, a dividend with its appended zeros could overflow a {@link WideInteger}. */
  private static final int OPERAND_DIGITS_MAX = 38;

  private static final int SCALE_MAX = 1000;

  /** Two estimates that are closer than this count as equal. Their errors are far smaller. */
  private static final double MARGIN = 1e-9;

  /** Each round gains over 45 bits, and a result has 113. */
  private static final int ROUNDS_MAX = 5;

  private static final WideInteger ONE = WideInteger.digitsOf(BigDecimal.ONE);
  private static final double[] TENS =
      IntStream.rangeClosed(0, OPERAND_DIGITS_MAX)
          .mapToDouble(it -> StrictMath.pow(10, it))
          .toArray();
  private static final WideInteger[] EXACT_TENS =
      IntStream.rangeClosed(0, OPERAND_DIGITS_MAX)
          .mapToObj(it -> WideInteger.digitsOf(BigDecimal.TEN.pow(it)))
          .toArray(WideInteger[]::new);

  private Decimal128() {}

  /** Divides by a number that is not zero. */
  public static BigDecimal divide(BigDecimal dividend, BigDecimal divisor) {
    BigDecimal quotient = null;
    if (isUsual(dividend) && isUsual(divisor)) {
      quotient = shortQuotient(dividend, divisor);
      quotient = quotient == null ? roundedQuotient(dividend, divisor) : quotient;
    }
    return quotient == null ? dividend.divide(divisor, MathContext.DECIMAL128) : quotient;
  }

  /** Returns the square root of a number that is not negative. */
  public static BigDecimal sqrt(BigDecimal square) {
    BigDecimal root = square.signum() > 0 && isUsual(square) ? roundedRoot(square) : null;
    return root == null ? square.sqrt(MathContext.DECIMAL128) : root;
  }

  /** Returns the same as {@link BigDecimal#doubleValue}, which is slow for long quotients. */
  public static double toDouble(BigDecimal number) {
    if (number.precision() <= WideInteger.LONG_DIGITS
        || !isUsual(number)
        || number.scale() < 0
        || number.scale() > OPERAND_DIGITS_MAX) {
      return number.doubleValue();
    }
    WideInteger digits = WideInteger.digitsOf(number);
    double estimate = digits.approximate() / TENS[number.scale()];
    int shift = Double.PRECISION - 1 - Math.getExponent(estimate);
    double significand = Math.scalb(estimate, shift);
    // Beside a power of two, the estimate can have another exponent than the result.
    if (shift < 0 || significand < 0x1p52 * (1 + MARGIN) || significand > 0x1p53 * (1 - MARGIN)) {
      return number.doubleValue();
    }
    WideInteger rest = new WideInteger();
    rest.addProduct(digits, Math.scalb(1.0, shift));
    rest.addProduct(EXACT_TENS[number.scale()], -significand);
    double error = rest.approximate() / TENS[number.scale()];
    double correction = Math.rint(error);
    return Math.abs(error - correction) < 0.5 - MARGIN
        ? number.signum() * Math.scalb(significand + correction, -shift)
        : number.doubleValue();
  }

  private static boolean isUsual(BigDecimal number) {
    return number.signum() != 0
        && number.precision() <= OPERAND_DIGITS_MAX
        && Math.abs((long) number.scale()) <= SCALE_MAX;
  }

  /** Returns the exact quotient if longs can compute it, or null. */
  private static @Nullable BigDecimal shortQuotient(BigDecimal dividend, BigDecimal divisor) {
    if (Math.max(dividend.precision(), divisor.precision()) > WideInteger.LONG_DIGITS) {
      return null;
    }
    long bottom = divisor.scaleByPowerOfTen(divisor.scale()).longValue();
    int fives = 0;
    for (long rest = bottom; rest % 5 == 0; rest /= 5) {
      fives++;
    }
    int zeros = Math.max(fives, Long.numberOfTrailingZeros(bottom));
    if (dividend.precision() + zeros > WideInteger.LONG_DIGITS) {
      return null;
    }
    long top = dividend.scaleByPowerOfTen(dividend.scale()).longValue() * Math.powExact(10L, zeros);
    return top % bottom == 0
        ? BigDecimal.valueOf(top / bottom, dividend.scale() - divisor.scale() + zeros)
        : null;
  }

  private static @Nullable BigDecimal roundedQuotient(BigDecimal dividend, BigDecimal divisor) {
    WideInteger rest = WideInteger.digitsOf(dividend);
    WideInteger bottom = WideInteger.digitsOf(divisor);
    double unit = bottom.approximate();
    double leading =
        rest.approximate() / unit * TENS[divisor.precision()] / TENS[dividend.precision()];
    int zeros = DIGITS + divisor.precision() - dividend.precision() - (leading < 1 ? 0 : 1);
    if (zeros < 0 || Math.abs(leading - 1) < MARGIN) {
      return null;
    }
    rest.appendZeros(zeros);
    WideInteger quotient = new WideInteger();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      double error = rest.approximate() / unit;
      if (Math.abs(error) < 0.5 - MARGIN) {
        int sign = dividend.signum() * divisor.signum();
        return quotient.toDecimal(sign, dividend.scale() - divisor.scale() + zeros);
      }
      double correction = Math.rint(error);
      quotient.addProduct(ONE, correction);
      rest.addProduct(bottom, -correction);
    }
    return null;
  }

  private static @Nullable BigDecimal roundedRoot(BigDecimal square) {
    // The root of 67 or 68 digits has 34. The scale must be even.
    int zeros = 2 * DIGITS - square.precision();
    zeros -= (square.scale() + zeros) & 1;
    WideInteger rest = WideInteger.digitsOf(square);
    rest.appendZeros(zeros);
    double estimate = Math.sqrt(rest.approximate());
    double correction = estimate;
    WideInteger root = new WideInteger();
    for (int round = 0; round < ROUNDS_MAX; round++) {
      // The square grows by the correction times the sum of the old and the new root.
      rest.addProduct(root, -correction);
      root.addProduct(ONE, correction);
      rest.addProduct(root, -correction);
      double error = rest.approximate() / (2 * estimate);
      if (Math.abs(error) < 0.5 - MARGIN) {
        return root.toDecimal(1, (square.scale() + zeros) / 2);
      }
      correction = Math.rint(error);
    }
    return null;
  }
}
