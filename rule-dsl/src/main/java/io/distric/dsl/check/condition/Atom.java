package io.distric.dsl.check.condition;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.Set;

/**
 * One operand of a condition that is joined with {@code and}, such as {@code amount > 5} in {@code
 * amount > 5 and country == "DE"}.
 *
 * @param subject text of the expression that the condition tests, such as {@code amount}
 * @param test the values of the subject for which the condition is true
 * @param expr the whole condition
 */
public record Atom(String subject, Test test, Expr expr) {

  /** A set of values, described by a comparison. */
  public sealed interface Test {

    /**
     * Numbers above a bound.
     *
     * @param included whether the bound itself belongs to the set
     */
    record AtLeast(BigDecimal bound, boolean included) implements Test {}

    /**
     * Numbers below a bound.
     *
     * @param included whether the bound itself belongs to the set
     */
    record AtMost(BigDecimal bound, boolean included) implements Test {}

    /**
     * A list of values.
     *
     * @param values without null
     */
    record OneOf(Set<Value> values) implements Test {}

    /**
     * All values except null, missing values and the given ones.
     *
     * @param values without null
     */
    record NoneOf(Set<Value> values) implements Test {}

    /** A test with {@code is missing}, {@code is present} or {@code is null}. */
    enum Presence implements Test {
      /** The field does not exist. */
      MISSING,
      /** The field exists, and may be null. */
      PRESENT,
      /** The field exists and is null. */
      NULL,
      /** The field is missing or has a value other than null. */
      NOT_NULL
    }

    /** A condition that the linter does not analyse. */
    enum Opaque implements Test {
      OPAQUE
    }
  }
}
