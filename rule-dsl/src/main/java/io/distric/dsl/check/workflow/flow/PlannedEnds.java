package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.source.DiagnosticCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the effects that a {@code fail} or the cancellation by a rule leaves standing, although the
 * author has not said that they may stay. An end that gives a dead letter anyway does not count.
 */
final class PlannedEnds {

  private final Flow flow;
  private final Surroundings surroundings;
  private final Slips slips;
  private final List<FlowStep> main;
  private final List<FlowStep> undoable;

  /** The workflow and its parents, as far as their ends run its undos by default. */
  private final List<Workflow> deciding;

  PlannedEnds(Flow flow, Surroundings surroundings, Slips slips) {
    this.flow = flow;
    this.surroundings = surroundings;
    this.slips = slips;
    this.deciding = surroundings.undoingByDefault(flow.workflow);
    this.main = flow.steps.stream().filter(it -> !deciding.isEmpty() && !it.onFailure).toList();
    this.undoable = main.stream().filter(it -> it.isTaskOrStart() && hasUndo(it.source)).toList();
  }

  void find() {
    boolean isCancelled = deciding.stream().anyMatch(surroundings::isCancelledByRule);
    List<FlowStep> fails = main.stream().filter(this::compensates).toList();
    List<FlowStep> pauses = main.stream().filter(it -> isCancelled && takesTime(it)).toList();
    if (fails.isEmpty() && pauses.isEmpty()) {
      return;
    }
    for (FlowStep step : main) {
      effectOf(step, new HashSet<>())
          .ifPresent(
              effect -> endBehind(step, fails, pauses).ifPresent(end -> report(step, effect, end)));
    }
  }

  private Optional<String> endBehind(FlowStep effect, List<FlowStep> fails, List<FlowStep> pauses) {
    Stream<String> failures =
        fails.stream()
            .filter(end -> comesAfter(end, effect, scope -> isInReach(end, scope)))
            .map(end -> "'%s' fails".formatted(end.id()));
    Stream<String> cancellations =
        pauses.stream()
            .filter(end -> comesAfter(end, effect, _ -> true))
            .map(end -> "a rule cancels the instance during '%s'".formatted(end.id()));
    return Stream.concat(failures, cancellations).findFirst();
  }

  private void report(FlowStep step, String effect, String end) {
    String commit =
        slips.byForm(
            "write auto_undo: false in defaults",
            "write 'commit' behind '%s' if the earlier effects must stay".formatted(step.id()));
    String hint =
        switch (step.source) {
          case Step.Task _ -> LastingEffects.remedy(step.id(), slips.isOrdered());
          case Step.Child _ -> "give that task an undo, or undo {} if it may stay; or " + commit;
          default -> "start it later; or " + commit;
        };
    slips.add(
        DiagnosticCode.END_BEHIND_POINT,
        step,
        "%s has no undo, so its effect stays if %s".formatted(effect, end),
        hint);
  }

  /** Names an effect of a step that has no undo and may not stay. */
  private Optional<String> effectOf(FlowStep step, Set<String> visited) {
    if (step.source instanceof Step.Child child) {
      return childSteps(child, visited, Surroundings::leavesUndosToDefault).stream()
          .flatMap(
              steps ->
                  steps.stream()
                      .filter(it -> !(it.source instanceof Step.Detached))
                      .filter(it -> !isFollowedBy(it, steps, PlannedEnds::commitsOrFails))
                      .flatMap(it -> effectOf(it, visited).stream()))
          .findFirst()
          .map(it -> "%s in workflow '%s'".formatted(it, child.workflow()));
    }
    // A start cannot have an undo, so it counts only if it prevents another one.
    boolean counts =
        !(step.source instanceof Step.Detached)
            || undoable.stream().anyMatch(it -> LastingEffects.keeps(flow, step, it));
    return LastingEffects.isLasting(step.source) && counts
        ? Optional.of("'" + step.id() + "'")
        : Optional.empty();
  }

  /** A failure with nothing to undo gives a dead letter. */
  private boolean compensates(FlowStep end) {
    return fails(end, main, new HashSet<>())
        && (undoable.stream().anyMatch(it -> it.equals(end) || canPrecede(it, end))
            || deciding.stream()
                .filter(it -> !it.id().equals(flow.workflow.id()))
                .anyMatch(parent -> parent.allSteps().stream().anyMatch(this::hasUndo)));
  }

  private boolean canPrecede(FlowStep step, FlowStep end) {
    return (!step.follows(end) && LastingEffects.canBothRun(flow, step, end))
        || sharedLoops(end, step).findAny().isPresent();
  }

