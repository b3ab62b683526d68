package io.distric.workflow.decide.signals;

import io.distric.api.Event;
import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.command.Reach;
import io.distric.command.Spellings;
import io.distric.protocol.OnceTimes;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.DedupWindow;
import io.distric.workflow.state.messages.KeptSignals;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.steps.SignalOrigin;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides about the signals of rules that find no open instance and can wait for one: in the {@link
 * KeptSignals}, or in the dead letter with their key.
 */
public final class EarlySignals {

  /** How long a signal without options waits for the start of a key with {@code once}. */
  private static final Duration ONCE_KEEP = Duration.ofHours(1);

  static final String EARLY_ANSWER =
      "it answers an approval, but came before the start of the instance";

  private EarlySignals() {}

  /**
   * Keeps a signal without options if its instance has failed, or is going to start. Returns null
   * if the signal does not wait. A lack of room never refuses its message.
   */
  static @Nullable SignalReceipt keepByDefault(
      EngineState state, Decision decision, RoutedSignal sent, long keptBytesMax) {
    SignalOrigin origin = sent.signal().origin();
    if (origin == null || origin.drop() || sent.key() == null) {
      return null;
    }
    RoutedSignal routed = sent.with(sent.signal().kept(true));
    List<String> keys = Stream.of(sent.key(), Spellings.ofNumber(sent.key())).distinct().toList();
    InstanceState failed = deadLetter(state, routed.workflow(), keys);
    if (failed != null) {
      String refusal =
          SignalAdmission.isAnswer(state, failed, routed.signal())
              ? "it answers an approval, but the instance has failed"
              : StartingSignals.keepIn(state, decision, failed, routed.signal());
      SignalStatus status = refusal == null ? SignalStatus.KEPT : SignalStatus.REFUSED;
      return RuleSignals.report(decision, routed, status, failed.header.id(), refusal);
    }
    // The other half of the memory stays free for the signals whose messages would be refused.
    if (!precedesStart(state, routed, keys)
        || state.keptSignals.noRoom(routed, 0, keptBytesMax / 2) != null) {
      return null;
    }
    RoutedSignal kept = routed.until(state.now + ONCE_KEEP.toMillis());
    decision.change(state.keptSignals, state.keptSignals.keeping(kept, origin.place()));
    return RuleSignals.report(decision, routed, SignalStatus.KEPT, null, null);
  }

  /**
   * Returns the newest dead letter with a key, or null.
   *
   * @param keys the key of a signal, and its standard spelling if that differs
   */
  private static @Nullable InstanceState deadLetter(
      EngineState state, String workflow, List<String> keys) {
    return keys.stream()
        .flatMap(key -> state.deadLetters.withKey(workflow, key))
        .limit(RuleSignals.CANDIDATES_MAX)
        .map(id -> Objects.requireNonNull(state.deadLetters.get(id)))
        .filter(it -> !RuleSignals.leavesKeyFree(it))
        .filter(
            it ->
                keys.getFirst().equals(it.header.start.key())
                    || DeclaredKey.isNumber(it.header.plan))
        .max(Comparator.comparingLong(it -> it.header.sequence))
        .orElse(null);
  }

  private static boolean precedesStart(EngineState state, RoutedSignal routed, List<String> keys) {
    String workflow = routed.workflow();
    return OnceTimes.find(state.values.all(), workflow).isPresent()
        && !OnceTimes.isAnswer(state.values.all(), workflow, routed.signal().name())
        && keys.stream().allMatch(key -> state.usedKeys.find(workflow, key, state.now) == null);
  }

  /** Plans {@link #handOver} for instances that open: new ones, and failed ones after a retry. */
  public static void planHandOvers(Decision decision, EngineState state) {
    for (InstanceDraft draft : decision.drafts) {
      // A dead letter that opens only for its undos leaves the signals to its restart.
      if (state.instances.get(draft.header().high, draft.header().low) == null
          && state.keptSignals.first(draft.header(), state.findsAnySpelling()) != null
          && !ChildHolds.opensForUndos(draft)
          && !(draft.has(EngineFeature.RESTARTS_AFTER_UNDO) && Causes.isCancelled(draft))) {
        draft.follow(new FollowUp.TakeKept(draft.id()));
      }
    }
  }

  /** Gives an instance the first signal that was kept for it, and plans the next one. */
  public static void handOver(Decision decision, InstanceState receiver, EngineState state) {
    KeptSignals kept = state.keptSignals;
    KeptSignals.Kept first = kept.first(receiver.header, state.findsAnySpelling());
    if (first == null || RuleSignals.leavesKeyFree(receiver)) {
      return;
    }
    RoutedSignal routed = first.routed();
    if (routed.expiresAt() <= decision.now() && routed.signal().start() == null) {
      expire(decision, state, first);
    } else {
      decision.change(kept, new KeptSignals.Removed(first));
      SignalReceipt result =
          routed.signal().isKept() && SignalAdmission.isAnswer(state, receiver, routed.signal())
              ? RuleSignals.report(
                  decision, routed, SignalStatus.REFUSED, receiver.header.id(), EARLY_ANSWER)
              : RuleSignals.deliver(state, decision, receiver, routed);
      settle(decision, state, first, new Strays(state, decision).listIfLost(routed, result));
    }
    decision.followUps.add(new FollowUp.TakeKept(receiver.header.id()));
  }

  /** Removes kept signals whose time has passed, except for those with {@code start}. */
  public static void expireDue(Decider decider, EngineState state) {
    for (var kept : state.keptSignals.expired(state.now, state.limits.timersPerAdvance())) {
      if (kept.routed().signal().start() == null) {
        var _ = decider.decide(decision -> expire(decision, state, kept));
      }
    }
  }

  static void expire(Decision decision, EngineState state, KeptSignals.Kept kept) {
    drop(decision, state, kept, kept.routed().expiry(decision.now()));
  }

  static void drop(
      Decision decision, EngineState state, KeptSignals.Kept kept, Event.SignalChanged event) {
    decision.change(state.keptSignals, new KeptSignals.Removed(kept));
    decision.events.add(event);
    RoutedSignal routed = kept.routed();
    new Strays(state, decision).list(routed, Reach.ONE, event.status(), null, event.reason());
    // Clients know no status "expired" in a receipt.

    settle(
        decision,
        state,
        kept,
        new SignalReceipt(
            routed.workflow(), routed.signal().name(), SignalStatus.UNMATCHED, null, null, null));
  }

  /** Lets a repetition of the message find out what has become of its kept signal. */
  private static void settle(
      Decision decision, EngineState state, KeptSignals.Kept kept, SignalReceipt result) {
    if (decision.has(EngineFeature.SIGNAL_ADVICE)) {
      RoutedSignal routed = kept.routed();
      decision.change(
          state.dedup,
          new DedupWindow.Settled(
              routed.signal().sender(), routed.messageId(), kept.place(), result));
    }
  }
}
