package io.distric.workflow.decide.ending;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.api.ends.Trouble;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.flow.RecordRules;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.ending.EndScope;
import io.distric.workflow.state.ending.EndVerdict;
import io.distric.workflow.state.ending.RecordedRun;
import io.distric.workflow.state.ending.Verdicts;
import io.distric.workflow.state.instance.InstanceState;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

/** The {@link EffectRules} of each new instance. */
public final class VerdictRules implements RecordRules {

  public static final EffectRules RULES = new VerdictRules();

  private VerdictRules() {}

  @Override
  public void stopBlock(InstanceDraft block, String reason) {
    End end = new End.WaitEnded(Causes.isUndoneByWait(block));
    Stops.stop(block, new Event.Failure(Causes.INTERRUPTED, reason), end);
  }

  @Override
  public Function<UUID, FollowUp> stopNested(InstanceDraft outer, PlanNode step) {
    return Stops.inwards(outer, step);
  }

  @Override
  public void settle(InstanceDraft instance) {
    Stops.settle(instance);
  }

  @Override
  public void compensate(InstanceDraft instance) {
    Settlements.begin(instance);
  }

  @Override
  public void undoNext(InstanceDraft instance) {
    Settlements.undoNext(instance);
  }

  @Override
  public void undoFailed(InstanceDraft instance, int ordinal, Event.Failure cause) {
    Settlements.undoFailed(instance, instance.node(ordinal), cause);
  }

  @Override
  public void undoDoubt(InstanceDraft instance, PlanNode task) {
    Settlements.undoDoubt(instance, task);
  }

  @Override
  public boolean undoBlock(InstanceDraft instance, PlanNode node) {
    EndedRun run = RecordRules.block(instance, node);
    return run != null && Settlements.undoBlock(instance, node, run);
  }

  /** A scope that ends at once has run no undos, so the outer instance must not just go on. */
  @Override
  public List<String> abort(InstanceDraft instance, Event.Failure cause) {
    List<String> notUndone = RecordRules.super.abort(instance, cause);
    EffectRecord record = instance.record();
    EndCause known = Objects.requireNonNull(record.cause());
    if (record.place() != null && Scopes.catches(instance, known.requireEnd())) {
      EndVerdict verdict = Scopes.verdict(instance, record, known.requireEnd());
      if (!verdict.troubles().isEmpty() || !verdict.undos().isEmpty()) {
        instance.keep(record.withCause(known.with(EndCause.Decided.WITH_TROUBLE)));
      }
    }
    return notUndone;
  }

  /** The undo of an optional task can fail after a cancellation, which no retry takes back. */
  @Override
  public boolean retriesOnlyUndos(InstanceState failed) {
    EffectRecord record = Objects.requireNonNull(failed.effects);
    EndCause cause = record.cause();
    return RecordRules.super.retriesOnlyUndos(failed)
        || (cause != null && cause.requireEnd().isCancellation() && record.hasFailedUndo());
  }

  @Override
  public boolean prepareOnFailure(InstanceDraft instance) {
    return Closings.continuesHandlers(instance) || RecordRules.super.prepareOnFailure(instance);
  }

  @Override
  public void afterOnFailure(InstanceDraft instance) {
    Closings.afterHandlers(instance);
  }

  /** A retry asks for a new verdict, because a move can have added undos. */
  @Override
  public InstanceState resetUndos(EntryContext context, InstanceState failed) {
    EffectRecord record = FailedUndos.repeated(Objects.requireNonNull(failed.effects));
    RecordedRun run =
        new RecordedRun(
            failed.header.plan, record, context.definitions().childrenOf(failed.header.fields));
    End end = Objects.requireNonNull(record.cause()).requireEnd();
    return Resets.forUndos(
        failed.with(Settlements.begun(Verdicts.decide(new EndScope(run), end).record())));
  }

  @Override
  public boolean wouldKeep(InstanceDraft instance, EffectRecord record) {
    EndCause cause = record.cause();
    RecordedRun run = new RecordedRun(instance.plan(), record, instance.scope());
    return cause != null
        && !(cause.end() instanceof End.Undone)
        && Verdicts.decide(
                new EndScope(run),
                new End.Failed(
                    new EndReason(
                        cause.requireEnd().isAccident() ? EndReason.Kind.STEP : EndReason.Kind.FAIL,
                        "")))
            .troubles()
            .stream()
            .anyMatch(it -> it.kind() == Trouble.Kind.PREVENTED_UNDO);
  }
}
