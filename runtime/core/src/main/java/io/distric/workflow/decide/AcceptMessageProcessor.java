package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Emit;
import io.distric.command.Command.Run;
import io.distric.command.EngineFeature;
import io.distric.command.Pause;
import io.distric.command.PlannedTime;
import io.distric.command.SenderRoles;
import io.distric.command.SourceOffset;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Sender;
import io.distric.workflow.decide.draft.Decider;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.guards.Restarts;
import io.distric.workflow.decide.signals.Broadcaster;
import io.distric.workflow.decide.signals.RuleSignals;
import io.distric.workflow.decide.signals.SignalSuccession;
import io.distric.workflow.decide.starts.MessageStarts;
import io.distric.workflow.decide.starts.StartHeaders;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.messages.DedupRecord;
import io.distric.workflow.state.messages.DedupWindow;
import io.distric.workflow.state.messages.LastingIds;
import io.distric.workflow.state.messages.PlannedTimes;
import io.distric.workflow.state.messages.RestartLinks;
import io.distric.workflow.state.messages.SourcePositions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a message, unless its id was accepted before. Starts the workflows of its rules, and
 * sends their signals. Used for one command.
 */
final class AcceptMessageProcessor {

  private static final String MISSING =
      "did not exist in the catalog; add it with 'distric apply' and send the message again";

  private final EngineState state;
  private final AcceptMessage message;
  private final @Nullable RuleSignals signals;

  /** Position of the command in its entry. */
  private final int position;

  /** Number of earlier events of the entry, and so the position of the first own event. */
  private final int events;

  AcceptMessageProcessor(EngineState state, AcceptMessage message, int position, int events) {
    this.state = state;
    this.message = message;
    this.signals = RuleSignals.of(state, message, StartHeaders::ofOnlyRun);
    this.position = position;
    this.events = events;
  }

  Outcome process(Decider decider, Broadcaster broadcaster) {
    Outcome outcome = decider.decide(this::decide);
    if (signals == null || !(outcome instanceof Outcome.Accepted accepted)) {
      return outcome;
    }
    if (accepted.duplicate()) {
      return sendAgain(signals, accepted, decider);
    }
    Outcome.Accepted receipt = signals.send(accepted, broadcaster, decider);
    if (hasId()) {
      var _ = decider.decide(decision -> remember(decision, receipt));
    }
    return receipt;
  }

  /** Returns the receipt of a repeated message, whose signals can reach restarts. */
  private Outcome sendAgain(RuleSignals sent, Outcome.Accepted first, Decider decider) {
    DedupRecord known = state.dedup.find(message.client(), message.messageId());
    long time = known == null ? state.now : known.time();
    Outcome.Accepted receipt = sent.sendAgain(first, time, decider);
    Outcome.Accepted stored = withoutWithheld(first, receipt);
    if (!stored.equals(first)) {
      var _ =
          decider.decide(
              decision ->
                  decision.change(
                      state.dedup,
                      new DedupWindow.Resent(message.client(), message.messageId(), stored)));
    }
    return receipt;
  }

  /** A withheld signal keeps its earlier result, because a later restart can ask for it. */
  private static Outcome.Accepted withoutWithheld(Outcome.Accepted first, Outcome.Accepted again) {
    Outcome.Accepted stored = again;
    for (int i = 0; i < again.signals().size(); i++) {
      if (again.signals().get(i).isWithheld()) {
        stored = stored.withSignal(i, first.signals().get(i));
      }
    }
    return stored;
  }

  private void decide(Decision decision) {
    SourceOffset source = source();
    if (source != null && state.sources.contains(source)) {
      decision.answer(withoutEffect(List.of()));
      return;
    }
    DedupRecord known = hasId() ? state.dedup.find(message.client(), message.messageId()) : null;
    if (known == null) {
      decideNew(decision);
      return;
    }
    decision.answer(repeated(known));
    if (decision.outcome() instanceof Outcome.Accepted) {
      SourceProcessor.accept(decision, state, source);
    }
  }

