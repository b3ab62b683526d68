package io.distric.workflow.decide.signals;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.EngineFeature;
import io.distric.command.MessageSignals;
import io.distric.command.MessageSignals.RuleSignal;
import io.distric.command.Reach;
import io.distric.command.TaggedFields;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.effects.WithheldSignals;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.PassedSignals;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.messages.Broadcast;
import io.distric.workflow.state.messages.KeptSignals;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.messages.RoutedSignal;
import io.distric.workflow.state.messages.UsedKey;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.SignalOrigin;
import io.distric.workflow.state.steps.SignalStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the signals and cancellations of one message, after its workflows have started. Each signal
 * is a decision of its own, because it can change or end the receiver of the next one.
 */
public final class RuleSignals {

  /** Maximum number of instances with the same business key among which a receiver is chosen. */
  static final int CANDIDATES_MAX = 100;

  private final EngineState state;
  private final StartingSignals starting;
  private final List<Run> starts;
  private final List<Action> actions = new ArrayList<>();

  /**
   * Instances with this number in the order of creation, or a higher one, are new to the message.
   */
  private final long firstStarted;

  private final long keptBytesMax;

  /** False for input from the dead letters, whose sender may have seen an earlier question. */
  private final boolean mayAnswer;

  /** The instances that the signals have started. */
  private final List<InstanceHeader> created = new ArrayList<>(0);

  /** The result of the signal that was decided last. */
  private @Nullable SignalReceipt last;

  private record Action(RoutedSignal routed, Reach reach) {}

  private RuleSignals(StartingSignals starting, AcceptMessage message, MessageSignals sent) {
    this.state = starting.state();
    this.starting = starting;
    this.starts = sent.starts();
    this.mayAnswer = message.fields().text(TaggedFields.Field.DELIVERED_AGAIN) == null;
    for (RuleSignal signal : sent.signals()) {
      actions.add(new Action(routed(message, signal, sent.roles()), signal.reach()));
    }
    this.firstStarted = state.nextSequence;
    this.keptBytesMax = sent.keptBytesMax();
  }

  /** Returns the signals of a message, or null if it has none. */
  public static @Nullable RuleSignals of(
      EngineState state, AcceptMessage message, StartingSignals.Headers headers) {
    MessageSignals sent = MessageSignals.of(message.fields());
    return sent.isEmpty()
        ? null
        : new RuleSignals(new StartingSignals(state, headers), message, sent);
  }

  /** Returns the runs of the signals with {@code start}. */
  public List<Run> starts() {
    return starts;
  }

  private RoutedSignal routed(AcceptMessage message, RuleSignal sent, List<String> roles) {
    Signal signal = new Signal(sent.name(), sent.payload(), message.client(), roles);
    if (state.has(EngineFeature.DEAD_REQUESTS)) {
      String id = message.messageId();
      signal =
          signal.from(
              new SignalOrigin(id, sent.ruleId(), actions.size(), state.now, sent.drop(), false));
      if (!sent.reach().isBroadcast()) {
        signal = signal.withId(Signal.idOfMessage(message.client(), id)).kept(!mayAnswer);
      }
    }
    Run run = sent.start();
    if (run != null && sent.key() != null) {
      SignalStart start = SignalStart.of(message, run, actions.size());
      signal = signal.withId(Signal.idOfMessage(message.client(), message.messageId())).with(start);
    }
    return new RoutedSignal(
        signal,
        message.messageId(),
        sent.ruleId(),
        sent.workflow(),
        sent.key(),
        state.now + sent.keepMillis());
  }

  /**
   * Returns why a signal could not be stored, or null if all can. The whole message is refused
   * then, so that its client sends it again and no signal is lost.
   *
   * @param started the instances that the message starts
   */
  public @Nullable String noRoom(Decision decision, List<InstanceHeader> started) {
    if (actions.stream().anyMatch(it -> it.reach.isBroadcast())
        && Broadcaster.noRoom(state) != null) {
      return Broadcaster.noRoom(state);
    }
    long kept = 0;
    for (Action action : actions) {
      RoutedSignal routed = action.routed;
      if (action.reach.isBroadcast()
          || started.stream().anyMatch(instance -> isFor(routed, instance))) {
        continue;
      }
      InstanceState receiver = receiver(decision, routed);
      String backlog =
          receiver == null
              ? starting.noRoom(routed, keptBytesMax)
              : SignalAdmission.auditBacklog(state, receiver, routed.signal());
      if (backlog != null) {
        return backlog;
      }
      if (receiver == null && waits(routed)) {
        if (KeptSignals.isTooLarge(routed, kept, keptBytesMax)) {
          // A repetition would not help, and would stop the reader of a source for ever.
          continue;
        }
        String reason = state.keptSignals.noRoom(routed, kept, keptBytesMax);
        if (reason != null) {
          return reason;
        }
        kept += routed.bytes();
      } else if (receiver != null
          && isFull(decision, receiver, routed)
          && !isNeverAwaited(state, receiver, routed.signal())) {
        return SignalDelivery.noRoom(receiver).message();
      }
    }
    return null;
  }

