package io.distric.dsl.explore;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The check {@code leftover}: an instance that is taken back leaves no effect. */
record Leftovers(Application application, Experiment experiment, Run run, Workflow workflow) {

  static List<Harm> check(Application application, Experiment experiment) {
    return experiment.played().runs().stream()
        .filter(it -> it.ending() != Test.Ending.OPEN && it.ending() != Test.Ending.COMPLETED)
        .flatMap(
            run ->
                new Leftovers(
                        application,
                        experiment,
                        run,
                        application.workflow(run.workflow()).orElseThrow())
                    .harms().stream())
        .toList();
  }

  private List<Harm> harms() {
    Played played = experiment.played();
    Set<String> children = WorkflowCalls.reachable(workflow, application::workflow);
    List<Harm> harms = new ArrayList<>();
    for (StepRun step : run.steps()) {
      if ((step.workflow().equals(workflow.id()) || children.contains(step.workflow()))
          && played.knows(step.workflow())
          && step.calls().stream().anyMatch(played.effects()::stands)) {
        TaskFacts task = application.task(step.name());
        if (!task.handlesFailure() && !task.owner().optional()) {
          (task.owner().undo().isPresent() ? notUndone(task, step) : withoutUndo(task))
              .ifPresent(harms::add);
        }
      }
    }
    return harms;
  }

  private Optional<Harm> notUndone(TaskFacts task, StepRun step) {
    Step.Undo undo = task.owner().undo().orElseThrow();
    if (!compensates() && !Application.isOn(workflow, Options.AUTO_UNDO)) {
      return Optional.empty();
    }
    // The engine knows of such an effect, and shows it to an operator.
    if (step.calls().getLast().result() != Value.Missing.MISSING
        || run.steps().stream()
            .anyMatch(
                it ->
                    it.step().equals(undo.id())
                        && it.place().equals(step.place())
                        && !it.calls().isEmpty())) {
      return Optional.empty();
    }
    if (hasError("compensation_failed")) {
      boolean readsResult =
          undo.params().stream()
              .flatMap(it -> ReadPaths.of(it.value()).stream())
              .anyMatch(it -> it.head().equals(task.id()));
      return readsResult
          ? Optional.of(
              harm(
                  task,
                  "result for " + undo.id(),
                  "let the undo '%s' use a value that is known before the task, and not its result"
                      .formatted(undo.id())))
          : Optional.empty();
    }
    boolean isStrict =
        task.options()
            .find(Options.STRICT_EFFECTS)
            .flatMap(Options::constant)
            .orElse(Application.isOn(task.workflow(), Options.STRICT_EFFECTS));
    return isStrict || step.calls().stream().anyMatch(it -> run.recorded().lists(it.key()))
        ? Optional.empty()
        : Optional.of(
            harm(
                task,
                "unknown effects",
                "add strict_effects: true to the defaults of workflow '%s', so that such an error is undone too"
                    .formatted(task.workflow().id())));
  }

  private Optional<Harm> withoutUndo(TaskFacts task) {
    boolean isCommitted = hasPassedCommit(task);
    // The author has planned a failure behind the task, which would then undo nothing.
    if (!isCommitted
        && hasError("point_of_no_return")
        && hasFailingWaitBehind(task)
        && hasUndoBefore(task)) {
      return Optional.of(
          harm(
              task,
              "undos",
              "give the task an undo, and add its mock to this test; if the earlier effects must"
                  + " stay too, write 'commit' behind it instead"));
    }
    if (isCommitted
        || run.ending() == Test.Ending.FAILED
        || (run.ending() == Test.Ending.CANCELLED && !isTakenBack(task))) {
      return Optional.empty();
    }
    return Optional.of(
        harm(
            task,
            "undos",
            "give the task an undo, and add its mock to this test"
                + (compensates() || workflow.isOrdered()
                    ? ""
                    : "; add on failure { compensate }")));
  }

  /** An operator can cancel each workflow, but only some are written to be taken back. */
  private boolean isTakenBack(TaskFacts left) {
    if (compensates() || (experiment.depth() == 0 && !run.child())) {
      return true;
    }
    return Application.isOn(workflow, Options.AUTO_UNDO)
        && !undoesOnSignal()
        && (workflow.allSteps().stream()
                .anyMatch(it -> it instanceof Step.Task task && task.undo().isPresent())
            || (!decides(left) && hasFailingWaitBehind(left))
            || (!isRead(left) && hasPauseBehind(left)));
  }

  /** A task whose result chooses a branch is probably a query. */
  static boolean decides(TaskFacts task) {
    return behind(task)
        .filter(it -> it instanceof Control.If || it instanceof Step.Switch)
        .flatMap(WorkflowConstants::expressions)
        .flatMap(it -> ReadPaths.of(it).stream())
        .anyMatch(it -> it.head().equals(task.id()));
  }

