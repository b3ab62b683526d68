package io.distric.workflow.outcome;

import java.util.List;

/**
 * The result of the dry run of a move or a repair.
 *
 * @param effects what happens until the instance waits again; empty after a rejection
 */
public record MovePreview(Outcome outcome, List<MoveEffect> effects) {

  public MovePreview {
    effects = List.copyOf(effects);
  }
}