  private boolean isFor(RoutedSignal routed, InstanceHeader instance) {
    String key = routed.key();
    return key != null
        && (key.equals(instance.start.key())
            || (state.findsAnySpelling()
                && DeclaredKey.standard(instance.plan, key).equals(instance.start.key())))
        && routed.workflow().equals(instance.plan.workflow);
  }

  private boolean waits(RoutedSignal routed) {
    return routed.key() != null && routed.expiresAt() > state.now;
  }

  /** Sends the signals, and returns the receipt of the message with their results. */
  public Outcome.Accepted send(Outcome.Accepted accepted, Broadcaster broadcasts, Decider decider) {
    List<SignalReceipt> receipts = new ArrayList<>(actions.size());
    List<UUID> instances = new ArrayList<>(accepted.instances());
    for (Action action : actions) {
      RoutedSignal routed = action.routed;
      if (action.reach.isBroadcast()) {
        receipts.add(broadcasts.begin(broadcast(action), mayAnswer));
        continue;
      }
      int place = state.has(EngineFeature.SIGNAL_ADVICE) ? receipts.size() : 0;
      if (decider.decide(decision -> conclude(decision, routed, route(decision, routed, place)))
          instanceof Outcome.Rejection(var _, String reason, _)) {
        // An internal error has discarded the decision.
        var _ =
            decider.decide(
                decision ->
                    conclude(
                        decision,
                        routed,
                        report(decision, routed, SignalStatus.REFUSED, null, reason)));
      }
      SignalReceipt receipt = Objects.requireNonNull(last);
      receipts.add(receipt);
      if (receipt.status() == SignalStatus.DELIVERED && !instances.contains(receipt.instance())) {
        instances.add(Objects.requireNonNull(receipt.instance()));
      }
    }
    return new Outcome.Accepted(
        accepted.catalogVersion(),
        accepted.matched(),
        List.copyOf(instances),
        accepted.index(),
        accepted.ordinal(),
        false,
        List.copyOf(receipts),
        accepted.reply(),
        Stream.concat(accepted.violations().stream(), InputChecks.listed(created).stream())
            .toList(),
        accepted.starts());
  }

  private void conclude(Decision decision, RoutedSignal routed, SignalReceipt result) {
    last = new Strays(state, decision).listIfLost(routed, result);
  }

  /**
   * Sends the signals of a repeated message whose receivers were restarted, and returns its
   * receipt.
   *
   * @param time when the message first arrived, which decides whether a signal is late
   */
  public Outcome.Accepted sendAgain(Outcome.Accepted first, long time, Decider decider) {
    Outcome.Accepted receipt = first;
    List<Action> left = new ArrayList<>(actions);
    for (int i = 0; i < first.signals().size() && state.has(EngineFeature.SIGNAL_ADVICE); i++) {
      SignalReceipt earlier = first.signals().get(i);
      RoutedSignal routed = take(left, earlier);
      if (state.has(EngineFeature.STARTING_SIGNALS)) {
        String key = routed == null || isKeptByDefault(routed, earlier) ? null : routed.key();
        PassedSignals.Sought sought =
            new PassedSignals.Sought(key, id(actions.getFirst().routed), i);
        earlier = new PassedSignals(state).locate(earlier, sought);
      }
      if (routed != null && state.has(EngineFeature.DEAD_REQUESTS)) {
        earlier = Strays.followOperator(state, earlier, routed.signal(), hasTwin(routed));
      }
      receipt = earlier.equals(first.signals().get(i)) ? receipt : receipt.withSignal(i, earlier);
      InstanceState receiver = routed == null ? null : restarted(earlier, routed);
      if (routed != null
          && receiver != null
          && decider.decide(decision -> last = deliverAgain(decision, receiver, routed, time))
              == Outcome.Done.DONE) {
        receipt = receipt.withSignal(i, Objects.requireNonNull(last));
      }
    }
    return receipt;
  }

