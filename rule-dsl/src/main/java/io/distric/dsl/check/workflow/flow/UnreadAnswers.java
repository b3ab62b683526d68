package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds approvals with several answers that no step tells apart, whatever their names. */
record UnreadAnswers(Flow flow, Reads reads, Surroundings surroundings, Slips slips) {

  /**
   * A value in which the answers of an approval can differ.
   *
   * @param isMain whether it is the signal, or a required boolean or enum
   * @param isText whether it is a required text that {@code where} does not compare
   */
  private record Choice(List<String> path, boolean isMain, boolean isText) {

    boolean isIn(Expr.Path read) {
      return Subject.overlaps(read, path);
    }
  }

  /** Checks an approval, or a step that runs a child workflow. */
  void check(FlowStep step) {
    boolean isIntended =
        flow.steps.stream()
            .filter(it -> it.equals(step) || it.follows(step))
            .anyMatch(it -> slips.isIntended(DiagnosticCode.OUTCOME_UNREAD, it));
    if (isIntended || step.owners().stream().anyMatch(this::passesResultsOn)) {
      return;
    }
    if (step.source instanceof Step.Wait) {
      checkApproval(step, choices(step.source));
    } else if (isFollowedByEffect(step)
        && !isReadByStep(new Choice(List.of(step.id(), "result"), false, false))) {
      checkChild(step);
    }
  }

  private boolean passesResultsOn(FlowStep loop) {
    return !(loop.source instanceof Step.Wait) && !reads.of(loop.id()).isEmpty();
  }

  /** Returns whether steps read the signal or field of an outcome, and test no other choice. */
  boolean isDecisive(FlowStep wait, Outcome outcome) {
    List<String> own = pathOf(outcome);
    List<Choice> choices = choices(wait.source);
    return choices.stream().anyMatch(it -> it.path.equals(own) && isReadByStep(it))
        && choices.stream().noneMatch(it -> !it.path.equals(own) && isTested(it));
  }

  /** Reports a task that runs after each answer, although other steps tell the answers apart. */
  void reportTask(FlowStep task, FlowStep wait, Outcome outcome) {
    String answer = String.join(".", pathOf(outcome));
    slips.add(
        DiagnosticCode.OUTCOME_UNREAD,
        task,
        "step '%s' runs after each answer of '%s', whatever %s is"
            .formatted(task.id(), wait.id(), answer),
        "if it needs a yes, %s. If it is for each answer, give it %s as a parameter"
            .formatted(
                slips.byForm(
                    "give it a condition, or let it wait for a 'fail' that tests the answer",
                    "end the path of the no with 'fail' or 'finish'"),
                answer));
  }

  private static List<String> pathOf(Outcome outcome) {
    Subject subject = outcome.subject();
    return subject.isStep() ? List.of(subject.name(), "signal") : subject.path;
  }

  private void checkApproval(FlowStep wait, List<Choice> choices) {
    boolean acts = isFollowedByEffect(wait);
    Predicate<Choice> isRead = it -> acts ? isReadByStep(it) : reading(it).findAny().isPresent();
    // One test is enough. Without any, a task could lack just the choice that says no.
    if (choices.stream()
        .anyMatch(it -> isTested(it) || (isRead.test(it) && !(acts && it.isMain)))) {
      return;
    }
    choices.stream()
        .filter(it -> !isRead.test(it) && (acts || !it.isText))
        .findFirst()
        .ifPresent(
            choice -> {
              String answer = String.join(".", choice.path);
              slips.add(
                  DiagnosticCode.ANSWER_UNREAD,
                  wait,
                  "no step reads the value of %s, so the workflow goes on after each answer"
                      .formatted(answer),
                  remedy(wait, answer)
                      + (choice.isText
                          ? ". If the text is only a remark, declare it as \"%s?\""
                              .formatted(choice.path.getLast())
                          : ""));
            });
  }

  private void checkChild(FlowStep child) {
    List<Step> inside = surroundings.allIn(child.source);
    List<Expr.Path> read = pathsIn(inside.stream().skip(1));
    for (Step step : inside) {
      List<Choice> choices = choices(step);
      if (!choices.isEmpty()
          && choices.stream().noneMatch(it -> read.stream().anyMatch(it::isIn))) {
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

  /** Returns the main choices of an approval. Without any, returns the other possible ones. */
  private static List<Choice> choices(Step step) {
    if (!(step instanceof Step.Wait wait) || !wait.answer().isApproval()) {
      return List.of();
    }
    List<Choice> all = new ArrayList<>();
    if (wait.signals().stream().distinct().count() > 1) {
      all.add(new Choice(List.of(wait.id(), "signal"), true, false));
    }
    List<Expr.Path> compared = pathsIn(Stream.of(wait));
    for (Schema.Field field : wait.answer().payload()) {
      List<String> path = List.of(wait.id(), "result", field.name());
      if (isChoice(field.type())) {
        all.add(new Choice(path, !field.optional(), false));
      } else if (field.type() == Schema.Type.Scalar.STRING
          && !field.optional()
          && compared.stream().noneMatch(it -> Subject.overlaps(it, path))) {
        all.add(new Choice(path, false, true));
      }
    }
    List<Choice> main = all.stream().filter(Choice::isMain).toList();
    return main.isEmpty() ? all : main;
  }

  private static List<Expr.Path> pathsIn(Stream<Step> steps) {
    return steps
        .flatMap(it -> Stream.concat(it.condition().stream(), WorkflowConstants.expressions(it)))
        .flatMap(it -> ReadPaths.of(it).stream())
        .toList();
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

  private boolean isTested(Choice choice) {
    return reading(choice).anyMatch(Reads.Read::decides);
  }

  private boolean isReadByStep(Choice choice) {
    return reading(choice).anyMatch(it -> it.step() != null);
  }

  /** That a required value is present says nothing about the answer. */
  private Stream<Reads.Read> reading(Choice choice) {
    return reads.of(choice.path.getFirst()).stream()
        .filter(it -> choice.isIn(it.path()))
        .filter(it -> it.seesValue() || !(choice.isMain || choice.isText));
  }
}
