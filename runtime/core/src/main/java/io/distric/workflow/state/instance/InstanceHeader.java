package io.distric.workflow.state.instance;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.api.TaskDemand;
import io.distric.api.WorkerFeature;
import io.distric.command.EngineFeature;
import io.distric.command.PauseMark;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.command.TraceParent;
import io.distric.command.WorkflowRetention;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.Partner;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.Scheduling;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The properties of an instance that do not change while it runs, such as its plan, input and
 * deadline. It also stores the positions of the instance in two indexes.
 */
public final class InstanceHeader implements Timed {

  /** Estimated memory of the index entry for a label that only one instance has, in bytes. */
  private static final long LABEL_BYTES = 300;

  /** Estimated memory of an instance without its JSON, in bytes. */
  private static final long OVERHEAD = 400;

  public final long high;
  public final long low;

  /** Number of the instance in the order of creation. */
  public final long sequence;

  public final WorkflowPlan plan;
  public final String messageId;
  public final String ruleId;
  public final byte[] input;

  /** The message that started the instance, or null if no expression of the workflow reads it. */
  public final byte @Nullable [] message;

  public final WorkflowPlan.Resolved options;

  /** The beginning of the idempotency keys of its tasks; null: they are the ids of the tasks. */
  public final @Nullable String idempotencyKey;

  /** When the message was received. {@code now()} returns this time in expressions. */
  public final long receivedAt;

  public final long createdAt;

  /** Time at which the instance times out, or {@link Long#MAX_VALUE}. */
  public final long deadline;

  /** Additional fields of the message and of the rule's action. */
  public final TaggedFields fields;

  /**
   * Name and IP address of the client, by which worker slots are shared. The name alone is not
   * enough, because all users of an API key have the same one.
   */
  public final String client;

  /** Affinity that the rule has set for all tasks, or null. */
  public final @Nullable String affinity;

  /** Where a nested instance belongs; null if a rule has started the instance. */
  public final @Nullable Nesting nesting;

  public final StartRule start;

  /** Retries and moves that the idempotency keys depend on. */
  public final KeyHistory history;

  /** The pause for which the instance waits, or null. */
  public final @Nullable PauseMark pause;

  /** Position and sort key in the {@code TimerHeap}, which alone changes them. */
  public int timerSlot = -1;

  public long timerKey;

  /** Position among the unsorted instances of the {@code InstanceIndex}, which alone changes it. */
  public int unsortedPosition = -1;

  public InstanceHeader(
      UUID id,
      long sequence,
      WorkflowPlan plan,
      String messageId,
      String ruleId,
      byte[] input,
      byte @Nullable [] message,
      Options options,
      @Nullable String idempotencyKey,
      long receivedAt,
      long createdAt,
      long deadline,
      TaggedFields fields,
      @Nullable Nesting nesting,
      KeyHistory history) {
    this.high = id.getMostSignificantBits();
    this.low = id.getLeastSignificantBits();
    this.sequence = sequence;
    this.plan = plan;
    this.messageId = messageId;
    this.ruleId = ruleId;
    this.input = input;
    this.message = plan.readsMessage ? message : null;
    this.options = plan.resolved(options);
    this.idempotencyKey = idempotencyKey;
    this.receivedAt = receivedAt;
    this.createdAt = createdAt;
    this.deadline = deadline;
    this.fields = fields;
    // Shared, because the garbage collector has to copy each object of a waiting instance.
    this.client =
        (fields.textOrEmpty(Field.CLIENT) + ' ' + fields.textOrEmpty(Field.SENDER)).intern();
    this.affinity = fields.text(Field.AFFINITY);
    this.pause = PauseMark.of(fields);
    this.nesting = nesting;
    this.history = history;
    this.start = nesting == null ? StartRule.of(fields) : StartRule.ofNested(fields);
  }

