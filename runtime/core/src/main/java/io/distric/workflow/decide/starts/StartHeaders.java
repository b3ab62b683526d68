package io.distric.workflow.decide.starts;

import io.distric.command.Command.AcceptMessage;
import io.distric.command.Command.Run;
import io.distric.command.EngineFeature;
import io.distric.command.KeyLimit;
import io.distric.command.KeyText;
import io.distric.command.PlannedTime;
import io.distric.command.TaggedFields;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.guards.Guards;
import io.distric.workflow.decide.guards.Restarts;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.KeyOrigin;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.KeyHistory;
import io.distric.workflow.state.instance.StartRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Computes what the instances of a message start with: their input, deadline, labels and keys. The
 * <i>business key</i> names the object of an instance, such as an order. The <i>idempotency key</i>
 * is the beginning of the keys that its tasks send; with {@link KeyOrigin#MESSAGE}, its default is
 * the <i>start key</i>, which follows from the message.
 */
public record StartHeaders(EngineState state, EntryContext context, AcceptMessage message) {

  /** Returns the header for the only run of a message. */
  public static InstanceHeader ofOnlyRun(
      EngineState state, EntryContext context, AcceptMessage message, UUID id, WorkflowPlan plan) {
    return new StartHeaders(state, context, message)
        .of(0, id, plan, KeyOrigin.of(state.level, state.values.all()));
  }

  /** Returns the header for the run at a position in the message. */
  InstanceHeader of(int ordinal, UUID id, WorkflowPlan plan, KeyOrigin keys) {
    Run run = message.runs().get(ordinal);
    byte[] input = plan.inputDefaults.complete(run.input(), context.language());
    DeclaredKey.Start start = new DeclaredKey.Start(input, message.payload(), message.receivedAt());
    long deadline = plan.deadlineMillis(run.options(), start);
    TaggedFields given = Restarts.instanceFields(fields(run, keys), context, message, run, plan);
    TaggedFields fields =
        withKeys(withLimit(state.definitions.ageOf(run).mark(given), plan), plan, start);
    if (context.has(EngineFeature.INPUT_VIOLATIONS)) {
      fields = InputChecks.withViolations(fields, context, plan, input);
    }
    if (!plan.labels.isEmpty()) {
      fields = DeclaredLabels.replace(fields, plan, context.level(), context.language(), start);
    }
    long notBefore = StartRule.of(fields).notBefore();
    String key = idempotencyKey(run.options());
    return new InstanceHeader(
        id,
        state.nextSequence + ordinal,
        plan,
        message.messageId(),
        run.ruleId(),
        input,
        message.payload(),
        run.options().withIdempotencyKey(Optional.empty()), // the next argument replaces it
        key == null ? defaultKey(ordinal, keys) : key,
        message.receivedAt(),
        context.now(),
        deadline == Long.MAX_VALUE ? deadline : Math.max(context.now(), notBefore) + deadline,
        fields,
        null,
        KeyHistory.NONE);
  }

  /** Returns the fields of the message and the run, without those that only the receipt needs. */
  private TaggedFields fields(Run run, KeyOrigin keys) {
    TaggedFields fields =
        message
            .fields()
            .without(TaggedFields.Field.VIOLATIONS)
            .without(TaggedFields.Field.SOURCE_OFFSET)
            .without(TaggedFields.Field.SIGNALS)
            .without(TaggedFields.Field.REPLY)
            .with(ownFields(run, keys).without(TaggedFields.Field.USED_ELSEWHERE));
    // A restart has the mark of the instance that it repeats, whose keys it can send again.
    if (context.has(EngineFeature.ENCODED_KEYS)
        && fields.text(TaggedFields.Field.RETRIED_BY) == null) {
      fields = fields.with(TaggedFields.Field.ENCODED_KEYS, "");
    }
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
  private TaggedFields ownFields(Run run, KeyOrigin keys) {
    return context.has(EngineFeature.KEYS_OF_MESSAGES)
            && (keys == KeyOrigin.INSTANCE || run.fields().text(TaggedFields.Field.BATCH) == null)
        ? run.fields().without(TaggedFields.Field.START_KEY)
        : run.fields();
  }

  /** Adds {@code on_running} of the workflow's key, unless the start has a limit of its own. */
  private static TaggedFields withLimit(TaggedFields fields, WorkflowPlan plan) {
    KeyLimit declared = DeclaredKey.limit(plan);
    return declared == null || KeyLimit.of(fields) != null
        ? fields
        : fields.with(TaggedFields.Field.KEY_LIMIT, declared.toText());
  }

  /**
   * Adds the business key of the workflow, unless the start gives one. An instance with a business
   * key also stores the key of its partition, because a retry must start it where its signals go.
   */
  private TaggedFields withKeys(TaggedFields fields, WorkflowPlan plan, DeclaredKey.Start start) {
    String key = fields.text(TaggedFields.Field.BUSINESS_KEY);
    if (key == null && plan.key != null) {
      key = DeclaredKey.of(plan, context.language(), start);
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
  private @Nullable String defaultKey(int ordinal, KeyOrigin keys) {
    String start = message.runs().get(ordinal).fields().text(TaggedFields.Field.START_KEY);
    if (start != null && keys == KeyOrigin.MESSAGE) {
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
  private @Nullable String idempotencyKey(Options options) {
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
