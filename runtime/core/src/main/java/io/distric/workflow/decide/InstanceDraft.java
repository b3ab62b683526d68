package io.distric.workflow.decide;

import io.distric.api.AttemptLogs;
import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.SentInputs;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Scope;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.ApprovalHistory;
import io.distric.workflow.state.AttemptHistory;
import io.distric.workflow.state.Effect;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceRecords;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.Lineage;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.Request;
import io.distric.workflow.state.Signal;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.WorkerRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A mutable copy of an instance. {@link DecisionApplier} writes it back to the state. */
final class InstanceDraft {

  /** An empty JSON object. */
  static final byte[] NOTHING = {'{', '}'};

  final Decision decision;
  final WorkflowPlan plan;
  final EntryContext context;

  /** Changes only by {@link LegacyKeys#beforeOnFailure}. */
  InstanceHeader header;

  /** The current state of the instance, or null if the instance is new. */
  final @Nullable InstanceState before;

  final @Nullable TaskState[] tasks;
  Phase phase = Phase.MAIN;
  boolean compensating;
  Event.@Nullable Failure error;
  int failedTask = -1;

  /** Number of ended tasks, and so the {@link TaskState#order} of the last one. */
  int ended;

  List<Signal> signals = List.of();
  AttemptHistory attempts = AttemptHistory.NONE;

  /** Null if the instance has started below {@link EngineFeature#EFFECT_RECORD}. */
  @Nullable EffectRecord effects;

  /** Whether the instance ends at once, before its tasks or their undo tasks have ended. */
  boolean aborted;

  // Only instances without a record use these three, see LegacyEnds.
  boolean held;
  boolean leavesEffects;
  boolean released;

  /** The record for the history, or null while the instance is open. */
  @Nullable InstanceRecord finished;

  private @Nullable InstanceScope scope;

  InstanceDraft(Decision decision, InstanceHeader header) {
    this.decision = decision;
    this.header = header;
    this.plan = header.plan;
    this.context = decision.context;
    this.before = null;
    this.tasks = new TaskState[plan.nodes.length];
    // A nested instance gets its record from the outer one.
    this.effects =
        header.nesting == null && context.has(EngineFeature.EFFECT_RECORD)
            ? EffectRecord.EMPTY
            : null;
  }

  InstanceDraft(Decision decision, InstanceState state) {
    this(decision, state, state);
  }

  /** Creates a draft that begins with a state, which can differ from the current one. */
  InstanceDraft(Decision decision, InstanceState state, @Nullable InstanceState before) {
    this.decision = decision;
    this.header = state.header;
    this.plan = header.plan;
    this.context = decision.context;
    this.before = before;
    this.tasks = state.tasks.clone();
    this.phase = state.phase;
    this.compensating = state.compensating;
    this.error = state.error;
    this.failedTask = state.failedTask;
    this.ended = state.ended;
    this.signals = state.signals;
    this.attempts = state.attempts;
    this.effects = state.effects;
  }

