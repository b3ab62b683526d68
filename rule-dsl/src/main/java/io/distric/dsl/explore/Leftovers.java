package io.distric.dsl.explore;

import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Test.Check;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.testing.WorkflowTrials.Trouble;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The check {@code leftover}: a compensated instance leaves no effect that may not stay, and each
 * undo can run. The engine decides about all other effects, and the table of outcomes shows them.
 */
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
        if (task.owner().undo().isPresent() && !task.handlesFailure()) {
          notUndone(task, step).ifPresent(harms::add);
        } else if (run.ending() == Test.Ending.COMPENSATED
            && !task.handlesFailure()
            && !LastingEffects.mayStay(task.owner())) {
          String cure =
              "give the task an undo, and add its mock to this test; if its effect may stay, write"
                  + " undo {}";
          harms.add(harm(task, "undos", cure + Harm.readOnly(task)));
        }
      }
    }
    return harms;
  }

  private Optional<Harm> notUndone(TaskFacts task, StepRun step) {
    Step.Undo undo = task.owner().undo().orElseThrow();
    if (workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty()
        && !Application.isOn(workflow, Options.AUTO_UNDO)) {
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
    if (run.recorded().troubles().stream().anyMatch(Trouble::isFailedUndo)) {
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
    return !step.calls().stream().allMatch(it -> run.recorded().rulesOut(it.key()))
        ? Optional.empty()
        : Optional.of(
            harm(
                task,
                "unknown effects",
                "add strict_effects: true to the defaults of workflow '%s', so that such an error is undone too"
                    .formatted(task.workflow().id())));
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
        Harm.Subject.of(task),
        "'%s' ends as %s, but the effect of task '%s' stands."
            .formatted(workflow.id(), run.ending().word(), task.name()),
        cure,
        List.of(Harm.effects(task, List.of(), played.standing(task.name()) - (int) left)));
  }
}
