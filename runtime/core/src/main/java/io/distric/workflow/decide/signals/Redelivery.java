package io.distric.workflow.decide.signals;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.protocol.OnceTimes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.DeadRequests;
import io.distric.workflow.state.requests.RequestContent.LostSignal;
import io.distric.workflow.state.steps.Signal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Delivers a signal or a cancellation from the dead letters, in the name of its first sender. It
 * stays there unless an instance accepts it. Used for one command.
 */
public final class Redelivery {

  static final String ANSWER =
      "it answers an approval, and its sender may not have seen what the instance asks today;"
          + " discard it, and let the approver answer again";

  private final EngineState state;
  private final StartingSignals starting;
  private final UUID id;

  public Redelivery(StartingSignals starting, UUID id) {
    this.state = starting.state();
    this.starting = starting;
    this.id = id;
  }

  /** Decides with a function that applies or only tries each decision, and returns its outcome. */
  public Outcome process(Function<Consumer<Decision>, Outcome> decider) {
    DeadRequest request = state.deadRequests.all().get(id);
    if (request == null) {
      return new Outcome.Rejection(
          Outcome.Reason.NOT_FOUND, "there is no dead letter with the id " + id);
    }
    if (!(request.content() instanceof LostSignal lost)) {
      return impossible("it has no signal; discard it");
    }
    if (lost.isAnswer()) {
      return impossible(ANSWER);
    }
    List<InstanceState> open = receivers(lost);
    if (open.isEmpty()) {
      return lost.routed().signal().start() == null || lost.routed().key() == null
          ? impossible(noReceiver(lost))
          : decider.apply(decision -> start(decision, lost));
    }
    return lost.reach().cancels()
        ? cancelAll(open, lost, decider)
        : decider.apply(decision -> deliver(decision, open, lost));
  }

  /** Returns the instance that the signal names, or its restart, or else those with its key. */
  private List<InstanceState> receivers(LostSignal lost) {
    RoutedSignal routed = lost.routed();
    Optional<InstanceState> named =
        Optional.ofNullable(lost.instance())
            .map(it -> new RestartLinks(state.dedup).lastRestart(it).orElse(it))
            .map(state.instances::get)
            .filter(it -> it.phase != Phase.HELD);
    String key = routed.key();
    if (named.isPresent() || key == null) {
      return named.stream().toList();
    }
    return state
        .keys
        .first(
            routed.workflow(), state.keyInUse(routed.workflow(), key), RuleSignals.CANDIDATES_MAX)
        .stream()
        .map(header -> Objects.requireNonNull(state.instances.get(header.id())))
        .toList();
  }

  private static String noReceiver(LostSignal lost) {
    RoutedSignal routed = lost.routed();
    if (routed.key() != null) {
      return "workflow '"
          + routed.workflow()
          + "' has no open instance with the business key '"
          + routed.key()
          + "'; start, retry or restart one first, or discard it";
    }
    return lost.instance() == null
        ? "it names no instance and no business key; discard it, and send a corrected message"
        : "instance " + lost.instance() + " is not open; retry or restart it first, or discard it";
  }

  private void start(Decision decision, LostSignal lost) {
    RoutedSignal routed = lost.routed();
    // The signal would start the version of its own time, which does not look at the used keys.
    if (state.has(EngineFeature.CLAIMED_KEYS)
        && OnceTimes.find(state.values.all(), routed.workflow()).isPresent()) {
      String why = "workflow '" + routed.workflow() + "' has once, so no signal can start it";
      decision.answer(impossible(why + "; start it first, or discard the signal"));
      return;
    }
    SignalReceipt receipt = starting.send(decision, routed.with(routed.signal().kept(true)));
    if (receipt.status() == SignalStatus.REFUSED) {
      // The signal has its dead letter already.
      decision.changes.clear();
      decision.events.clear();
      decision.answer(impossible(String.valueOf(receipt.reason())));
    } else {
      new Strays(state, decision).settle(lost, receipt.status(), receipt.instance());
      remove(decision);
    }
  }

  /** Returns the last refusal. After one, the cancellation stays in the list. */
  private Outcome cancelAll(
      List<InstanceState> open, LostSignal lost, Function<Consumer<Decision>, Outcome> decider) {
    Outcome outcome = Outcome.Done.DONE;
    for (InstanceState instance : open) {
      Outcome own = decider.apply(decision -> cancel(decision, instance.header.id(), lost));
      outcome = own instanceof Outcome.Rejection ? own : outcome;
    }
    return outcome instanceof Outcome.Rejection ? outcome : decider.apply(this::remove);
  }

  private void cancel(Decision decision, UUID receiver, LostSignal lost) {
    // A cancellation would stop the steps of on_failure in an instance that is already ending.
    InstanceState instance = state.instances.get(receiver);
    if (instance != null && (instance.phase == Phase.MAIN || instance.phase.isPending())) {
      new Cancellations(state).byRule(decision, instance, lost.routed());
      publish(decision, lost, instance);
    }
  }

  private void deliver(Decision decision, List<InstanceState> open, LostSignal lost) {
    Signal signal = lost.routed().signal();
    InstanceState receiver =
        open.stream()
            .filter(it -> SignalDelivery.isAwaited(state, decision, it, signal))
            .findFirst()
            .orElse(open.getFirst());
    if (SignalAdmission.isAnswer(state, receiver, signal)) {
      decision.answer(impossible(ANSWER));
      return;
    }
    SignalDelivery.deliver(state, decision, receiver, signal, SignalDelivery.Address.KEY);
    if (publish(decision, lost, receiver)) {
      new Strays(state, decision).delivered(lost, receiver);
      remove(decision);
    }
  }

  /** Returns false if the instance has refused the signal. */
  private boolean publish(Decision decision, LostSignal lost, InstanceState receiver) {
    if (decision.outcome() instanceof Outcome.Rejection) {
      return false;
    }
    UUID instance = receiver.header.id();
    decision.events.addFirst(
        lost.routed().event(state.now, SignalStatus.DELIVERED, instance, null, lost.reach()));
    return true;
  }

  private void remove(Decision decision) {
    decision.change(state.deadRequests, new DeadRequests.Removed(List.of(id)));
  }

  private Outcome.Rejection impossible(String why) {
    return new Outcome.Rejection(
        Outcome.Reason.NOT_POSSIBLE, "dead letter " + id + " cannot be delivered: " + why);
  }
}
