package io.distric.dsl.decimal;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * Confined to one thread. A signed integer of 256 bits that changes in place. The caller must rule
 * out an overflow.
 */
final class WideInteger {

  /** A long has room for so many digits. */
  static final int LONG_DIGITS = 18;

  private static final int WORDS = 4;

  /** Two's complement, the lowest word first. */
  private final long[] words = new long[WORDS];

  /** Returns the digits of a number, without its sign and scale. */
  static WideInteger digitsOf(BigDecimal number) {
    WideInteger digits = new WideInteger();
    if (number.precision() <= LONG_DIGITS) {
      digits.words[0] = Math.abs(number.scaleByPowerOfTen(number.scale()).longValue());
      return digits;
    }
    byte[] bytes = number.unscaledValue().abs().toByteArray();
    for (int i = 0; i < bytes.length; i++) {
      digits.words[i / Long.BYTES] |=
          (bytes[bytes.length - 1 - i] & 0xffL) << (i % Long.BYTES * Byte.SIZE);
    }
    return digits;
  }

  /** Appends decimal zeros. */
  void appendZeros(int zeros) {
    for (int left = zeros; left > 0; left -= LONG_DIGITS) {
      long factor = Math.powExact(10L, Math.min(left, LONG_DIGITS));
      long carry = 0;
      for (int i = 0; i < WORDS; i++) {
        long low = words[i] * factor;
        long high = Math.unsignedMultiplyHigh(words[i], factor);
        words[i] = low + carry;
        carry = high + carry(low, carry);
      }
    }
  }

  /** Adds the product of another integer and a whole number whose magnitude is below 2^128. */
  void addProduct(WideInteger other, double factor) {
    double size = Math.abs(factor);
    int shift = Math.max(0, Math.getExponent(size) - 62);
    long bits = (long) Math.scalb(size, -shift);
    // a - b is ~(~a + b).
    long flip = factor < 0 ? -1 : 0;
    flip(flip);
    addProduct(other, bits << shift, shift / Long.SIZE);
    addProduct(other, (bits >>> 1) >>> ~shift, shift / Long.SIZE + 1);
    flip(flip);
  }

  private void addProduct(WideInteger other, long factor, int firstWord) {
    long carry = 0;
    for (int i = firstWord; i < WORDS && factor != 0; i++) {
      long word = other.words[i - firstWord];
      long low = word * factor;
      long sum = low + carry;
      carry = Math.unsignedMultiplyHigh(word, factor) + carry(low, carry) + carry(sum, words[i]);
      words[i] += sum;
    }
  }

  private void flip(long mask) {
    for (int i = 0; i < WORDS; i++) {
      words[i] ^= mask;
    }
  }

  /** Returns 1 if the sum of two unsigned words overflows, else 0. */
  private static long carry(long left, long right) {
    return ((left & right) | ((left | right) & ~(left + right))) >>> (Long.SIZE - 1);
  }

  /** Returns the value with a relative error below 2^-49. */
  double approximate() {
    long sign = words[WORDS - 1] >> (Long.SIZE - 1);
    double size = 0;
    for (int i = WORDS - 1; i >= 0; i--) {
      long word = words[i] ^ sign;
      size = size * 0x1p64 + (2.0 * (word >>> 1) + (word & 1));
    }
    return sign == 0 ? size : -1 - size;
  }

  /** Returns the number with these digits, which must be from 0 to 2^128 - 1. */
  BigDecimal toDecimal(int sign, int scale) {
    byte[] bytes = ByteBuffer.allocate(2 * Long.BYTES).putLong(words[1]).putLong(words[0]).array();
    return new BigDecimal(new BigInteger(sign, bytes), scale);
  }
}
