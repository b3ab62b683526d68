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
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Sender;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DedupRecord;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceIds;
import io.distric.workflow.state.LastingIds;
import io.distric.workflow.state.Outcome;
import io.distric.workflow.state.PlannedTimes;
import io.distric.workflow.state.SourcePositions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a message, unless its id was accepted before. Starts the workflows of its rules, and
 * sends their signals.
 */
final class AcceptMessageProcessor {

  private static final String MISSING =
      "did not exist in the catalog; add it with 'distric apply' and send the message again";

  private final EngineState state;
  private final Broadcaster broadcasts;

  AcceptMessageProcessor(EngineState state, Broadcaster broadcasts) {
    this.state = state;
    this.broadcasts = broadcasts;
  }

  /**
   * Processes the command.
   *
   * @param position position of the command in its entry
   * @param events number of earlier events of the entry, and so the position of the first event of
   *     this command
   */
  Outcome process(AcceptMessage message, int position, int events, Decider decider) {
    RuleSignals signals = RuleSignals.of(state, message);
    Outcome outcome =
        decider.decide(decision -> decide(decision, message, position, events, signals));
    if (signals == null
        || !(outcome instanceof Outcome.Accepted accepted)
        || accepted.duplicate()) {
      return outcome;
    }
    Outcome.Accepted receipt = signals.send(accepted, broadcasts, decider);
    if (hasId(message, source(message))) {
      var _ = decider.decide(decision -> remember(decision, message, receipt));
    }
    return receipt;
  }

  private void decide(
      Decision decision,
      AcceptMessage message,
      int position,
      int events,
      @Nullable RuleSignals signals) {
    EntryContext context = decision.context();
    SourceOffset source = source(message);
    if (source != null && state.sources.contains(source)) {
      decision.answer(
          new Outcome.Accepted(
              message.catalogVersion(), List.of(), List.of(), state.index, events, true));
      return;
    }
    boolean hasId = hasId(message, source);
    DedupRecord known = hasId ? state.dedup.find(message.client(), message.messageId()) : null;
    if (known != null) {
      decision.answer(repeated(context, message, known));
      if (decision.outcome() instanceof Outcome.Accepted) {
        SourceProcessor.accept(decision, state, source);
      }
      return;
    }
    PlannedTime planned =
        context.has(EngineFeature.SCHEDULES) ? PlannedTime.of(message.fields()) : null;
    if (planned != null && isLeftOut(planned)) {
      return;
    }
    List<WorkflowPlan> plans = plans(decision, message);
    if (plans.size() < message.runs().size()) {
      return;
    }
    List<UUID> ids = ids(context, message, position);
    if (Restarts.isTrial(context, message)) {
      decision.answer(tryOut(context, message, ids, plans, events));
      return;
    }
    MessageStarts starts = starts(decision, message, ids, plans, signals);
    if (starts == null) {
      return;
    }
    String noRoom = signals == null ? null : signals.noRoom(decision, starts.created());
    if (noRoom != null) {
      decision.reject(Outcome.Reason.OVERLOADED, noRoom);
      return;
    }
    publish(decision, message, ids);
    starts.commit();
    Outcome.Accepted receipt = receipt(context, message, ids, events, starts);
    decision.answer(receipt);
    if (planned != null) {
      boolean skipped = context.has(EngineFeature.SKIPPED_RUNS) && starts.created().isEmpty();
      decision.change(state.planned, new PlannedTimes.Passed(planned, skipped));
    }
    SourceProcessor.accept(decision, state, source);
    // The receipt of a message with signals is not complete yet.
    if (hasId && signals == null) {
      remember(decision, message, receipt);
    }
  }

  /** The schedule has already started its workflow for this time, or misses it in a pause. */
  private boolean isLeftOut(PlannedTime planned) {
    return !state.planned.accepts(planned)
        || state.pauses.find(Pause.Kind.SCHEDULE, planned.schedule()) != null;
  }

  /** Changes nothing. The receipt names only an open instance that would prevent the start. */
  private Outcome tryOut(
      EntryContext context,
      AcceptMessage message,
      List<UUID> ids,
      List<WorkflowPlan> plans,
      int events) {
    Decision discarded = Decision.trial(context, state.instances);
    MessageStarts starts = starts(discarded, message, ids, plans, null);
    if (starts == null) {
      return discarded.outcome();
    }
    List<UUID> others = starts.created().isEmpty() ? ids : List.of();
    return new Outcome.Accepted(
        message.catalogVersion(), List.of(), others, state.index, events, true);
  }

