package io.distric.workflow.decide.signals;

import static io.distric.workflow.decide.draft.EntryBudget.Work.NEW_BROADCASTS;
import static io.distric.workflow.decide.draft.EntryBudget.Work.STORED_BROADCASTS;

import io.distric.api.SignalReceipt;
import io.distric.api.SignalStatus;
import io.distric.command.EngineFeature;
import io.distric.command.Labels;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EntryBudget;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.guards.PendingAuditEntry;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.messages.Broadcast;
import io.distric.workflow.state.messages.Broadcasts;
import io.distric.workflow.state.messages.RoutedSignal;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Signals or cancels all instances that an action of a rule selects. Each instance is a decision of
 * its own. The position of an unfinished broadcast is stored by the same log entry as its effects,
 * so that each instance is visited once on every replica. Used for one entry.
 */
public final class Broadcaster {

  /**
   * Number of instances that the messages of an entry visit, and that an {@code Advance} visits.
   */
  public static final int STEP_MAX = 200;

  /** While so many broadcasts are unfinished, messages with another one are refused. */
  static final int QUEUE_MAX = 1000;

  /** Each receiver stores the payload, and its events contain it. */
  static final int PAYLOAD_BYTES_MAX = 16 << 10;

  /** Maximum length of the reason in a receipt, which is stored with the id of the message. */
  static final int REASON_CHARS_MAX = 300;

  /**
   * Visits of a message after others have used up the entry, so that small broadcasts end at once.
   */
  private static final int STEP_MIN = 8;

  /** Number of instances that are read at once, because they can be on disk. */
  private static final int READ_MAX = 16;

  /** Pause of a broadcast while the audit log is behind, see {@link PendingAuditEntry}. */
  private static final long PAUSE_MILLIS = 1000;

  private final EngineState state;
  private final EntryBudget budget;
  private final Decider decider;
  private int visited;
  private int reached;
  private int refused;

  /** The first reason in the events of the current broadcast. */
  private @Nullable String firstReason;

  public Broadcaster(EngineState state, EntryBudget budget, Decider decider) {
    this.state = state;
    this.budget = budget;
    this.decider = decider;
  }

  /** Returns why a message with a broadcast must be sent again, or null. */
  static @Nullable String noRoom(EngineState state) {
    return state.broadcasts.size() < QUEUE_MAX
        ? null
        : QUEUE_MAX
            + " signals and cancellations of rules are still on their way to their instances; send"
            + " the message later";
  }

  /** Visits the first instances of a new broadcast, and stores the rest. */
  SignalReceipt begin(Broadcast broadcast, boolean mayAnswer) {
    reached = 0;
    refused = 0;
    firstReason = null;
    RoutedSignal routed = broadcast.routed();
    SignalStatus status =
        mayAnswer || !isAnswer(broadcast)
            ? firstStep(broadcast)
            : report(broadcast, SignalStatus.REFUSED, null, Redelivery.ANSWER);
    return new SignalReceipt(
        routed.workflow(),
        routed.signal().name(),
        status,
        null,
        firstReason == null ? null : Failures.shortened(firstReason, REASON_CHARS_MAX),
        new SignalReceipt.Counts(broadcast.reach().cancels(), reached, refused));
  }

  /** Asks the newest instances, which all belong to one workflow. */
  private boolean isAnswer(Broadcast broadcast) {
    return !broadcast.reach().labels().isEmpty()
        && candidates(broadcast, READ_MAX).stream()
            .map(header -> Objects.requireNonNull(state.instances.get(header.id())))
            .anyMatch(it -> SignalAdmission.isAnswer(state, it, broadcast.routed().signal()));
  }

