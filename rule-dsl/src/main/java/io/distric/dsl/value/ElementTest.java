package io.distric.dsl.value;

import java.util.function.ToIntBiFunction;

/**
 * Comparisons as objects, for tests of several values with {@code [*]}. The result for several
 * values is the maximum {@link Truth}, which means {@code or}.
 */
public enum ElementTest {
  EQUAL(Comparison::equal),
  LESS(Comparison::less),
  LESS_OR_EQUAL(Comparison::lessOrEqual),
  GREATER(Comparison::greater),
  GREATER_OR_EQUAL(Comparison::greaterOrEqual),
  IN(Comparison::in),
  IN_NETWORK(Network::test),
  CONTAINS(Comparison::contains),
  STARTS_WITH(Comparison::startsWith),
  ENDS_WITH(Comparison::endsWith),
  MATCHES((left, right) -> Comparison.matches(left, right)),
  IS_MISSING((left, _) -> Truth.of(left instanceof Value.Missing)),
  IS_PRESENT((left, _) -> Truth.of(!(left instanceof Value.Missing))),
  IS_NULL((left, _) -> Truth.of(left instanceof Value.Null));

  @SuppressWarnings("ImmutableEnumChecker") // the functions keep no state
  private final ToIntBiFunction<Value, Value> test;

  ElementTest(ToIntBiFunction<Value, Value> test) {
    this.test = test;
  }

  /** Returns the truth of the test. Presence tests ignore the right value. */
  public int of(Value left, Value right) {
    return test.applyAsInt(left, right);
  }

  /** Whether the test holds for at least one pair. False if one side is empty. */
  public int any(Value[] left, Value[] right) {
    int truth = Truth.FALSE;
    for (Value one : left) {
      for (Value other : right) {
        truth = Math.max(truth, of(one, other));
      }
    }
    return truth;
  }

  /** Whether {@link Comparison#between} holds for at least one operand. */
  public static int anyBetween(Value[] operands, Value low, Value high) {
    int truth = Truth.FALSE;
    for (Value operand : operands) {
      truth = Math.max(truth, Comparison.between(operand, low, high));
    }
    return truth;
  }

  /** Whether {@link Comparison#matches(Value, TextPattern)} holds for at least one operand. */
  public static int anyMatches(Value[] operands, TextPattern pattern) {
    int truth = Truth.FALSE;
    for (Value operand : operands) {
      truth = Math.max(truth, Comparison.matches(operand, pattern));
    }
    return truth;
  }
}