  private static Outcome.Accepted receipt(
      EntryContext context,
      AcceptMessage message,
      List<UUID> ids,
      int events,
      MessageStarts starts) {
    String reply =
        context.has(EngineFeature.REPLIES) ? message.fields().text(TaggedFields.Field.REPLY) : null;
    return new Outcome.Accepted(
        message.catalogVersion(),
        message.matched(),
        ids,
        context.index(),
        events,
        false,
        List.of(),
        reply,
        starts.violations(),
        starts.receipts());
  }

  private @Nullable SourceOffset source(AcceptMessage message) {
    return state.has(EngineFeature.SOURCE_POSITIONS) ? SourceOffset.of(message.fields()) : null;
  }

  /**
   * A record of a source without an id gets one from its offset. The dedup window does not need
   * this id, because {@link SourcePositions} recognizes the record.
   */
  private static boolean hasId(AcceptMessage message, @Nullable SourceOffset source) {
    return source == null || !source.messageId().equals(message.messageId());
  }

  private void remember(Decision decision, AcceptMessage message, Outcome.Accepted receipt) {
    DedupRecord id =
        new DedupRecord(
            message.client(), message.messageId(), message.bodyHash(), decision.now(), receipt);
    String days = message.fields().text(TaggedFields.Field.ID_DAYS);
    if (days == null || !decision.has(EngineFeature.ENDPOINT_IDS)) {
      decision.change(state.dedup, id);
    } else {
      decision.change(state.lastingIds, new LastingIds.Added(Integer.parseInt(days), id));
    }
  }

  private static void publish(Decision decision, AcceptMessage message, List<UUID> ids) {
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
  private static Outcome repeated(EntryContext context, AcceptMessage message, DedupRecord known) {
    // A provider can change the body when it repeats an event, and cannot choose another id.
    if (known.hadBody(message.bodyHash())
        || (context.has(EngineFeature.ENDPOINT_IDS)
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
  private List<WorkflowPlan> plans(Decision decision, AcceptMessage message) {
    List<WorkflowPlan> plans = new ArrayList<>(message.runs().size());
    for (Run run : message.runs()) {
      if (run.version() == Run.NO_VERSION) {
        plans.add(unusable(run, MISSING));
        continue;
      }
      DefinitionTable.Use use = state.definitions.get(run.workflow(), run.version());
      if (use == null) {
        decision.answer(new Outcome.DefinitionMissing(run.workflow(), run.version()));
        return plans;
      }
      for (var child : ChildWorkflows.of(run.fields()).versions().entrySet()) {
        if (state.definitions.get(child.getKey(), child.getValue()) == null) {
          decision.answer(new Outcome.DefinitionMissing(child.getKey(), child.getValue()));
          return plans;
        }
      }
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

  private static WorkflowPlan unusable(Run run, String fault) {
    return WorkflowPlan.unusable(run.workflow(), run.version(), fault);
  }

  private List<UUID> ids(EntryContext context, AcceptMessage message, int position) {
    int count = message.runs().size();
    List<UUID> ids = new ArrayList<>(count);
    long entropy = Mix.mix(context.seed(), position);
    while (ids.size() < count) {
      entropy = Mix.mix(entropy, ids.size());
      UUID id = InstanceIds.of(context.now(), message.client(), message.messageId(), entropy);
      boolean taken =
          state.instances.get(id.getMostSignificantBits(), id.getLeastSignificantBits()) != null;
      if (!taken && !ids.contains(id)) {
        ids.add(id);
      }
    }
    return ids;
  }

  /**
   * Returns the instances to start. If a run starts none because of its business key, replaces its
   * id by that of the other instance with this key. Returns null if it has rejected the command.
   */
  private @Nullable MessageStarts starts(
      Decision decision,
      AcceptMessage message,
      List<UUID> ids,
      List<WorkflowPlan> plans,
      @Nullable RuleSignals signals) {
    EntryContext context = decision.context();
    Guards guards = new Guards(context);
    MessageStarts starts = new MessageStarts(state, decision, signals);
    for (int i = 0; i < ids.size(); i++) {
      InstanceHeader header =
          new StartHeaders(state, context, message).of(i, ids.get(i), plans.get(i));
      String why = Restarts.notAllowed(header.plan, message, message.runs().get(i));
      if (why != null) {
        decision.reject(Outcome.Reason.START_NOT_ALLOWED, why);
        return null;
      }
      Verdict verdict = guards.start(header, message, message.runs().get(i));
      if (verdict.refusal() != null) {
        boolean retry = message.runs().get(i).fields().text(TaggedFields.Field.RETRIED_BY) != null;
        decision.reject(
            retry ? Outcome.Reason.APPROVAL_AVOIDED : Outcome.Reason.START_NOT_ALLOWED,
            verdict.refusal());
        return null;
      }
      ids.set(i, starts.add(header, verdict.approvals()));
      if (ids.get(i).equals(header.id())) {
        UnrecordedAnswer.add(state.values, decision, header, verdict);
      }
    }
    return starts;
  }
}
