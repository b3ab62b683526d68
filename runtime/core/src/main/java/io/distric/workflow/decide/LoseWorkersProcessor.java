package io.distric.workflow.decide;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.flow.Attempts;
import io.distric.workflow.decide.flow.Suspects;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.queue.UnendedAttempts;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Handles the attempts that were running in worker sessions that have ended. */
record LoseWorkersProcessor(EngineState state, Decider decider) {

  Outcome process(List<String> sessions, long leaseMillis) {

    Map<String, Suspects> suspects = new TreeMap<>();
    if (state.has(EngineFeature.DIVIDED_SUSPECTS)) {
      sessions.forEach(session -> suspects.put(session, suspects(session)));
    }
    for (InstanceState instance : state.sessions.instancesAt(sessions, state.instances)) {
      // The loss of a task can end other instances, such as the other elements of a loop.
      InstanceState next = state.instances.get(instance.high, instance.low);
      // An internal error fails only the current task. Repeat this for the other lost tasks.
      while (next != null && runsAt(next, sessions)) {
        InstanceState current = next;
        decider.decideOrFail(
            current, decision -> lose(decision.draft(current), sessions, leaseMillis, suspects));
        next = state.instances.get(current.high, current.low);
      }
    }
    // At last, because the loss of one task can have cancelled others on the same worker.
    long stoppedAt = state.now + leaseMillis + Resets.INTERRUPT_MILLIS;
    return decider.decide(
        d -> d.change(state.unended, new UnendedAttempts.Lost(sessions, stoppedAt)));
  }

  private Suspects suspects(String session) {
    SequencedMap<UUID, TaskState> lost = new LinkedHashMap<>();
    for (InstanceState instance : state.sessions.instancesAt(List.of(session), state.instances)) {
      for (int i = 0; i < instance.tasks.size(); i++) {
        if (runsAt(instance.tasks.get(i), List.of(session))) {
          lost.put(instance.header.taskId(i), Objects.requireNonNull(instance.tasks.get(i)));
        }
      }
    }
    return Suspects.of(lost, Mix.mix(state.index, session), state.now);
  }

  private static void lose(
      InstanceDraft draft,
      List<String> sessions,
      long leaseMillis,
      Map<String, Suspects> suspects) {
    for (int i = 0; i < draft.plan().nodes.length && draft.finished() == null; i++) {
      if (runsAt(draft.find(i), sessions)) {
        String session = Objects.requireNonNull(draft.task(i).worker()).session();
        Attempts.lost(draft, i, leaseMillis, suspects.getOrDefault(session, Suspects.UNDIVIDED));
      }
    }
  }

  private static boolean runsAt(InstanceState instance, List<String> sessions) {
    return instance.tasks.stream().anyMatch(task -> runsAt(task, sessions));
  }

  private static boolean runsAt(@Nullable TaskState task, List<String> sessions) {
    if (task == null || task.stage() != TaskState.Stage.RUNNING) {
      return false;
    }
    WorkerRef worker = task.worker();
    return worker != null && sessions.contains(worker.session());
  }
}
