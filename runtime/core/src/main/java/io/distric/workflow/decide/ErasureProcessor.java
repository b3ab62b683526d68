package io.distric.workflow.decide;

import io.distric.api.ends.EndReason;
import io.distric.command.Command;
import io.distric.command.ErasureTarget;
import io.distric.command.ErasureTarget.Kind;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.Erasures;
import io.distric.workflow.state.LateLogs;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.messages.Cooldowns;
import io.distric.workflow.state.messages.DedupWindow;
import io.distric.workflow.state.messages.KeptSignals;
import io.distric.workflow.state.messages.UsedKeys;
import io.distric.workflow.state.requests.DeadRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Removes the targets of an erasure from the state, and hides their events. It searches only the
 * {@link UsedKeys}. Targets of other partitions have no effect here.
 */
final class ErasureProcessor {

  private final EngineState state;
  private final Decider decider;

  ErasureProcessor(EngineState state, Decider decider) {
    this.state = state;
    this.decider = decider;
  }

  Outcome erase(Command.Erase erase) {
    state.unusedSignals.erasing(true);
    // The end of one instance can end others, so each has a decision of its own.
    for (UUID id : ids(erase, Kind.OPEN_INSTANCE)) {
      var _ = decider.decide(decision -> end(decision, id));
    }
    Outcome outcome = decider.decide(decision -> remove(decision, erase));
    state.unusedSignals.erasing(false);
    return outcome;
  }

  Outcome forget(Command.ForgetErased forget) {
    return decider.decide(
        it -> it.change(state.erasures, new Erasures.Forgotten(forget.erasure())));
  }

  private void end(Decision decision, UUID id) {
    InstanceState open = state.instances.get(id);
    if (open != null && open.phase != Phase.HELD) {
      Endings.cancelAtOnce(
          decision.draft(open),
          "it was erased",
          new End.Cancelled(new EndReason(EndReason.Kind.CLIENT, "")));
    }
  }

  private void remove(Decision decision, Command.Erase erase) {
    List<UUID> instances = ids(erase, Kind.INSTANCE);
    for (UUID id : instances) {
      if (state.instances.get(id) != null) {
        decision.reject(
            Outcome.Reason.NOT_POSSIBLE, "cannot erase instance '" + id + "': it is open");
        return;
      }
    }
    List<UUID> hidden = new ArrayList<>(instances);
    hidden.addAll(ids(erase, Kind.MESSAGE));
    hidden.removeIf(state.erasures.hidden()::contains);
    if (state.erasures.hidden().size() + hidden.size() > Erasures.IDS_MAX) {
      decision.reject(
          Outcome.Reason.OVERLOADED,
          "erasures can hide at most "
              + Erasures.IDS_MAX
              + " instances and messages at once; this one continues when all coordinators have"
              + " confirmed earlier ones");
      return;
    }
    if (decision.context().partition() == 0) {
      decision.change(state.erasures, new Erasures.Listed(erase.erasure()));
    }
    decision.change(state.erasures, new Erasures.Hidden(erase.erasure().id(), hidden));
    decision.change(state.deadLetters, new DeadLetters.Discarded(instances));
    decision.change(state.lateLogs, new LateLogs.Erased(instances));
    decision.change(state.dedup, new DedupWindow.Erased(ids(erase, Kind.RECEIPT)));
    decision.change(state.cooldowns, new Cooldowns.Erased(ids(erase, Kind.COOLDOWN)));
    decision.change(state.keptSignals, new KeptSignals.Erased(ids(erase, Kind.KEPT_SIGNAL)));
    decision.change(state.deadRequests, new DeadRequests.Removed(ids(erase, Kind.DEAD_REQUEST)));
    // The removal of a dead letter has just added its key.
    List<UUID> owners = new ArrayList<>(instances);
    owners.addAll(ids(erase, Kind.USED_KEY));
    decision.change(state.usedKeys, new UsedKeys.Erased(owners));
  }

  private static List<UUID> ids(Command.Erase erase, Kind kind) {
    return erase.targets().stream().filter(it -> it.kind() == kind).map(ErasureTarget::id).toList();
  }
}
