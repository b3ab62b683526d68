package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.flow.Blocks;
import io.distric.workflow.decide.flow.Compensation;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.RecordRules;
import io.distric.workflow.decide.flow.Undos;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase.Transition;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

/**
 * The rules for an instance with a record of effects that has started with a plan from below engine
 * level 13. Each nested instance decides alone, and an error code says why it ends.
 */
public final class UntypedRules implements RecordRules {

  public static final EffectRules RULES = new UntypedRules();

  private UntypedRules() {}

  @Override
  public void stopBlock(InstanceDraft block, String reason) {
    UntypedStops.stop(block, reason);
  }

  @Override
  public Function<UUID, FollowUp> stopNested(InstanceDraft outer, PlanNode step) {
    return nested -> UntypedStops.ofNested(outer, nested);
  }

  @Override
  public void settle(InstanceDraft instance) {
    Compensation.enter(instance, Transition.SETTLE);
  }

  @Override
  public void compensate(InstanceDraft instance) {
    UntypedCompensation.compensate(instance);
  }

  @Override
  public void undoNext(InstanceDraft instance) {
    UntypedCompensation.undoNext(instance);
  }

  @Override
  public void undoFailed(InstanceDraft instance, int ordinal, Event.Failure cause) {
    Undos.failed(instance, instance.node(ordinal), cause);
    UntypedCompensation.undoNext(instance);
  }

  @Override
  public void afterOnFailure(InstanceDraft instance) {
    if (!undoAfterOnFailure(instance)) {
      Endings.endAs(instance, instance.isCompensating() ? Status.COMPENSATED : Status.FAILED);
    }
  }

  /**
   * Runs the undos that a move has added during {@code on_failure}. Returns whether there are some.
   */
  private static boolean undoAfterOnFailure(InstanceDraft instance) {
    EffectRecord record = instance.record();
    boolean added = record.counts().unfinished() > 0 && !record.hasFailedUndo();
    if (added) {
      instance.keep(FailedUndos.repeated(record).handled(true));
      instance.restateFailure(Objects.requireNonNull(record.cause()).failure());
      instance.take(Transition.RESUME_COMPENSATION);
      UntypedCompensation.undoNext(instance);
    }
    return added;
  }

  @Override
  public boolean undoBlock(InstanceDraft instance, PlanNode node) {
    EndedRun run = Blocks.hasUndoSignal(instance, node) ? RecordRules.block(instance, node) : null;
    if (run == null || run.record().counts().pending() == 0) {
      return false;
    }
    WorkflowPlan body = ((PlanNode.Block) node.work()).body();
    EndedRun limited =
        run.with(PointsOfNoReturn.limitedByCommits(run.record(), body, instance.scope()));
    UndoLimit limit = limited.record().limit();
    if (limit != null && (limit.steps().isEmpty() || run.record().undoing().isUnfinished())) {
      return false;
    }
    instance.keep(instance.record().with(limited));
    return Undos.reopen(instance, limited, true);
  }

  @Override
  public InstanceState resetUndos(EntryContext context, InstanceState failed) {
    // A move can have added the compensation.
    EffectRecord record = Objects.requireNonNull(failed.effects);
    ChildPlans children = context.definitions().childrenOf(failed.header.fields);
    return Resets.undos(
        Resets.compensates(failed)
            ? failed.with(PointsOfNoReturn.limited(record, failed.header.plan, children))
            : failed);
  }

  @Override
  public boolean wouldKeep(InstanceDraft instance, EffectRecord record) {
    return PointsOfNoReturn.wouldKeep(instance, record);
  }

  @Override
  public EndedRun handedOver(InstanceDraft outer, PlanNode step, EndedRun run) {
    return StrandedRuns.marked(outer, step, run);
  }
}
