package io.distric.workflow.state.steps;

import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;

/**
 * The hash of one part of a workflow on which an approval depends. Another hash means that a move
 * changes the part. Immutable.
 *
 * @param step the step to which the part belongs
 * @param hash equal in two versions if the part is the same
 */
public record Term(Aspect aspect, String step, long hash) {

  /** The kinds of parts. Their names are stored. */
  public enum Aspect {
    /** The condition of the guarded step, and the switches around it. */
    CONDITION,
    /** The signals of a wait, the list of a loop, or the input of a child. */
    SETTINGS,
    /** The time-out of an optional approval. */
    TIMEOUT,
    /** A condition that reads the answer. */
    GATE,
    /** A step that depends on the answer, also through other steps, or one around such a step. */
    READER,
    /** A task behind an approval that a move has weakened. Its step is a {@link Protection#key}. */
    APPROVED,
    /** A completed task behind an approval that a move has changed. Its step is such a key too. */
    PARAMETERS,
    /** A task that a move has added after the answer. Its step is such a key too. */
    ADDED,
    /** A task behind the approval that a move has removed, or can keep from running. */
    DROPPED,
    /** A step whose result is read by the other parts, directly or through further steps. */
    SOURCE,
    /** The defaults of the input of a child. */
    DEFAULTS,
    /** The results of one run, which no other run is sure to have. */
    RESULTS,
    /** A step that has an effect, and does not wait for the guarded step. */
    BESIDE,
    /** All steps of {@link #BESIDE}, if they are too many to list. */
    ALL_BESIDE,
    /** The form {@code approval(…)}. */
    EXACT,
    /** A value in {@code show}. */
    SHOWN,
    /** The steps in the block {@code on timeout}. */
    ON_TIMEOUT
  }

  boolean isTask() {
    return aspect == Aspect.APPROVED
        || aspect == Aspect.PARAMETERS
        || aspect == Aspect.ADDED
        || aspect == Aspect.DROPPED;
  }

  /** Says what an operation does that changes this part. */
  String change() {
    return switch (aspect) {
      case CONDITION -> "it changes the condition of '" + step + "'";
      case SETTINGS -> "it changes the signals, the options or the input of '" + step + "'";
      case TIMEOUT -> "it changes the time-out of the optional wait '" + step + "'";
      case ON_TIMEOUT -> "it changes the steps in 'on timeout' of '" + step + "'";
      case GATE -> "it changes or removes the condition of '" + step + "', which reads the answer";
      case READER -> "it changes or removes '" + step + "', which depends on the answer";
      case APPROVED, PARAMETERS, ADDED, DROPPED -> "it changes a task behind the approval";
      case SOURCE -> "it changes step '" + step + "', on whose result the wait depends";
      case DEFAULTS -> "it changes the defaults of the input of '" + step + "'";
      case RESULTS -> "new results of tasks decide whether the wait runs";
      case BESIDE ->
          "step '" + step + "' does not wait for it, and is new, or has another type or condition";
      case EXACT -> "it changes '" + step + "' from approval(…) to signal(…)";
      case SHOWN -> "it changes or removes a value that '" + step + "' shows";
      case ALL_BESIDE -> "it changes the steps that do not wait for it";
    };
  }

  void writeTo(WireWriter out) {
    out.text(aspect.name());
    out.text(step);
    out.i64(hash);
  }

  static Term readFrom(WireReader in) {
    return new Term(Aspect.valueOf(in.text()), in.text(), in.i64());
  }
}