  private SignalStatus firstStep(Broadcast broadcast) {
    if (broadcast.routed().key() == null && broadcast.reach().labels().isEmpty()) {
      return report(broadcast, SignalStatus.UNMATCHED, null, broadcast.reach().fault());
    }
    int bytes = broadcast.routed().signal().payload().length;
    if (bytes > PAYLOAD_BYTES_MAX) {
      String reason =
          "its payload has "
              + bytes
              + " bytes, but a signal with labels can have "
              + PAYLOAD_BYTES_MAX;
      return report(broadcast, SignalStatus.REFUSED, null, reason);
    }
    listForFailed(broadcast);
    Broadcast rest =
        state.broadcasts.mayOverlap(broadcast, state.findsAnySpelling())
            ? broadcast
            : step(broadcast, Math.max(STEP_MIN, STEP_MAX - visited), NEW_BROADCASTS);
    if (rest != null) {
      var _ = decider.decide(it -> it.change(state.broadcasts, new Broadcasts.Added(rest)));
      return report(broadcast, SignalStatus.DELIVERING, null, null);
    }
    if (reached > 0) {
      return SignalStatus.DELIVERED;
    }
    return refused > 0 ? SignalStatus.REFUSED : SignalStatus.UNMATCHED;
  }

  /**
   * A retry would go on without the action, so each failed instance with its labels gets an entry.
   */
  private void listForFailed(Broadcast broadcast) {
    RoutedSignal routed = broadcast.routed();
    Labels labels = broadcast.reach().labels();
    if (!state.has(EngineFeature.DEAD_REQUESTS)
        || routed.key() != null
        || routed.signal().mayBeDropped()) {
      return;
    }
    List<UUID> failed = state.deadLetters.candidates(routed.workflow(), labels, STEP_MAX + 1);
    for (UUID id : failed.subList(0, Math.min(STEP_MAX, failed.size()))) {
      if (labels.areIn(Objects.requireNonNull(state.deadLetters.get(id)).header.fields)) {
        listUnmatched(broadcast, id, "an instance with its labels had failed, and did not get it");
      }
      visited++;
    }
    if (failed.size() > STEP_MAX) {
      listUnmatched(
          broadcast,
          null,
          "more than "
              + STEP_MAX
              + " failed instances can have its labels, and only the newest have an entry");
    }
  }

  private void listUnmatched(Broadcast broadcast, @Nullable UUID instance, String reason) {
    var _ =
        decider.decide(
            decision ->
                new Strays(state, decision)
                    .list(
                        broadcast.routed(),
                        broadcast.reach(),
                        SignalStatus.UNMATCHED,
                        instance,
                        reason));
  }

  /** Continues the stored broadcasts, the oldest first. */
  public void resume() {
    while (visited < STEP_MAX
        && state.broadcasts.dueAt() <= state.now
        && budget.allows(STORED_BROADCASTS)) {
      Broadcast first = Objects.requireNonNull(state.broadcasts.first());
      Broadcast rest = step(first, STEP_MAX - visited, STORED_BROADCASTS);
      var _ = decider.decide(it -> it.change(state.broadcasts, new Broadcasts.Continued(rest)));
      // A broadcast without instances counts too.
      visited++;
    }
  }

  /** Visits some instances. Returns the rest of the broadcast, or null if it has ended. */
  private @Nullable Broadcast step(Broadcast broadcast, int limit, EntryBudget.Work work) {
    int end = visited + limit;
    Broadcast rest =
        visitNext(broadcast, Math.min(limit, budget.allows(work) ? READ_MAX : STEP_MIN));
    while (rest != null
        && rest.position().dueAt() <= state.now
        && visited < end
        && budget.allows(work)) {
      rest = visitNext(rest, Math.min(end - visited, READ_MAX));
    }
    return rest;
  }

