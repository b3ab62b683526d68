package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Emit;
import io.distric.command.Command.Run;
import io.distric.command.EngineFeature;
import io.distric.command.KeyText;
import io.distric.command.Pause;
import io.distric.command.PlannedTime;
import io.distric.command.SenderRoles;
import io.distric.command.SourceOffset;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DedupRecord;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceIds;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.LastingIds;
import io.distric.workflow.state.Outcome;
import io.distric.workflow.state.PlannedTimes;
import io.distric.workflow.state.SourcePositions;
import io.distric.workflow.state.StartRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Accepts a message, unless its id was accepted before. Starts the workflows of its rules, and
 * sends their signals.
 */
final class AcceptMessageProcessor {

  private static final String MISSING =
      "did not exist in the catalog; add it with 'distric apply' and send the message again";

  private final EngineState state;
  private final BroadcastProcessor broadcasts;

  AcceptMessageProcessor(EngineState state, BroadcastProcessor broadcasts) {
    this.state = state;
    this.broadcasts = broadcasts;
  }

  /**
   * Processes the command.
   *
   * @param position position of the command in its entry
   * @param events number of earlier events of the entry, and so the position of the first event of
   *     this command
   * @param decide applies the decision of a processor
   */
  Outcome process(
      AcceptMessage message,
      int position,
      int events,
      Function<Consumer<Decision>, Outcome> decide) {
    RuleSignals signals = RuleSignals.of(state, message);
    Outcome outcome =
        decide.apply(decision -> decide(decision, message, position, events, signals));
    if (signals == null
        || !(outcome instanceof Outcome.Accepted accepted)
        || accepted.duplicate()) {
      return outcome;
    }
    Outcome.Accepted receipt = signals.send(accepted, broadcasts, decide);
    if (hasId(message, source(message))) {
      var _ = decide.apply(decision -> remember(decision, message, receipt));
    }
    return receipt;
  }

