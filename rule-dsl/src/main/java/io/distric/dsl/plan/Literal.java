package io.distric.dsl.plan;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.value.LinearPattern;
import io.distric.dsl.value.TextFactors;
import io.distric.dsl.value.TextPattern;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A test of a slot with constant operands, and the results that are accepted.
 *
 * @param slot number under which decoded messages store the tested field
 * @param wanted bit {@code 1 << truth} for each accepted {@link Truth}
 */
public record Literal(int slot, Test test, int wanted) {

  /** Accepts only true. */
  public static final int TRUE = 1 << Truth.TRUE;

  /** Accepts only false. */
  public static final int FALSE = 1 << Truth.FALSE;

  /** Accepts false and unknown. */
  public static final int NOT_TRUE = FALSE | 1 << Truth.UNKNOWN;

  /** Accepts true and unknown. */
  public static final int NOT_FALSE = TRUE | 1 << Truth.UNKNOWN;

  /** Returns the results that an operand must have so that its negation is accepted. */
  public static int negated(int wanted) {
    int unknown = wanted & 1 << Truth.UNKNOWN;
    return unknown | ((wanted & TRUE) != 0 ? FALSE : 0) | ((wanted & FALSE) != 0 ? TRUE : 0);
  }

  /** Returns the literals of both lists without duplicates. */
  public static List<Literal> joined(List<Literal> some, List<Literal> more) {
    List<Literal> all = new ArrayList<>(some);
    for (Literal literal : more) {
      if (!all.contains(literal)) {
        all.add(literal);
      }
    }
    return all;
  }

  /** Whether the literal can hold only for a value that is neither missing nor null. */
  public boolean needsKnown() {
    return (wanted & 1 << Truth.UNKNOWN) == 0 && !(test instanceof Test.Is);
  }

  /** A test with constant operands. */
  public sealed interface Test {

    /** Returns the constants of an equality test; empty for other tests. */
    default List<Value> constants() {
      return switch (this) {
        case Equal(var constant) -> List.of(constant);
        case In(var constants) -> constants;
        case Range _, Begins _, Ends _, Contains _, Found _, OneOf _, Is _ -> List.of();
      };
    }

    /**
     * The value equals a constant.
     *
     * @param constant a text, number or boolean
     */
    record Equal(Value constant) implements Test {}

    /**
     * The value equals one of several constants.
     *
     * @param constants texts, numbers and booleans
     */
    record In(List<Value> constants) implements Test {
      public In {
        constants = List.copyOf(constants);
      }
    }

    /**
     * A number is in a range.
     *
     * @param low lower bound, or null
     * @param lowOpen whether the lower bound is excluded
     * @param high upper bound, or null
     * @param highOpen whether the upper bound is excluded
     */
    record Range(
        @Nullable BigDecimal low, boolean lowOpen, @Nullable BigDecimal high, boolean highOpen)
        implements Test {}

    /** A text starts with a prefix. */
    record Begins(String head) implements Test {}

    /** A text ends with a suffix. */
    record Ends(String tail) implements Test {}

    /** A text contains a substring, or a list has it as an element. */
    record Contains(String part) implements Test {}

    /**
     * A pattern is found in a text.
     *
     * @param factors substrings that every match needs
     * @param isLinear whether the index follows the pattern as a {@link LinearPattern}, because its
     *     factors would exclude too few texts
     */
    record Found(TextPattern pattern, Optional<TextFactors> factors, boolean isLinear)
        implements Test {

      /**
       * Factors with a smaller estimated share of the texts are a good filter: 4 characters, or 2
       * at an end.
       */
      private static final double ANYWHERE_RARE = 0.0005;

      private static final double ANCHORED_RARE = 0.01;

      public Found(TextPattern pattern) {
        this(pattern, pattern.factors());
      }

      private Found(TextPattern pattern, Optional<TextFactors> factors) {
        this(
            pattern,
            factors,
            !pattern.isLiteral()
                && factors.filter(Found::areRare).isEmpty()
                && LinearPattern.of(pattern.source()).isPresent());
      }

      private static boolean areRare(TextFactors factors) {
        return factors.share()
            < (factors.where() == TextFactors.Where.ANYWHERE ? ANYWHERE_RARE : ANCHORED_RARE);
      }

      @Override
      public boolean equals(Object other) {
        return other instanceof Found(var another, _, _)
            && another.source().equals(pattern.source());
      }

      @Override
      public int hashCode() {
        return pattern.source().hashCode();
      }
    }

    /** A text has one of the factors of a pattern, so that the pattern can match. */
    record OneOf(TextFactors factors) implements Test {}

    /**
     * The value is missing, present or null.
     *
     * @param state the required presence
     */
    record Is(Expr.Presence state) implements Test {}
  }
}
