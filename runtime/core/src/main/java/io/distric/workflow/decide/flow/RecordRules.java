package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.dsl.value.Scope;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Doubts;
import io.distric.workflow.decide.draft.EffectRules;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.Aborts;
import io.distric.workflow.decide.effects.EarlierRuns;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.effects.IdempotencyKeys;
import io.distric.workflow.decide.effects.MovedRecords;
import io.distric.workflow.decide.effects.PointsOfNoReturn;
import io.distric.workflow.decide.effects.Requests;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.guards.HeldAnswers;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectCounts;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.effects.UndoLimit;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The {@link EffectRules} for an instance with an {@link EffectRecord}, which is each new instance.
 */
public final class RecordRules implements EffectRules {

  public static final EffectRules RULES = new RecordRules();

  private RecordRules() {}

  @Override
  public String key(InstanceDraft instance, PlanNode node) {
    return Requests.last(instance, node).key();
  }

  @Override
  public boolean hasOtherKey(InstanceDraft instance, PlanNode node, Scope first) {
    Effect last = instance.record().last(node.id());
    return last != null && !last.request().suffix().isEmpty();
  }

  @Override
  public void compensate(InstanceDraft instance) {
    Compensation.compensate(instance);
  }

  @Override
  public void undoNext(InstanceDraft instance) {
    Compensation.undoNext(instance);
  }

  @Override
  public void undoFailed(InstanceDraft instance, int ordinal, Event.Failure cause) {
    Undos.failed(instance, instance.node(ordinal), cause);
    Compensation.undoNext(instance);
  }

  @Override
  public List<String> abort(InstanceDraft instance, Event.Failure cause) {
    return Aborts.prepare(instance, cause);
  }

  @Override
  public boolean prepareOnFailure(InstanceDraft instance) {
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
  public boolean undoAfterOnFailure(InstanceDraft instance) {
    EffectRecord record = instance.record();
    boolean added = record.counts().unfinished() > 0 && !record.hasFailedUndo();
    if (added) {
      instance.keep(FailedUndos.repeated(record).handled(true));
      instance.restateFailure(Objects.requireNonNull(record.cause()).failure());
      instance.take(Transition.RESUME_COMPENSATION);
      Compensation.undoNext(instance);
    }
    return added;
  }

  @Override
  public void end(InstanceDraft instance, Ending ending) {
    NestedEnds.report(instance, ending);
  }

  @Override
  public void startNested(
      InstanceDraft outer, InstanceHeader header, @Nullable StoppedRun stopped) {
    Successors.supersede(outer);
    RunPlace place = NestedHeaders.place(outer, header);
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
  public Event.@Nullable Failure failedUndo(InstanceDraft instance, PlanNode node) {
    return FailedUndos.inStep(instance.record(), node.id());
  }

  @Override
  public boolean repeatBlockUndo(InstanceDraft instance, PlanNode node) {
    EndedRun run = block(instance, node);
    if (run == null || run.counts().unfinished() == 0) {
      return false;
    }
    EndedRun again = run.with(FailedUndos.repeated(run.record()));
    instance.keep(instance.record().with(again));
    return Undos.reopen(instance, again, Undos.Extent.UNFINISHED);
  }

  @Override
  public boolean undoBlock(InstanceDraft instance, PlanNode node) {
    EndedRun run = Blocks.hasUndoSignal(instance, node) ? block(instance, node) : null;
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
    return Undos.reopen(instance, limited, Undos.Extent.ALL);
  }

  @Override
  public boolean closeBlock(InstanceDraft instance, PlanNode node) {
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

  private static @Nullable EndedRun block(InstanceDraft instance, PlanNode node) {
    String label = Integer.toString(Blocks.RUN);
    return instance.record().ended().get(RunPlace.of(instance.plan(), node, label, Blocks.RUN));
  }

  /** If only the undos of blocks have failed the instance, these repeat them, and it goes on. */
  @Override
  public boolean retriesOnlyUndos(InstanceState failed) {
    EffectRecord record = Objects.requireNonNull(failed.effects);
    EffectCounts counts = record.counts();
    EffectRecord.Cause cause = record.cause();
    boolean byBlock = cause != null && cause.failure().code().equals(Causes.NOT_UNDONE);
    return (byBlock ? counts.blocking() : counts.unfinished()) > 0;
  }

  @Override
  public @Nullable String retryObstacle(InstanceDraft failed, BitSet anew) {
    return anew.isEmpty() || failed.record().counts().unfinished() == 0
        ? null
        : "the undo tasks of a wait have failed; retry it without a step";
  }

  @Override
  public KeyHistory historyForRetry(InstanceDraft failed, BitSet anew) {
    return failed.header().history.withFirst(IdempotencyKeys.firstResults(failed, anew));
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
  public InstanceState resetSteps(EntryContext context, InstanceState failed, BitSet anew) {
    return Resets.steps(context, failed, anew);
  }

  /** A loop that an operator skips keeps its carried values for the steps after it. */
  @Override
  public TaskState repaired(
      EntryContext context, PlanNode node, TaskState failed, TaskState repaired) {
    Carried carried = failed.runs() == null ? null : failed.runs().carried();
    return carried == null
        ? repaired
        : repaired.with(NestedRuns.none().carrying(carried).again(carried.rounds()));
  }

  @Override
  public @Nullable String move(Decision decision, List<OpenInstances.Moved> family, Doubts doubts) {
    return new MovedRecords(decision).move(family);
  }
}
