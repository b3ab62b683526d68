package io.distric.dsl.check.condition;

import io.distric.dsl.check.condition.Atom.Test;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The set of values for which several tests of the same expression are all true. */
final class Domain {

  private @Nullable BigDecimal low;
  private boolean lowIncluded;
  private @Nullable BigDecimal high;
  private boolean highIncluded;

  /** The only possible values; null if no test lists them. */
  private @Nullable Set<Value> allowed;

  /** The sets can be large, so they are not copied. */
  private final List<Set<Value>> excluded = new ArrayList<>(0);

  private final List<Test> tests = new ArrayList<>(2);

  /** Whether the tests require a value other than null. */
  private boolean hasValue;

  /** Whether the tests require that the field exists. It may be null. */
  private boolean present;

  private boolean missing;
  private boolean isNull;
  private boolean notNull;

  void add(Test test) {
    tests.add(test);
    switch (test) {
      case Test.AtLeast(var bound, var included) -> atLeast(bound, included);
      case Test.AtMost(var bound, var included) -> atMost(bound, included);
      case Test.OneOf(var values) -> {
        hasValue = true;
        allowed = allowed == null ? values : common(allowed, values);
      }
      case Test.NoneOf(var values) -> {
        hasValue = true;
        excluded.add(values);
      }
      case Test.Presence presence -> {
        switch (presence) {
          case MISSING -> missing = true;
          case PRESENT -> present = true;
          case NULL -> isNull = true;
          case NOT_NULL -> notNull = true; // The field may still be missing.
        }
      }
      case Test.Opaque _ -> {}
    }
  }

  private static Set<Value> common(Set<Value> one, Set<Value> other) {
    return one.size() > other.size()
        ? common(/* one= */ other, /* other= */ one)
        : one.stream().filter(other::contains).collect(Collectors.toSet());
  }

  private void atLeast(BigDecimal bound, boolean included) {
    hasValue = true;
    int order = low == null ? 1 : bound.compareTo(low);
    if (order > 0 || order == 0 && !included) {
      low = bound;
      lowIncluded = included;
    }
  }

  private void atMost(BigDecimal bound, boolean included) {
    hasValue = true;
    int order = high == null ? -1 : bound.compareTo(high);
    if (order < 0 || order == 0 && !included) {
      high = bound;
      highIncluded = included;
    }
  }

  /** Whether no value passes all tests. */
  boolean isEmpty() {
    boolean exists = hasValue || present || isNull;
    if (missing && exists || isNull && (hasValue || notNull)) {
      return true;
    }
    if (allowed != null) {
      return allowed.stream().noneMatch(this::holds);
    }
    if (low == null || high == null) {
      return false;
    }
    int order = low.compareTo(high);
    boolean point = order == 0 && lowIncluded && highIncluded;
    return order > 0 || order == 0 && !point || point && !holds(new Value.Num(low));
  }

  /** Whether no value is in both sets. */
  boolean excludes(Domain other) {
    Domain both = new Domain();
    tests.forEach(both::add);
    other.tests.forEach(both::add);
    return both.isEmpty();
  }

  /** The only possible values; null if no test lists them. */
  @Nullable Set<Value> allowed() {
    return allowed;
  }

  /** The bounds of the numbers in this set; null if the tests give none. */
  @Nullable Range range() {
    if (allowed != null
        && allowed.size() == 1
        && allowed.iterator().next() instanceof Value.Num(var only)) {
      return new Range(only, true, only, true);
    }
    return low == null && high == null ? null : new Range(low, lowIncluded, high, highIncluded);
  }

  /** An interval of numbers. A bound that is null is infinite. */
  record Range(
      @Nullable BigDecimal low,
      boolean lowIncluded,
      @Nullable BigDecimal high,
      boolean highIncluded) {

    static final Comparator<Range> BY_LOW =
        Comparator.comparing(
                Range::low, Comparator.nullsFirst(Comparator.<BigDecimal>naturalOrder()))
            .thenComparing(range -> !range.lowIncluded());

    boolean endsBefore(Range other) {
      return high != null
          && other.low != null
          && below(high, highIncluded, other.low, !other.lowIncluded);
    }

    boolean endsAfter(Range other) {
      return other.high != null
          && (high == null || !below(high, highIncluded, other.high, other.highIncluded));
    }
  }

  /** Whether another test is true for all these values. */
  boolean implies(Test test) {
    // A contradiction is reported as such, and not as a set that implies everything.
    if (isEmpty()) {
      return false;
    }
    return switch (test) {
      case Test.NoneOf(var values) -> hasValue && values.stream().noneMatch(this::holds);
      case Test.AtLeast(var bound, var included) when allowed == null ->
          low != null && above(low, lowIncluded, bound, included);
      case Test.AtMost(var bound, var included) when allowed == null ->
          high != null && below(high, highIncluded, bound, included);
      case Test.OneOf _, Test.AtLeast _, Test.AtMost _ ->
          allowed != null && allowed.stream().filter(this::holds).allMatch(of(test)::holds);
      case Test.Presence presence ->
          switch (presence) {
            case MISSING -> missing;
            case PRESENT -> hasValue || present || isNull;
            case NULL -> isNull;
            case NOT_NULL -> hasValue || missing;
          };
      case Test.Opaque _ -> false;
    };
  }

  private static Domain of(Test test) {
    Domain domain = new Domain();
    domain.add(test);
    return domain;
  }

  private boolean holds(Value value) {
    if (excluded.stream().anyMatch(set -> set.contains(value))
        || allowed != null && !allowed.contains(value)) {
      return false;
    }
    if (low == null && high == null) {
      return true;
    }
    return value instanceof Value.Num(var number)
        && (low == null || above(number, true, low, lowIncluded))
        && (high == null || below(number, true, high, highIncluded));
  }

  /** Whether all numbers above the first bound are also above the second one. */
  private static boolean above(
      BigDecimal low, boolean lowIncluded, BigDecimal bound, boolean included) {
    int order = low.compareTo(bound);
    return order > 0 || order == 0 && (included || !lowIncluded);
  }

  /** Whether all numbers below the first bound are also below the second one. */
  private static boolean below(
      BigDecimal high, boolean highIncluded, BigDecimal bound, boolean included) {
    int order = high.compareTo(bound);
    return order < 0 || order == 0 && (included || !highIncluded);
  }
}
