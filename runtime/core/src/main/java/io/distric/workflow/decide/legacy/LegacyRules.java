package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.Scope;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.EffectRules.Ending;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.IdempotencyKeys;
import io.distric.workflow.decide.flow.Blocks;
import io.distric.workflow.decide.flow.Compensation;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The rules for an instance that has started below {@link EngineFeature#EFFECT_RECORD}. They infer
 * its effects from the steps of its current version. Logs of older releases need them unchanged.
 */
public final class LegacyRules implements EffectRules {

  public static final EffectRules RULES = new LegacyRules();

  private LegacyRules() {}

  @Override
  public String key(InstanceDraft instance, PlanNode node) {
    return LegacyKeys.of(instance, node);
  }

  @Override
  public boolean hasOtherKey(InstanceDraft instance, PlanNode node, Scope first) {
    return !LegacyKeys.changes(instance, node, first).isEmpty();
  }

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
    LegacyCompensation.begin(instance);
  }

  @Override
  public void undoNext(InstanceDraft instance) {
    LegacyCompensation.undoNext(instance);
  }

  @Override
  public void undoFailed(InstanceDraft instance, int ordinal, Event.Failure cause) {
    LegacyCompensation.undoFailed(instance, ordinal, cause);
  }

  @Override
  public List<String> abort(InstanceDraft instance, Event.Failure cause) {
    boolean undoes = Causes.compensates(instance) || instance.header().isInBlock();
    List<String> notUndone = undoes ? LegacyCompensation.notUndone(instance) : List.of();

    LegacyNestedUndos.collectFromOpen(instance);
    return notUndone;
  }

  @Override
  public boolean prepareOnFailure(InstanceDraft instance) {
    if (Arrays.stream(instance.plan().nodes)
        .anyMatch(it -> LegacyBlocks.ranOnFailure(instance, it))) {
      return false;
    }
    LegacyKeys.beforeOnFailure(instance);
    return true;
  }

  @Override
  public void afterOnFailure(InstanceDraft instance) {
    Endings.endAs(instance, instance.isCompensating() ? Status.COMPENSATED : Status.FAILED);
  }

  @Override
  public void end(InstanceDraft instance, Ending ending) {
    LegacyEnds.end(instance, ending);
  }

  @Override
  public void startNested(
      InstanceDraft outer, InstanceHeader header, @Nullable StoppedRun stopped) {
    if (stopped == null) {
      Flow.start(outer.decision().draft(header));
    } else {
      LegacyEnds.resume(outer.decision(), stopped, header, false);
    }
  }

  @Override
  public Event.@Nullable Failure failedUndo(InstanceDraft instance, PlanNode node) {
    return instance.runs(node.ordinal()).stopped().undoFailure();
  }

  @Override
  public boolean repeatBlockUndo(InstanceDraft instance, PlanNode node) {
    boolean failed = instance.runs(node.ordinal()).stopped().failedUndos() > 0;
    if (failed) {
      LegacyBlocks.undo(instance, node.ordinal());
    }
    return failed;
  }

  @Override
  public boolean undoBlock(InstanceDraft instance, PlanNode node) {
    boolean needed = LegacyBlocks.needsUndo(instance, node);
    if (needed) {
      LegacyBlocks.undo(instance, node.ordinal());
    }
    return needed;
  }

  @Override
  public boolean closeBlock(InstanceDraft instance, PlanNode node) {
    NestedRuns runs = instance.runs(node.ordinal());
    if (LegacyBlocks.hasFailedUndo(runs)) {
      return false;
    }
    boolean mayBeUndone =
        node.part() == Part.MAIN
            && runs.stopped().lastAwaiting() >= 0
            && (instance.header().compensates() || instance.header().isInBlock());
    if (!mayBeUndone) {
      Blocks.forgetRun(instance, node.ordinal());
    }
    return true;
  }

  @Override
  public boolean retriesOnlyUndos(InstanceState failed) {
    return LegacyResets.hasUndone(failed);
  }

  @Override
  public @Nullable String retryObstacle(InstanceDraft failed, BitSet anew) {
    InstanceState state = failed.toState();
    if (LegacyResets.hasUndone(state) && !LegacyResets.canRepeatUndos(state)) {
      return "the state of the tasks that were not undone is lost; undo them by hand";
    }
    int open =
        anew.stream().filter(it -> LegacyBlocks.awaitsUndo(failed.find(it))).findFirst().orElse(-1);
    if (open >= 0) {
      String step = "'" + failed.node(open).id() + "'";
      return "a wait may have to undo tasks that have run in " + step + "; retry it without a step";
    }
    return null;
  }

  @Override
  public void doubtRetry(InstanceDraft failed, BitSet anew, Doubts doubts) {
    if (failed.has(EngineFeature.EFFECT_RECORD)) {
      LegacyDoubts.ofRetry(failed, anew, doubts);
    }
  }

  @Override
  public KeyHistory historyForRetry(InstanceDraft failed, BitSet anew) {
    return LegacyKeys.beforeRetry(failed, anew);
  }

  @Override
  public InstanceState resetUndos(EntryContext context, InstanceState failed) {
    return new LegacyResets(context, failed).undos(false);
  }

  @Override
  public InstanceState resetSteps(EntryContext context, InstanceState failed, BitSet anew) {
    return new LegacyResets(context, failed).unfinishedAnd(anew);
  }

  @Override
  public @Nullable String move(Decision decision, List<OpenInstances.Moved> family, Doubts doubts) {
    InstanceState before = family.getFirst().before();
    InstanceState after = family.getFirst().after();
    LegacyMovedEffects effects =
        new LegacyMovedEffects(decision.context(), before.header.history, doubts);
    for (OpenInstances.Moved member : family) {
      String obstacle = effects.obstacle(member.before(), member.after());
      if (obstacle != null) {
        return obstacle;
      }
    }
    KeyHistory history =
        IdempotencyKeys.reusesIds(before, after.header.plan)
            ? LegacyKeys.beforeMove(before, effects.history())
            : effects.history();
    family.replaceAll(
        member -> {
          InstanceHeader header = member.after().header;
          InstanceHeader keyed = header.movedTo(header.plan, TaggedFields.NONE, history);
          return new OpenInstances.Moved(member.before(), member.after().with(keyed));
        });
    if (decision.has(EngineFeature.EFFECT_RECORD)) {
      LegacyDoubts.ofMove(decision.view(before), decision.view(after), doubts);
    }
    return null;
  }

  @Override
  public void beforeAttempt(InstanceDraft instance, PlanNode node) {
    LegacyUndoKeys.beforeAttempt(instance, node);
  }

  @Override
  public void release(InstanceDraft held) {
    LegacyEnds.release(held);
  }

  @Override
  public void deriveRecord(Decision decision, EngineState state, InstanceState instance) {
    LegacyRecords.derive(decision, state, instance);
  }

  @Override
  public void storeUndoKeys(Decision decision, EngineState state, InstanceState instance) {
    LegacyUndoKeys.beforeRepair(decision, state, instance);
  }

  @Override
  public @Nullable String repairObstacle(PlanNode node, TaskState failed) {
    return LegacyBlocks.awaitsUndo(failed)
        ? "a wait may have to undo tasks that have run in '" + node.id() + "'; name a step in it"
        : null;
  }

  /** A step with nested instances remembers that it had effects. */
  @Override
  public TaskState repaired(
      EntryContext context, PlanNode node, TaskState failed, TaskState repaired) {
    return context.has(EngineFeature.EFFECT_RECORD)
            && failed.runs() != null
            && LegacyNestedUndos.hadEffect(node, failed)
        ? repaired.with(NestedRuns.none().withDroppedEffects())
        : repaired;
  }
}
