package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.TimeOptionChecker;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the workflow step {@code wait}, without the steps inside it. */
record WaitChecker(
    WorkflowScope scope,
    StepGraph graph,
    ExpressionChecker expressions,
    ItemDiagnostics diagnostics) {

  void check(Step.Wait pause) {
    new AnswerChecker(diagnostics).check(pause);
    pause.length().ifPresent(length -> checkLength(pause, length));
    TimeOptionChecker times = new TimeOptionChecker(expressions, diagnostics);
    pause.limit().timeout().ifPresent(value -> times.checkDuration("timeout", value));
    pause.limit().until().ifPresent(value -> times.checkTime("until", value));
    expressions.entries(pause.answer().show());
    scope.enterWhere();
    pause.answer().where().ifPresent(expressions::checkCondition);
    if (pause.length().isPresent()) {
      checkNoLimit(pause);
    }
    pause.block().ifPresent(block -> checkBlock(pause, block));
  }

  private void checkLength(Step.Wait pause, Expr length) {
    Kind kind = expressions.kind(length);
    if (!kind.canEqual(Kind.DURATION) && !kind.canEqual(Kind.TIME)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          length.span(),
          "'%s' needs a duration or a time, but %s is %s"
              .formatted(pause.id(), ExpressionPrinter.shown(length), kind.words()),
          "write a duration such as 10m, or 1s * input.seconds");
    }
  }

  private void checkNoLimit(Step.Wait pause) {
    if (!pause.limit().equals(Step.Limit.NONE)) {
      diagnostics.error(
          DiagnosticCode.WAIT_WITHOUT_SIGNAL,
          pause.span(),
          "'%s' waits for a time, so it cannot have timeout or until".formatted(pause.id()),
          "remove the option, or wait for a signal");
    } else if (pause.timeout().isPresent() || pause.optional()) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          pause.span(),
          "'%s' waits for a time, not for a signal, so that timeout and optional have no effect"
              .formatted(pause.id()),
          "remove them");
    }
  }

  private void checkBlock(Step.Wait pause, Step.Block block) {
    for (String signal : block.undoOn()) {
      if (!pause.signals().contains(signal)) {
        diagnostics.error(
            DiagnosticCode.UNDO_ON_OTHER_SIGNAL,
            pause.span(),
            "undo_on names '%s', but '%s' does not wait for this signal"
                .formatted(signal, pause.id()),
            pause.signals().isEmpty()
                ? "remove undo_on, or wait for a signal"
                : Suggestion.hint(signal, pause.signals()));
      }
    }
    if (graph.contains(Step.Block.id(pause.id()))) {
      diagnostics.error(
          DiagnosticCode.DUPLICATE_STEP,
          pause.span(),
          "the steps of '%s' together have the id '%s', which another step has too"
              .formatted(pause.id(), Step.Block.id(pause.id())),
          "rename one of them");
    }
    checkReads(pause);
    if (block.steps().isEmpty()) {
      withoutEffect(pause, "'%s' has no steps after 'while'", "add steps, or remove 'while'");
    } else if (!block.undoOn().isEmpty()
        && Step.all(block.steps()).stream().noneMatch(WaitChecker::mayHaveUndo)) {
      withoutEffect(
          pause,
          "undo_on has no effect, because no task inside '%s' has an undo",
          "add undo { task … } to a task, or remove undo_on");
    }
  }

  private static boolean mayHaveUndo(Step step) {
    return step instanceof Step.Child || StepNames.undo(step).isPresent();
  }

  private void checkReads(Step.Wait pause) {
    Set<String> inside = graph.inside(pause.id());
    Stream.of(
            pause.times().stream(),
            pause.condition().stream(),
            pause.answer().where().stream(),
            pause.answer().show().stream().map(Expr.Entry::value))
        .flatMap(values -> values)
        .flatMap(value -> ReadPaths.of(value).stream())
        .filter(path -> inside.contains(path.head()))
        .forEach(
            path ->
                diagnostics.error(
                    DiagnosticCode.READS_OWN_BLOCK,
                    path.span(),
                    "'%s' cannot read '%s', because this step runs while it waits"
                        .formatted(pause.id(), path.head()),
                    "move '%s' before the wait".formatted(path.head())));
  }

  private void withoutEffect(Step.Wait pause, String message, String hint) {
    diagnostics.warning(
        DiagnosticCode.WITHOUT_EFFECT, pause.span(), message.replace("%s", pause.id()), hint);
  }
}
