package io.distric.workflow.decide;

import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.ApprovalHistory;
import io.distric.workflow.state.AttemptHistory;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.Lineage;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.Phase;
import io.distric.workflow.state.Phase.Transition;
import io.distric.workflow.state.Signal;
import io.distric.workflow.state.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An instance while a {@link Decision} changes it. Each change has a method that names it; those of
 * single steps are in {@link StepDraft}. The draft only records changes: its callers decide on
 * them.
 */
final class InstanceDraft {

  /** An empty JSON object. */
  @SuppressWarnings("MutablePublicArray") // never changed, like all JSON of an instance
  static final byte[] NOTHING = {'{', '}'};

  private final Decision decision;
  private final EntryContext context;
  private final @Nullable InstanceState before;
  private final @Nullable TaskState[] tasks;
  private InstanceHeader header;
  private Phase phase = Phase.MAIN;
  private boolean compensating;
  private Event.@Nullable Failure error;
  private int failedTask = -1;
  private int ended;
  private List<Signal> signals = List.of();
  private AttemptHistory attempts = AttemptHistory.NONE;
  private @Nullable EffectRecord effects;
  private boolean aborted;
  private boolean recovering;
  private @Nullable InstanceRecord finished;
  private boolean gone;
  private @Nullable InstanceScope scope;

  InstanceDraft(Decision decision, InstanceHeader header) {
    this.decision = decision;
    this.context = decision.context();
    this.before = null;
    this.header = header;
    this.tasks = new TaskState[header.plan.nodes.length];
    // A nested instance gets its record from the outer one.
    this.effects =
        header.nesting == null && has(EngineFeature.EFFECT_RECORD) ? EffectRecord.EMPTY : null;
  }

