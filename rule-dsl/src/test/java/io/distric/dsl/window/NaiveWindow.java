package io.distric.dsl.window;

import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A sliding window that keeps every message. It has the functions of {@link #LABELS}. */
final class NaiveWindow {

  static final List<String> LABELS =
      List.of(
          "before",
          "sum",
          "kinds",
          "avg",
          "min",
          "max",
          "again",
          "kinds_again",
          "spread",
          "first",
          "last");

  /** The derived values that {@link #applyAt} adds. */
  static final List<String> DERIVED =
      List.of("now", "count_before", "sum_before", "kinds_before", "spread_before", "last_before");

  static final List<Aggregate> AGGREGATES =
      List.of(
          Aggregate.PREVIOUS,
          Aggregate.SUM,
          Aggregate.DISTINCT,
          Aggregate.AVG,
          Aggregate.MIN,
          Aggregate.MAX,
          Aggregate.PREVIOUS,
          Aggregate.DISTINCT,
          Aggregate.STDDEV,
          Aggregate.EARLIEST,
          Aggregate.LATEST);

  private record Counted(long step, Value value) {}

  private final long length;
  private final Map<String, List<Counted>> byKey = new HashMap<>();

  NaiveWindow(long length) {
    this.length = length;
  }

  /**
   * Does the same as {@link #apply} for a window with {@code time}, and adds {@link #DERIVED}.
   *
   * @param own the time that the sender has given, if any
   */
  Value.Fields applyAt(
      String key, long receivedAt, @Nullable Long own, long late, @Nullable Value value) {
    long time = own == null || own > receivedAt || receivedAt - own > late ? receivedAt : own;
    Value.Fields before = apply(key, time, null);
    LinkedHashMap<String, Value> values = new LinkedHashMap<>(apply(key, time, value).fields());
    before
        .fields()
        .forEach(
            (label, it) -> {
              if (DERIVED.contains(label + "_before")) {
                values.put(label + "_before", it);
              }
            });
    values.put("now", new Value.Time(Instant.ofEpochMilli(time)));
    return new Value.Fields(values);
  }

  /** Counts a message unless its value is null, and returns the values of the key. */
  Value.Fields apply(String key, long time, @Nullable Value value) {
    long step = Math.floorDiv(time * 60, length);
    List<Counted> all = byKey.computeIfAbsent(key, _ -> new ArrayList<>());
    long end = Math.max(step, all.stream().mapToLong(Counted::step).max().orElse(step));
    if (step < end - 60) {
      return values(value == null ? List.of() : List.of(value), Value.Missing.MISSING);
    }
    boolean hasPrevious = !all.isEmpty() && all.getLast().step() >= end - 60;
    Value previous = hasPrevious ? all.getLast().value() : Value.Missing.MISSING;
    if (value != null) {
      all.add(new Counted(step, value));
    }
    return values(
        all.stream().filter(one -> one.step() >= end - 60).map(Counted::value).toList(), previous);
  }

  private static Value.Fields values(List<Value> held, Value previous) {
    List<BigDecimal> numbers =
        held.stream()
            .filter(Value.Num.class::isInstance)
            .map(v -> ((Value.Num) v).value())
            .toList();
    BigDecimal sum = numbers.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    long kinds = held.stream().filter(NaiveWindow::exists).distinct().count();
    LinkedHashMap<String, Value> values = new LinkedHashMap<>();
    values.put("count", Value.Num.of(held.size()));
    values.put("sum", new Value.Num(sum));
    values.put("kinds", Value.Num.of(Math.min(kinds, 1000)));
    values.put("kinds_again", Value.Num.of(Math.min(kinds, 1000)));
    if (!numbers.isEmpty()) {
      BigDecimal size = BigDecimal.valueOf(numbers.size());
      values.put("avg", new Value.Num(sum.divide(size, MathContext.DECIMAL128)));
      values.put("min", new Value.Num(numbers.stream().reduce(BigDecimal::min).orElseThrow()));
      values.put("max", new Value.Num(numbers.stream().reduce(BigDecimal::max).orElseThrow()));
    }
    if (numbers.size() > 1) {
      values.put("spread", new Value.Num(deviation(numbers, sum)));
    }
    List<Instant> times =
        held.stream()
            .filter(Value.Time.class::isInstance)
            .map(v -> ((Value.Time) v).value())
            .sorted()
            .toList();
    if (!times.isEmpty()) {
      values.put("first", new Value.Time(times.getFirst()));
      values.put("last", new Value.Time(times.getLast()));
    }
    if (exists(previous)) {
      values.put("before", previous);
      values.put("again", previous);
    }
    return new Value.Fields(values);
  }

  /** Adds the squared distances from the mean. They are multiplied by n, so that they are exact. */
  private static BigDecimal deviation(List<BigDecimal> numbers, BigDecimal sum) {
    BigDecimal n = BigDecimal.valueOf(numbers.size());
    return numbers.stream()
        .map(number -> number.multiply(n).subtract(sum).pow(2))
        .reduce(BigDecimal.ZERO, BigDecimal::add)
        .divide(n.pow(2).multiply(n.subtract(BigDecimal.ONE)), MathContext.DECIMAL128)
        .sqrt(MathContext.DECIMAL128);
  }

  private static boolean exists(Value value) {
    return !(value instanceof Value.Missing || value instanceof Value.Null);
  }
}
