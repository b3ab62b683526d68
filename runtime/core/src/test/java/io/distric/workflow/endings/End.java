package io.distric.workflow.endings;

import io.distric.api.ends.EndReason;
import java.util.EnumSet;
import java.util.Set;

/** An end that a scope has caught. */
final class End {

  enum Cause {
    ACCIDENT,
    FAIL,
    CANCELLATION,
    /** An {@code escalate}, or a refusal behind a doubt at a task with {@code on refusal}. */
    ESCALATION,
    /** A {@code finish}, or {@code cancel --now}. */
    FINISH,
    WAIT_ENDED,
    UNDO_ON,
    /** An optional task has failed. It is its own scope. */
    OPTIONAL_TASK,
    /** The command {@code instance undo}. */
    OPERATOR;

    boolean fits(EndReason reason) {
      EndReason.Kind kind = reason.kind();
      return switch (this) {
        case ACCIDENT -> kind.isAccident();
        // A child that a client has cancelled fails its parent on purpose.
        case FAIL -> kind == EndReason.Kind.FAIL || kind == EndReason.Kind.CLIENT;
        case CANCELLATION, OPERATOR -> kind == EndReason.Kind.CLIENT;
        case ESCALATION -> kind == EndReason.Kind.ESCALATE || kind.isAccident();
        case FINISH -> kind == EndReason.Kind.FINISH;
        case WAIT_ENDED, UNDO_ON, OPTIONAL_TASK -> false;
      };
    }

    boolean isFailure() {
      return this == ACCIDENT || this == FAIL;
    }
  }

  final Place origin;
  final Place scope;

  /** Several causes if a second one came before the decision, so that either can count. */
  final Set<Cause> causes;

  /** Whether the end only allows undos and demands none, as after a repair. */
  boolean isLenient;

  End(Place origin, Place scope, Cause cause) {
    this.origin = origin;
    this.scope = scope;
    this.causes = EnumSet.of(cause);
  }

  boolean is(Cause cause) {
    return causes.size() == 1 && causes.contains(cause);
  }

  @Override
  public String toString() {
    return causes + " at " + origin + ", caught by " + scope;
  }

  boolean fits(EndReason reason) {
    return causes.stream().anyMatch(it -> it.fits(reason));
  }
}