  /** Returns the time limit of the instance, or {@link Long#MAX_VALUE}. */
  public long limitMillis() {
    // The deadline that a rule sets is only for the outermost instance.
    Options run = nesting == null ? options.options() : Options.NONE;
    return plan.body == null ? plan.deadlineMillis(run, startValues()) : Long.MAX_VALUE;
  }

  /** Returns the fields for events, records and nested instances: with the plan's retention. */
  public TaggedFields fieldsWithRetention() {
    long own = WorkflowRetention.own(fields, plan.retention);
    return WorkflowRetention.shorten(fields.without(Field.RETENTION_BEFORE_MOVE), own);
  }

  /** Returns an event about the instance. */
  public Event.InstanceChanged event(
      long now, Status status, byte @Nullable [] output, Event.@Nullable Failure cause) {
    return new Event.InstanceChanged(
        now,
        id(),
        plan.workflow,
        plan.version,
        messageId,
        ruleId,
        status,
        output,
        cause,
        fieldsWithRetention());
  }

  /** If the last record of an instance expired first, that of an earlier failure would count. */
  private TaggedFields keepingRetention(WorkflowPlan newPlan, TaggedFields newFields) {
    long own = WorkflowRetention.own(fields, plan.retention);
    return own <= WorkflowRetention.own(newFields, newPlan.retention)
        ? newFields
        : newFields.with(Field.RETENTION_BEFORE_MOVE, Long.toString(own));
  }

  /** Returns the values from which the key and the deadline are computed. */
  public DeclaredKey.Start startValues() {
    return new DeclaredKey.Start(input, message, receivedAt, age());
  }

  /** Returns the properties for a retry: the instance gets its whole time again. */
  public InstanceHeader retriedAt(long now, KeyHistory newHistory) {
    long limit = limitMillis();
    // The failed run has its span already. The retry gets another one below it.
    TaggedFields traced =
        fields
            .with(Field.TRACE, trace())
            .without(Field.PAUSE)
            .without(Field.END_REASON)
            .without(Field.TROUBLES);
    return with(
        plan, limit == Long.MAX_VALUE ? limit : now + limit, traced, idempotencyKey, newHistory);
  }

  /**
   * Returns the properties for another version of the workflow.
   *
   * @param changed fields that replace those of the instance
   * @param reusesIds whether a task gets the id of another one that has started. Then the ids of
   *     the tasks cannot be their idempotency keys
   */
  public InstanceHeader movedTo(WorkflowPlan other, TaggedFields changed, boolean reusesIds) {
    String key = idempotencyKey == null && reusesIds ? id() + ":v" + other.version : idempotencyKey;
    return with(other, deadline, fields.with(changed), key, history);
  }

  /** Returns the properties for another version, in which started tasks keep their keys. */
  public InstanceHeader movedTo(WorkflowPlan other, TaggedFields changed, KeyHistory newHistory) {
    return with(other, deadline, fields.with(changed), idempotencyKey, newHistory);
  }

  /** Returns the properties with the labels that the current plan and input give. */
  public InstanceHeader relabelled(int level, WorkflowLanguage language) {
    TaggedFields changed = DeclaredLabels.replace(fields, plan, level, language, startValues());
    return changed.equals(fields) ? this : with(plan, deadline, changed, idempotencyKey, history);
  }

  /**
   * Returns the properties of an instance that has not started, with another input and start time.
   * Its deadline moves with the start.
   */
  public InstanceHeader startingAt(long time, byte[] newInput, TaggedFields newFields) {
    long shift = Math.max(createdAt, time) - Math.max(createdAt, start.notBefore());
    return withStart(
        this,
        newInput,
        deadline == Long.MAX_VALUE ? deadline : deadline + shift,
        newFields.with(Field.STARTS_AT, Long.toString(time)));
  }

  /** Returns the properties of an instance that has not started, with other idempotency keys. */
  public InstanceHeader withKey(@Nullable String key, TaggedFields newFields) {
    return with(plan, deadline, newFields, key, history);
  }