  private void decide(
      Decision decision,
      AcceptMessage message,
      int position,
      int events,
      @Nullable RuleSignals signals) {
    EntryContext context = decision.context;
    SourceOffset source = source(message);
    if (source != null && state.sources.contains(source)) {
      decision.outcome =
          new Outcome.Accepted(
              message.catalogVersion(), List.of(), List.of(), state.index, events, true);
      return;
    }
    boolean hasId = hasId(message, source);
    DedupRecord known = hasId ? state.dedup.find(message.client(), message.messageId()) : null;
    if (known != null) {
      decision.outcome = repeated(context, message, known);
      if (decision.outcome instanceof Outcome.Accepted) {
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
      decision.outcome = tryOut(context, message, ids, plans, events);
      return;
    }
    MessageStarts starts = starts(decision, message, ids, plans, signals);
    if (starts == null) {
      return;
    }
    String noRoom = signals == null ? null : signals.noRoom(decision, starts.created());
    if (noRoom != null) {
      decision.rejected(Outcome.Reason.OVERLOADED, noRoom);
      return;
    }
    publish(decision, message, ids);
    starts.commit();
    Outcome.Accepted receipt = receipt(context, message, ids, events, starts);
    decision.outcome = receipt;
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
    Decision discarded = new Decision(context, state.instances, 0);
    MessageStarts starts = starts(discarded, message, ids, plans, null);
    if (starts == null) {
      return discarded.outcome;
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
            message.client(),
            message.messageId(),
            message.bodyHash(),
            decision.context.now(),
            receipt);
    String days = message.fields().text(TaggedFields.Field.ID_DAYS);
    if (days == null || !decision.context.has(EngineFeature.ENDPOINT_IDS)) {
      decision.change(state.dedup, id);
    } else {
      decision.change(state.lastingIds, new LastingIds.Added(Integer.parseInt(days), id));
    }
  }

  private static void publish(Decision decision, AcceptMessage message, List<UUID> ids) {
    List<String> roles =
        decision.context.has(EngineFeature.SENDER_ROLES)
            ? SenderRoles.of(message.fields())
            : List.of();
    decision.events.add(
        new Event.MessageAccepted(
            decision.context.now(),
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
              decision.context.now(),
              message.messageId(),
              emit.ruleId(),
              emit.topic(),
              emit.data()));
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
        decision.outcome = new Outcome.DefinitionMissing(run.workflow(), run.version());
        return plans;
      }
      for (var child : ChildWorkflows.of(run.fields()).versions().entrySet()) {
        if (state.definitions.get(child.getKey(), child.getValue()) == null) {
          decision.outcome = new Outcome.DefinitionMissing(child.getKey(), child.getValue());
          return plans;
        }
      }
      if (use.plan == null && decision.context.has(EngineFeature.INVALID_WORKFLOW_FAILS_INSTANCE)) {
        plans.add(unusable(run, "cannot be run: " + use.fault));
        continue;
      }
      if (use.plan == null) {
        String workflow = "workflow '" + run.workflow() + "' version " + run.version();
        decision.rejected(Outcome.Reason.BAD_DEFINITION, workflow + " cannot be run: " + use.fault);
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
    EntryContext context = decision.context;
    Guards guards = new Guards(context, state.definitions::get);
    MessageStarts starts = new MessageStarts(state, decision, signals);
    for (int i = 0; i < ids.size(); i++) {
      InstanceHeader header = header(context, message, i, ids.get(i), plans.get(i));
      String why = Restarts.notAllowed(header.plan, message, message.runs().get(i));
      if (why != null) {
        decision.rejected(Outcome.Reason.START_NOT_ALLOWED, why);
        return null;
      }
      Guards.Verdict verdict = guards.start(header, message, message.runs().get(i));
      if (verdict.refusal() != null) {
        boolean retry = message.runs().get(i).fields().text(TaggedFields.Field.RETRIED_BY) != null;
        decision.rejected(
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

  private InstanceHeader header(
      EntryContext context, AcceptMessage message, int ordinal, UUID id, WorkflowPlan plan) {
    Run run = message.runs().get(ordinal);
    byte[] input = plan.inputDefaults.complete(run.input(), context.language());
    long deadline =
        plan.deadlineMillis(
            run.options(), new DeclaredKey.Start(input, message.payload(), message.receivedAt()));
    TaggedFields given =
        Restarts.instanceFields(fields(context, message, run), context, message, run, plan);
    TaggedFields fields = withKeys(given, context, message, plan, input);
    if (context.has(EngineFeature.INPUT_VIOLATIONS)) {
      fields = InputChecks.withViolations(fields, context, plan, input);
    }
    if (!plan.labels.isEmpty()) {
      DeclaredKey.Start start =
          new DeclaredKey.Start(input, message.payload(), message.receivedAt());
      fields = DeclaredLabels.replace(fields, plan, context.level(), context.language(), start);
    }
    long notBefore =
        context.has(EngineFeature.DELAYED_STARTS) ? StartRule.of(fields).notBefore() : 0;
    String key = idempotencyKey(context, message, run.options());
    return new InstanceHeader(
        id,
        state.nextSequence + ordinal,
        plan,
        message.messageId(),
        run.ruleId(),
        input,
        message.payload(),
        run.options().withIdempotencyKey(Optional.empty()), // the next argument replaces it
        key == null ? defaultKey(context, message, ordinal) : key,
        message.receivedAt(),
        context.now(),
        deadline == Long.MAX_VALUE ? deadline : Math.max(context.now(), notBefore) + deadline,
        fields,
        null,
        KeyHistory.NONE);
  }

  private static TaggedFields fields(EntryContext context, AcceptMessage message, Run run) {
    TaggedFields fields =
        message
            .fields()
            .without(TaggedFields.Field.VIOLATIONS)
            .without(TaggedFields.Field.SOURCE_OFFSET)
            .without(TaggedFields.Field.SIGNALS)
            .without(TaggedFields.Field.REPLY)
            .with(fields(context, run));
    if (context.has(EngineFeature.GUARDS)) {
      fields = Guards.instanceFields(fields);
    }
    if (context.has(EngineFeature.SENDER_ROLES)) {
      fields = fields.without(TaggedFields.Field.ROLES).without(TaggedFields.Field.ID_DAYS);
    }
    return context.has(EngineFeature.CLIENT_SHARES)
        ? fields.with(TaggedFields.Field.CLIENT, message.client())
        : fields;
  }

  /** Only a batch keeps the field with its start key, see {@link Batches#hasOwnKey}. */
  private static TaggedFields fields(EntryContext context, Run run) {
    return context.has(EngineFeature.KEYS_OF_MESSAGES)
            && run.fields().text(TaggedFields.Field.BATCH) == null
        ? run.fields().without(TaggedFields.Field.START_KEY)
        : run.fields();
  }

  /**
   * Adds the business key of the workflow, unless the start gives one. An instance with a business
   * key also stores the key of its partition, because a retry must start it where its signals go.
   */
  private TaggedFields withKeys(
      TaggedFields fields,
      EntryContext context,
      AcceptMessage message,
      WorkflowPlan plan,
      byte[] input) {
    String key = fields.text(TaggedFields.Field.BUSINESS_KEY);
    if (key == null && plan.key != null) {
      key =
          DeclaredKey.of(
              plan,
              context.level(),
              context.language(),
              new DeclaredKey.Start(input, message.payload(), message.receivedAt()));
    }
    // A workflow that the instance starts can have a business key of its own.
    boolean passesOn =
        context.has(EngineFeature.DETACHED_STARTS)
            && fields.text(TaggedFields.Field.CHILD_WORKFLOWS) != null;
    return (key == null && !passesOn) || !context.has(EngineFeature.WORKFLOW_KEYS)
        ? fields
        : fields
            .with(TaggedFields.Field.BUSINESS_KEY, key == null ? null : state.keyOfStart(plan, key))
            .with(TaggedFields.Field.MESSAGE_KEY, message.key());
  }

  /**
   * Returns the key that follows from the message or the schedule, or null. A restored copy of the
   * cluster gets the same key, so that receivers recognize its requests as repetitions.
   */
  private static @Nullable String defaultKey(
      EntryContext context, AcceptMessage message, int ordinal) {
    String start = message.runs().get(ordinal).fields().text(TaggedFields.Field.START_KEY);
    if (start != null && context.has(EngineFeature.KEYS_OF_MESSAGES)) {
      return start;
    }
    PlannedTime planned = PlannedTime.of(message.fields());
    if (planned == null || !context.has(EngineFeature.KEYS_OF_SCHEDULES)) {
      return null;
    }
    String key = planned.schedule() + "@" + Instant.ofEpochMilli(planned.at());
    return ordinal == 0 ? key : key + "#" + ordinal;
  }

  /**
   * Returns the idempotency key that the rule has set, or null. Usually the key is a value. Log
   * entries of the first release contain an expression, which is evaluated on the message.
   */
  private static @Nullable String idempotencyKey(
      EntryContext context, AcceptMessage message, Options options) {
    Expr key = options.idempotencyKey().orElse(null);
    if (key == null) {
      return null;
    }
    if (key instanceof Expr.Literal(Value value, var _)) {
      return KeyText.of(value);
    }
    Value payload = context.language().parse(message.payload());
    if (!(payload instanceof Value.Fields(var fields))) {
      return null;
    }
    Value value =
        context
            .language()
            .compile(List.of(key))
            .getFirst()
            .evaluate(name -> fields.getOrDefault(name, Value.Missing.MISSING));
    return KeyText.of(value);
  }
}
