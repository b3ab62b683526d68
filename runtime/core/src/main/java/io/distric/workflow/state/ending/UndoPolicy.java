package io.distric.workflow.state.ending;

import io.distric.dsl.ast.Options;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.Point;

/** The author's choice about undos. Of two nested workflows, the later constant counts. */
public enum UndoPolicy {
  /** Nothing, because the workflow has no undo. */
  UNSAID,
  /** {@code auto_undo: false}. */
  NEVER,
  /** {@code auto_undo: true}. */
  UP_TO_POINTS,
  /** {@code compensate} or {@code undo_on}: only commits and failed loops stop the undos. */
  UP_TO_COMMITS;

  /** Returns the policy in a plan that runs under this one. */
  public UndoPolicy inside(WorkflowPlan plan) {
    UndoPolicy own = of(plan);
    return own.compareTo(this) > 0 ? own : this;
  }

  private static UndoPolicy of(WorkflowPlan plan) {
    if (plan.compensates) {
      return plan.undoesUpToPoints() ? UP_TO_POINTS : UP_TO_COMMITS;
    }
    return plan.isHostRun() || plan.defaults.find(Options.AUTO_UNDO).isPresent() ? NEVER : UNSAID;
  }

  boolean undoes() {
    return this == UP_TO_POINTS || this == UP_TO_COMMITS;
  }

  /** Returns whether the author has said that the effects stay which are not undone. */
  boolean acceptsRest() {
    return this == NEVER || this == UP_TO_COMMITS;
  }

  /** Returns whether a point stops the undos of an end. */
  boolean stopsAt(Point point, End end) {
    if (point.kind() == Point.Kind.ESCALATION) {
      return undoes() && (end instanceof End.Failed || end instanceof End.Cancelled);
    }
    return undoes()
        && !(end instanceof End.Undone)
        && (point.kind().isCommit()
            || (this == UP_TO_POINTS && (point.kind() != Point.Kind.SIGNAL || end.isAccident())));
  }
}
