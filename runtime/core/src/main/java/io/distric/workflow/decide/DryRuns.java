package io.distric.workflow.decide;

import io.distric.api.InstanceRecord;
import io.distric.api.ShownState;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.protocol.Assignment;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.OwnKeys;
import io.distric.workflow.decide.effects.WithheldSignals;
import io.distric.workflow.decide.ending.Scopes;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.signals.Redelivery;
import io.distric.workflow.decide.signals.StartingSignals;
import io.distric.workflow.decide.starts.StartHeaders;
import io.distric.workflow.decide.values.SentValues;
import io.distric.workflow.decide.values.StateScope;
import io.distric.workflow.decide.values.TaskInputs;
import io.distric.workflow.outcome.MovePreview;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.outcome.RunningQuery;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.effects.StartedWorkflows;
import io.distric.workflow.state.ending.EndVerdict;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import io.distric.workflow.state.views.InstanceRecords;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers the queries that need the code that decides. Changes no state. Used for one query, on the
 * apply thread.
 */
public final class DryRuns {

  private final EngineState state;
  private final EntryContext context;
  private final WorkflowLanguage language;

  public DryRuns(int partition, WorkflowLanguage language, EngineState state) {
    this.state = state;
    this.language = language;

    this.context = EntryContext.of(partition, language, state, 0, EntryProcessor.RULES);
  }

  /** Returns the assignments of running tasks. */
  public List<Assignment> assignments(RunningQuery query) {
    List<UUID> tasks =
        Objects.requireNonNullElseGet(
            query.tasks(), () -> state.sessions.tasksAt(query.sessions(), state.instances));
    List<Assignment> running = new ArrayList<>();
    long bytes = 0;
    for (UUID id : tasks) {
      InstanceState instance = state.instances.get(InstanceIds.instanceOf(id));
      int ordinal = InstanceIds.ordinalOf(id);
      TaskState task =
          instance == null || ordinal >= instance.tasks.size() ? null : instance.tasks.get(ordinal);
      WorkerRef worker =
          task != null && task.stage() == TaskState.Stage.RUNNING ? task.worker() : null;
      if (instance != null && worker != null && query.sessions().contains(worker.session())) {
        boolean withInput = bytes < query.inputBytesMax();
        running.add(StartTaskProcessor.assignment(draft(instance), ordinal, worker, withInput));
        bytes += running.getLast().input().length;
      }
    }
    return running;
  }

  /** Computes the input of a task in the same way as for an assignment; null if it is too large. */
  public byte @Nullable [] input(InstanceState instance, PlanNode task) {
    try {
      return TaskInputs.of(draft(instance), task);
    } catch (ValueTooLargeException _) {
      return null;
    }
  }

  /** Returns the input that the last attempt of a task was sent, or null if it is unknown. */
  public byte @Nullable [] sentInput(InstanceState instance, PlanNode node) {
    return SentValues.of(draft(instance), node);
  }

  /** Computes the state of an instance; empty if its workflow declares none. */
  public Optional<ShownState> state(InstanceState instance) {
    return StateScope.compute(draft(instance));
  }

  /** Returns the result that each move would have at a time. */
  public List<MovePreview> moves(List<Command.MoveInstance> moves, long now) {
    return moves.stream()
        .map(new MovePreviews(context, language, state, now, this::ofCancel)::of)
        .toList();
  }

  /** Returns the result that a cancellation, a repair, a discard or a delivery would have. */
  public MovePreview repair(Command repair, long now) {
    if (repair instanceof Command.DeliverDeadLetter(UUID id)) {
      StartingSignals starting = new StartingSignals(state, StartHeaders::ofOnlyRun);
      return new MovePreview(new Redelivery(starting, id).process(this::tryOut), List.of());
    }
    return new MovePreviews(context, language, state, now, this::ofCancel).of(repair);
  }

  /** Returns what a cancellation would do now; null unless the instance decides once. */
  public @Nullable EndVerdict ofCancel(InstanceState open) {
    if (open.effects == null || !open.effects.decidesOnce()) {
      return null;
    }
    return Scopes.ofCancel(draft(open));
  }

  /** Returns the record that a dead letter would have if it had been cancelled. */
  public InstanceRecord asCancelled(InstanceState failed) {
    InstanceDraft draft = draft(failed);
    InstanceRecord ended =
        InstanceRecords.of(
            new Lineage(List.of(failed)), Status.CANCELLED, null, context.now(), null);
    draft.end(failed.effects == null ? ended : StartedWorkflows.addTo(ended, failed.effects));
    new Guards(context).noteEnd(draft);
    WithheldSignals.noteEnd(draft);
    OwnKeys.noteEnd(draft);
    return Objects.requireNonNull(draft.finished());
  }

  private Outcome tryOut(Consumer<Decision> processor) {
    Decision decision = Decision.trial(context, state.instances);
    processor.accept(decision);
    return decision.outcome();
  }

  private InstanceDraft draft(InstanceState instance) {
    return Decision.trial(context, state.instances).view(instance);
  }
}