  /** Returns the properties of this new instance with the identity of one that has not started. */
  public InstanceHeader inPlaceOf(InstanceHeader pending) {
    return withStart(
        pending, input, deadline, pending.pause == null ? fields : pending.pause.addTo(fields));
  }

  private InstanceHeader withStart(
      InstanceHeader identity, byte[] newInput, long newDeadline, TaggedFields newFields) {
    return new InstanceHeader(
        identity.id(),
        identity.sequence,
        plan,
        identity.messageId,
        ruleId,
        newInput,
        message,
        options.options(),
        idempotencyKey,
        receivedAt,
        identity.createdAt,
        newDeadline,
        newFields,
        nesting,
        history);
  }

  /** Returns the properties with another deadline and other fields. */
  public InstanceHeader with(long newDeadline, TaggedFields newFields) {
    return with(plan, newDeadline, newFields, idempotencyKey, history);
  }

  /** Returns the properties with another input. */
  public InstanceHeader withInput(byte[] newInput) {
    return like(this, newInput, fields);
  }

  /**
   * Returns the properties of a nested instance after a move.
   *
   * @param fresh the header with which the new version would start the instance
   */
  public InstanceHeader movedLike(InstanceHeader fresh, TaggedFields newFields) {
    return like(fresh, fresh.input, pause == null ? newFields : pause.addTo(newFields));
  }

  private InstanceHeader like(InstanceHeader other, byte[] newInput, TaggedFields newFields) {
    return new InstanceHeader(
        id(),
        sequence,
        other.plan,
        messageId,
        ruleId,
        newInput,
        other.message,
        options.options(),
        idempotencyKey,
        receivedAt,
        createdAt,
        deadline,
        keepingRetention(other.plan, newFields),
        other.nesting,
        history);
  }

  /** Returns the properties with another mark, or without one. */
  public InstanceHeader marked(@Nullable PauseMark mark, long newDeadline) {
    TaggedFields others = fields.without(Field.PAUSE);
    return with(
        plan, newDeadline, mark == null ? others : mark.addTo(others), idempotencyKey, history);
  }

  /** Returns the deadline, or {@link Long#MAX_VALUE} while the instance waits for a pause. */
  public long timesOutAt() {
    return pause == null ? deadline : Long.MAX_VALUE;
  }

  /** Returns whether a pause holds back all timers except the time-outs of running attempts. */
  public boolean isStopped() {
    return pause != null && pause.stopped();
  }

  /**
   * Returns whether a mark keeps the timer of a step from firing. The time-out of a wait with steps
   * limits these steps, so it is treated like the deadline.
   */
  public boolean holdsTimer(@Nullable PauseMark mark, int ordinal, TaskState task) {
    if (mark == null || task.stage() == TaskState.Stage.RUNNING) {
      return false;
    }
    return mark.stopped()
        || (plan.node(ordinal).work() instanceof PlanNode.Wait wait && wait.block() >= 0);
  }

  private InstanceHeader with(
      WorkflowPlan newPlan,
      long newDeadline,
      TaggedFields newFields,
      @Nullable String newIdempotencyKey,
      KeyHistory newHistory) {
    return new InstanceHeader(
        id(),
        sequence,
        newPlan,
        messageId,
        ruleId,
        input,
        message,
        options.options(),
        newIdempotencyKey,
        receivedAt,
        createdAt,
        newDeadline,
        keepingRetention(newPlan, newFields),
        nesting,
        newHistory);
  }

  /** Returns whether the tasks of the instance must be undone after a failure. */
  public boolean compensates() {
    return plan.compensates || (nesting != null && nesting.compensates());
  }

  /** Returns whether the instance is the block of a wait, or runs inside one at any depth. */
  public boolean isInBlock() {
    return nesting != null && nesting.inBlock();
  }