  /** Returns whether a step is a {@code fail}, or a child with one, that no commit precedes. */
  private boolean fails(FlowStep step, List<FlowStep> among, Set<String> visited) {
    boolean isFail =
        step.source instanceof Step.Child child && !child.optional()
            ? childSteps(child, visited, _ -> true).stream()
                .anyMatch(
                    steps ->
                        steps.stream().anyMatch(it -> !isCaught(it) && fails(it, steps, visited)))
            : step.failsWorkflow();
    return isFail
        && step.owners().stream().noneMatch(PlannedEnds::keepsGoing)
        && among.stream()
            .noneMatch(it -> isCommit(it) && step.follows(it) && alwaysRunsWith(it, step));
  }

  private Optional<List<FlowStep>> childSteps(
      Step.Child child, Set<String> visited, Predicate<Workflow> counts) {
    return surroundings
        .workflow(child.workflow())
        .filter(it -> visited.add(it.id()) && counts.test(it))
        .map(it -> surroundings.order(it).sorted.stream().filter(one -> !one.onFailure).toList());
  }

  private boolean takesTime(FlowStep step) {
    return step.source instanceof Step.Child
        ? surroundings.firstIn(step.source, PlannedEnds::isSlow).isPresent()
        : isSlow(step.source);
  }

  /** The core tasks call nothing, so a cancellation hardly meets them. */
  private static boolean isSlow(Step step) {
    return switch (step) {
      case Step.Task task -> !task.type().startsWith("core.");
      case Step.Repeat loop -> loop.pause().isPositive() || loop.computedEvery().isPresent();
      default -> step instanceof Step.Wait;
    };
  }

  /** Takes the test whether an end reaches the effect, or a loop with earlier rounds of it. */
  private boolean comesAfter(FlowStep end, FlowStep effect, Predicate<FlowStep> reaches) {
    return (reaches.test(effect) && comesBehind(end, effect))
        || sharedLoops(end, effect)
            .filter(reaches)
            .anyMatch(
                loop ->
                    !isFollowedBy(
                        effect, flow.order.inside(loop), it -> isCommit(it) || it.endsWorkflow()));
  }

  /** Returns whether an end can come behind or beside an effect, within one round. */
  private boolean comesBehind(FlowStep end, FlowStep effect) {
    if (end.equals(effect)
        || effect.follows(end)
        || !LastingEffects.canBothRun(flow, effect, end)) {
      return false;
    }
    return end.follows(effect)
        ? !flow.isCommitted(effect, end)
        : !isFollowedBy(effect, main, it -> isCommit(it) && !it.follows(end));
  }

  /** A failure in an optional loop undoes only its own element or round. */
  private static boolean isInReach(FlowStep end, FlowStep step) {
    return end.owners().stream().filter(PlannedEnds::catches).allMatch(it -> it.contains(step));
  }

  private static Stream<FlowStep> sharedLoops(FlowStep one, FlowStep other) {
    return one.owners().stream().filter(it -> isLoop(it) && it.contains(other));
  }

  /** Returns whether a wanted step runs after each run of a step. */
  private static boolean isFollowedBy(
      FlowStep step, List<FlowStep> among, Predicate<FlowStep> wanted) {
    return among.stream()
        .anyMatch(it -> wanted.test(it) && it.follows(step) && alwaysRunsWith(it, step));
  }

  private static boolean alwaysRunsWith(FlowStep step, FlowStep other) {
    return step.source.condition().isEmpty()
        && (step.parent == null || (step.parent.contains(other) && !step.isAlternativeOf(other)));
  }

  private boolean hasUndo(Step step) {
    return surroundings.firstIn(step, LastingEffects::hasUndo).isPresent();
  }

  private static boolean isCaught(FlowStep step) {
    return step.owners().stream().anyMatch(PlannedEnds::catches);
  }

  private static boolean catches(FlowStep owner) {
    return isLoop(owner) && owner.source.optional();
  }

  private static boolean keepsGoing(FlowStep owner) {
    return owner.source instanceof Step.Foreach loop && loop.keepGoing().isPresent();
  }

  private static boolean isLoop(FlowStep step) {
    return step.source instanceof Step.Foreach || step.source instanceof Step.Repeat;
  }

  private static boolean isCommit(FlowStep step) {
    return Unnamed.COMMIT.marks(step.source);
  }

  private static boolean commitsOrFails(FlowStep step) {
    return isCommit(step) || step.source instanceof Step.Fail;
  }
}
