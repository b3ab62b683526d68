package io.distric.workflow.decide.signals;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.api.Status;
import io.distric.command.Command;
import io.distric.command.KeyLimit;
import io.distric.command.TaggedFields.Field;
import io.distric.message.StartKeys;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.flow.Starts;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DeadLetters;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.messages.KeptSignals;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalStart;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides about signals with {@code start} for which no instance is open. Such a signal waits for
 * the repair of a failed instance with its key, or else starts an instance.
 */
public record StartingSignals(EngineState state, Headers headers) {

  /** Keeps a retry or a restart from running beside a newer instance with the same key. */
  private static final String ONLY_ONE = new KeyLimit(KeyLimit.OnRunning.SKIP, 1).toText();

  /** Computes the header for the only run of a message. */
  @FunctionalInterface
  public interface Headers {
    InstanceHeader of(
        EngineState state,
        EntryContext context,
        Command.AcceptMessage message,
        UUID id,
        WorkflowPlan plan);
  }

  /** Returns why a signal cannot wait for a repair at the moment, or null. */
  @Nullable String noRoom(RoutedSignal sent, long keptBytesMax) {
    if (sent.signal().start() == null) {
      return null;
    }
    RoutedSignal routed = withKeyOfStart(sent);
    InstanceState failed = deadLetter(routed);
    if (failed != null) {
      return SignalDelivery.hasRoom(state, failed, routed.signal())
          ? null
          : SignalDelivery.noRoom(failed).message();
    }
    boolean waits =
        new ChildHolds(state).holder(routed.workflow(), key(routed)) != null
            || awaitsRestart(routed);
    return waits ? state.keptSignals.noRoom(routed, 0, keptBytesMax) : null;
  }

  /** Decides about the signal of a new message. */
  SignalReceipt send(Decision decision, RoutedSignal sent) {
    RoutedSignal routed = withKeyOfStart(sent);
    InstanceState failed = deadLetter(routed);
    if (failed != null) {
      String refusal = keepIn(state, decision, failed, routed.signal());
      SignalStatus status = refusal == null ? SignalStatus.KEPT : SignalStatus.REFUSED;
      return RuleSignals.report(decision, routed, status, failed.header.id(), refusal);
    }
    ChildHolds children = new ChildHolds(state);
    UUID parent = children.holder(routed.workflow(), key(routed));
    if (parent != null) {
      keep(decision, routed, state.now + ChildHolds.CHECK_MILLIS);
      return RuleSignals.report(decision, routed, SignalStatus.KEPT, parent, null);
    }
    if (children.isAbandoned(routed.workflow(), key(routed))) {
      children.dropSignals(decision, routed.workflow(), key(routed));
    } else if (awaitsRestart(routed)) {
      keepForRestart(decision, routed);
      return RuleSignals.report(decision, routed, SignalStatus.KEPT, null, null);
    }
    String refusal = start(decision, routed, List.of(), Turn.NOW);
    return refusal == null
        ? RuleSignals.report(
            decision, routed, SignalStatus.DELIVERED, decision.drafts.getFirst().id(), null)
        : RuleSignals.report(decision, routed, SignalStatus.REFUSED, null, refusal);
  }

  private RoutedSignal withKeyOfStart(RoutedSignal routed) {
    DefinitionTable.Use use = definition(routed);
    return use == null || use.plan == null
        ? routed
        : routed.to(state.keyOfStart(use.plan, key(routed)));
  }

  private DefinitionTable.@Nullable Use definition(RoutedSignal routed) {
    return state.definitions.forStart(routed.signal().requireStart().run());
  }

  private static String key(RoutedSignal routed) {
    return Objects.requireNonNull(routed.key());
  }

  private @Nullable InstanceState deadLetter(RoutedSignal routed) {
    return state
        .deadLetters
        .withKey(routed.workflow(), key(routed))
        .findFirst()
        .map(state.deadLetters::get)
        .orElse(null);
  }

  private boolean awaitsRestart(RoutedSignal routed) {
    return new RestartHolds(state).deadline(routed.workflow(), key(routed)).isPresent()
        && !new ChildHolds(state).isAbandoned(routed.workflow(), key(routed));
  }

  /** Adds a signal to those of a dead letter. Returns why that is not possible, or null. */
  static @Nullable String keepIn(
      EngineState state, Decision decision, InstanceState failed, Signal signal) {
    String refusal =
        SignalDelivery.hasRoom(state, failed, signal)
            ? refusal(state, decision, failed, signal)
            : SignalDelivery.noRoom(failed).message();
    if (refusal == null) {
      List<Signal> all =
          Stream.concat(failed.signals.stream(), Stream.of(signal.passed())).toList();
      decision.change(state.deadLetters, new DeadLetters.Replaced(failed.withSignals(all)));
    }
    return refusal;
  }

  void keepForRestart(Decision decision, RoutedSignal routed) {
    keep(
        decision,
        routed,
        new RestartHolds(state).deadline(routed.workflow(), key(routed)).orElse(state.now));
  }