  /**
   * Returns the instance that users see as the owner of the tasks, see {@link Nesting#workflow}.
   */
  public UUID workflowInstance() {
    return nesting == null ? id() : nesting.workflow();
  }

  /** Returns the beginning of the step names that users see: {@code each_item[3].} in a loop. */
  public String stepPrefix() {
    return nesting == null || plan.body == null ? "" : nesting.step() + ".";
  }

  /** Returns a reference to the span of the instance, or null if it is not traced. */
  public @Nullable String trace() {
    String message = fields.text(Field.TRACE);
    return message == null ? null : TraceParent.ofInstance(message, id());
  }

  /** Returns the position of the outermost instance in the order of creation. */
  public long age() {
    return nesting == null ? sequence : nesting.age();
  }

  /** Returns the estimated memory in bytes. */
  long bytes() {
    return OVERHEAD
        + input.length
        + (message == null ? 0 : message.length)
        + fields.size()
        + labelBytes()
        + options.ownBytes()
        + (nesting == null ? history.bytes() : 0);
  }

  /** Returns the estimated memory that the {@code LabelIndex} needs for it, in bytes. */
  public long labelBytes() {
    return LABEL_BYTES * plan.source.labels().size();
  }

  /** Returns the number of instances around this one. */
  public int depth() {
    return nesting == null ? 0 : nesting.depth();
  }

  public UUID id() {
    return new UUID(high, low);
  }

  public UUID taskId(int ordinal) {
    return new UUID(high, low | (ordinal + 1L));
  }

  /**
   * Returns the idempotency key of a nested instance. It does not contain the id of that instance,
   * because a retry can create another one.
   */
  public String nestedKey(int ordinal, String label) {
    return (idempotencyKey == null ? id() : idempotencyKey)
        + ":"
        + plan.node(ordinal).id()
        + ":"
        + label;
  }

  public TaskPolicy policy(int ordinal) {
    return options.policies()[ordinal];
  }

  /** Returns the connection whose limit applies to a task, or an empty text. */
  public String connection(int ordinal, TaskState task) {
    List<String> names = plan.node(ordinal).task().references().connections();
    // After a move, a running attempt can have chosen among more connections.
    return names.isEmpty() ? "" : names.get(Math.min(task.connection(), names.size() - 1));
  }

  /** Returns the server that a task calls. */
  public Partner partner(int ordinal, TaskState task) {
    PlanNode.RunTask work = plan.node(ordinal).task();
    String written = work.references().partner();
    String name = written == null ? connection(ordinal, task) : written;
    Scheduling values = task.scheduling();
    boolean isComputed = written == null && name.isEmpty();
    return new Partner(work.type(), isComputed && values != null ? values.partner() : name);
  }

  /** Returns which workers can run a task with {@code EngineFeature.TASK_LOCALITY}. */
  public TaskDemand demand(int ordinal, TaskState task, boolean withAffinity) {
    PlanNode.RunTask work = plan.node(ordinal).task();
    WorkerRef last = task.failures() == 0 ? null : task.worker();
    boolean isolated = policy(ordinal).isolation() != null;
    List<WorkerFeature> needs =
        plan.isHostRun() ? List.of(WorkerFeature.AGENT) : work.references().needs();
    if (isolated
        && plan.has(EngineFeature.SAFE_PLANS)
        && TaskDescriptions.of(work.type()).isEmpty()) {
      needs = Stream.concat(needs.stream(), Stream.of(WorkerFeature.ISOLATION)).toList();
    }
    return new TaskDemand(
        work.type(),
        locality(ordinal, task.scheduling()),
        last == null ? "" : last.worker(),
        withAffinity && (affinity != null || work.affinity() != null),
        needs,
        isolated);
  }

  private @Nullable Locality locality(int ordinal, @Nullable Scheduling values) {
    Locality computed = values == null ? null : values.locality();
    if (computed == null) {
      return policy(ordinal).locality();
    }
    return computed.labels().isEmpty() ? null : computed;
  }
}
