package io.distric.dsl.window;

import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. The values of a window for one key, computed from a {@link KeyRecord}.
 */
final class KeyTotals {

  /** A longer sum is rounded. If it were missing, one tiny amount could switch off a limit. */
  private static final MathContext SUM_DIGITS =
      new MathContext(Arithmetic.DIGITS_MAX, RoundingMode.HALF_EVEN);

  private final List<Aggregate> aggregates;
  private final @Nullable BigDecimal[] numbers;

  /** For {@code stddev} the sum of the squares. */
  private final @Nullable BigDecimal[] squares;

  /** The number of numbers or, for {@code distinct}, of values. */
  private final long[] counts;

  private final Value[] previous;
  private long count;

  /** The hashes of each {@code distinct} by its position, if two records can share values. */
  private final @Nullable Map<Integer, Set<Long>> shared;

  /**
   * Adds up the steps of a record.
   *
   * @param filled the record of the key in a fill, or null
   * @param record null if the key has no messages
   * @param oldestStep earlier steps have expired
   */
  KeyTotals(
      WindowShape shape, byte @Nullable [] filled, byte @Nullable [] record, long oldestStep) {
    aggregates = shape.aggregates();
    numbers = new BigDecimal[aggregates.size()];
    squares = new BigDecimal[aggregates.size()];
    counts = new long[aggregates.size()];
    previous = new Value[aggregates.size()];
    Arrays.fill(previous, Value.Missing.MISSING);
    shared = filled == null || record == null ? null : new HashMap<>();
    add(filled, oldestStep);
    add(record, oldestStep);
  }

  private void add(byte @Nullable [] record, long oldestStep) {
    if (record != null) {
      ByteReader in = new ByteReader(record, KeyRecord.STEP_COUNT);
      long newest = KeyRecord.newestStep(record);
      for (int left = in.octet(); left > 0; left--) {
        readStep(in, KeyRecord.step(newest, in.octet()) >= oldestStep);
      }
      readSections(in, newest, oldestStep);
    }
  }

  static @Nullable BigDecimal combine(
      Aggregate aggregate, @Nullable BigDecimal left, @Nullable BigDecimal right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    if (aggregate == Aggregate.MIN || aggregate == Aggregate.EARLIEST) {
      return left.min(right);
    }
    boolean largest = aggregate == Aggregate.MAX || aggregate == Aggregate.LATEST;
    return largest ? left.max(right) : left.add(right);
  }

  /** Replaces the values of {@code previous} by those before the current message was counted. */
  void takePrevious(KeyTotals before) {
    System.arraycopy(before.previous, 0, previous, 0, previous.length);
  }

  /** Writes the result that {@link WindowCodec#values} reads. */
  byte[] toBytes(ByteWriter out) {
    out.reset();
    write(out);
    return out.toBytes();
  }

  /**
   * Writes the result for a {@link WindowShape#detailed} window.
   *
   * @param before the totals without the current message
   * @param timeMillis the time at which the window saw the message
   */
  byte[] toBytes(KeyTotals before, long timeMillis, ByteWriter out) {
    out.reset();
    write(out);
    out.signed(timeMillis);
    before.write(out);
    return out.toBytes();
  }

  private void write(ByteWriter out) {
    out.number(count);
    for (int i = 0; i < numbers.length; i++) {
      ValueBytes.write(value(i), out);
    }
  }

  private void readStep(ByteReader in, boolean held) {
    long messages = in.number();
    count += held ? messages : 0;
    for (int i = 0; i < numbers.length; i++) {
      Aggregate aggregate = aggregates.get(i);
      if (aggregate.isNumeric()) {
        BigDecimal number = in.decimal();
        long inputs = aggregate.countsInputs() ? in.number() : 0;
        BigDecimal square = aggregate == Aggregate.STDDEV ? in.decimal() : null;
        if (held) {
          numbers[i] = combine(aggregate, numbers[i], number);
          squares[i] = combine(aggregate, squares[i], square);
          counts[i] += inputs;
        }
      }
    }
  }

  private void readSections(ByteReader in, long newest, long oldestStep) {
    for (int i = 0; i < numbers.length; i++) {
      if (aggregates.get(i) == Aggregate.DISTINCT) {
        for (long left = in.number(); left > 0; left--) {
          long hash = in.word();
          counts[i] += KeyRecord.step(newest, in.octet()) >= oldestStep && isNew(i, hash) ? 1 : 0;
        }
      } else if (aggregates.get(i) == Aggregate.PREVIOUS) {
        boolean held = KeyRecord.step(newest, in.octet()) >= oldestStep;
        in.number();
        Value value = ValueBytes.read(in);
        previous[i] = held ? value : Value.Missing.MISSING;
      }
    }
  }

  private boolean isNew(int aggregate, long hash) {
    return shared == null || shared.computeIfAbsent(aggregate, _ -> new HashSet<>()).add(hash);
  }

  private Value value(int i) {
    BigDecimal number = numbers[i];
    Value exact = number == null ? Value.Missing.MISSING : new Value.Num(number.round(SUM_DIGITS));
    return switch (aggregates.get(i)) {
      case SUM -> number == null ? Value.Num.of(0) : exact;
      case AVG ->
          number == null
              ? exact
              : new Value.Num(number.divide(BigDecimal.valueOf(counts[i]), MathContext.DECIMAL128));
      case MIN, MAX -> exact;
      case DISTINCT -> Value.Num.of(Math.min(counts[i], Aggregate.DISTINCT_MAX));
      case PREVIOUS -> previous[i];
      case STDDEV -> deviation(counts[i], number, squares[i]);
      case EARLIEST, LATEST -> StoredTimes.time(number);
    };
  }

  /** The sums are exact, so their difference loses no digits even if the numbers are close. */
  private static Value deviation(
      long size, @Nullable BigDecimal sum, @Nullable BigDecimal squares) {
    if (size < 2 || sum == null || squares == null) {
      return Value.Missing.MISSING;
    }
    BigDecimal n = BigDecimal.valueOf(size);
    BigDecimal spread = squares.multiply(n).subtract(sum.multiply(sum)).max(BigDecimal.ZERO);
    BigDecimal pairs = n.multiply(BigDecimal.valueOf(size - 1));
    return new Value.Num(spread.divide(pairs, MathContext.DECIMAL128).sqrt(MathContext.DECIMAL128));
  }
}