  InstanceDraft(Decision decision, InstanceState state, @Nullable InstanceState before) {
    this.decision = decision;
    this.context = decision.context();
    this.before = before;
    this.header = state.header;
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

  // ---- the surroundings

  Decision decision() {
    return decision;
  }

  EntryContext context() {
    return context;
  }

  boolean has(EngineFeature feature) {
    return context.has(feature);
  }

  long now() {
    return context.now();
  }

  WorkflowLanguage language() {
    return context.language();
  }

  EffectRules rules() {
    return context.rules().of(effects);
  }

  /** Returns the stored state of the instance, or null if the instance is new. */
  @Nullable InstanceState before() {
    return before;
  }

  /** Returns this instance and the stored ones that contain it. */
  Lineage lineage() {
    return Lineage.of(toState(), decision.instances::get);
  }

  /** Returns whether a pause keeps the instance from beginning its next steps. */
  boolean isPaused() {
    return context.pauses().isInUse()
        && context.pauses().stopping(header, decision.instances) != null;
  }

  /** Returns the variables of its expressions. */
  InstanceScope scope() {
    if (scope == null) {
      scope = new InstanceScope(this, null);
    }
    return scope;
  }

  // ---- the content; InstanceState explains it

  UUID id() {
    return header.id();
  }

  InstanceHeader header() {
    return header;
  }

  WorkflowPlan plan() {
    return header.plan;
  }

  PlanNode node(int ordinal) {
    return header.plan.node(ordinal);
  }

  Phase phase() {
    return phase;
  }

  boolean isCompensating() {
    return compensating;
  }

  Event.@Nullable Failure error() {
    return error;
  }

  int failedTask() {
    return failedTask;
  }

  List<Signal> signals() {
    return signals;
  }

  AttemptHistory attempts() {
    return attempts;
  }

  @Nullable EffectRecord effects() {
    return effects;
  }

  /** Returns the record of an instance that has one. */
  EffectRecord record() {
    return Objects.requireNonNull(effects, "the instance has no record of its effects");
  }

  /** Returns whether the instance ends at once, before its tasks or their undo tasks have ended. */
  boolean isAborted() {
    return aborted;
  }

  /** Returns what the history gets of the instance, or null if it has not ended. */
  @Nullable InstanceRecord finished() {
    return finished;
  }

  /** Returns whether the instance must be removed from the state. */
  boolean isGone() {
    return gone;
  }

  // ---- the steps

  /** Returns a step, in order to change it. */
  StepDraft step(int ordinal) {
    return new StepDraft(this, ordinal);
  }

  StepDraft step(PlanNode node) {
    return step(node.ordinal());
  }

  /** Returns the states of all steps, in the order of the plan. */
  List<@Nullable TaskState> tasks() {
    return Collections.unmodifiableList(Arrays.asList(tasks));
  }

  /** Returns the state of a step, or null if it has none yet. */
  @Nullable TaskState find(int ordinal) {
    return tasks[ordinal];
  }

  /** Returns the state of a step that has one. */
  TaskState task(int ordinal) {
    return Objects.requireNonNull(tasks[ordinal], "the step has no state yet");
  }

  /** Returns the progress of a step that has nested instances. */
  NestedRuns runs(int ordinal) {
    return Objects.requireNonNull(task(ordinal).runs(), "the step has no nested instances");
  }

  boolean isIn(int ordinal, TaskState.Stage stage) {
    TaskState task = tasks[ordinal];
    return task != null && task.stage() == stage;
  }

  /** Returns whether a step has started or was skipped. */
  boolean begun(int ordinal) {
    return tasks[ordinal] != null && !isIn(ordinal, TaskState.Stage.RESET);
  }

  boolean ended(int ordinal) {
    TaskState task = tasks[ordinal];
    return task != null && task.stage().ended();
  }

  int endedSteps() {
    return ended;
  }

  void put(int ordinal, @Nullable TaskState task) {
    tasks[ordinal] = task;
  }

  /** Returns the {@link TaskState#order} of a step that ends now. */
  int nextOrder() {
    return ++ended;
  }

  /** Drops the order and the values of a step that had ended, and runs again. */
  void forgetEnd() {
    ended = TaskState.renumber(tasks);
    scope = null;
  }

  // ---- the transitions

  /** Changes the phase. Only tests check the old one: an exception would change old decisions. */
  void take(Transition transition) {
    assert recovering || transition.leaves(phase) : transition + " in the phase " + phase;
    phase = transition.target();
  }

  /** Begins to handle an exception, which can fail the instance in any phase. */
  void recover() {
    recovering = true;
  }

  /**
   * Sets the failure or cancellation because of which the instance ends.
   *
   * @param ordinal the step that has failed, or -1
   */
  void fail(Event.Failure cause, int ordinal) {
    error = cause;
    failedTask = ordinal;
  }

  /** Replaces the failure by one that says more. The failed step stays. */
  void restateFailure(Event.Failure cause) {
    error = cause;
  }

  /** Lets the instance go on as if it had not failed. */
  void forgetFailure() {
    error = null;
    compensating = false;
  }

  /** Gives the instance the status {@code compensating}. It ends as {@code compensated} then. */
  void beginCompensating(Event.@Nullable Failure cause) {
    if (!compensating) {
      compensating = true;
      publish(Status.COMPENSATING, null, cause);
    }
  }

  /** Takes that status back, because some effects remain. */
  void stopCompensating() {
    compensating = false;
  }

  /**
   * Lets the instance end at once. In {@code on_failure}, its tasks and undos have already ended.
   */
  void abort() {
    aborted = phase != Phase.ON_FAILURE;
  }

  /** Ends the instance, and gives the history a record of it. */
  void end(InstanceRecord record) {
    finished = record;
    gone = true;
  }

  /** Adds something to the record of an instance that has ended. */
  void amendEnd(UnaryOperator<InstanceRecord> addition) {
    finished = addition.apply(Objects.requireNonNull(finished));
  }

  /** Keeps an instance in the state although it has ended. */
  void hold() {
    take(Transition.HOLD);
    gone = false;
  }

  /** Removes a held instance from the state. */
  void release() {
    gone = true;
  }

  /** Keeps the next version of the record of its effects. */
  void keep(EffectRecord record) {
    effects = record;
  }

  /** Keeps the next version of what the instance remembers about attempts and answers. */
  void keep(AttemptHistory history) {
    attempts = history;
  }

  /** Replaces what an outermost instance remembers about its approvals. */
  void keep(ApprovalHistory approvals) {
    attempts = attempts.with(approvals);
  }

  /** Adds faults of conditions. */
  void keep(List<ConditionFault> faults) {
    attempts = faults.isEmpty() ? attempts : attempts.withFaults(faults);
  }

  /** Keeps a signal until a step waits for it. */
  void keep(Signal signal) {
    signals = Stream.concat(signals.stream(), Stream.of(signal)).toList();
  }

  /** Removes a kept signal, because a step takes it. */
  void use(Signal signal) {
    List<Signal> rest = new ArrayList<>(signals);
    rest.remove(signal);
    signals = List.copyOf(rest);
  }

  /** Sets a field without a value in the header. */
  void mark(TaggedFields.Field field) {
    header = header.with(header.deadline, header.fields.with(field, ""));
  }

  // ---- what the decision gets

  void follow(FollowUp followUp) {
    decision.followUps.add(followUp);
  }

  /** Counts a computed value that the instance stores or publishes, see {@link Growth#keep}. */
  byte[] counted(byte[] json) {
    decision.growth.keep(this, json.length);
    return json;
  }

  /** Adds an event such as {@code instance.started}. */
  void publish(Status status) {
    publish(status, null, null);
  }

  /** Adds an event about the instance. The bodies of loops have only events about their tasks. */
  void publish(Status status, byte @Nullable [] output, Event.@Nullable Failure cause) {
    if (plan().body == null && !Causes.onlyPassesOn(this)) {
      decision.events.add(header.event(now(), status, output, cause));
    }
  }
}
