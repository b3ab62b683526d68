package io.distric.workflow.decide.signals;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.command.Reach;
import io.distric.message.Xxh64;
import io.distric.protocol.OnceTimes;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.UnusedSignals;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.DedupWindow;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.requests.DeadRequest;
import io.distric.workflow.state.requests.DeadRequests;
import io.distric.workflow.state.requests.RequestContent.LostSignal;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalOrigin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Makes dead letters of the signals and cancellations that nothing takes, unless they have {@code
 * drop}. A sender's repetition and an operator's delivery together give such a signal one effect.
 */
public record Strays(EngineState state, Decision decision) {

  /** Lists a signal with a key if its result says that it is lost. Returns the result. */
  SignalReceipt listIfLost(RoutedSignal routed, SignalReceipt result) {
    if (result.status() == SignalStatus.UNMATCHED || result.status() == SignalStatus.REFUSED) {
      list(routed, Reach.ONE, result.status(), result.instance(), result.reason());
    }
    return result;
  }

  /**
   * Lists a signal or a cancellation that no instance has taken.
   *
   * @param instance the instance that has refused or missed it, or null
   * @param reason null if there is no instance for it
   */
  void list(
      RoutedSignal routed,
      Reach reach,
      SignalStatus status,
      @Nullable UUID instance,
      @Nullable String reason) {
    if (!isListed(routed.signal())) {
      return;
    }
    InstanceState receiver = instance == null ? null : state.openOrFailed(instance);
    boolean isAnswer =
        receiver == null
            ? OnceTimes.isAnswer(state.values.all(), routed.workflow(), routed.signal().name())
            : SignalAdmission.isAnswer(state, receiver, routed.signal());
    String why = reason == null ? absence(routed, status) : reason;
    add(status, why, new LostSignal(routed, reach, instance, isAnswer));
  }

  private static String absence(RoutedSignal routed, SignalStatus status) {
    if (routed.key() == null) {
      return "its message has no value for the business key";
    }
    return status == SignalStatus.EXPIRED
        ? "no instance with its business key has started while it was kept"
        : "no running instance has its business key";
  }

  /** Reports the answers that a retry has dropped. */
  public void reportDropped(InstanceState failed, InstanceState retried) {
    String reason = "a retry repeats the approval that it answers";
    for (Signal signal : failed.signals) {
      if (decision.has(EngineFeature.UNUSED_SIGNALS) && !retried.signals.contains(signal)) {
        report(UnusedSignals.Unused.of(failed, signal, reason));
      }
    }
  }

  /** Publishes and lists a signal that an instance has held, and will never use. */
  public void report(UnusedSignals.Unused unused) {
    decision.events.add(unused.event(state.now));
    if (unused.isErased()) {
      return;
    }
    RoutedSignal routed = unused.routed();
    Signal signal = routed.signal();
    if (signal.isKept()) {
      settle(routed, SignalStatus.UNMATCHED, null);
    }
    // A restart begins before it discards its dead letter.
    RestartLinks links = new RestartLinks(state.dedup);
    if (isListed(signal)
        && links
            .lastRestart(unused.stored().header.id())
            .filter(it -> links.hasGotAgain(it, signal.id()))
            .isEmpty()) {
      boolean isAnswer = SignalAdmission.isAnswer(state, unused.stored(), signal);
      add(
          SignalStatus.UNUSED,
          unused.reason(),
          new LostSignal(routed, Reach.ONE, unused.holder(), isAnswer));
    }
  }

  private boolean isListed(Signal signal) {
    return decision.has(EngineFeature.DEAD_REQUESTS) && !signal.mayBeDropped();
  }

  private void add(SignalStatus status, String reason, LostSignal content) {
    RoutedSignal routed = content.routed();
    // No receipt waits for the delivery of a dead letter.
    RoutedSignal stored = routed.with(routed.signal().kept(false));
    decision.change(
        state.deadRequests,
        new DeadRequests.Added(
            status.word(),
            reason,
            new LostSignal(stored, content.reach(), content.instance(), content.isAnswer())));
  }

