package io.distric.dsl.window;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. The sum, the minimum or the maximum of stored decimals. It has the same
 * digits and scale as with {@link BigDecimal}, but allocates nothing while they fit a long.
 */
final class Total {

  private static final long SHORT_BELOW = Math.powExact(10L, ByteWriter.SHORT_DIGITS_MAX);

  /** Stands for digits that are not short. */
  private static final long TOO_LONG = Long.MAX_VALUE;

  private final Aggregate aggregate;
  private boolean empty = true;
  private long digits;
  private int scale;

  /** Replaces the digits and the scale, once a number was too long for them. */
  private @Nullable BigDecimal large;

  Total(Aggregate aggregate) {
    this.aggregate = aggregate;
  }

  /** Reads a decimal, and includes it unless it is missing. */
  void add(ByteReader in) {
    int start = in.position();
    long first = in.number();
    if (first == ByteWriter.NO_DECIMAL) {
      return;
    }
    if (first == ByteWriter.LONG_DECIMAL
        || large != null
        || !addShort(in.signed(), ByteReader.scale(first))) {
      in.skip(start - in.position());
      large = combine(aggregate, value(), in.decimal());
    }
    empty = false;
  }

  /** Returns false if the result needs too many digits. */
  private boolean addShort(long otherDigits, int otherScale) {
    if (empty) {
      digits = otherDigits;
      scale = otherScale;
      return true;
    }
    int common = Math.max(scale, otherScale);
    long left = raised(digits, (long) common - scale);
    long right = raised(otherDigits, (long) common - otherScale);
    if (left == TOO_LONG || right == TOO_LONG || Math.abs(left + right) >= SHORT_BELOW) {
      return false;
    }
    if (!isSmallest(aggregate) && !isLargest(aggregate)) {
      digits = left + right;
      scale = common;
    } else if (isSmallest(aggregate) ? right < left : right > left) {
      digits = otherDigits;
      scale = otherScale;
    }
    return true;
  }

  /** Appends zeros to short digits. */
  private static long raised(long digits, long zeros) {
    long result = digits;
    for (long left = zeros; left > 0 && result != 0; left--) {
      if (Math.abs(result) >= SHORT_BELOW / 10) {
        return TOO_LONG;
      }
      result *= 10;
    }
    return result;
  }

  static @Nullable BigDecimal combine(
      Aggregate aggregate, @Nullable BigDecimal left, @Nullable BigDecimal right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    if (isSmallest(aggregate)) {
      return left.min(right);
    }
    return isLargest(aggregate) ? left.max(right) : left.add(right);
  }

  private static boolean isSmallest(Aggregate aggregate) {
    return aggregate == Aggregate.MIN || aggregate == Aggregate.EARLIEST;
  }

  private static boolean isLargest(Aggregate aggregate) {
    return aggregate == Aggregate.MAX || aggregate == Aggregate.LATEST;
  }

  /** Returns null if no number was added. */
  @Nullable BigDecimal value() {
    return empty || large != null ? large : BigDecimal.valueOf(digits, scale);
  }

  /** Writes the same as {@link ByteWriter#decimal(BigDecimal)}. */
  void writeTo(ByteWriter out) {
    if (empty || large != null) {
      out.decimal(large);
    } else {
      out.decimal(digits, scale);
    }
  }
}
