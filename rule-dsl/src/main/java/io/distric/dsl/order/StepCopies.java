package io.distric.dsl.order;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import java.util.List;
import java.util.function.UnaryOperator;

/** Copies named steps with other predecessors, and with changed lists of inner steps. */
final class StepCopies {

  private StepCopies() {}

  static Step of(Step step, List<String> after, UnaryOperator<List<Step>> inner) {
    return switch (step) {
      case Step.Task it ->
          new Step.Task(
              it.id(),
              it.type(),
              it.params(),
              after,
              it.condition(),
              it.options(),
              it.undo(),
              it.hasEmptyUndo(),
              it.span());
      case Step.Switch it -> ofSwitch(it, after, inner);
      case Step.Foreach it -> it.withSteps(inner.apply(it.steps()), after);
      case Step.Repeat it -> it.withSteps(inner.apply(it.steps()), after);
      case Step.Wait it -> ofWait(it, after, inner, it.optional());
      case Step.Fail it ->
          new Step.Fail(
              it.id(), it.code(), it.message(), it.escalates(), after, it.condition(), it.span());
      case Step.Finish it ->
          new Step.Finish(it.id(), it.output(), after, it.condition(), it.span());
      case Step.Child it ->
          new Step.Child(
              it.id(), it.workflow(), it.params(), after, it.condition(), it.optional(), it.span());
      case Step.Detached it ->
          new Step.Detached(
              it.id(),
              it.workflow(),
              it.params(),
              after,
              it.condition(),
              it.optional(),
              it.onRunning(),
              it.span());
      case Control _ -> throw new IllegalArgumentException("only a named step has predecessors");
    };
  }

  private static Step ofSwitch(
      Step.Switch choice, List<String> after, UnaryOperator<List<Step>> inner) {
    List<Step.Case> cases =
        choice.cases().stream().map(it -> new Step.Case(it.is(), inner.apply(it.steps()))).toList();
    List<Step> otherwise = inner.apply(choice.otherwise());
    return new Step.Switch(
        choice.id(), choice.on(), cases, otherwise, after, choice.condition(), choice.span());
  }

  static Step ofWait(
      Step.Wait pause, List<String> after, UnaryOperator<List<Step>> inner, boolean optional) {
    return new Step.Wait(
        pause.id(),
        pause.signal(),
        pause.length(),
        pause.timeout(),
        after,
        optional,
        pause.condition(),
        pause.answer(),
        pause.limit(),
        pause
            .block()
            .map(it -> new Step.Block(inner.apply(it.steps()), it.undoOn(), it.endsWait())),
        pause.span());
  }
}
