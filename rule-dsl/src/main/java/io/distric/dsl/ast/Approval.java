package io.distric.dsl.ast;

import java.util.List;

/**
 * The options of a wait in the form {@code approval(…)}, which takes no early or ambiguous answer.
 *
 * @param show the values that the person decides on
 * @param separateInRound whether {@code separate} counts within one round
 */
public record Approval(List<Expr.Entry> show, boolean separateInRound) {

  /** The value of the option {@code separate} for {@link #separateInRound}. */
  public static final String ROUND = "round";

  public Approval {
    show = List.copyOf(show);
  }
}