  private void decideNew(Decision decision) {
    PlannedTime planned = PlannedTime.of(message.fields());
    if (planned != null && isLeftOut(planned)) {
      return;
    }
    List<WorkflowPlan> plans = plans(decision);
    if (plans.size() < message.runs().size()
        || (signals != null
            && signals.starts().stream().anyMatch(it -> lacksDefinition(decision, it)))) {
      return;
    }
    List<UUID> ids = ids(decision.context());
    if (Restarts.isTrial(message)) {
      decision.answer(tryOut(Decision.trial(decision.context(), state.instances), ids, plans));
      return;
    }
    MessageStarts starts = new MessageStarts(state, decision, signals);
    if (!starts.addAll(message, ids, plans)) {
      return;
    }
    String noRoom = signals == null ? null : signals.noRoom(decision, starts.created());
    if (noRoom != null) {
      decision.reject(Outcome.Reason.OVERLOADED, noRoom);
      return;
    }
    accept(decision, starts, ids, planned);
  }

  private void accept(
      Decision decision, MessageStarts starts, List<UUID> ids, @Nullable PlannedTime planned) {
    publish(decision, ids);
    starts.commit();
    linkRestart(decision, starts);
    Outcome.Accepted receipt = receipt(ids, starts);
    decision.answer(receipt);
    if (planned != null) {
      boolean skipped = state.has(EngineFeature.SKIPPED_RUNS) && starts.created().isEmpty();
      decision.change(state.planned, new PlannedTimes.Passed(planned, skipped));
    }
    SourceProcessor.accept(decision, state, source());
    // The receipt of a message with signals is not complete yet.
    if (hasId() && signals == null) {
      remember(decision, receipt);
    }
  }

  /** A restart that was skipped for an open instance with its business key has no link. */
  private void linkRestart(Decision decision, MessageStarts starts) {
    if (message.client().equals(Starter.RETRIES)
        && decision.has(EngineFeature.SIGNAL_ADVICE)
        && starts.created().size() == 1) {
      UUID started = starts.created().getFirst().id();
      Starter.repeatedBy(message.messageId(), message.runs().getFirst().fields())
          .ifPresent(
              ended -> {
                decision.change(
                    state.dedup, RestartLinks.toRestart(ended, started, decision.now()));
                SignalSuccession.toRestart(state, ended, decision.drafts.getFirst());
              });
    }
  }

  /** Changes nothing. The receipt names only an open instance that would prevent the start. */
  private Outcome tryOut(Decision trial, List<UUID> ids, List<WorkflowPlan> plans) {
    MessageStarts starts = new MessageStarts(state, trial, null);
    if (!starts.addAll(message, ids, plans)) {
      return trial.outcome();
    }
    return withoutEffect(starts.created().isEmpty() ? ids : List.of());
  }

  private Outcome withoutEffect(List<UUID> ids) {
    return new Outcome.Accepted(
        message.catalogVersion(), List.of(), ids, state.index, events, true);
  }

  private Outcome.Accepted receipt(List<UUID> ids, MessageStarts starts) {
    String reply = message.fields().text(TaggedFields.Field.REPLY);
    return new Outcome.Accepted(
        message.catalogVersion(),
        message.matched(),
        ids,
        state.index,
        events,
        false,
        List.of(),
        reply,
        starts.violations(),
        starts.receipts());
  }

  /** Returns the record of a broker from which the message comes, or null. */
  private @Nullable SourceOffset source() {
    return SourceOffset.of(message.fields());
  }

  /**
   * A record of a source without an id gets one from its offset. The dedup window does not need
   * this id, because {@link SourcePositions} recognizes the record.
   */
  private boolean hasId() {
    SourceOffset source = source();
    return source == null || !source.messageId().equals(message.messageId());
  }

  /** The schedule has already started its workflow for this time, or misses it in a pause. */
  private boolean isLeftOut(PlannedTime planned) {
    return !state.planned.accepts(planned)
        || state.pauses.find(Pause.Kind.SCHEDULE, planned.schedule()) != null;
  }

