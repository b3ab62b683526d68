package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.dsl.value.Scope;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.StoppedRun;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rules for an instance that has started below {@link EngineFeature#EFFECT_RECORD}. They infer
 * its effects from the steps of its current version. Logs of older releases need them unchanged.
 */
final class LegacyRules implements EffectRules {

  static final EffectRules RULES = new LegacyRules();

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
    boolean undoes =
        instance.context.has(EngineFeature.REMAINING_EFFECTS_IN_ERROR)
            ? instance.compensates() || instance.header.isInBlock()
            : instance.context.has(EngineFeature.UNDO_AFTER_CANCELLATION) && instance.compensating;
    List<String> notUndone = undoes ? LegacyCompensation.notUndone(instance) : List.of();
    instance.leavesEffects = !notUndone.isEmpty();
    LegacyNestedUndos.collectFromOpen(instance);
    return notUndone;
  }

  @Override
  public boolean prepareOnFailure(InstanceDraft instance) {
    if (Arrays.stream(instance.plan.nodes)
        .anyMatch(it -> LegacyBlocks.ranOnFailure(instance, it))) {
      return false;
    }
    LegacyKeys.beforeOnFailure(instance);
    return true;
  }

  @Override
  public boolean undoAfterOnFailure(InstanceDraft instance) {
    return false;
  }

  @Override
  public void end(InstanceDraft instance, Status status, byte @Nullable [] output) {
    LegacyEnds.end(instance, status, output);
  }

  @Override
  public void startNested(
      InstanceDraft outer, InstanceHeader header, @Nullable StoppedRun stopped) {
    if (stopped == null) {
      Flow.start(outer.decision.draft(header));
    } else {
      LegacyEnds.resume(outer.decision, stopped, header, false);
    }
  }

  @Override
  public Event.@Nullable Failure failedUndo(InstanceDraft instance, PlanNode node) {
    return NestedSteps.runs(instance, node.ordinal()).stopped().undoFailure();
  }

  @Override
  public boolean repeatBlockUndo(InstanceDraft instance, PlanNode node) {
    boolean failed = NestedSteps.runs(instance, node.ordinal()).stopped().failedUndos() > 0;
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
    NestedRuns runs = NestedSteps.runs(instance, node.ordinal());
    if (LegacyBlocks.hasFailedUndo(runs)) {
      return false;
    }
    boolean mayBeUndone =
        node.part() == Part.MAIN
            && runs.stopped().lastAwaiting() >= 0
            && (instance.header.compensates() || instance.header.isInBlock());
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
        anew.stream()
            .filter(it -> LegacyBlocks.awaitsUndo(failed.tasks[it]))
            .findFirst()
            .orElse(-1);
    if (open >= 0) {
      String step = "'" + failed.plan.node(open).id() + "'";
      return "a wait may have to undo tasks that have run in " + step + "; retry it without a step";
    }
    return failed.context.has(EngineFeature.EFFECT_RECORD)
        ? LegacyDoubts.ofRetry(failed, anew)
        : null;
  }

  @Override
  public KeyHistory historyForRetry(InstanceDraft failed, BitSet anew) {
    return LegacyKeys.beforeRetry(failed, anew);
  }

  @Override
  public InstanceState retried(
      EntryContext context, InstanceState failed, boolean onlyUndos, BitSet anew) {
    LegacyResets resets = new LegacyResets(context, failed);
    return onlyUndos ? resets.undos(false) : resets.unfinishedAnd(anew);
  }

  @Override
  public @Nullable String move(
      Decision decision, NestedStarts starts, List<OpenInstances.Moved> family) {
    InstanceState before = family.getFirst().before();
    InstanceState after = family.getFirst().after();
    LegacyMovedEffects effects =
        new LegacyMovedEffects(decision.context, starts, before.header.history);
    for (OpenInstances.Moved member : family) {
      String obstacle = effects.obstacle(member.before(), member.after());
      if (obstacle != null) {
        return obstacle;
      }
    }
    KeyHistory history =
        Moves.reusesIds(before, after.header.plan)
            ? LegacyKeys.beforeMove(before, effects.history())
            : effects.history();
    family.replaceAll(
        member -> {
          InstanceHeader header = member.after().header;
          InstanceHeader keyed = header.movedTo(header.plan, TaggedFields.NONE, history);
          return new OpenInstances.Moved(member.before(), member.after().with(keyed));
        });
    return decision.context.has(EngineFeature.EFFECT_RECORD)
        ? LegacyDoubts.ofMove(
            new InstanceDraft(decision, before), new InstanceDraft(decision, after))
        : null;
  }
}
