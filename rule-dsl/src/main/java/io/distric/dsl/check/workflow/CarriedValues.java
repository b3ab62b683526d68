package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns if a task of a {@code repeat} carries a value from round to round with {@code ??}, and one
 * round can lose it. The next round then takes the fallback, as the first one does.
 */
record CarriedValues(Step.Repeat loop, StepGraph graph, ItemDiagnostics diagnostics) {

  /** How a round loses the value, and how to prevent it. */
  private record Loss(String cause, String hint) {}

  void check() {
    for (Step step : Step.all(loop.steps())) {
      if (step instanceof Step.Task task) {
        task.params().stream()
            .flatMap(param -> parts(param.value()))
            .filter(part -> carries(part, task))
            .findFirst()
            .ifPresent(read -> loss(task).ifPresent(loss -> warn(task, read, loss)));
      }
    }
  }

  private void warn(Step.Task task, Expr read, Loss loss) {
    diagnostics.doubt(
        DiagnosticCode.LOST_BETWEEN_ROUNDS,
        read.span(),
        "'%s' starts again from the value after ?? if in the round before %s"
            .formatted(task.id(), loss.cause()),
        loss.hint());
  }

  private Optional<Loss> loss(Step.Task task) {
    String hint =
        "keep the value with carry, as in carry total: 0 then %s.total + (%s.result.amount ?? 0)"
            .formatted(loop.id(), task.id());
    if (task.condition().isPresent()) {
      return Optional.of(new Loss("its 'if' has skipped it", hint));
    }
    if (isInBranch(task)) {
      return Optional.of(new Loss("its branch was not chosen", hint));
    }
    if (task.optional()) {
      return Optional.of(new Loss("it has failed", hint));
    }
    return task.params().stream()
        .flatMap(param -> values(param.value()))
        .filter(value -> operands(value).anyMatch(operand -> carries(operand, task)))
        .flatMap(CarriedValues::operands)
        .filter(this::isOptionalField)
        .findFirst()
        .map(ExpressionPrinter::shown)
        .map(
            it ->
                new Loss(
                    it + " was missing",
                    "write (%s ?? 0), and keep the value with carry".formatted(it)));
  }

  private boolean isInBranch(Step.Task task) {
    return graph.around(task.id()).stream()
        .dropWhile(step -> !step.id().equals(loop.id()))
        .anyMatch(Step.Switch.class::isInstance);
  }

  /** Whether this is {@code LOOP.result.TASK… ?? first}, and no other result takes its place. */
  private boolean carries(Expr expr, Step.Task task) {
    List<Expr> choices = expr.operands(Expr.BinaryOperator.COALESCE);
    return choices.size() > 1
        && readsResult(choices.getFirst(), loop.id(), task.id())
        && choices.stream()
            .skip(1)
            .flatMap(choice -> ReadPaths.of(choice).stream())
            .map(Expr.Path::head)
            .noneMatch(name -> name.equals(loop.id()) || graph.inside(loop.id()).contains(name));
  }

  /** Whether this is a field of a payload that a signal of the round can leave out. */
  private boolean isOptionalField(Expr expr) {
    return expr instanceof Expr.Path path
        && graph.inside(loop.id()).contains(path.head())
        && graph.step(path.head()).orElse(null) instanceof Step.Wait wait
        && wait.answer().where().isEmpty()
        && wait.answer().payload().stream()
            .filter(field -> field.optional() && field.fallback().isEmpty())
            .anyMatch(field -> readsResult(path, wait.id(), field.name()));
  }

  private static boolean readsResult(Expr expr, String step, String field) {
    return expr instanceof Expr.Path path
        && path.segments().stream()
            .limit(3)
            .toList()
            .equals(Stream.of(step, "result", field).map(Expr.Segment.Name::new).toList());
  }

  /** Returns an expression and all its parts, except for those of a {@code ??}. */
  private static Stream<Expr> parts(Expr expr) {
    return expr instanceof Expr.Binary binary && binary.operator() == Expr.BinaryOperator.COALESCE
        ? Stream.of(expr)
        : Stream.concat(
            Stream.of(expr), SubExpressions.of(expr).stream().flatMap(CarriedValues::parts));
  }

  /** Returns the values in a map, or else the expression itself. */
  private static Stream<Expr> values(Expr expr) {
    return expr instanceof Expr.MapOf map
        ? map.entries().stream().flatMap(entry -> values(entry.value()))
        : Stream.of(expr);
  }

  /** Returns the operands of a calculation, whose result is missing if one of them is. */
  private static Stream<Expr> operands(Expr expr) {
    if (!(expr instanceof Expr.Binary binary)) {
      return Stream.of(expr);
    }
    return switch (binary.operator()) {
      case ADD, SUBTRACT, MULTIPLY, DIVIDE, REMAINDER, POWER ->
          binary.operands().stream().flatMap(CarriedValues::operands);
      default -> Stream.of(expr);
    };
  }
}
