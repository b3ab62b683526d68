package io.distric.workflow.outcome;

import io.distric.dsl.task.UnclearAnswers;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the effects that a retry, a repair or a restart can have a second time. */
public final class Repeats {

  private static final String POSSIBLE = "possible";

  private Repeats() {}

  /** Returns the entry for an effect that stands. */
  public static MoveEffect of(String step, boolean certain) {
    return new MoveEffect(MoveEffect.Kind.REPEAT, step, certain ? "" : POSSIBLE);
  }

  /**
   * Returns the entry for a task without a standing effect, if its server may have acted all the
   * same.
   *
   * @param statuses the HTTP statuses of its failed attempts
   */
  public static Optional<MoveEffect> ofStatuses(
      String step, String type, Stream<Integer> statuses) {
    return statuses
        .filter(it -> UnclearAnswers.isUnclear(type, it))
        .findFirst()
        .map(
            status ->
                new MoveEffect(MoveEffect.Kind.REPEAT, step, POSSIBLE + " after status " + status));
  }
}
