package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * The knowledge about a value before a workflow runs.
 *
 * @param value the exact value; null if it is not known
 */
record Guess(@Nullable Value value, boolean canBeMissing, boolean canBeNull) {

  static final Guess ANY = new Guess(null, true, true);
  static final Guess EXISTS = new Guess(null, false, true);
  static final Guess NOT_NULL = new Guess(null, false, false);
  static final Guess MISSING = of(Value.Missing.MISSING);

  static Guess of(Value value) {
    return new Guess(value, value instanceof Value.Missing, value instanceof Value.Null);
  }

  /** Returns whether the value is certainly missing or null. */
  boolean isAbsent() {
    return value != null && Comparison.isAbsent(value);
  }
}
