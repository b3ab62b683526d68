package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.task.TaskDescriptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Finds the tasks, detached starts and signals of a workflow at which its {@code auto_undo} stops.
 * Those of its children are not among them.
 */
public final class LastingEffects {

  private final Flow flow;

  /** Returns a step, and those of the child workflow that it runs. */
  private final Function<Step, List<Step>> withChildSteps;

  /** The steps before {@code on failure}; none without {@code auto_undo}. */
  private final List<FlowStep> main;

  private final List<FlowStep> undoable;

  /** Takes the flow of a workflow of a model. */
  public LastingEffects(Flow flow, Model model) {
    this(flow, new Surroundings(model));
  }

  /** Takes the flow of a workflow whose children are unknown, so that each can have an undo. */
  public LastingEffects(Flow flow) {
    this(flow, it -> it instanceof Step.Child || hasUndo(it), List::of);
  }

  private LastingEffects(Flow flow, Surroundings surroundings) {
    this(
        flow,
        it -> surroundings.firstIn(it, LastingEffects::hasUndo).isPresent(),
        surroundings::allIn);
  }

  private LastingEffects(
      Flow flow, Predicate<Step> containsUndo, Function<Step, List<Step>> withChildSteps) {
    boolean isAutomatic =
        Flow.undoesOnFailure(flow.workflow)
            && flow.workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty();
    this.flow = flow;
    this.withChildSteps = withChildSteps;
    this.main = flow.steps.stream().filter(it -> isAutomatic && !it.onFailure).toList();
    this.undoable =
        main.stream().filter(it -> it.isTaskOrStart() && containsUndo.test(it.source)).toList();
  }

  /** Says what a step keeps from being undone, and how to change this; empty if nothing. */
  public Optional<String> describe(String id) {
    FlowStep point = flow.order.named(id);
    if (point != null
        && point.source instanceof Step.Foreach loop
        && loop.keepGoing().isPresent()) {
      return Optional.of(
          "if an element fails, the completed elements and the steps before %s are not undone"
              .formatted(id));
    }
    if (point == null || point.onFailure) {
      return Optional.empty();
    }
    if (point.source instanceof Step.Wait wait
        && !wait.signals().isEmpty()
        && !point.isApproval()) {
      return names(undoable.stream().filter(it -> keeps(flow, point, it)).toList())
          .map("after its signal, only a 'fail' or a cancellation undoes %s"::formatted);
    }
    return names(keptBy(point))
        .map(kept -> "a later failure or cancellation does not undo " + kept)
        .map(it -> point.source instanceof Step.Task ? it + "; " + remedy(id, flow.isOrdered) : it);
  }

  /**
   * Returns whether a step can fail or time out once a wait has taken its signal. The failure of an
   * output does not count.
   */
  public boolean canFailAfterSignal(String id) {
    FlowStep wait = flow.order.named(id);
    if (wait == null || !main.contains(wait)) {
      return false;
    }
    return wait.owner != null
        || main.stream().anyMatch(it -> canFail(it) && runsAfterSignal(it, wait));
  }

  private static boolean canFail(FlowStep step) {
    return !step.endsWorkflow() && (!step.isUnnamed() || Unnamed.IF.marks(step.source));
  }

  private boolean runsAfterSignal(FlowStep step, FlowStep wait) {
    return !step.equals(wait)
        && !wait.follows(step)
        && !step.contains(wait)
        && canBothRun(flow, step, wait)
        && flow.subjects.of(wait).getFirst().outcomes.stream()
            .anyMatch(it -> it.kind() == Outcome.Kind.SIGNAL && flow.running(step).allows(it));
  }

  private static Optional<String> names(List<FlowStep> steps) {
    return steps.stream().map(FlowStep::id).reduce((one, other) -> one + ", " + other);
  }

  /** Returns whether the effect of a step keeps another one from being undone. */
  public boolean isPoint(String id) {
    FlowStep step = flow.order.named(id);
    return step != null && !keptBy(step).isEmpty();
  }

  /**
   * Returns the tasks without an undo that can run in a replaced instance and again in its
   * successor, also those of children. A task with its own idempotency key is not among them.
   */
  public List<Step> repeatedBySuccessor() {
    return flow.steps.stream()
        .filter(it -> !it.onFailure && it.isTaskOrStart() && !stopsSuccessor(it))
        .flatMap(it -> withChildSteps.apply(it.source).stream())
        .filter(
            it ->
                it instanceof Step.Task task
                    && Flow.hasEffect(task)
                    && task.undo().isEmpty()
                    && task.options().idempotencyKey().isEmpty())
        .distinct()
        .toList();
  }

  /** Returns whether a point keeps an effect with an undo whenever a step has run. */
  private boolean stopsSuccessor(FlowStep step) {
    Predicate<FlowStep> isSure = it -> alwaysRunsBefore(it, step);
    return flow.steps.stream()
            .anyMatch(it -> flow.isUndone(it) && isSure.test(it) && flow.isCommitted(it, step))
        || main.stream()
            .filter(point -> point.equals(step) || isSure.test(point))
            .anyMatch(point -> keptBy(point).stream().anyMatch(isSure));
  }

  private static boolean alwaysRunsBefore(FlowStep first, FlowStep later) {
    FlowStep parent = first.parent;
    return later.follows(first)
        && first.source.condition().isEmpty()
        && !first.source.optional()
        && (parent == null || (parent.contains(later) && !first.isAlternativeOf(later)));
  }

  /** Advises the author of a task that is a point of no return. */
  public static String remedy(String task) {
    return remedy(task, true);
  }

  static String remedy(String task, boolean canCommit) {
    return "give '%s' an undo, or %s if its effect may stay%s. If it only reads, give it read_only: true"
        .formatted(
            task,
            FixHint.EMPTY_UNDO.of(""),
            canCommit ? ", or write 'commit' behind it if the earlier effects must stay too" : "");
  }

  /** Returns whether the author lets the effect of a step stay. */
  public static boolean mayStay(Step step) {
    return step instanceof Step.Task task
        && task.undo().isEmpty()
        && (task.optional()
            || task.hasEmptyUndo()
            || task.type().equals(TaskDescriptions.SMTP_SEND));
  }

  /** Returns whether a task or a detached start has an effect without an undo that may not stay. */
  public static boolean isLasting(Step step) {
    if (step instanceof Step.Task task) {
      return Flow.hasEffect(task) && task.undo().isEmpty() && !mayStay(task);
    }
    return step instanceof Step.Detached && !step.optional();
  }

  private List<FlowStep> keptBy(FlowStep point) {
    return !point.onFailure && isLasting(point.source)
        ? undoable.stream().filter(it -> keeps(flow, point, it)).toList()
        : List.of();
  }

  /** Returns whether a point of no return keeps a step that no {@code commit} has kept. */
  static boolean keeps(Flow flow, FlowStep point, FlowStep step) {
    return !step.follows(point) && canBothRun(flow, step, point) && !flow.isCommitted(step, point);
  }

  /** A refused task counts as not run, because it has no effect. */
  static boolean canBothRun(Flow flow, FlowStep one, FlowStep other) {
    return !one.isAlternativeOf(other)
        && !other.isInRefusalOf(one)
        && !flow.running(one).and(flow.running(other)).isNever();
  }

  static boolean hasUndo(Step step) {
    return step instanceof Step.Task task && task.undo().isPresent();
  }
}
