package io.distric.workflow.decide.legacy;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;

/**
 * Marks the runs of optional children and loops that end half done. Their outer instance goes on,
 * so no dead letter tells an operator of their effects.
 */
final class StrandedRuns {

  private StrandedRuns() {}

  /** Returns a run that a step of an instance has ended, with its mark if it needs one. */
  static EndedRun marked(InstanceDraft outer, PlanNode step, EndedRun run) {
    if (!step.optional()
        || outer.error() != null
        || !outer.has(EngineFeature.STRANDED_EFFECTS)
        || !isHalfDone(run)) {
      return run;
    }
    return run.with(run.record().stranded(true));
  }

  /** The end of a wait and a {@code finish} stop a run on purpose. */
  private static boolean isHalfDone(EndedRun run) {
    EffectRecord record = run.record();
    EndCause cause = record.cause();
    return cause != null
        && !Causes.wasStopped(cause)
        && !record.isReopened()
        && run.place().kind() != RunPlace.Kind.BLOCK
        && (record.counts().uncompensated() > 0 || record.hasFailedUndo());
  }
}
