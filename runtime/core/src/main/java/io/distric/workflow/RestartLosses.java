package io.distric.workflow;

import io.distric.api.ErrorFields;
import io.distric.api.InstanceRecord;
import io.distric.api.StandingEffects;
import io.distric.api.Status;
import io.distric.command.Entry;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.task.TaskTraits;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.effects.KeyRecipes;
import io.distric.workflow.outcome.MoveEffect;
import io.distric.workflow.outcome.MoveEffect.Kind;
import io.distric.workflow.outcome.Repeats;
import io.distric.workflow.plan.BadDefinitionException;
import io.distric.workflow.plan.StepReads;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.state.DeepStack;
import io.distric.workflow.state.effects.SignalEffects;
import io.distric.workflow.state.effects.SignalTraces;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Says which values and signals of an ended instance its new start does not get. Immutable. */
public final class RestartLosses {

  private static final String REUSES_KEY =
      "can send the idempotency_key of an undone effect again, and its receiver would ignore"
          + " the request";

  private final InstanceRecord ended;
  private final WorkflowLanguage language;
  private final Map<String, Workflow> workflows = new TreeMap<>();

  /**
   * Reads the workflows of the new start.
   *
   * @param definitions the workflow, and those that it can start
   */
  public RestartLosses(
      InstanceRecord ended, List<Entry.Definition> definitions, WorkflowLanguage language) {
    this.ended = ended;
    this.language = language;
    try {
      definitions.forEach(
          it -> workflows.put(it.workflow(), DeepStack.get(() -> language.read(it))));
    } catch (BadDefinitionException _) {
      // The new instance fails, and reports the fault of its workflow.
      workflows.clear();
    }
  }

  /** Returns whether effects stand of an instance that ended before the engine traced signals. */
  public static boolean lacksTraces(InstanceRecord ended) {
    StandingEffects standing = StandingEffects.of(ended);
    if (standing == null || ended.fields().bytes(Field.SIGNAL_EFFECTS) != null) {
      return false;
    }
    List<String> detached = DetachedInstances.of(ended);
    return standing.more() > 0
        || standing.listed().stream().anyMatch(it -> !detached.contains(it.key()));
  }

  /** Adds the effects of the signals to the fields of the new start. */
  public TaggedFields addTo(TaggedFields start) {
    return signalEffects()
        .addTo(lacksTraces(ended) ? start.with(Field.UNTRACED_SIGNALS, "") : start);
  }

  /** The groups without ids matter only if a signal can lack its trace. */
  private boolean mayHaveUntracedSignals() {
    return lacksTraces(ended)
        || ended.fields().bytes(Field.UNTRACED_SIGNALS) != null
        || signalEffects().signals() >= SignalTraces.SIGNALS_MAX;
  }

  /** Without traces, each signal can have caused an effect. */
  private SignalEffects signalEffects() {
    if (!lacksTraces(ended)) {
      return SignalEffects.of(ended.fields());
    }
    List<SignalEffects.Task> any = List.of(new SignalEffects.Task("", SignalEffects.NEW_KEY));
    return new SignalEffects(
        workflows.values().stream()
            .flatMap(it -> it.allSteps().stream())
            .flatMap(it -> it instanceof Step.Wait wait ? wait.signals().stream() : Stream.empty())
            .distinct()
            .map(name -> new SignalEffects.Group(name, any, new long[0]))
            .toList());
  }

  /** Lists the signals whose repetitions a start with an input does not get, with their tasks. */
  public List<MoveEffect> withheld(byte[] input) {
    Workflow root = workflows.get(ended.workflow());
    if (root == null) {
      return List.of();
    }
    KeyRecipes recipes = new KeyRecipes(root, workflows::get, input, language);
    boolean untraced = mayHaveUntracedSignals();
    return signalEffects().groups().stream()
        .filter(group -> untraced || group.ids().length > 0)
        .flatMap(
            group ->
                group.tasks().stream()
                    .filter(recipes::differsFrom)
                    .map(task -> new MoveEffect(Kind.WITHHELD, task.path(), group.name())))
        .distinct()
        .toList();
  }

  /**
   * Lists the carried values in the steps that have started. They begin with their first values.
   */
  public List<MoveEffect> forgotten() {
    Workflow root = workflows.get(ended.workflow());
    List<String> started =
        ended.tasks().stream().filter(it -> it.startedAt() != 0).map(it -> it.step()).toList();
    List<MoveEffect> effects = new ArrayList<>();
    // Before it had a reason for its end, a completed instance did not keep its message.
    if (ended.status() == Status.COMPLETED
        && ended.fields().bytes(Field.END_REASON) == null
        && ended.fields().bytes(Field.MESSAGE) == null
        && root != null
        && StepReads.readsMessage(root)) {
      effects.add(new MoveEffect(Kind.RESET, "", "its message, and reads the input instead"));
    }
    for (Step step : root == null ? List.<Step>of() : root.allSteps()) {
      if (started.contains(step.id())) {
        carriedIn(step)
            .forEach(it -> effects.add(new MoveEffect(Kind.RESET, step.id(), "the value " + it)));
      }
    }
    return effects;
  }

