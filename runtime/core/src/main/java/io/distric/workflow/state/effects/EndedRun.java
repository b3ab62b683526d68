package io.distric.workflow.state.effects;

import io.distric.workflow.state.steps.StoppedRun;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a nested instance that has ended. Immutable.
 *
 * @param order position in the outer record of its last end, not counting undos
 * @param since position in the outer record from which effects with an undo have stood; 0: none do
 * @param steps the state with which the instance opens again for its undo tasks, or null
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
    return record.counts().at(place());
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return OVERHEAD
        + record.bytes()
        + (steps == null ? 0 : steps.bytes() + steps.elementBytes())
        + (input == null ? 0 : input.length);
  }
}
