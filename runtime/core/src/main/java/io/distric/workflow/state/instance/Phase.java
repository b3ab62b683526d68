package io.distric.workflow.state.instance;

import java.util.List;

/**
 * The part of its life in which an open instance is. {@link Transition} lists how it changes. An
 * instance can end in each phase, and a dead letter keeps its last one.
 *
 * <p>The ordinals are part of the snapshot format: only append constants.
 */
public enum Phase {
  /** The steps of the workflow run. A new instance has this phase. */
  MAIN,
  /** The undo tasks run, after a failure or cancellation. */
  COMPENSATION,
  /** The steps of {@code on_failure} run. */
  ON_FAILURE,
  /** The instance is ending, and waits for running tasks and nested instances. */
  SETTLING,
  /** A nested instance without a record of effects has completed, and may have to be undone. */
  HELD,
  /** The instance waits for the time of its start. */
  DELAYED,
  /** The instance waits for others with the same business key. */
  QUEUED,
  /** The instance has waited for others, and starts with a later log entry. */
  STARTING;

  /**
   * The ways into each phase. Each constant names the new phase, and then the possible old ones.
   */
  public enum Transition {
    /** A new instance has a start time in the future. */
    DELAY(DELAYED, MAIN),
    /** A new or retried instance has to ask whether its business key is free. */
    QUEUE(QUEUED, MAIN, DELAYED),
    /** The business key is free, but the current log entry has done enough work. */
    START_LATER(STARTING, QUEUED, STARTING),
    /** Nothing keeps the instance from running its steps. */
    START(MAIN, MAIN, DELAYED, QUEUED, STARTING),
    /** The instance fails or is stopped while work runs that may have to be undone. */
    SETTLE(SETTLING, MAIN, SETTLING),
    /** The instance has failed or was cancelled, nothing runs, and there are effects to undo. */
    COMPENSATE(COMPENSATION, MAIN, SETTLING, QUEUED, STARTING),
    /** The instance has failed, also before its start, and has nothing more to undo. */
    HANDLE_FAILURE(ON_FAILURE, MAIN, SETTLING, COMPENSATION, DELAYED, QUEUED, STARTING),
    /** A move has added undo tasks while {@code on_failure} ran. */
    RESUME_COMPENSATION(COMPENSATION, ON_FAILURE),
    /** A nested instance without a record completes, and has tasks with an undo. */
    HOLD(HELD, MAIN),
    /** The outer instance compensates, and cancels the held one. */
    UNDO_HELD(MAIN, HELD),
    /** A retry continues the steps of an instance that has ended. */
    RETRY_STEPS(MAIN, Phase.values()),
    /** A retry or an outer instance opens an instance that has ended, only for its undos. */
    RETRY_UNDOS(COMPENSATION, Phase.values());

    private final Phase target;

    @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
    private final List<Phase> origins;

    Transition(Phase target, Phase... origins) {
      this.target = target;
      this.origins = List.of(origins);
    }

    public Phase target() {
      return target;
    }

    /** Returns whether an instance in a phase can take this transition. */
    public boolean leaves(Phase phase) {
      return origins.contains(phase);
    }
  }

  /** Returns whether the instance still waits for its start. */
  public boolean isPending() {
    return this == DELAYED || this == QUEUED || this == STARTING;
  }
}
