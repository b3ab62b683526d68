package io.distric.workflow.state.effects;

import io.distric.workflow.state.steps.StoppedRun;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a nested instance that has ended. The outer instance keeps them to undo them
 * later. A retry can run the nested instance again, so it can end more than once. Immutable.
 *
 * @param order the position in the outer record at which it has last ended. Compensation begins
 *     with the highest position. Running its undo tasks does not change it
 * @param since the position at which it has first ended with an effect that can be undone; 0 if it
 *     has none. Later steps may have relied on that effect
 * @param steps the state with which the instance opens again for its undo tasks; null if it will
 *     never have to
 * @param input its element or input; null if it was not kept
 */
public record EndedRun(
    EffectRecord record,
    int order,
    int since,
    @Nullable StoppedRun steps,
    byte @Nullable [] input) {

  private static final long OVERHEAD = 250;

  public RunPlace place() {
    return Objects.requireNonNull(record.place(), "a nested instance has a place");
  }

  public EndedRun with(EffectRecord other) {
    return new EndedRun(other, order, since, steps, input);
  }

  /** Returns its part of the counts of the outer instance. */
  public EffectCounts counts() {
    return record.counts().at(place(), record.isStranded());
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return OVERHEAD
        + record.bytes()
        + (steps == null ? 0 : steps.bytes() + steps.elementBytes())
        + (input == null ? 0 : input.length);
  }
}