  /**
   * Removes the dead letter of a signal whose repetition has reached the restart of its instance.
   */
  public void repeated(InstanceState receiver, Signal signal) {
    if (!decision.has(EngineFeature.DEAD_REQUESTS)) {
      return;
    }
    UUID restart = SignalDelivery.outermost(state, receiver);
    decision.change(state.dedup, RestartLinks.toNewReceiver(restart, signal.id(), state.now));
    List<UUID> ids =
        state.deadRequests.with(DeadRequests.Life.OTHER).stream()
            .filter(
                id ->
                    isOf(Objects.requireNonNull(state.deadRequests.all().get(id)), signal, restart))
            .limit(1)
            .toList();
    decision.change(state.deadRequests, new DeadRequests.Removed(ids));
  }

  private boolean isOf(DeadRequest request, Signal signal, UUID restart) {
    RestartLinks links = new RestartLinks(state.dedup);
    return request.content() instanceof LostSignal lost
        && lost.routed().signal().id() == signal.id()
        && lost.routed().signal().name().equals(signal.name())
        && links
            .lastRestart(links.outermost(Objects.requireNonNull(lost.instance()), signal.id()))
            .filter(restart::equals)
            .isPresent();
  }

  /** Notes that an operator has delivered a dead letter, so that no repetition delivers it too. */
  void delivered(LostSignal lost, InstanceState receiver) {
    Signal signal = lost.routed().signal();
    if (signal.id() != Signal.NO_ID) {
      UUID outermost = SignalDelivery.outermost(state, receiver);
      decision.change(state.dedup, RestartLinks.toNewReceiver(outermost, signal.id(), state.now));
      settle(lost, SignalStatus.DELIVERED, receiver.header.id());
    }
  }

  /**
   * Changes the result for a dead letter that an operator has delivered. A signal from before
   * engine level 13 does not know its message, so it leaves links for {@link #followOperator}.
   */
  void settle(LostSignal lost, SignalStatus status, @Nullable UUID receiver) {
    settle(lost.routed(), status, receiver);
    Signal signal = lost.routed().signal();
    UUID holder = lost.instance();
    if (signal.origin() == null && holder != null && receiver != null) {
      RestartLinks links = new RestartLinks(state.dedup);
      for (String mark : List.of(mark(signal, false), mark(signal, true))) {
        decision.change(
            state.dedup, links.toHanded(holder, signal.id(), mark, receiver, state.now));
      }
    }
  }

  /**
   * Returns the result of a repeated signal with the instance that an operator has given it to.
   *
   * @param hasTwin whether its message has another signal with this name for the workflow
   */
  static SignalReceipt followOperator(
      EngineState state, SignalReceipt earlier, Signal signal, boolean hasTwin) {
    return Optional.ofNullable(earlier.instance())
        .filter(_ -> earlier.status() == SignalStatus.DELIVERED)
        .flatMap(
            it -> new RestartLinks(state.dedup).handedTo(it, signal.id(), mark(signal, hasTwin)))
        .map(
            it ->
                new SignalReceipt(
                    earlier.workflow(), earlier.name(), SignalStatus.DELIVERED, it, null, null))
        .orElse(earlier);
  }

  /** Rules can compute another payload for a repetition, so it counts only where it must. */
  private static String mark(Signal signal, boolean withPayload) {
    byte[] payload = signal.payload();
    return signal.name() + "\n" + (withPayload ? Xxh64.hash(payload, 0, payload.length) : 0);
  }

  /** Returns whether an instance has got a signal from an operator or from a repetition. */
  public boolean hasDelivered(InstanceState receiver, Signal signal) {
    return new RestartLinks(state.dedup)
        .hasGotAgain(SignalDelivery.outermost(state, receiver), signal.id());
  }

  /** Changes the result that a repetition of the message of a signal gets. */
  void settle(RoutedSignal routed, SignalStatus status, @Nullable UUID instance) {
    Signal signal = routed.signal();
    SignalOrigin origin = signal.origin();
    if (origin != null && !origin.ruleId().isEmpty()) {
      SignalReceipt result =
          new SignalReceipt(routed.workflow(), signal.name(), status, instance, null, null);
      decision.change(
          state.dedup,
          new DedupWindow.Changed(signal.sender(), origin.messageId(), origin.place(), result));
    }
  }
}
