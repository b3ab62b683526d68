package io.distric.dsl.window;

import io.distric.dsl.decimal.Decimal128;
import io.distric.dsl.value.Arithmetic;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. The values of a window for one key, computed from a {@link KeyRecord}.
 */
final class KeyTotals {

  /** A longer sum is rounded. If it were missing, one tiny amount could switch off a limit. */
  private static final MathContext SUM_DIGITS =
      new MathContext(Arithmetic.DIGITS_MAX, RoundingMode.HALF_EVEN);

  private final Column[] columns;
  private long count;

  /** The state of one aggregate. */
  private static final class Column {
    final Aggregate aggregate;
    final Total number;

    /** For {@code stddev} the sum of the squares. */
    final @Nullable Total squares;

    /** The hashes of a {@code distinct}, if two records can share values. */
    final @Nullable Set<Long> shared;

    /** The number of numbers or, for {@code distinct}, of values. */
    long count;

    Value previous = Value.Missing.MISSING;

    Column(Aggregate aggregate, boolean twoRecords) {
      this.aggregate = aggregate;
      this.number = new Total(aggregate);
      this.squares = aggregate == Aggregate.STDDEV ? new Total(aggregate) : null;
      this.shared = aggregate == Aggregate.DISTINCT && twoRecords ? new HashSet<>() : null;
    }
  }

  /**
   * Adds up the steps of a record.
   *
   * @param filled the record of the key in a fill, or null
   * @param record null if the key has no messages
   * @param oldestStep earlier steps have expired
   */
  KeyTotals(
      WindowShape shape, byte @Nullable [] filled, byte @Nullable [] record, long oldestStep) {
    List<Aggregate> aggregates = shape.aggregates();
    columns = new Column[aggregates.size()];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = new Column(aggregates.get(i), filled != null && record != null);
    }
    add(aggregates, filled, oldestStep);
    add(aggregates, record, oldestStep);
  }

  private void add(List<Aggregate> aggregates, byte @Nullable [] record, long oldestStep) {
    if (record != null) {
      ByteReader in = new ByteReader(record, KeyRecord.STEP_COUNT);
      long newest = KeyRecord.newestStep(record);
      for (int left = in.octet(); left > 0; left--) {
        if (KeyRecord.step(newest, in.octet()) >= oldestStep) {
          readStep(in);
        } else {
          KeyUpdate.skipStep(in, aggregates);
        }
      }
      readSections(in, newest, oldestStep);
    }
  }

  /** Replaces the values of {@code previous} by those before the current message was counted. */
  void takePrevious(KeyTotals before) {
    for (int i = 0; i < columns.length; i++) {
      columns[i].previous = before.columns[i].previous;
    }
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

  long count() {
    return count;
  }

  /** Computes the value of the aggregate at a position. */
  Value valueAt(int position) {
    return value(columns[position]);
  }

  private void write(ByteWriter out) {
    out.number(count);
    for (Column column : columns) {
      ValueBytes.write(value(column), out);
    }
  }

  private void readStep(ByteReader in) {
    count += in.number();
    for (Column column : columns) {
      if (column.aggregate.isNumeric()) {
        column.number.add(in);
      }
      if (column.aggregate.countsInputs()) {
        column.count += in.number();
      }
      if (column.squares != null) {
        column.squares.add(in);
      }
    }
  }

  private void readSections(ByteReader in, long newest, long oldestStep) {
    for (Column column : columns) {
      if (column.aggregate == Aggregate.DISTINCT) {
        for (long left = in.number(); left > 0; left--) {
          long hash = in.word();
          boolean held = KeyRecord.step(newest, in.octet()) >= oldestStep;
          column.count += held && (column.shared == null || column.shared.add(hash)) ? 1 : 0;
        }
      } else if (column.aggregate == Aggregate.PREVIOUS) {
        boolean held = KeyRecord.step(newest, in.octet()) >= oldestStep;
        in.number();
        Value value = ValueBytes.read(in);
        column.previous = held ? value : Value.Missing.MISSING;
      }
    }
  }

  private static Value value(Column column) {
    BigDecimal number = column.number.value();
    return switch (column.aggregate) {
      case SUM -> number == null ? Value.Num.of(0) : rounded(number);
      case AVG ->
          number == null
              ? Value.Missing.MISSING
              : new Value.Num(Decimal128.divide(number, BigDecimal.valueOf(column.count)));
      case MIN, MAX -> number == null ? Value.Missing.MISSING : rounded(number);
      case DISTINCT -> Value.Num.of(Math.min(column.count, Aggregate.DISTINCT_MAX));
      case PREVIOUS -> column.previous;
      case STDDEV ->
          deviation(column.count, number, Objects.requireNonNull(column.squares).value());
      case EARLIEST, LATEST -> StoredTimes.time(number);
    };
  }

  private static Value rounded(BigDecimal number) {
    return new Value.Num(number.round(SUM_DIGITS));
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
    return new Value.Num(Decimal128.sqrt(Decimal128.divide(spread, pairs)));
  }
}
