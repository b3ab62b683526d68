package io.distric.workflow.decide;

import io.distric.api.TaskDemand;
import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.workflow.decide.draft.EntryBudget;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Steps;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.queue.WaitingTask;
import io.distric.workflow.state.steps.TaskState;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Gives ready tasks to the worker slots that a log entry reserves, after its commands. */
record TaskAssigner(EngineState state, DecisionRunner runner, PauseProcessor pauses) {

  /** Returns the number of used slots for each reservation. */
  int[] assign(List<Entry.SlotReservation> reservations) {
    ReservedSlots slots = new ReservedSlots(reservations);
    int parked = 0;
    while (slots.left() > 0 && state.ready.size() > 0 && parked < PauseProcessor.REVIEWS_MAX) {
      WaitingTask next = runner.growth.assignsTasks() ? state.ready.poll(slots, state.now) : null;
      if (next == null) {
        break;
      }
      InstanceState instance = state.instances.get(next.high, next.low);
      if (instance == null) {
        throw new IllegalStateException(
            "internal error: a task in the ready queue has no workflow instance");
      }
      if (pauses.parks(instance, next.ordinal, runner::newDecision)) {
        parked++;
        if (!runner.budget.allows(EntryBudget.Work.PARKING)) {
          break;
        }
      } else if (lacksScheduling(instance, next.ordinal)) {
        runner.decideOrFail(instance, d -> reschedule(d.draft(instance), next.ordinal));
      } else {
        start(instance, next.ordinal, slots);
      }
    }
    return slots.used();
  }

  /** A task that has been ready since an older engine level must not lose its constraint. */
  private boolean lacksScheduling(InstanceState instance, int ordinal) {
    return instance.header.policy(ordinal).computesScheduling()
        && state.has(EngineFeature.COMPUTED_SCHEDULING)
        && Objects.requireNonNull(instance.tasks.get(ordinal)).scheduling() == null;
  }

  private static void reschedule(InstanceDraft instance, int ordinal) {
    instance.decision().processes(ordinal);
    Steps.ready(instance, ordinal);
  }

  private void start(InstanceState instance, int ordinal, ReservedSlots slots) {
    TaskState task = Objects.requireNonNull(instance.tasks.get(ordinal));
    TaskDemand demand = state.demand(instance.header, ordinal, task);
    String affinity = demand.affinity() ? affinity(instance, ordinal) : "";
    ReservedSlots.Slot slot = slots.take(demand, affinity, state.sessions);
    state.taskLimits.started(demand.type(), state.now);
    state.connectionLimits.started(instance.header.connection(ordinal, task), state.now);
    runner.decideOrFail(instance, d -> StartTaskProcessor.decide(d, instance, ordinal, slot));
  }

  /** Returns the affinity of a task, or an empty text if it has no value or cannot be computed. */
  private String affinity(InstanceState instance, int ordinal) {
    AtomicReference<String> affinity = new AtomicReference<>("");
    runner.dryRun(d -> affinity.set(StartTaskProcessor.affinity(d.draft(instance), ordinal)));
    return affinity.get();
  }
}