  private boolean hasTwin(RoutedSignal routed) {
    return actions.stream()
            .filter(it -> it.routed.workflow().equals(routed.workflow()))
            .filter(it -> it.routed.signal().name().equals(routed.signal().name()))
            .count()
        > 1;
  }

  /** The receipt of such a signal is always up to date. */
  private boolean isKeptByDefault(RoutedSignal routed, SignalReceipt earlier) {
    return state.has(EngineFeature.DEAD_REQUESTS)
        && earlier.status() == SignalStatus.KEPT
        && routed.signal().start() == null;
  }

  /** Removes the action that has led to a result. The rules can have changed since. */
  private static @Nullable RoutedSignal take(List<Action> left, SignalReceipt earlier) {
    for (int i = 0; i < left.size() && earlier.counts() == null; i++) {
      Action action = left.get(i);
      if (!action.reach.isBroadcast()
          && action.routed.workflow().equals(earlier.workflow())
          && action.routed.signal().name().equals(earlier.name())) {
        return left.remove(i).routed;
      }
    }
    return null;
  }

  /** Returns the open instance that has taken the place of the receiver of a signal, or null. */
  private @Nullable InstanceState restarted(SignalReceipt earlier, RoutedSignal routed) {
    if (earlier.status() != SignalStatus.DELIVERED) {
      return null;
    }
    RestartLinks links = new RestartLinks(state.dedup);
    UUID ended = links.outermost(Objects.requireNonNull(earlier.instance()), id(routed));
    return links
        .lastRestart(ended)
        .flatMap(
            restart ->
                candidates(routed).stream()
                    .filter(it -> SignalDelivery.outermost(state, it).equals(restart))
                    .findFirst())
        .orElse(null);
  }

  /** Without room in the receiver, rejects the decision, so that a later repetition tries again. */
  private @Nullable SignalReceipt deliverAgain(
      Decision decision, InstanceState receiver, RoutedSignal repeated, long time) {
    RoutedSignal routed = repeated.with(repeated.signal().firstArrivedAt(time));
    Outcome.Rejection refusal =
        SignalAdmission.refusalAfterRestart(state, receiver, routed.signal());
    if (refusal == null) {
      refusal = WithheldSignals.refusal(decision, receiver, routed.signal().name(), id(routed));
    }
    if (refusal != null) {
      SignalReceipt receipt =
          report(decision, routed, SignalStatus.REFUSED, receiver.header.id(), refusal.message());
      return decision.has(EngineFeature.STORED_CAUSES) ? receipt.because(refusal.cause()) : receipt;
    }
    if (isFull(decision, receiver, routed)) {
      decision.answer(SignalDelivery.noRoom(receiver));
      return null;
    }
    SignalReceipt receipt = deliver(state, decision, receiver, routed);
    if (receipt.status() != SignalStatus.REFUSED) {
      new Strays(state, decision).repeated(receiver, routed.signal());
    }
    return receipt;
  }

  private boolean isFull(Decision decision, InstanceState receiver, RoutedSignal routed) {
    return !SignalDelivery.hasRoom(state, receiver, routed.signal())
        && !SignalDelivery.isAwaited(state, decision, receiver, routed.signal());
  }

  /** Returns the cancellations that the message is going to send. */
  public List<Broadcast> cancellations() {
    return actions.stream().filter(it -> it.reach.cancels()).map(this::broadcast).toList();
  }

  private Broadcast broadcast(Action action) {
    // A message can cancel old instances and start their successor.
    long end = action.reach.cancels() ? firstStarted : state.nextSequence;
    String key = action.routed.key();
    RoutedSignal routed =
        key == null
            ? action.routed
            : action.routed.to(state.keyInUse(action.routed.workflow(), key));
    return Broadcast.of(routed, action.reach, end, state.now);
  }