  private void remember(Decision decision, Outcome.Accepted receipt) {
    DedupRecord id =
        new DedupRecord(
            message.client(), message.messageId(), message.bodyHash(), decision.now(), receipt);
    String days = message.fields().text(TaggedFields.Field.ID_DAYS);
    if (days == null) {
      decision.change(state.dedup, id);
    } else {
      decision.change(state.lastingIds, new LastingIds.Added(Integer.parseInt(days), id));
    }
  }

  private void publish(Decision decision, List<UUID> ids) {
    List<String> roles =
        decision.has(EngineFeature.SENDER_ROLES) ? SenderRoles.of(message.fields()) : List.of();
    decision.events.add(
        new Event.MessageAccepted(
            decision.now(),
            message.messageId(),
            message.client(),
            message.catalogVersion(),
            message.matched(),
            ids,
            new Event.KeptMessage(
                message.type(),
                message.receivedAt(),
                message.payload(),
                message.changes(),
                roles)));
    for (Emit emit : message.emits()) {
      decision.events.add(
          new Event.RuleEmitted(
              decision.now(), message.messageId(), emit.ruleId(), emit.topic(), emit.data()));
    }
  }

  /** Returns the outcome for a message whose id was already used. */
  private Outcome repeated(DedupRecord known) {
    // A provider can change the body when it repeats an event, and cannot choose another id.
    if (known.hadBody(message.bodyHash())
        || (state.has(EngineFeature.ENDPOINT_IDS)
            && message.client().startsWith(Sender.ENDPOINT_PREFIX))) {
      return known.receipt();
    }
    return new Outcome.Rejection(
        Outcome.Reason.KEY_REUSED,
        "message id '"
            + message.messageId()
            + "' was already used for a message with another body; send this message with a new"
            + " id");
  }

  /** Returns a plan for each run. Returns fewer if it has rejected the command. */
  private List<WorkflowPlan> plans(Decision decision) {
    List<WorkflowPlan> plans = new ArrayList<>(message.runs().size());
    for (Run run : message.runs()) {
      if (run.version() == Run.NO_VERSION) {
        plans.add(unusable(run, MISSING));
        continue;
      }
      if (lacksDefinition(decision, run)) {
        return plans;
      }
      DefinitionTable.Use use = Objects.requireNonNull(state.definitions.forStart(run));
      if (use.plan == null && decision.has(EngineFeature.INVALID_WORKFLOW_FAILS_INSTANCE)) {
        plans.add(unusable(run, "cannot be run: " + use.fault));
        continue;
      }
      if (use.plan == null) {
        String workflow = "workflow '" + run.workflow() + "' version " + run.version();
        decision.reject(Outcome.Reason.BAD_DEFINITION, workflow + " cannot be run: " + use.fault);
        return plans;
      }
      plans.add(use.plan);
    }
    return plans;
  }

  /** Asks for the first definition of a run that the partition does not have, if there is one. */
  private boolean lacksDefinition(Decision decision, Run run) {
    if (run.version() != Run.NO_VERSION && !state.definitions.has(run.workflow(), run.version())) {
      decision.answer(new Outcome.DefinitionMissing(run.workflow(), run.version()));
      return true;
    }
    for (var child : ChildWorkflows.of(run.fields()).versions().entrySet()) {
      if (!state.definitions.has(child.getKey(), child.getValue())) {
        decision.answer(new Outcome.DefinitionMissing(child.getKey(), child.getValue()));
        return true;
      }
    }
    return false;
  }

  private static WorkflowPlan unusable(Run run, String fault) {
    return WorkflowPlan.unusable(run.workflow(), run.version(), fault);
  }

  private List<UUID> ids(EntryContext context) {
    int count = message.runs().size();
    List<UUID> ids = new ArrayList<>(count);
    long entropy = Mix.mix(context.seed(), position);
    while (ids.size() < count) {
      entropy = Mix.mix(entropy, ids.size());
      UUID id = InstanceIds.of(context.now(), message.client(), message.messageId(), entropy);
      if (state.instances.get(id) == null && !ids.contains(id)) {
        ids.add(id);
      }
    }
    return ids;
  }
}
