package io.distric.dsl.upgrade;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the workflows that can end differently, with at most one entry for each new rule. */
record EndingChanges(Model model, Workflow workflow, List<BehaviourChange> changes) {

  static List<BehaviourChange> in(Model model) {
    List<BehaviourChange> changes = new ArrayList<>();
    model.workflows().forEach(it -> new EndingChanges(model, it, changes).find());
    return changes;
  }

  private void find() {
    LastingEffects points = new LastingEffects(new Flow(workflow), model);
    add(
        it ->
            it instanceof Step.Wait
                && points.describe(it.id()).isPresent()
                && (points.canFailAfterSignal(it.id()) || isChild()),
        "once the signal of %s has arrived, the failure of another step undoes no earlier step, and"
            + " gives a dead letter",
        "on refusal { fail … } at a task whose refusal must undo them, or on failure { compensate"
            + " }");
    add(
        this::canBeHalfDone,
        "a failure of the optional %s undoes an effect in doubt, or stops the workflow as a dead"
            + " letter if it is half done",
        "undo {} at each task whose effect may stay");
    add(
        it ->
            it instanceof Control.OnRefusal(var task, _, _)
                && (task.type().startsWith("http.") || task.type().equals("notify.webhook"))
                && task.options().find(Options.REFUSALS).isEmpty(),
        "status 404, 405 or 415 of %s fails the workflow, and does not run 'on refusal'",
        "with { refusals: [404] } if the receiver says no in this way");
  }

  /** The steps of a parent can fail after the last step of its child. */
  private boolean isChild() {
    return model.workflows().stream()
        .flatMap(it -> it.allSteps().stream())
        .anyMatch(it -> it instanceof Step.Child child && child.workflow().equals(workflow.id()));
  }

  private boolean canBeHalfDone(Step step) {
    if (!step.optional() || step instanceof Step.Wait || !Flow.undoesOnFailure(workflow)) {
      return false;
    }
    if (step instanceof Step.Task task) {
      return task.undo().isPresent();
    }
    return Step.all(List.of(step)).stream()
        .flatMap(it -> it instanceof Step.Child child ? stepsOf(child) : Stream.of(it))
        .anyMatch(LastingEffects::isLasting);
  }

  private Stream<Step> stepsOf(Step.Child child) {
    return named(child.workflow()).stream()
        .flatMap(
            it ->
                Stream.concat(
                    Stream.of(it),
                    WorkflowCalls.reachable(it, this::named).stream()
                        .flatMap(id -> named(id).stream())))
        .flatMap(it -> it.allSteps().stream());
  }

  private Optional<Workflow> named(String id) {
    return model.workflows().stream().filter(it -> it.id().equals(id)).findFirst();
  }

  private void add(Predicate<Step> changed, String change, String remedy) {
    String steps =
        workflow.allSteps().stream()
            .filter(changed)
            .map(it -> it instanceof Control.OnRefusal block ? block.task().id() : it.id())
            .map(id -> "'" + id + "'")
            .collect(Collectors.joining(", "));
    if (!steps.isEmpty()) {
      changes.add(
          new BehaviourChange(
              DeclarationKind.WORKFLOW, workflow.id(), change.formatted(steps), remedy));
    }
  }
}
