package io.distric.workflow.decide.effects;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.WorkflowPlan;

/** Marks the rounds whose effects the carried values of their loops do not include. */
public final class UncountedRounds {

  private UncountedRounds() {}

  /** Returns whether an instance runs the steps of a round of a loop with {@code carry}. */
  public static boolean isCarrying(InstanceDraft instance) {
    return carries(instance.plan())
        && instance.has(EngineFeature.CUT_ROUNDS)
        && instance.effects() != null
        && !instance.record().isReopened();
  }

  /** Returns whether a plan is the body of a loop with {@code carry}. */
  public static boolean carries(WorkflowPlan plan) {
    return plan.body != null && !plan.body.next().isEmpty();
  }

  /** Marks an instance that ends without next values, if it is such a round. */
  public static void mark(InstanceDraft instance) {
    if (isCarrying(instance)) {
      instance.keep(instance.record().uncounted(true));
    }
  }
}
