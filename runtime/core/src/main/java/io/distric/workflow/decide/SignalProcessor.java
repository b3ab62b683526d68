package io.distric.workflow.decide;

import io.distric.command.Command.SendSignal;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.effects.WithheldSignals;
import io.distric.workflow.decide.signals.SignalAdmission;
import io.distric.workflow.decide.signals.SignalDelivery;
import io.distric.workflow.decide.signals.SignalDelivery.Address;
import io.distric.workflow.decide.signals.Strays;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.messages.DedupRecord;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.messages.SentSignal;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Gives a signal to a step that waits for it, or keeps it in the instance. The dedup window of
 * messages also stores the idempotency keys of signals, because it outlives the instance.
 */
final class SignalProcessor {

  private final EngineState state;

  SignalProcessor(EngineState state) {
    this.state = state;
  }

  void decide(Decision decision, SendSignal command) {
    InstanceState receiver = state.instances.get(command.instance());
    List<String> ids = ids(decision, command, receiver);
    for (String id : ids) {
      DedupRecord known = state.dedup.find(SentSignal.client(command.sender()), id);
      if (known != null && !isBeforeRestart(decision, command, known, receiver)) {
        rejectIfDifferent(decision, command, known);
        return;
      }
    }
    if (receiver == null || receiver.phase == Phase.HELD) {
      decision.reject(
          command.step() == null ? Outcome.Reason.NOT_FOUND : Outcome.Reason.NOT_POSSIBLE,
          "cannot signal instance '" + command.instance() + "': no open instance has this id");
      return;
    }
    List<String> roles = decision.has(EngineFeature.APPROVALS) ? command.roles() : List.of();
    long signalId =
        command.key() != null && decision.has(EngineFeature.SHOWN_STATE)
            ? Signal.idOfKey(command.sender(), command.key())
            : Signal.NO_ID;
    Signal signal =
        new Signal(command.name(), command.payload(), command.sender(), roles, signalId);
    if (decision.has(EngineFeature.DEAD_REQUESTS)) {
      signal = signal.from(SignalOrigin.direct(firstArrival(decision, command), command.drop()));
    }
    Outcome.Rejection refusal =
        command.afterRestart() && decision.has(EngineFeature.SIGNAL_ADVICE)
            ? SignalAdmission.refusalAfterRestart(state, receiver, signal)
            : null;
    if (refusal == null && command.afterRestart()) {
      refusal = WithheldSignals.refusal(decision, receiver, signal.name(), signalId);
    }
    if (refusal != null) {
      decision.answer(refusal);
      return;
    }
    String backlog = SignalAdmission.auditBacklog(state, receiver, signal);
    if (backlog != null) {
      decision.reject(Outcome.Reason.OVERLOADED, backlog);
      return;
    }
    Address address = command.businessKey() == null ? Address.ID : Address.KEY;
    Strays strays = new Strays(state, decision);
    if (!command.afterRestart() || !strays.hasDelivered(receiver, signal)) {
      SignalDelivery.deliverDirect(state, decision, receiver, signal, address, command.step());
    }
    if (decision.outcome() == Outcome.Done.DONE) {
      if (command.afterRestart()) {
        strays.repeated(receiver, signal);
      }
      ids.forEach(id -> decision.change(state.dedup, record(decision, command, id)));
      if (ids.size() > 1) {
        SignalDelivery.link(state, decision, receiver, signal);
      }
    }
  }

  /** The time in the command can come from another partition, whose clock can be ahead. */
  private static long firstArrival(Decision decision, SendSignal command) {
    return command.firstArrival() != 0 && decision.has(EngineFeature.TIMELY_SIGNALS)
        ? Math.min(command.firstArrival(), decision.now())
        : decision.now();
  }

  /** Returns whether a signal that is repeated after a restart is known only from before it. */
  private boolean isBeforeRestart(
      Decision decision, SendSignal command, DedupRecord known, @Nullable InstanceState receiver) {
    if (!command.afterRestart() || receiver == null || !decision.has(EngineFeature.SIGNAL_ADVICE)) {
      return false;
    }
    UUID got = known.receipt().instances().getFirst();
    long signal = Signal.idOfKey(command.sender(), Objects.requireNonNull(command.key()));
    return !got.equals(command.instance())
        && !new RestartLinks(state.dedup)
            .outermost(got, signal)
            .equals(SignalDelivery.outermost(state, receiver));
  }

  /** Returns the ids of a signal in the dedup window: for its instance and its business key. */
  private static List<String> ids(
      Decision decision, SendSignal command, @Nullable InstanceState receiver) {
    String key = command.key();
    if (key == null || !decision.has(EngineFeature.SIGNAL_KEYS)) {
      return List.of();
    }
    List<String> ids =
        new ArrayList<>(List.of(SentSignal.Key.of(command.sender(), command.instance(), key).id()));
    String businessKey = command.businessKey();
    if (businessKey != null && receiver != null) {
      ids.add(
          SentSignal.Key.of(command.sender(), receiver.header.plan.workflow, businessKey, key)
              .id());
    }
    return ids;
  }

  private static void rejectIfDifferent(Decision decision, SendSignal command, DedupRecord known) {
    if (!known.hadBody(SentSignal.hash(command.name(), command.payload(), command.step()))) {
      decision.reject(Outcome.Reason.KEY_REUSED, SentSignal.reuseOf(command.key()));
    }
  }

  private static DedupRecord record(Decision decision, SendSignal command, String id) {
    long hash = SentSignal.hash(command.name(), command.payload(), command.step());
    return new SentSignal(command.instance(), hash, firstArrival(decision, command))
        .toRecord(
            new SentSignal.Key(command.sender(), id), decision.now(), decision.context().index());
  }
}