  InstanceState toState() {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, signals, attempts, effects);
  }

  EffectRules rules() {
    return EffectRules.of(effects);
  }

  /** Returns the record of an instance that has one. */
  EffectRecord record() {
    return Objects.requireNonNull(effects, "the instance has no record of its effects");
  }

  InstanceScope scope() {
    InstanceScope known = scope;
    if (known == null) {
      known = new InstanceScope(this);
      scope = known;
    }
    return known;
  }

  /** Returns the variables of a task. An undo task has those of the effect that it undoes. */
  Scope scope(PlanNode task) {
    Effect undone =
        effects != null && task.part() == Part.UNDO ? effects.lastUndone(task.id()) : null;
    return undone == null ? scope() : UndoValues.scope(this, undone);
  }

  /** Drops the values that the scope has read, because a step that had ended runs again. */
  void forgetScope() {
    scope = null;
  }

  boolean isTrue(CompiledExpression condition) {
    return condition.evaluate(scope()).equals(Value.Bool.TRUE);
  }

  /** Counts a computed value that the instance stores or publishes, see {@link Growth#keep}. */
  byte[] counted(byte[] json) {
    decision.growth.keep(this, json.length);
    return json;
  }

  /** Returns whether the instance undoes its tasks if it fails or is cancelled now. */
  boolean compensates() {
    return header.compensates() || Blocks.isUndone(this);
  }

  /** Returns whether a step has started or was skipped. */
  boolean begun(int ordinal) {
    TaskState task = tasks[ordinal];
    return task != null && task.stage() != TaskState.Stage.RESET;
  }

  boolean ended(int ordinal) {
    TaskState task = tasks[ordinal];
    return task != null && task.stage().ended();
  }

  /** Returns the state of a task that has one. */
  TaskState task(int ordinal) {
    TaskState task = tasks[ordinal];
    if (task == null) {
      throw new IllegalStateException("internal error: task " + ordinal + " has no state yet");
    }
    return task;
  }

  /** Fixes the value of {@code clock()} for a step, unless an earlier run has done so. */
  void noteClock(PlanNode node, long time) {
    if (node.readsClock() && effects != null) {
      effects = effects.withClock(node.id(), time);
    }
  }

  /** Starts a step that the engine ends itself, in a follow-up. */
  void awaitFollowUp(PlanNode node, FollowUp end) {
    tasks[node.ordinal()] = TaskState.paused(context.now(), Long.MAX_VALUE);
    emit(node.ordinal(), Status.PENDING, null, null);
    decision.followUps.add(end);
  }

  void ready(int ordinal) {
    TaskState before = tasks[ordinal];
    TaskState ready = TaskState.ready(before, decision.takePosition());
    PlanNode node = plan.node(ordinal);
    if (node.task().references().connections().size() > 1
        && context.has(EngineFeature.CONNECTION_LIMITS)) {
      ready = ready.withConnection(TaskInputs.connection(this, node));
    }
    // Only a step that an operator retries has an earliest start.
    long earliest = before != null && before.stage() == TaskState.Stage.RESET ? before.mark() : 0;
    tasks[ordinal] = earliest > context.now() ? ready.delayed(earliest) : ready;
    TaskInputs.checkUrl(this, ordinal);
    TimeOptions.check(this, ordinal);
  }

  void skip(int ordinal, Event.@Nullable Failure cause) {
    TaskState earlier = tasks[ordinal];
    TaskState skipped = TaskState.skipped(++ended, context.now(), cause);
    boolean counts = context.has(EngineFeature.ATTEMPTS_AFTER_SKIP);
    tasks[ordinal] = earlier != null && counts ? skipped.withAttempts(earlier.attempt()) : skipped;
  }

  void choose(int ordinal, int branch, byte @Nullable [] result) {
    tasks[ordinal] = TaskState.chosen(++ended, branch, context.now(), result);
  }

  void complete(int ordinal, byte[] result) {
    tasks[ordinal] = task(ordinal).completed(++ended, context.now(), result);
    Requests.ended(this, plan.node(ordinal), Request.End.RESULT);
    emit(ordinal, Status.COMPLETED, result, null);
  }

  void fail(int ordinal, Event.Failure cause) {
    stopNested(ordinal);
    tasks[ordinal] = task(ordinal).failed(++ended, context.now(), cause);
    emit(ordinal, Status.FAILED, null, cause);
    PlanNode node = plan.node(ordinal);
    if (node.work() instanceof PlanNode.Wait
        && node.optional()
        && cause.code().equals(Attempts.TIMEOUT)
        && context.has(EngineFeature.TIMED_OUT_EVENTS)
        && decision.events.getLast() instanceof Event.TaskChanged failed) {
      decision.events.add(new Event.WaitTimedOut(failed));
    }
  }

  /**
   * Fails a step that cannot start. The earlier attempts of a task have ended, so the event names
   * no attempt and no worker. The state keeps their number, from which later attempts count on.
   */
  void failBeforeAttempt(int ordinal, Event.Failure cause) {
    TaskState task = task(ordinal);
    if (task.attempt() == 0 || !context.has(EngineFeature.EFFECT_RECORD)) {
      fail(ordinal, cause);
      return;
    }
    tasks[ordinal] = TaskState.NEW;
    fail(ordinal, cause);
    tasks[ordinal] = task.failed(ended, context.now(), cause);
  }

  /** Stores whether the attempt that just ended without a result may have had an effect. */
  void mayHaveTakenEffect(int ordinal, boolean may) {
    if (context.has(EngineFeature.UNDO_OF_UNKNOWN_EFFECTS)) {
      tasks[ordinal] = task(ordinal).mayHaveTakenEffect(may);
    }
  }

  /** Keeps the last attempt of a task for operators, before the next one begins. */
  void keepAttempt(int ordinal, Event.Failure cause) {
    if (context.has(EngineFeature.PAST_ATTEMPTS)) {
      attempts = attempts.withPast(plan.node(ordinal).id(), task(ordinal), context.now(), cause);
    }
  }

  /** Keeps the lines that an attempt has logged. */
  void keep(AttemptLogs.Entry log) {
    attempts = attempts.withLog(log);
  }

  /** Replaces what an outermost instance remembers about its approvals. */
  void keep(ApprovalHistory approvals) {
    attempts = attempts.with(approvals);
  }

  /** Replaces the stored inputs of tasks, see {@link SentValues}. */
  void keep(SentInputs inputs) {
    attempts = inputs.isEmpty() && attempts.inputs().isEmpty() ? attempts : attempts.with(inputs);
  }

  /** Adds faults of conditions, see {@link ConditionChecks}. */
  void keep(List<ConditionFault> faults) {
    attempts = faults.isEmpty() ? attempts : attempts.withFaults(faults);
  }

  SentInputs sentInputs() {
    return attempts.inputs();
  }

  /** Cancels a task, and interrupts it if it is running. */
  void cancel(int ordinal) {
    TaskState task = tasks[ordinal];
    if (task != null && task.stage() == TaskState.Stage.RUNNING) {
      interrupt(ordinal);
    }
    stopNested(ordinal);
    tasks[ordinal] = TaskState.cancelled(task, ++ended, context.now());
  }

  private void stopNested(int ordinal) {
    TaskState task = tasks[ordinal];
    if (task != null && task.stage() == TaskState.Stage.NESTED) {
      NestedSteps.cancelOpen(this, ordinal, true);
    }
  }

  /** Tells the worker to stop the current attempt. */
  void interrupt(int ordinal) {
    decision.cancellations.add(header.taskId(ordinal));
  }

  /** Adds an event about a task, such as {@code task.completed}. */
  void emit(int ordinal, Status status, byte @Nullable [] result, Event.@Nullable Failure cause) {
    TaskState task = task(ordinal);
    WorkerRef worker = task.worker();
    decision.events.add(
        new Event.TaskChanged(
            context.now(),
            header.workflowInstance(),
            plan.workflow,
            header.messageId,
            header.taskId(ordinal),
            header.stepPrefix() + plan.node(ordinal).id(),
            status,
            task.attempt(),
            worker == null ? null : worker.worker(),
            result,
            cause,
            header.fieldsWithRetention()));
  }

  /**
   * Adds an event about the instance, such as {@code instance.completed}. The bodies of loops have
   * only events about their tasks.
   */
  void emit(Status status, byte @Nullable [] output, Event.@Nullable Failure cause) {
    if (plan.body != null || Undos.onlyPassesOn(this)) {
      return;
    }
    decision.events.add(
        new Event.InstanceChanged(
            context.now(),
            header.id(),
            plan.workflow,
            plan.version,
            header.messageId,
            header.ruleId,
            status,
            output,
            cause,
            header.fieldsWithRetention()));
  }

  /** Ends the instance and adds it to the history. */
  void finish(Status status, byte @Nullable [] output) {
    Starts.startNext(this);
    finished =
        InstanceRecords.of(new Lineage(List.of(toState())), status, output, context.now(), null);
    finished = SentValues.atEnd(this).addTo(finished);
    finished = StateScope.addTo(finished, this);
    emit(status, output, status == Status.COMPLETED ? null : error);
    rules().end(this, status, output);
  }

  /**
   * Returns what the outer instance learns of the end of this one.
   *
   * @param stopped the state that its step keeps, or null
   */
  FollowUp.Ended report(
      Nesting nesting, Status status, byte @Nullable [] output, @Nullable StoppedRun stopped) {
    WorkflowPlan.Body body = plan.body;
    CompiledExpression until = status == Status.COMPLETED && body != null ? body.until() : null;
    // Steps after a wait read the steps of its block, however it has ended.
    boolean readable = !aborted && (isBlock() || Finishes.isLastRound(this));
    return new FollowUp.Ended(
        nesting.outer(),
        nesting.ordinal(),
        nesting.number(),
        header.id(),
        status,
        readable ? LoopResults.ofBody(this) : Objects.requireNonNullElse(output, NOTHING),
        until != null && isTrue(until),
        until == null && !readable ? null : LastRound.steps(this),
        status == Status.COMPLETED ? null : error,
        stopped,
        body == null ? List.of() : attempts.faults());
  }

  /** Returns the state of its steps, in the form in which an outer instance keeps it. */
  StoppedRun stopped(Event.Failure cause, Event.@Nullable Failure undoFailure, int flags) {
    List<StoppedRun.Step> steps = new ArrayList<>();
    for (PlanNode node : plan.nodes) {
      steps.add(new StoppedRun.Step(StoppedRun.name(plan, node), tasks[node.ordinal()]));
    }
    AttemptHistory history = attempts.with(SentValues.ofStopped(this));
    return new StoppedRun(id(), List.copyOf(steps), signals, history, cause, undoFailure, flags);
  }

  /** Returns whether the instance runs the steps of a {@code while}. */
  boolean isBlock() {
    Nesting nesting = header.nesting;
    InstanceState outer =
        nesting == null || !nesting.inBlock() ? null : decision.instances.get(nesting.outer());
    return nesting != null
        && outer != null
        && outer.header.plan.node(nesting.ordinal()).work() instanceof PlanNode.Block;
  }

  /** Returns whether the instance must be removed from the state. */
  boolean isGone() {
    return released || (finished != null && !held);
  }

  /** Keeps a signal until a step waits for it. */
  void keep(Signal signal) {
    List<Signal> more = new ArrayList<>(signals);
    more.add(signal);
    signals = List.copyOf(more);
  }

  UUID id() {
    return header.id();
  }
}
