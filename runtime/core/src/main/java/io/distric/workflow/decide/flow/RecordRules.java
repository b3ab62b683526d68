package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.dsl.value.Scope;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.EffectRules.Ending;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.Aborts;
import io.distric.workflow.decide.effects.EarlierRuns;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.effects.IdempotencyKeys;
import io.distric.workflow.decide.effects.MovedRecords;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.guards.HeldAnswers;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectCounts;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The {@link EffectRules} that all instances with an {@link EffectRecord} share. */
public interface RecordRules extends EffectRules {

  @Override
  default String key(InstanceDraft instance, PlanNode node) {
    return Requests.last(instance, node).key();
  }

  @Override
  default boolean hasOtherKey(InstanceDraft instance, PlanNode node, Scope first) {
    Effect last = instance.record().last(node.id());
    return last != null && !last.request().suffix().isEmpty();
  }

  @Override
  default List<String> abort(InstanceDraft instance, Event.Failure cause) {
    return Aborts.prepare(instance, cause);
  }

  @Override
  default boolean prepareOnFailure(InstanceDraft instance) {
    if (instance.record().isHandled()) {
      return false;
    }
    instance.keep(
        Successors.ofNewFailure(instance.record())
            .withoutClocks(step -> runsOnFailure(instance.plan().named(step)))
            .handled(true));
    Resets.onFailure(instance);
    return true;
  }

  private static boolean runsOnFailure(@Nullable PlanNode node) {
    return node != null && node.part() == PlanNode.Part.ON_FAILURE;
  }

  @Override
  default void end(InstanceDraft instance, Ending ending) {
    NestedEnds.report(instance, ending);
  }

  @Override
  default void startNested(
      InstanceDraft outer, InstanceHeader header, @Nullable StoppedRun stopped) {
    Successors.supersede(outer);
    RunPlace place = NestedHeaders.place(outer, header);
    HandOvers.runsAgain(outer, place);
    if (stopped == null) {
      InstanceDraft nested = outer.decision().draft(header);
      nested.keep(
          EarlierRuns.withClocks(outer, header, HandOvers.forNewRun(outer.record(), place)));
      Flow.start(nested);
    } else {
      EffectRecord record = HandOvers.forRetry(outer.record(), place);
      InstanceState ended = InstanceState.of(stopped, header);
      BitSet anew = Resets.undoneSteps(header.plan, ended.tasks.copy(), record);
      InstanceState failed = HeldAnswers.dropped(outer.decision(), ended, anew).with(record);
      Flow.retry(outer.decision().draft(Resets.steps(outer.context(), failed, anew), null));
    }
  }

  @Override
  default Event.@Nullable Failure failedUndo(InstanceDraft instance, PlanNode node) {
    return FailedUndos.inStep(instance.record(), node.id());
  }

  @Override
  default boolean repeatBlockUndo(InstanceDraft instance, PlanNode node) {
    EndedRun run = block(instance, node);
    if (run == null || run.counts().unfinished() == 0) {
      return false;
    }
    EndedRun again = run.with(FailedUndos.repeated(run.record()));
    instance.keep(instance.record().with(again));
    return Undos.reopen(instance, again, again.record().undoing().isUnfinished());
  }

  @Override
  default boolean closeBlock(InstanceDraft instance, PlanNode node) {
    EndedRun run = block(instance, node);
    // Steps that have completed have tolerated the failure of an optional child.
    if (run != null
        && run.counts().failed() > 0
        && (run.record().cause() != null || Blocks.hasUndoSignal(instance, node))) {
      return false;
    }
    if (instance.has(EngineFeature.COUNTED_KEYS)
        && Blocks.hasUndoSignal(instance, node)
        && FailedUndos.failCounted(instance, node)) {
      return false;
    }
    Blocks.forgetRun(instance, node.ordinal());
    return true;
  }

  /** Returns the ended run of the steps of a block, or null. */
  static @Nullable EndedRun block(InstanceDraft instance, PlanNode node) {
    String label = Integer.toString(Blocks.RUN);
    return instance.record().ended().get(RunPlace.of(instance.plan(), node, label, Blocks.RUN));
  }

  /** If only the undos of blocks have failed the instance, these repeat them, and it goes on. */
  @Override
  default boolean retriesOnlyUndos(InstanceState failed) {
    EffectRecord record = Objects.requireNonNull(failed.effects);
    EffectCounts counts = record.counts();
    EndCause cause = record.cause();
    boolean byBlock = cause != null && cause.failure().code().equals(Causes.NOT_UNDONE);
    return (byBlock ? counts.blocking() : counts.unfinished()) > 0;
  }

  @Override
  default @Nullable String retryObstacle(InstanceDraft failed, BitSet anew) {
    if (!anew.isEmpty() && failed.decidesOnce() && failed.record().hasFailedUndo()) {
      // The undo may have arrived, so that the task must not be sent with its key again.
      return "an undo has failed; retry it without a step";
    }
    return anew.isEmpty() || failed.record().counts().unfinished() == 0
        ? null
        : "the undo tasks of a wait have failed; retry it without a step";
  }

  @Override
  default KeyHistory historyForRetry(InstanceDraft failed, BitSet anew) {
    return failed.header().history.withFirst(IdempotencyKeys.firstResults(failed, anew));
  }

  @Override
  default InstanceState resetSteps(EntryContext context, InstanceState failed, BitSet anew) {
    return Resets.steps(context, failed, anew);
  }

  /** A loop that an operator skips keeps its carried values for the steps after it. */
  @Override
  default TaskState repaired(
      EntryContext context, PlanNode node, TaskState failed, TaskState repaired) {
    Carried carried = failed.runs() == null ? null : failed.runs().carried();
    return carried == null
        ? repaired
        : repaired.with(NestedRuns.none().carrying(carried).again(carried.rounds()));
  }

  @Override
  default @Nullable String move(
      Decision decision, List<OpenInstances.Moved> family, Doubts doubts) {
    return new MovedRecords(decision).move(family);
  }
}
