package io.distric.workflow.decide;

import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Attempts;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Handles the attempts that were running in worker sessions that have ended. */
record LoseWorkersProcessor(EngineState state, Decider decider) {

  Outcome process(List<String> sessions, long leaseMillis) {
    for (InstanceState instance : state.sessions.instancesAt(sessions, state.instances)) {
      // The loss of a task can end other instances, such as the other elements of a loop.
      InstanceState next = state.instances.get(instance.high, instance.low);
      // An internal error fails only the current task. Repeat this for the other lost tasks.
      while (next != null && runsAt(next, sessions)) {
        InstanceState current = next;
        decider.decideOrFail(
            current, decision -> lose(decision.draft(current), sessions, leaseMillis));
        next = state.instances.get(current.high, current.low);
      }
    }
    return Outcome.Done.DONE;
  }

  private static void lose(InstanceDraft draft, List<String> sessions, long leaseMillis) {
    for (int i = 0; i < draft.plan().nodes.length && draft.finished() == null; i++) {
      if (runsAt(draft.find(i), sessions)) {
        Attempts.lost(draft, i, leaseMillis);
      }
    }
  }

  private static boolean runsAt(InstanceState instance, List<String> sessions) {
    return Arrays.stream(instance.tasks).anyMatch(task -> runsAt(task, sessions));
  }

  private static boolean runsAt(@Nullable TaskState task, List<String> sessions) {
    if (task == null || task.stage() != TaskState.Stage.RUNNING) {
      return false;
    }
    WorkerRef worker = task.worker();
    return worker != null && sessions.contains(worker.session());
  }
}