  private SignalReceipt route(Decision decision, RoutedSignal routed, int place) {
    InstanceState receiver = receiver(decision, routed);
    if (receiver != null
        && !mayAnswer
        && SignalAdmission.isAnswer(state, receiver, routed.signal())) {
      return report(
          decision, routed, SignalStatus.REFUSED, receiver.header.id(), Redelivery.ANSWER);
    }
    if (receiver != null) {
      return deliver(state, decision, receiver, routed);
    }
    if (routed.signal().start() != null) {
      SignalReceipt receipt = starting.send(decision, routed);
      decision.drafts.forEach(it -> created.add(it.header()));
      return receipt;
    }
    if (!waits(routed)) {
      SignalReceipt receipt = EarlySignals.keepByDefault(state, decision, routed, keptBytesMax);
      return receipt == null
          ? report(decision, routed, SignalStatus.UNMATCHED, null, null)
          : receipt;
    }
    // The message has passed this check, but its expected receiver may have ended since.
    String noRoom = state.keptSignals.noRoom(routed, 0, keptBytesMax);
    if (noRoom != null) {
      return report(decision, routed, SignalStatus.REFUSED, null, noRoom);
    }
    decision.change(state.keptSignals, state.keptSignals.keeping(routed, place));
    return report(decision, routed, SignalStatus.KEPT, null, null);
  }

  /**
   * Chooses among the open instances with the key: the oldest one that waits for the signal, else
   * the oldest one that is not ending, else the oldest one.
   */
  private @Nullable InstanceState receiver(Decision decision, RoutedSignal routed) {
    List<InstanceState> open = candidates(routed);
    if (open.size() <= 1) {
      return open.isEmpty() ? null : open.getFirst();
    }
    return open.stream()
        .filter(instance -> SignalDelivery.isAwaited(state, decision, instance, routed.signal()))
        .findFirst()
        .or(
            () ->
                open.stream()
                    .filter(it -> it.phase == Phase.MAIN || it.phase.isPending())
                    .findFirst())
        .orElse(open.getFirst());
  }

  private List<InstanceState> candidates(RoutedSignal routed) {
    String key = routed.key();
    if (key == null) {
      return List.of();
    }
    return state
        .keys
        .first(routed.workflow(), state.keyInUse(routed.workflow(), key), CANDIDATES_MAX)
        .stream()
        .map(header -> Objects.requireNonNull(state.instances.get(header.high, header.low)))
        .filter(it -> !(waits(routed) && leavesKeyFree(it)))
        .toList();
  }

  /** With {@code once}, signals with {@code keep} wait for the correction of an invalid input. */
  static boolean leavesKeyFree(InstanceState instance) {
    return DeclaredKey.isOnce(instance.header.plan) && UsedKey.isLeftFreeBy(instance);
  }

  private static long id(RoutedSignal routed) {
    return Signal.idOfMessage(routed.signal().sender(), routed.messageId());
  }

  static SignalReceipt deliver(
      EngineState state, Decision decision, InstanceState receiver, RoutedSignal routed) {
    boolean needsMove = isNeverAwaited(state, receiver, routed.signal());
    Signal signal = routed.signal().kept(needsMove);
    if (decision.has(EngineFeature.SHOWN_STATE)) {
      signal = signal.withId(id(routed));
    }
    SignalDelivery.deliver(state, decision, receiver, signal, SignalDelivery.Address.KEY);
    UUID id = receiver.header.id();
    if (decision.outcome() instanceof Outcome.Rejection(var _, String reason, _)) {
      decision.answer(Outcome.Done.DONE);
      return report(decision, routed, SignalStatus.REFUSED, id, reason);
    }
    if (needsMove) {
      String reason =
          String.format(
              Locale.ROOT,
              "the instance has version %d of workflow '%s', which never waits for the signal '%s';"
                  + " move it to a version that does",
              receiver.header.plan.version,
              routed.workflow(),
              signal.name());
      return report(decision, routed, SignalStatus.KEPT, id, reason);
    }
    SignalDelivery.link(state, decision, receiver, signal);
    SignalSuccession.link(state, decision, receiver, signal);
    return report(decision, routed, SignalStatus.DELIVERED, id, null);
  }

  /** A signal with {@code start} passes on to the next instance, which has the newer version. */
  private static boolean isNeverAwaited(EngineState state, InstanceState receiver, Signal signal) {
    return signal.origin() != null
        && signal.start() == null
        && !new SignalAdmission(receiver, state).awaits(signal);
  }

  /** Publishes the event of a signal, before the events of its effects. */
  static SignalReceipt report(
      Decision decision,
      RoutedSignal routed,
      SignalStatus status,
      @Nullable UUID instance,
      @Nullable String reason) {
    decision.events.addFirst(routed.event(decision.now(), status, instance, reason));
    String stored =
        reason != null && decision.has(EngineFeature.GUARDS)
            ? Failures.shortened(reason, Broadcaster.REASON_CHARS_MAX)
            : null;
    return new SignalReceipt(
        routed.workflow(), routed.signal().name(), status, instance, stored, null);
  }
}
