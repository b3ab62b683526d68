package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the tasks and detached starts of a workflow at which its {@code auto_undo} stops. Those of
 * its children are not among them.
 */
public final class LastingEffects {

  private final Flow flow;
  private final boolean isCancelledByRule;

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
    this(flow, it -> it instanceof Step.Child || hasUndo(it), false, List::of);
  }

  public LastingEffects(Flow flow, Surroundings surroundings) {
    this(
        flow,
        it -> surroundings.firstIn(it, LastingEffects::hasUndo).isPresent(),
        surroundings.isCancelledByRule(flow.workflow),
        surroundings::allIn);
  }

  private LastingEffects(
      Flow flow,
      Predicate<Step> containsUndo,
      boolean isCancelledByRule,
      Function<Step, List<Step>> withChildSteps) {
    boolean isAutomatic =
        Flow.undoesOnFailure(flow.workflow)
            && flow.workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty();
    this.flow = flow;
    this.withChildSteps = withChildSteps;
    this.isCancelledByRule = isCancelledByRule;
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
    List<String> kept =
        point == null ? List.of() : keptBy(point).stream().map(FlowStep::id).toList();
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "a later failure or cancellation does not undo %s; %s"
                .formatted(String.join(", ", kept), remedy(id)));
  }

  /** Returns whether a step keeps another one from being undone. */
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
    return ("give '%s' an undo, or write 'commit' behind it if the effects must stay. If it only"
            + " reads, give it read_only: true. With optional: true, the workflow goes on without"
            + " it, and nobody is told of its failure")
        .formatted(task);
  }

  /** Warns of each point behind which the author plans an end, without a {@code commit}. */
  void find(Slips slips) {
    List<FlowStep> ends = main.stream().filter(this::isPlannedEnd).toList();
    if (!slips.isOrdered() || ends.isEmpty()) {
      return;
    }
    for (FlowStep point : main) {
      List<FlowStep> kept = keptBy(point);
      ends.stream()
          .filter(end -> !kept.isEmpty() && end.follows(point) && canBothRun(point, end))
          .flatMap(
              end ->
                  kept.reversed().stream()
                      .filter(it -> canBothRun(it, end) && !flow.isCommitted(it, end))
                      .map(it -> message(point, it, end)))
          .findFirst()
          .ifPresent(
              message ->
                  slips.add(DiagnosticCode.END_BEHIND_POINT, point, message, remedy(point.id())));
    }
  }

  /**
   * Warns of each optional child that can fail behind its own point, because its failure gives no
   * dead letter.
   *
   * @param keptIn gives {@link #keptUnreported} for the id of a workflow
   */
  void findInChildren(Slips slips, Function<String, Optional<String>> keptIn) {
    for (FlowStep step : flow.steps) {
      if (step.source instanceof Step.Child child && child.optional()) {
        keptIn
            .apply(child.workflow())
            .ifPresent(
                kept ->
                    slips.add(
                        DiagnosticCode.END_BEHIND_POINT,
                        step,
                        unseen(step, kept),
                        "remove 'optional', write detached: true instead, or report the failure in an 'on failure' of workflow '%s'"
                            .formatted(child.workflow())));
      }
    }
  }

  /** Does the same for optional loops, unless the workflow reads how the loop has ended. */
  void findInLoops(Slips slips, Reads reads, Function<String, Optional<String>> keptIn) {
    for (FlowStep loop : flow.steps) {
      boolean isLoop = loop.source instanceof Step.Foreach || loop.source instanceof Step.Repeat;
      if (isLoop && loop.source.optional() && !isEndRead(loop, reads)) {
        List<FlowStep> body = flow.steps.stream().filter(loop::contains).toList();
        String remedy =
            "remove 'optional', or report the failure behind the loop if %s.status == \"failed\""
                .formatted(loop.id());
        keptAmong(body)
            .or(() -> requiredChildren(body).flatMap(id -> keptIn.apply(id).stream()).findFirst())
            .ifPresent(
                kept ->
                    slips.add(DiagnosticCode.END_BEHIND_POINT, loop, unseen(loop, kept), remedy));
      }
    }
  }

  private static boolean isEndRead(FlowStep loop, Reads reads) {
    return reads.of(loop.id()).stream()
        .anyMatch(
            read ->
                Stream.of("status", "error", "effect_stands")
                    .anyMatch(field -> Reads.isField(read.path(), loop.id(), field)));
  }

  private static Stream<String> requiredChildren(List<FlowStep> steps) {
    return steps.stream()
        .flatMap(
            it ->
                it.source instanceof Step.Child child && !child.optional()
                    ? Stream.of(child.workflow())
                    : Stream.empty());
  }

  private static String unseen(FlowStep optional, String kept) {
    return "'%s' is optional, so a failure behind its point of no return keeps the effect of '%s' without a dead letter"
        .formatted(optional.id(), kept);
  }

  /** Names a step whose undo a point can prevent; empty if {@code on failure} can report this. */
  Optional<String> keptUnreported() {
    if (flow.steps.stream().anyMatch(it -> it.onFailure && it.hasEffect())) {
      return Optional.empty();
    }
    return keptAmong(flow.steps);
  }

  /** Names one of some steps whose undo a point among them can prevent. */
  private Optional<String> keptAmong(List<FlowStep> steps) {
    Stream<FlowStep> kept =
        steps.stream().flatMap(it -> keptBy(it).stream()).filter(steps::contains);
    Stream<FlowStep> committed =
        steps.stream().filter(flow::isUndone).filter(it -> isCommittedBeforeTheEnd(it, steps));
    return Stream.concat(kept, committed).map(FlowStep::id).findFirst();
  }

  private static boolean isCommittedBeforeTheEnd(FlowStep task, List<FlowStep> steps) {
    return steps.stream()
        .filter(it -> Unnamed.COMMIT.marks(it.source) && it.follows(task))
        .anyMatch(commit -> steps.stream().anyMatch(it -> it.follows(commit)));
  }

  private boolean isPlannedEnd(FlowStep step) {
    return step.failsWorkflow() || (step.source instanceof Step.Wait && isCancelledByRule);
  }

  private static String message(FlowStep point, FlowStep kept, FlowStep end) {
    return "'%s' has no undo and is a point of no return, so %s'%s' does not undo '%s'"
        .formatted(
            point.id(), end.failsWorkflow() ? "" : "a cancellation during ", end.id(), kept.id());
  }

  private List<FlowStep> keptBy(FlowStep point) {
    if (point.onFailure
        || !point.hasEffect()
        || point.source instanceof Step.Child
        || point.source.optional()
        || hasUndo(point.source)) {
      return List.of();
    }
    return undoable.stream()
        .filter(it -> !it.follows(point) && canBothRun(it, point) && !flow.isCommitted(it, point))
        .toList();
  }

  /** A refused task counts as not run, because it has no effect. */
  private boolean canBothRun(FlowStep one, FlowStep other) {
    return !one.isAlternativeOf(other)
        && !other.isInRefusalOf(one)
        && !flow.running(one).and(flow.running(other)).isNever();
  }

  private static boolean hasUndo(Step step) {
    return step instanceof Step.Task task && task.undo().isPresent();
  }
}
