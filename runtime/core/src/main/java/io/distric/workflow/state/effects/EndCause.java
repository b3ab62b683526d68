package io.distric.workflow.state.effects;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why an instance ends. Immutable.
 *
 * @param failure its error, without the failures of undos
 * @param step id of the step that failed; empty if none did
 * @param end null unless the record {@link EffectRecord#decidesOnce}
 */
public record EndCause(Event.Failure failure, String step, @Nullable End end, Decided decided) {

  /** Whether the instance has decided about its effects. The ordinals are stored. */
  public enum Decided {
    /** It still waits for attempts, or leaves the decision to an outer instance. */
    NO,
    YES,
    /** Its end has left something wrong. */
    WITH_TROUBLE
  }

  /** Creates the cause of an end about which nothing is decided yet. */
  public EndCause(Event.Failure failure, String step, @Nullable End end) {
    this(failure, step, end, Decided.NO);
  }

  public End requireEnd() {
    return Objects.requireNonNull(end, "the end of this instance has no type");
  }

  public EndCause with(Decided other) {
    return new EndCause(failure, step, end, other);
  }

  public boolean isDecided() {
    return decided != Decided.NO;
  }

  public boolean isTroubled() {
    return decided == Decided.WITH_TROUBLE;
  }

  /** Returns whether an instance has ended by a step {@code escalate}. */
  public boolean hasEscalated() {
    return end instanceof End.Escalated(EndReason reason)
        && reason.kind() == EndReason.Kind.ESCALATE;
  }
}
