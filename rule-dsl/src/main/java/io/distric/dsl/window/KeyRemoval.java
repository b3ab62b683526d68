package io.distric.dsl.window;

import java.math.BigDecimal;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes the {@link KeyRecord} that results from taking a counted message back. */
final class KeyRemoval {

  private KeyRemoval() {}

  /**
   * Returns the new record. It keeps its newest step, and loses a step that has no message left.
   * Reversible aggregates have no sections behind the steps.
   *
   * @param step the step of the message
   * @param out working memory
   */
  static byte[] uncounted(byte[] old, WindowAccess access, long step, ByteWriter out) {
    ByteReader in = new ByteReader(old, KeyRecord.STEP_COUNT);
    int steps = in.octet();
    for (int left = steps; left > 0; left--) {
      int from = in.position();
      if (KeyRecord.step(KeyRecord.newestStep(old), in.octet()) != step) {
        KeyUpdate.skipStep(in, access.window().aggregates());
        continue;
      }
      out.reset();
      out.raw(old, 0, from);
      long messages = new ByteReader(old, in.position()).number();
      if (messages == 1) {
        KeyUpdate.skipStep(in, access.window().aggregates());
        out.octetAt(KeyRecord.STEP_COUNT, steps - 1);
      } else {
        out.octet(step);
        out.number(in.number() - 1);
        subtract(in, access, out);
      }
      out.raw(old, in.position(), old.length);
      return out.toBytes();
    }
    return old;
  }

  private static void subtract(ByteReader in, WindowAccess access, ByteWriter out) {
    ByteReader given = new ByteReader(Objects.requireNonNull(access.inputs()), 0);
    for (Aggregate aggregate : access.window().aggregates()) {
      BigDecimal input = given.decimal();
      BigDecimal sum = minus(in.decimal(), input);
      switch (aggregate) {
        case SUM -> out.decimal(sum);
        case AVG, STDDEV -> {
          long numbers = Math.max(0, in.number() - (input == null ? 0 : 1));
          out.decimal(numbers == 0 ? null : sum);
          out.number(numbers);
          if (aggregate == Aggregate.STDDEV) {
            BigDecimal squares = minus(in.decimal(), input == null ? null : input.multiply(input));
            out.decimal(numbers == 0 ? null : squares);
          }
        }
        case MIN, MAX, DISTINCT, PREVIOUS, EARLIEST, LATEST ->
            throw new IllegalArgumentException(aggregate.word() + " cannot be taken back");
      }
    }
  }

  private static @Nullable BigDecimal minus(@Nullable BigDecimal total, @Nullable BigDecimal part) {
    return total == null || part == null ? total : total.subtract(part);
  }
}
