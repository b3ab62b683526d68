package io.distric.workflow.decide;

import io.distric.api.AttemptLogs;
import io.distric.command.Command;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.LateLogs;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.TaskState;
import java.util.Optional;
import java.util.UUID;

/**
 * Keeps the log in the report of a worker. The attempt need not be running: the lines matter most
 * if the engine has already timed it out or cancelled it.
 */
final class LogProcessor {

  private LogProcessor() {}

  static void decide(Decision decision, EngineState state, Command.EndAttempt report) {
    UUID id = InstanceIds.instanceOf(report.task());
    InstanceState open = state.instances.get(id);
    InstanceState failed = state.deadLetters.get(id);
    if (open != null && open.phase != Phase.HELD) {
      entry(open, report).ifPresent(log -> decision.draft(open).keep(open.attempts.withLog(log)));
    } else if (failed != null) {
      entry(failed, report)
          .map(log -> failed.with(failed.attempts.withLog(log)))
          .ifPresent(after -> decision.change(state.deadLetters, new DeadLetters.Replaced(after)));
    } else if (!state.erasures.hidden().contains(id)) {
      LateLogs.Key key = new LateLogs.Key(report.task(), report.attempt());
      decision.change(state.lateLogs, new LateLogs.Late(key, report.log()));
    }
  }

  static void forget(Decision decision, EngineState state, Command.ForgetLogs forget) {
    decision.change(state.lateLogs, new LateLogs.Erased(forget.instances()));
  }

  /** Returns an empty value if the instance has never started the attempt. */
  private static Optional<AttemptLogs.Entry> entry(
      InstanceState instance, Command.EndAttempt report) {
    int ordinal = InstanceIds.ordinalOf(report.task());
    TaskState task =
        ordinal < 0 || ordinal >= instance.tasks.size() ? null : instance.tasks.get(ordinal);
    if (task == null || report.attempt() < 1 || report.attempt() > task.attempt()) {
      return Optional.empty();
    }
    String step = instance.header.plan.node(ordinal).id();
    return Optional.of(new AttemptLogs.Entry(step, report.attempt(), report.log()));
  }
}
