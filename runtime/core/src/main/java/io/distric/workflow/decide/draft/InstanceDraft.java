package io.distric.workflow.decide.draft;

import io.distric.api.ConditionFault;
import io.distric.api.Event;
import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Lineage;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.ApprovalHistory;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;
import java.util.ArrayList;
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
public final class InstanceDraft {

  /** An empty JSON object. */
  @SuppressWarnings("MutablePublicArray") // never changed, like all JSON of an instance
  public static final byte[] NOTHING = {'{', '}'};

  private final Decision decision;
  private final EntryContext context;
  private final @Nullable InstanceState before;
  private TaskStates tasks;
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
    this.tasks = TaskStates.none(header.plan.nodes.length);
    // A nested instance gets its record from the outer one.
    this.effects =
        header.nesting == null && has(EngineFeature.EFFECT_RECORD) ? firstRecord(header) : null;
  }

  private static EffectRecord firstRecord(InstanceHeader header) {
    return header.plan.has(EngineFeature.SAFE_PLANS) ? EffectRecord.NEW : EffectRecord.EMPTY;
  }

  InstanceDraft(Decision decision, InstanceState state, @Nullable InstanceState before) {
    this.decision = decision;
    this.context = decision.context();
    this.before = before;
    this.header = state.header;
    this.tasks = state.tasks;
    this.phase = state.phase;
    this.compensating = state.compensating;
    this.error = state.error;
    this.failedTask = state.failedTask;
    this.ended = state.ended;
    this.signals = state.signals;
    this.attempts = state.attempts;
    this.effects = state.effects;
  }

  public InstanceState toState() {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, signals, attempts, effects);
  }

  // ---- the surroundings

  public Decision decision() {
    return decision;
  }

  public EntryContext context() {
    return context;
  }

  public boolean has(EngineFeature feature) {
    return context.has(feature);
  }

  public long now() {
    return context.now();
  }

  public WorkflowLanguage language() {
    return context.language();
  }

  public EffectRules rules() {
    return context.rules().of(effects);
  }

  /** Returns the stored state of the instance, or null if the instance is new. */
  public @Nullable InstanceState before() {
    return before;
  }

  /** Returns this instance and the stored ones that contain it. */
  public Lineage lineage() {
    return Lineage.of(toState(), decision.instances::get);
  }

  /** Returns whether a pause keeps the instance from beginning its next steps. */
  public boolean isPaused() {
    return context.pauses().isInUse()
        && context.pauses().stopping(header, decision.instances) != null;
  }

  /** Returns the variables of its expressions. */
  public InstanceScope scope() {
    if (scope == null) {
      scope = new InstanceScope(this, null);
    }
    return scope;
  }

  // ---- the content; InstanceState explains it

  public UUID id() {
    return header.id();
  }

  public InstanceHeader header() {
    return header;
  }

  public WorkflowPlan plan() {
    return header.plan;
  }

  public PlanNode node(int ordinal) {
    return header.plan.node(ordinal);
  }

  public Phase phase() {
    return phase;
  }

  public boolean isCompensating() {
    return compensating;
  }

  public Event.@Nullable Failure error() {
    return error;
  }

  public int failedTask() {
    return failedTask;
  }

  public List<Signal> signals() {
    return signals;
  }

  public AttemptHistory attempts() {
    return attempts;
  }

  public @Nullable EffectRecord effects() {
    return effects;
  }

  /** Returns the record of an instance that has one. */
  public EffectRecord record() {
    return Objects.requireNonNull(effects, "the instance has no record of its effects");
  }

  /** See {@link EffectRecord#decidesOnce}. */
  public boolean decidesOnce() {
    return effects != null && effects.decidesOnce();
  }

  /** Returns whether the instance ends at once, before its tasks or their undo tasks have ended. */
  public boolean isAborted() {
    return aborted;
  }

  /** Returns what the history gets of the instance, or null if it has not ended. */
  public @Nullable InstanceRecord finished() {
    return finished;
  }

  /** Returns whether the instance must be removed from the state. */
  public boolean isGone() {
    return gone;
  }

  // ---- the steps

  /** Returns a step, in order to change it. */
  public StepDraft step(int ordinal) {
    return new StepDraft(this, ordinal);
  }

  public StepDraft step(PlanNode node) {
    return step(node.ordinal());
  }

  /** Returns the states of all steps, in the order of the plan. */
  public TaskStates tasks() {
    return tasks;
  }

  /** Returns the state of a step, or null if it has none yet. */
  public @Nullable TaskState find(int ordinal) {
    return tasks.get(ordinal);
  }

  /** Returns the state of a step that has one. */
  public TaskState task(int ordinal) {
    return required(tasks.get(ordinal), ordinal, "state");
  }

  /** Returns the progress of a step that has nested instances. */
  public NestedRuns runs(int ordinal) {
    return required(task(ordinal).runs(), ordinal, "nested instances");
  }

  /** The failure of an instance names the class of the exception, so that class must stay. */
  private static <T> T required(@Nullable T value, int ordinal, String part) {
    if (value == null) {
      throw new IllegalStateException("internal error: step " + ordinal + " has no " + part);
    }
    return value;
  }

  public boolean isIn(int ordinal, TaskState.Stage stage) {
    TaskState task = tasks.get(ordinal);
    return task != null && task.stage() == stage;
  }

  /** Returns whether a step has started or was skipped. */
  public boolean begun(int ordinal) {
    return tasks.get(ordinal) != null && !isIn(ordinal, TaskState.Stage.RESET);
  }

  public boolean ended(int ordinal) {
    TaskState task = tasks.get(ordinal);
    return task != null && task.stage().ended();
  }

  public int endedSteps() {
    return ended;
  }

  void put(int ordinal, @Nullable TaskState task) {
    tasks = tasks.with(ordinal, task);
  }

  /** Returns the {@link TaskState#order} of a step that ends now. */
  int nextOrder() {
    return ++ended;
  }

  /** Drops the order and the values of a step that had ended, and runs again. */
  void forgetEnd() {
    @Nullable TaskState[] all = tasks.copy();
    ended = TaskState.renumber(all);
    tasks = TaskStates.of(all);
    scope = null;
  }

  // ---- the transitions

  /** Changes the phase. Only tests check the old one: an exception would change old decisions. */
  public void take(Transition transition) {
    assert recovering || transition.leaves(phase) : transition + " in the phase " + phase;
    phase = transition.target();
  }

  /** Begins to handle an exception, which can fail the instance in any phase. */
  public void recover() {
    recovering = true;
  }

  /**
   * Sets the failure or cancellation because of which the instance ends.
   *
   * @param ordinal the step that has failed, or -1
   */
  public void fail(Event.Failure cause, int ordinal) {
    error = cause;
    failedTask = ordinal;
  }

  /** Replaces the failure by one that says more. The failed step stays. */
  public void restateFailure(Event.Failure cause) {
    error = cause;
  }

  /** Lets the instance go on as if it had not failed. */
  public void forgetFailure() {
    error = null;
    compensating = false;
  }

  /** Gives the instance the status {@code compensating}. It ends as {@code compensated} then. */
  public void beginCompensating(Event.@Nullable Failure cause) {
    if (!compensating) {
      compensating = true;
      publish(Status.COMPENSATING, null, cause);
    }
  }

  /** Takes that status back, because some effects remain. */
  public void stopCompensating() {
    compensating = false;
  }

  /**
   * Lets the instance end at once. In {@code on_failure}, its tasks and undos have already ended.
   */
  public void abort() {
    aborted = phase != Phase.ON_FAILURE;
  }

  /** Ends the instance, and gives the history a record of it. */
  public void end(InstanceRecord record) {
    finished = record;
    gone = true;
  }

  /** Adds something to the record of an instance that has ended. */
  public void amendEnd(UnaryOperator<InstanceRecord> addition) {
    finished = addition.apply(Objects.requireNonNull(finished));
  }

  /** Keeps an instance in the state although it has ended. */
  public void hold() {
    take(Transition.HOLD);
    gone = false;
  }

  /** Removes a held instance from the state. */
  public void release() {
    gone = true;
  }

  /** Keeps the next version of the record of its effects. */
  public void keep(EffectRecord record) {
    effects = record;
  }

  /** Replaces the history of attempts and answers. */
  public void keep(AttemptHistory history) {
    attempts = history;
  }

  /** Replaces what an outermost instance remembers about its approvals. */
  public void keep(ApprovalHistory approvals) {
    attempts = attempts.with(approvals);
  }

  /** Adds faults of conditions. */
  public void keep(List<ConditionFault> faults) {
    attempts = faults.isEmpty() ? attempts : attempts.withFaults(faults);
  }

  /** Keeps a signal until a step waits for it. */
  public void keep(Signal signal) {
    signals = Stream.concat(signals.stream(), Stream.of(signal)).toList();
  }

  public void keepAll(List<Signal> more) {
    signals = Stream.concat(signals.stream(), more.stream()).toList();
  }

  /** Removes a kept signal, because a step takes it. */
  public void use(Signal signal) {
    List<Signal> rest = new ArrayList<>(signals);
    rest.remove(signal);
    signals = List.copyOf(rest);
  }

  /** Sets a field without a value in the header. */
  public void mark(TaggedFields.Field field) {
    mark(field, "");
  }

  /** Sets a field of the instance. */
  public void mark(TaggedFields.Field field, String value) {
    mark(fields -> fields.with(field, value));
  }

  /** Changes the fields of the instance. */
  public void mark(UnaryOperator<TaggedFields> change) {
    header = header.with(header.deadline, change.apply(header.fields));
  }

  // ---- what the decision gets

  public void follow(FollowUp followUp) {
    decision.followUps.add(followUp);
  }

  /** Counts a computed value that the instance stores or publishes, see {@link Growth#keep}. */
  public byte[] counted(byte[] json) {
    decision.growth.keep(this, json.length);
    return json;
  }

  /** Adds an event such as {@code instance.started}. */
  public void publish(Status status) {
    publish(status, null, null);
  }

  /** Adds an event about the instance. The bodies of loops have only events about their tasks. */
  public void publish(Status status, byte @Nullable [] output, Event.@Nullable Failure cause) {
    if (plan().body == null && !Causes.onlyPassesOn(this) && !Causes.awaitsVerdict(this)) {
      decision.events.add(header.event(now(), status, output, cause));
    }
  }
}