  /** Lists the steps without a standing effect whose servers may have acted all the same. */
  public List<MoveEffect> unclear() {
    return ended.tasks().stream()
        .filter(it -> it.status() == Status.FAILED || it.status() == Status.CANCELLED)
        .filter(it -> !stands(it.step()) && !isSettledByUndo(it.step()) && !isReadOnly(it.step()))
        .flatMap(it -> Repeats.ofStatuses(it.step(), it.type(), statuses(it)).stream())
        .toList();
  }

  private boolean stands(String step) {
    StandingEffects standing = StandingEffects.of(ended);
    return standing == null || standing.listed().stream().anyMatch(it -> it.step().equals(step));
  }

  /** Returns whether a step was undone, or is an undo, which the new start does not repeat. */
  private boolean isSettledByUndo(String id) {
    Workflow root = workflows.get(ended.workflow());
    for (Step step : root == null ? List.<Step>of() : root.allSteps()) {
      if (step instanceof Step.Task task && task.undo().isPresent()) {
        String undo = task.undo().get().id();
        if (undo.equals(id) || (task.id().equals(id) && hasCompleted(undo))) {
          return true;
        }
      }
    }
    return false;
  }

  private boolean isReadOnly(String id) {
    return Stream.ofNullable(workflows.get(ended.workflow()))
        .flatMap(root -> root.allSteps().stream())
        .anyMatch(
            it ->
                it instanceof Step.Task task
                    && task.id().equals(id)
                    && TaskTraits.onlyReads(task.type(), task.options()));
  }

  private boolean hasCompleted(String step) {
    return ended.tasks().stream()
        .anyMatch(it -> it.step().equals(step) && it.status() == Status.COMPLETED);
  }

  private Stream<Integer> statuses(InstanceRecord.TaskRecord task) {
    byte[] past = ended.fields().bytes(Field.PAST_ATTEMPTS);
    List<Integer> statuses = new ArrayList<>();
    if (task.error() != null) {
      statuses.add(ErrorFields.status(task.error()));
    }
    if (past != null && language.parse(past) instanceof Value.Items(var attempts)) {
      for (Value attempt : attempts) {
        if (attempt instanceof Value.Fields(var fields)
            && new Value.Text(task.step()).equals(fields.get("task_definition_id"))
            && fields.get("error") instanceof Value.Fields(var error)
            && error.get("status") instanceof Value.Num(var status)) {
          statuses.add(status.intValue());
        }
      }
    }
    return statuses.stream();
  }

  /**
   * Lists the steps of an instance from before 3.0.0 that can send the own key of an undone effect.
   *
   * @param undoes whether its undo tasks run before the new start
   */
  public List<MoveEffect> reusedKeys(boolean undoes) {
    Workflow root = workflows.get(ended.workflow());
    if (root == null
        || ended.fields().bytes(Field.END_REASON) != null
        || ended.fields().bytes(Field.UNDONE_KEYS) != null) {
      return List.of();
    }
    List<String> started =
        ended.tasks().stream().filter(it -> it.startedAt() != 0).map(it -> it.step()).toList();
    return root.allSteps().stream()
        .filter(it -> started.contains(it.id()) && (undoes || mayBeUndone(it)))
        .filter(it -> inside(it).stream().anyMatch(RestartLosses::hasUndoAndOwnKey))
        .map(it -> new MoveEffect(Kind.DOUBT, it.id(), "'" + it.id() + "' " + REUSES_KEY))
        .toList();
  }

  /** The record does not have the undo tasks inside loops and children. */
  private boolean mayBeUndone(Step step) {
    return step instanceof Step.Task
        ? isSettledByUndo(step.id())
        : ended.status() != Status.COMPLETED;
  }

  private static boolean hasUndoAndOwnKey(Step step) {
    return step instanceof Step.Task task
        && task.undo()
            .filter(undo -> hasOwnKey(task.options()) || hasOwnKey(undo.options()))
            .isPresent();
  }

  private static boolean hasOwnKey(Options options) {
    return options.idempotencyKey().isPresent();
  }

  private List<String> carriedIn(Step step) {
    List<String> names = new ArrayList<>();
    for (Step inner : inside(step)) {
      if (inner instanceof Step.Repeat loop) {
        loop.values().forEach(it -> names.add(loop.id() + "." + it.name()));
      }
    }
    return names;
  }

  /** Returns a step and those inside it, also in child workflows. */
  private List<Step> inside(Step step) {
    List<Step> all = new ArrayList<>();
    Map<String, Workflow> unvisited = new TreeMap<>(workflows);
    ArrayDeque<Step> next = new ArrayDeque<>(Step.all(List.of(step)));
    while (!next.isEmpty()) {
      Step inner = next.remove();
      all.add(inner);
      if (inner instanceof Step.Child child) {
        Workflow called = unvisited.remove(child.workflow());
        next.addAll(called == null ? List.of() : called.allSteps());
      }
    }
    return all;
  }

  /** Removes the names of steps and values that can belong to child workflows. */
  public List<MoveEffect> withoutChildren(List<MoveEffect> losses) {
    return workflows.size() <= 1
        ? losses
        : losses.stream()
            .map(
                it ->
                    it.kind() == Kind.WITHHELD
                        ? new MoveEffect(it.kind(), "", it.detail())
                        : new MoveEffect(it.kind(), it.step(), "its carried values"))
            .distinct()
            .toList();
  }
}