  private void keep(Decision decision, RoutedSignal routed, long until) {
    Signal signal = routed.signal().passed();
    RoutedSignal kept = routed.with(signal).until(until);
    decision.change(
        state.keptSignals, state.keptSignals.keeping(kept, signal.requireStart().place()));
  }

  /** Lets a signal that has waited for a restart in vain start the next instance. */
  public void endWait(KeptSignals.Kept kept, Decider decider) {
    // The instance of an earlier signal has taken all that wait for its key.
    if (kept.routed().signal().start() != null
        && state.keptSignals.contains(kept)
        && decider.decide(it -> afterWait(it, kept)) != Outcome.Done.DONE) {
      var _ = decider.decide(it -> EarlySignals.expire(it, state, kept));
    }
  }

  private void afterWait(Decision decision, KeptSignals.Kept kept) {
    RoutedSignal routed = kept.routed();
    ChildHolds children = new ChildHolds(state);
    if (children.holder(routed.workflow(), key(routed)) != null) {
      decision.change(state.keptSignals, new KeptSignals.Removed(kept));
      decision.change(state.keptSignals, kept.until(state.now + ChildHolds.CHECK_MILLIS));
    } else if (children.isAbandoned(routed.workflow(), key(routed))) {
      children.drop(decision, kept);
    } else {
      startAfterWait(decision, kept);
    }
  }

  private void startAfterWait(Decision decision, KeptSignals.Kept kept) {
    RoutedSignal routed = kept.routed();
    Signal signal = routed.signal();
    UUID owner = state.openOrFailedWithKey(routed.workflow(), key(routed));
    if (owner == null) {
      Signal first = signal.with(signal.requireStart().at(SignalStart.Stage.LAST));
      SignalSuccession.rejectIf(
          decision, start(decision, routed.with(first), List.of(), Turn.NEXT_ENTRY));
    } else {
      SignalSuccession.give(this, decision, routed, owner);
    }
    if (decision.outcome() == Outcome.Done.DONE) {
      decision.change(state.keptSignals, new KeptSignals.Removed(kept));
    }
  }

  /**
   * Starts the instance of a signal. Returns why it refuses the signal, or null.
   *
   * @param behind further signals for the instance
   */
  @Nullable String start(Decision decision, RoutedSignal routed, List<Signal> behind, Turn turn) {
    DefinitionTable.Use use = definition(routed);
    if (use == null || use.plan == null) {
      String fault =
          use == null
              ? "does not exist; add it with 'distric apply'"
              : "cannot be run: " + use.fault;
      return "workflow '" + routed.workflow() + "' " + fault;
    }
    Signal signal = routed.signal();
    SignalStart start = signal.requireStart();
    Command.Run run =
        start
            .run()
            .with(Field.BUSINESS_KEY, key(routed))
            .with(Field.KEY_LIMIT, ONLY_ONE)
            .with(Field.KEY_OWNER, "");
    Command.AcceptMessage message = start.with(run).toMessage(signal.sender());
    EntryContext context = decision.context();
    InstanceHeader header = headers.of(state, context, message, newId(context, message), use.plan);
    InstanceState empty = Decision.trial(context, state.instances).draft(header).toState();
    String refusal = new Guards(context).start(header, message, run).refusal();
    refusal = refusal == null ? refusal(state, decision, empty, signal) : refusal;
    if (refusal == null) {
      InstanceDraft instance = decision.draft(header);
      instance.keep(signal.kept(false).with(withNextKey(start)));
      instance.keepAll(behind);
      begin(instance, turn);
    }
    return refusal;
  }

  private static void begin(InstanceDraft instance, Turn turn) {
    if (turn == Turn.NOW) {
      Starts.begin(instance);
    } else {
      instance.take(Phase.Transition.QUEUE);
      instance.publish(Status.PENDING);
      Starts.startWaiting(instance, turn);
    }
  }

  /** A second instance of the same signal must not send the idempotency keys of the first. */
  private static SignalStart withNextKey(SignalStart start) {
    String key = start.run().fields().text(Field.START_KEY);
    return key == null
        ? start
        : start.with(start.run().with(Field.START_KEY, StartKeys.joined(key, "")));
  }

  private static @Nullable String refusal(
      EngineState state, Decision decision, InstanceState receiver, Signal signal) {
    if (signal.isKept() && SignalAdmission.isAnswer(state, receiver, signal)) {
      return EarlySignals.EARLY_ANSWER;
    }
    SignalAdmission admission = new SignalAdmission(receiver, state);
    Outcome.Rejection refusal = admission.refusal(signal, decision.context().language());
    if (refusal == null) {
      refusal =
          new WaitChoice(state, decision, receiver, signal, SignalDelivery.Address.KEY)
              .refusalAsAnswer(admission);
    }
    return refusal == null ? null : refusal.message();
  }

  private UUID newId(EntryContext context, Command.AcceptMessage message) {
    long entropy = Mix.mix(context.seed(), "signal");
    UUID id;
    do {
      entropy = Mix.mix(entropy, state.nextSequence);
      id = InstanceIds.of(context.now(), message.client(), message.messageId(), entropy);
    } while (state.instances.slot(id) != null);
    return id;
  }
}
