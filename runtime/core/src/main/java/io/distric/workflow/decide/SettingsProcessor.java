package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.Command;
import io.distric.command.EngineLimits;
import io.distric.command.TaskLimit;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.StateHeader;
import io.distric.workflow.state.queue.TaskLimits;
import java.util.Arrays;
import java.util.Objects;
import java.util.SortedMap;

/** Processes the commands that set limits and values of the cluster. */
final class SettingsProcessor {

  /** Not configurable, because all replicas must decide alike. */
  private static final int VALUES_MAX = 20_000;

  private static final int VALUE_BYTES_MAX = 64 << 10;

  /** Maximum number of task types with a limit. */
  private static final int TYPES_MAX = 1000;

  private SettingsProcessor() {}

  static void configure(Decision decision, EngineState state, EngineLimits limits) {
    decision.change(state.header, new StateHeader.Configured(Objects.requireNonNull(limits)));
  }

  static void limitTasks(Decision decision, EngineState state, Command.LimitTasks command) {
    SortedMap<String, TaskLimit> types = state.taskLimits.all();
    TaskLimit total = command.limit();
    boolean isNew = !types.containsKey(command.type());
    if (isNew && !total.isNone() && types.size() >= TYPES_MAX) {
      decision.reject(
          Outcome.Reason.NOT_POSSIBLE,
          "there are already " + TYPES_MAX + " task types with a limit; remove one");
      return;
    }
    TaskLimit share = total.share(decision.context().partition(), command.partitions());
    decision.change(state.taskLimits, new TaskLimits.LimitSet(command.type(), total, share));
  }

  /** The catalog limits the number of connections. */
  static void limit(Decision decision, EngineState state, Command.LimitConnection command) {
    TaskLimit share = command.limit().share(decision.context().partition(), command.partitions());
    decision.change(
        state.connectionLimits,
        new TaskLimits.LimitSet(command.connection(), command.limit(), share));
  }

  /** Changes nothing and publishes no event if the value is the same as before. */
  static void setValue(Decision decision, EngineState state, Command.SetValue set) {
    SortedMap<String, byte[]> values = state.values.all();
    byte[] before = values.get(set.key());
    if (Arrays.equals(before, set.value())) {
      return;
    }
    if (before == null && values.size() >= VALUES_MAX) {
      decision.reject(
          Outcome.Reason.OVERLOADED,
          "cannot store '"
              + set.key()
              + "': the cluster already has "
              + VALUES_MAX
              + " values, the maximum");
      return;
    }
    if (set.value() != null && set.value().length > VALUE_BYTES_MAX) {
      decision.reject(
          Outcome.Reason.NOT_POSSIBLE,
          "cannot store '"
              + set.key()
              + "': it has "
              + set.value().length
              + " bytes, but at most "
              + VALUE_BYTES_MAX
              + " are possible");
      return;
    }
    decision.change(state.values, set);
    Command.Notice notice = set.notice();
    if (notice != null) {
      decision.events.add(
          new Event.ClusterChanged(decision.now(), notice.type(), notice.subject(), notice.data()));
    }
  }
}
