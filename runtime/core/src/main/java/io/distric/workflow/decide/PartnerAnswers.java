package io.distric.workflow.decide;

import io.distric.command.Command;
import io.distric.protocol.Partner;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.queue.PartnerUses;
import io.distric.workflow.state.steps.TaskState;
import java.util.UUID;
import java.util.regex.Pattern;

/** Finds the reports that show that a busy partner answers, see {@link PartnerUses}. */
final class PartnerAnswers {

  /** A status from 500 on can come from a gateway whose server hangs. */
  private static final Pattern REFUSAL = Pattern.compile("http_[34]\\d\\d");

  private PartnerAnswers() {}

  /** Call it before the command is processed. */
  static void note(EngineState state, Command command) {
    if (!state.ready.partners.isAnyBusy()) {
      return;
    }
    if (command instanceof Command.CompleteTask report) {
      note(state, report.task(), report.attempt());
    } else if (command instanceof Command.FailTask report
        && REFUSAL.matcher(report.exactCode()).matches()) {
      note(state, report.task(), report.attempt());
    }
  }

  private static void note(EngineState state, UUID id, int attempt) {
    InstanceState instance = state.instances.get(InstanceIds.instanceOf(id));
    int ordinal = InstanceIds.ordinalOf(id);
    if (instance == null || ordinal < 0 || ordinal >= instance.tasks.size()) {
      return;
    }
    TaskState task = instance.tasks.get(ordinal);
    if (task != null && task.stage() == TaskState.Stage.RUNNING && task.attempt() == attempt) {
      Partner partner = instance.header.partner(ordinal, task);
      if (state.ready.partners.isBusy(partner)) {
        state.ready.partners.apply(new PartnerUses.Answered(partner, state.now));
      }
    }
  }
}
