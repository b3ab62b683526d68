package io.distric.workflow.state.views;

import io.distric.dsl.ast.Options;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.instance.InstanceState;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a successor with {@code "replace"} would pass a dead letter's point of no return.
 */
public final class StandingPoint {

  private StandingPoint() {}

  /** Returns whether a point, at any depth, has kept an effect that has an undo, or is in doubt. */
  public static boolean isIn(InstanceState failed, ChildPlans children) {
    EffectRecord record = failed.effects;
    EndCause cause = record == null ? null : record.cause();
    // An operator has still to decide about the effects of an escalated instance.
    return record != null
        && ((cause != null
                && cause.end() instanceof End.Escalated
                && record.counts().standing() > 0)
            || isIn(record, failed.header.plan, children, false));
  }

  /**
   * Searches one run.
   *
   * @param plan null if a move has removed its step
   * @param isAutomaticAround whether tasks without an undo are points in the run around it
   */
  private static boolean isIn(
      EffectRecord record,
      @Nullable WorkflowPlan plan,
      ChildPlans children,
      boolean isAutomaticAround) {
    if (record.limit() != null && record.counts().pending() > 0) {
      return true;
    }
    boolean isAutomatic = plan == null ? isAutomaticAround : isAutomatic(plan, isAutomaticAround);
    if (isAutomatic && record.own().stream().anyMatch(it -> isDoubtfulPoint(it, plan))) {
      return true;
    }
    for (EndedRun run : record.ended().list()) {
      PlanNode step = plan == null ? null : plan.named(run.place().step());
      WorkflowPlan inner = step == null ? null : step.innerPlan(children);
      if (!run.place().onFailure() && isIn(run.record(), inner, children, isAutomatic)) {
        return true;
      }
    }
    return false;
  }

  /** A workflow with {@code steps} gets {@code auto_undo} only if it has something to undo. */
  private static boolean isAutomatic(WorkflowPlan plan, boolean isAutomaticAround) {
    if (plan.compensates) {
      return plan.undoesUpToPoints();
    }
    return isAutomaticAround
        || (plan.body == null && plan.isOrdered && plan.defaults.find(Options.AUTO_UNDO).isEmpty());
  }

  private static boolean isDoubtfulPoint(Effect effect, @Nullable WorkflowPlan plan) {
    PlanNode task = plan == null ? null : plan.named(effect.step());
    return effect.stands()
        && !effect.request().isCertain()
        && effect.undo() == null
        && !effect.is(Effect.ON_FAILURE)
        && (task == null || !task.optional());
  }
}