  /** Returns the next instances for which to ask {@link Broadcast#selects}. */
  private List<InstanceHeader> candidates(Broadcast broadcast, int limit) {
    String workflow = broadcast.routed().workflow();
    String key = broadcast.routed().key();
    Broadcast.Position from = broadcast.position();
    if (key != null) {
      return state.keys.newest(workflow, key, from.sequenceEnd(), limit);
    }
    List<List<String>> labels = broadcast.reach().labels().searched(state.findsAnySpelling());
    return state.labels.newest(workflow, labels, from.idEnd(), limit).stream()
        .map(id -> Objects.requireNonNull(state.instances.get(id)).header)
        .toList();
  }

  private @Nullable Broadcast visitNext(Broadcast broadcast, int limit) {
    List<InstanceHeader> candidates = candidates(broadcast, limit + 1);
    Broadcast rest = broadcast;
    for (InstanceHeader candidate : candidates.subList(0, Math.min(limit, candidates.size()))) {
      // An earlier receiver may have ended this one.
      InstanceState instance = state.instances.get(candidate.high, candidate.low);
      boolean selected = instance != null && rest.selects(instance);
      if (instance != null && selected) {
        if (waitsForAudit(rest, instance)) {
          return rest.dueAt(state.now + PAUSE_MILLIS);
        }
        visit(rest, instance);
      }
      rest = rest.after(candidate, selected);
      visited++;
    }
    if (candidates.size() > limit) {
      return rest;
    }
    if (!rest.position().found()) {
      var _ = report(rest, SignalStatus.UNMATCHED, null, null);
    }
    return null;
  }

  private boolean waitsForAudit(Broadcast broadcast, InstanceState instance) {
    return broadcast.reach().cancels()
        ? PendingAuditEntry.isCrowded(state.values.all())
        : SignalAdmission.auditBacklog(state, instance, broadcast.routed().signal()) != null;
  }

  private void visit(Broadcast broadcast, InstanceState instance) {
    Outcome outcome = decider.decide(decision -> deliver(decision, broadcast, instance));
    if (outcome instanceof Outcome.Rejection(var _, String reason, _)) {
      refused++;
      var _ = report(broadcast, SignalStatus.REFUSED, instance.header.id(), reason);
    } else {
      reached++;
    }
  }

  private void deliver(Decision decision, Broadcast broadcast, InstanceState instance) {
    RoutedSignal routed = broadcast.routed();
    if (broadcast.reach().cancels()) {
      new Cancellations(state).byRule(decision, instance, routed);
    } else {
      // A broadcast has no keep, so it expires at the time of its message.
      SignalDelivery.deliver(
          state,
          decision,
          instance,
          routed.signal(),
          SignalDelivery.Address.LABELS,
          routed.expiresAt());
    }
    if (!(decision.outcome() instanceof Outcome.Rejection)) {
      decision.events.addFirst(
          broadcast.event(state.now, SignalStatus.DELIVERED, instance.header.id(), null));
    }
  }

  private SignalStatus report(
      Broadcast broadcast, SignalStatus status, @Nullable UUID instance, @Nullable String reason) {
    var _ =
        decider.decide(
            decision -> {
              decision.events.add(broadcast.event(state.now, status, instance, reason));
              if (isLoss(broadcast, status)) {
                new Strays(state, decision)
                    .list(broadcast.routed(), broadcast.reach(), status, instance, reason);
              }
            });
    firstReason = firstReason == null ? reason : firstReason;
    return status;
  }

  /** Labels select any number of instances, also none. */
  private boolean isLoss(Broadcast broadcast, SignalStatus status) {
    return status == SignalStatus.REFUSED
        || (status == SignalStatus.UNMATCHED
            && broadcast.reach().labels().isEmpty()
            && !hasStartedSuccessor(broadcast.routed()));
  }

  /** The first message that cancels the old instance and starts its successor finds no old one. */
  private boolean hasStartedSuccessor(RoutedSignal routed) {
    String key = routed.key();
    return key != null
        && state.keys.newest(routed.workflow(), key, Long.MAX_VALUE, 1).stream()
            .anyMatch(it -> it.messageId.equals(routed.messageId()));
  }
}
