package io.distric.workflow.state.effects;

import org.jspecify.annotations.Nullable;

/**
 * The undo of an {@link Effect}. Immutable.
 *
 * @param step id of the undo task
 * @param begun position in the record of the last start of the undo; 0: it has never begun
 * @param request what the undo task has sent last, or null
 * @param failure why it has failed; empty in other stages
 */
public record Undo(String step, Stage stage, int begun, @Nullable Request request, String failure) {

  /** Progress of an undo. The ordinals are stored: only append constants. */
  public enum Stage {
    /** It has not ended. */
    PENDING,
    /** Only a retry by an operator repeats it. */
    FAILED,
    /** The undo task has completed, or an operator has said that it is done. */
    DONE
  }

  /** Creates an undo that has not begun. */
  public Undo(String step) {
    this(step, Stage.PENDING, 0, null, "");
  }

  public Undo begunAt(int position) {
    return new Undo(step, stage, position, request, failure);
  }

  public Undo with(Request sent) {
    return new Undo(step, stage, begun, sent, failure);
  }

  public Undo named(String id) {
    return new Undo(id, stage, begun, request, failure);
  }

  public Undo failed(String why) {
    return new Undo(step, Stage.FAILED, begun, request, why);
  }

  public Undo repeated() {
    return new Undo(step, Stage.PENDING, begun, request, "");
  }

  public Undo done() {
    return new Undo(step, Stage.DONE, begun, request, "");
  }
}
