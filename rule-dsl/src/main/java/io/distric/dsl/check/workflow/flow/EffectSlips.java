package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the effects that a finish leaves standing, and the elements that it leaves out. */
final class EffectSlips {

  private static final Set<String> ADDRESS = Set.of("connection", "url", "path");

  private final Flow flow;
  private final Slips slips;

  /** The steps before {@code on failure}. */
  private final List<FlowStep> main;

  /** The tasks with an undo, and the children with such tasks. */
  private final List<FlowStep> undoable;

  EffectSlips(Flow flow, Surroundings surroundings, Slips slips) {
    this.flow = flow;
    this.slips = slips;
    this.main = flow.steps.stream().filter(it -> !it.onFailure).toList();
    this.undoable =
        main.stream()
            .filter(FlowStep::hasEffect)
            .filter(it -> surroundings.firstIn(it.source, LastingEffects::hasUndo).isPresent())
            .toList();
  }

  void find() {
    for (FlowStep step : main) {
      if (step.source instanceof Step.Finish) {
        checkElement(step);
        checkKeptEffect(step);
      }
    }
  }

  /** A finish that holds back no task of its element is the end of a search. */
  private void checkElement(FlowStep finish) {
    FlowStep loop = finish.owner;
    if (loop != null
        && loop.source instanceof Step.Foreach
        && flow.order.inside(loop).stream()
            .anyMatch(it -> it.hasEffect() && (it.follows(finish) || it.isAlternativeOf(finish)))) {
      slips.add(
          DiagnosticCode.FINISH_IN_FOREACH,
          finish,
          "'%s' ends the whole workflow, so '%s' also leaves out the other elements"
              .formatted(finish.id(), loop.id()),
          slips.byForm(
              "to leave out one element, give its steps an 'if', or filter the list",
              "to leave out one element, put its steps into if … { }, or filter the list"));
    }
  }

  private void checkKeptEffect(FlowStep finish) {
    List<FlowStep> tested =
        finish.testedPaths().stream()
            .flatMap(it -> Stream.ofNullable(flow.order.named(it.head())))
            .toList();
    undoable.stream()
        .filter(task -> finish.follows(task) && isGivenUp(task, finish, tested))
        .filter(task -> !isTakenBack(task, finish) && !flow.isCommitted(task, finish))
        .filter(task -> !isBeyondReturn(task, finish))
        .findFirst()
        .ifPresent(
            task ->
                slips.add(
                    DiagnosticCode.FINISH_KEEPS_EFFECT,
                    finish,
                    "'%s' completes the workflow without undoing '%s'"
                        .formatted(finish.id(), task.id()),
                    slips.byForm(
                        "to undo it, use 'fail' and on failure { compensate }",
                        "to undo it, use 'fail'; to keep its effect, write 'commit' above '%s'"
                            .formatted(finish.id()))));
  }

  /**
   * Returns whether a finish depends on an outcome that was unknown when a task ran. A loop after
   * the task does not count, because a finish is its usual end.
   */
  private boolean isGivenUp(FlowStep task, FlowStep finish, List<FlowStep> tested) {
    return tested.stream().anyMatch(it -> !it.equals(task) && !task.follows(it))
        && finish.owners().stream()
            .noneMatch(it -> it.source instanceof Step.Repeat && !it.contains(task))
        && !flow.running(finish).and(flow.running(task)).isNever()
        && (!Subjects.isKnown(task, finish)
            || flow.running(finish).allows(flow.subjects.of(task).getFirst().outcomes.getFirst()));
  }

  /** Returns whether a later effect keeps {@code auto_undo} from undoing a task anyway. */
  private boolean isBeyondReturn(FlowStep task, FlowStep finish) {
    return slips.isOrdered()
        && flow.workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty()
        && main.stream()
            .filter(
                it ->
                    it.follows(task)
                        && finish.follows(it)
                        && !finish.isInRefusalOf(it)
                        && Objects.equals(it.parent, task.parent))
            .anyMatch(it -> it.source instanceof Step.Task && LastingEffects.isLasting(it.source));
  }

  /** Returns whether a signal, or a task that equals its undo, reverses a task before a finish. */
  private boolean isTakenBack(FlowStep step, FlowStep finish) {
    for (FlowStep around : step.owners()) {
      if (around.source instanceof Step.Wait wait
          && wait.block().filter(it -> !it.undoOn().isEmpty()).isPresent()
          && !around.contains(finish)) {
        return true;
      }
    }
    if (!(step.source instanceof Step.Task task)) {
      return false;
    }
    Step.Undo undo = task.undo().orElseThrow();
    List<String> target = target(undo.type(), undo.params());
    return main.stream()
        .filter(it -> it.follows(step) && finish.follows(it))
        .anyMatch(
            it ->
                it.source instanceof Step.Task later
                    && !LastingEffects.hasUndo(later)
                    && target(later.type(), later.params()).equals(target));
  }

  /** Returns the type of a task, and the constant parts of its address without the host. */
  private static List<String> target(String type, List<Expr.Entry> params) {
    List<String> texts = new ArrayList<>(List.of(type));
    for (Expr.Entry param : params) {
      for (Expr part :
          ADDRESS.contains(param.key()) ? SubExpressions.deep(param.value()) : List.<Expr>of()) {
        if (part instanceof Expr.Literal(Value.Text(String text), _)) {
          texts.add(text.replaceFirst("^https?://[^/]*", ""));
        }
      }
    }
    return texts;
  }
}