  private static boolean isRead(TaskFacts task) {
    return behind(task)
        .skip(1)
        .flatMap(WorkflowConstants::expressions)
        .flatMap(it -> ReadPaths.of(it).stream())
        .anyMatch(it -> it.head().equals(task.id()));
  }

  /** Returns whether the work of a task is to be continued after a time, as with a lease. */
  private static boolean hasPauseBehind(TaskFacts task) {
    return task.workflow().body().stream()
        .dropWhile(it -> !it.id().equals(task.id()))
        .dropWhile(it -> !(it instanceof Step.Wait wait && wait.signal().isEmpty()))
        .anyMatch(it -> it instanceof Step.Task && !it.optional());
  }

  private static Stream<Step> behind(TaskFacts task) {
    return task.workflow().allSteps().stream().dropWhile(it -> !it.id().equals(task.id()));
  }

  /**
   * A commit has no event, so a step behind it shows that it was passed. In loops and children,
   * assume it.
   */
  private boolean hasPassedCommit(TaskFacts task) {
    List<String> ran = run.steps().stream().map(StepRun::name).toList();
    List<String> rest =
        Step.all(task.workflow().steps()).stream()
            .dropWhile(it -> !it.id().equals(task.id()))
            .dropWhile(it -> !(it instanceof Control.Commit))
            .map(it -> task.workflow().id() + "." + it.id())
            .toList();
    return !rest.isEmpty()
        && (!Collections.disjoint(ran, rest)
            || !task.workflow().id().equals(workflow.id())
            || run.steps().stream()
                .anyMatch(it -> it.name().equals(task.name()) && !it.place().isEmpty()));
  }

  /** Returns the tasks without an undo whose effects stand in a dead letter. */
  static Stream<String> inDeadLetters(Application application, Played played) {
    return played.runs().stream()
        .filter(it -> it.ending() == Test.Ending.FAILED)
        .flatMap(run -> run.steps().stream().filter(it -> it.workflow().equals(run.workflow())))
        .flatMap(it -> it.calls().stream())
        .filter(it -> it.result() != Value.Missing.MISSING && played.effects().stands(it))
        .map(it -> application.task(it.task()))
        .filter(it -> it.owner().undo().isEmpty() && !it.owner().optional() && !it.handlesFailure())
        .map(TaskFacts::name);
  }

  private boolean hasError(String code) {
    return run.trial() instanceof Trial.Ended ended
        && ended.error().filter(it -> it.code().equals(code)).isPresent();
  }

  private static boolean hasUndoBefore(TaskFacts task) {
    return task.workflow().allSteps().stream()
        .takeWhile(it -> !it.id().equals(task.id()))
        .anyMatch(it -> it instanceof Step.Task earlier && earlier.undo().isPresent());
  }

  private boolean hasFailingWaitBehind(TaskFacts task) {
    return behind(task).anyMatch(it -> it instanceof Step.Wait wait && failsAtTimeout(wait));
  }

  private boolean failsAtTimeout(Step.Wait wait) {
    return wait.timesOut()
        && !wait.optional()
        && !wait.answer().isApproval()
        && workflow.onFailure().isEmpty()
        && workflow.allSteps().stream()
            .noneMatch(
                it -> it instanceof Control.OnTimeout handled && handled.pause().equals(wait));
  }

  private boolean compensates() {
    return workflow.onFailure().filter(Workflow.OnFailure::compensate).isPresent();
  }

  private boolean undoesOnSignal() {
    return workflow.allSteps().stream()
        .anyMatch(
            it ->
                it instanceof Step.Wait wait
                    && wait.block().filter(block -> !block.undoOn().isEmpty()).isPresent());
  }

  private Harm harm(TaskFacts task, String lack, String cure) {

    Played played = experiment.played();
    long left =
        played.runs().stream()
            .filter(it -> it.workflow().equals(run.workflow()) && it.ending() == run.ending())
            .flatMap(it -> it.steps().stream())
            .filter(it -> it.name().equals(task.name()))
            .flatMap(it -> it.calls().stream())
            .filter(played.effects()::stands)
            .distinct()
            .count();
    return new Harm(
        new Harm.Cause(Check.LEFTOVER, lack + " in " + task.workflow().id()),
        new Harm.Subject(
            Exploration.Place.of(task), Harm.Subject.of(task).names(), isRead(task) ? 1 : 0),
        "'%s' ends as %s, but the effect of task '%s' stands."
            .formatted(workflow.id(), run.ending().word(), task.name()),
        cure + Harm.readOnly(task),
        List.of(Harm.effects(task, List.of(), played.standing(task.name()) - (int) left)));
  }
}
