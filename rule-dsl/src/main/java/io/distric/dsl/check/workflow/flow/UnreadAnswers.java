package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds approvals with several answers that no step tells apart, whatever their names. */
record UnreadAnswers(Flow flow, Reads reads, Surroundings surroundings, Slips slips) {

  /** Checks an approval, or a step that runs a child workflow. */
  void check(FlowStep step) {
    boolean isIntended =
        flow.steps.stream()
            .filter(it -> it.equals(step) || it.follows(step))
            .anyMatch(it -> slips.isIntended(DiagnosticCode.OUTCOME_UNREAD, it));
    if (isIntended || step.owners().stream().anyMatch(this::passesResultsOn)) {
      return;
    }
    if (step.source instanceof Step.Wait wait) {
      checkApproval(step, choices(wait));
    } else if (isFollowedByEffect(step)
        && !isReadByStep(step, List.of(List.of(step.id(), "result")))) {
      checkChild(step);
    }
  }

  private boolean passesResultsOn(FlowStep loop) {
    return !(loop.source instanceof Step.Wait) && !reads.of(loop.id()).isEmpty();
  }

  private void checkApproval(FlowStep wait, List<List<String>> choices) {
    if (choices.isEmpty() || isReadByStep(wait, choices)) {
      return;
    }
    if (isFollowedByEffect(wait) || reading(wait, choices).findAny().isEmpty()) {
      String answer = String.join(".", choices.getFirst());
      slips.add(
          DiagnosticCode.ANSWER_UNREAD,
          wait,
          "no step reads %s, so the workflow goes on after each answer".formatted(answer),
          remedy(wait, answer));
    }
  }

  private void checkChild(FlowStep child) {
    List<Step> inside = surroundings.allIn(child.source);
    List<Expr.Path> read =
        inside.stream()
            .skip(1)
            .flatMap(WorkflowConstants::expressions)
            .flatMap(it -> ReadPaths.of(it).stream())
            .toList();
    for (Step step : inside) {
      List<List<String>> choices = step instanceof Step.Wait wait ? choices(wait) : List.of();
      if (!choices.isEmpty() && read.stream().noneMatch(it -> shows(it, choices))) {
        slips.add(
            DiagnosticCode.ANSWER_UNREAD,
            child,
            "no step reads the answer of the approval '%s' in '%s', so the workflow goes on after each one"
                .formatted(step.id(), child.id()),
            remedy(child, "a field of " + child.id() + ".result"));
        return;
      }
    }
  }

  private String remedy(FlowStep step, String answer) {
    return slips
        .byForm(
            "test %s in a step such as fail refused: \"refused\" after %s if …, and let the tasks"
                + " wait for it",
            "test %s behind '%s', as in if … { fail refused: \"refused\" }")
        .formatted(answer, step.id());
  }

  /** Returns the paths of the values in which the answers of an approval can differ. */
  private static List<List<String>> choices(Step.Wait wait) {
    List<List<String>> paths = new ArrayList<>();
    if (wait.signals().stream().distinct().count() > 1) {
      paths.add(List.of(wait.id(), "signal"));
    }
    wait.answer().payload().stream()
        .filter(it -> isChoice(it.type()))
        .forEach(it -> paths.add(List.of(wait.id(), "result", it.name())));
    return wait.answer().isApproval() ? paths : List.of();
  }

  private static boolean isChoice(Schema.Type type) {
    return type == Schema.Type.Scalar.BOOLEAN
        || (type instanceof Schema.Type.Enumeration(var texts) && texts.size() > 1)
        || (type instanceof Schema.Type.ObjectType(var fields)
            && fields.stream().anyMatch(it -> isChoice(it.type())));
  }

  private boolean isFollowedByEffect(FlowStep step) {
    return flow.steps.stream().anyMatch(it -> it.hasEffect() && it.follows(step));
  }

  private boolean isReadByStep(FlowStep step, List<List<String>> choices) {
    return reading(step, choices).anyMatch(it -> it.step() != null);
  }

  private Stream<Reads.Read> reading(FlowStep step, List<List<String>> choices) {
    return reads.of(step.id()).stream().filter(it -> shows(it.path(), choices));
  }

  private static boolean shows(Expr.Path path, List<List<String>> choices) {
    return choices.stream().anyMatch(it -> Subject.overlaps(path, it));
  }
}
