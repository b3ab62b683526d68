package io.distric.dsl.ast;

import java.util.List;
import java.util.Optional;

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

  /** Reads these options from a wait in either form. */
  public sealed interface Holder permits Step.Answer {
    /** Returns the options of {@code approval(…)}; empty for {@code signal(…)}. */
    Optional<Approval> approval();

    /** Returns the entries of the option {@code show}. */
    default List<Expr.Entry> show() {
      return approval().map(Approval::show).orElse(List.of());
    }

    /** Returns whether the wait has {@code separate: "round"}. */
    default boolean separateInRound() {
      return approval().filter(Approval::separateInRound).isPresent();
    }
  }
}
