package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.expression.LooseFallback;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/** Finds each {@code ??} that makes a {@code repeat} lose a change of its values, or the values. */
record RoundSlips(Flow flow, Slips slips) {

  void find() {
    for (FlowStep step : flow.steps) {
      step.expressions()
          .flatMap(expr -> SubExpressions.deep(expr).stream())
          .forEach(part -> check(step, part));
    }
  }

  private void check(FlowStep step, Expr part) {
    // The checker reports the cases that need no loop.
    if (!(part instanceof Expr.Binary binary)
        || binary.operator() != Expr.BinaryOperator.COALESCE
        || LooseFallback.of(binary).isPresent()) {
      return;
    }
    boolean isFallback = changesOnlyFirstValue(step, binary);
    if (isFallback || dropsCarriedValue(step, binary)) {
      LooseFallback loose = new LooseFallback(binary, isFallback);
      slips.add(
          DiagnosticCode.LOOSE_FALLBACK, step, binary.span(), loose.message(), loose.remedy());
    }
  }

  /** Finds {@code rounds.result.book.balance ?? input.balance - payment.result.amount}. */
  private boolean changesOnlyFirstValue(FlowStep step, Expr.Binary binary) {
    if (!LooseFallback.isCalculation(binary.right())
        || !(binary.operands().getFirst() instanceof Expr.Path kept)) {
      return false;
    }
    FlowStep loop = loopAround(step, kept);
    return loop != null
        && !isSetOnce(loop, kept)
        && (readsRound(binary.right(), loop) || replaces(step, binary, kept));
  }

  /** A carried value that begins with null can wait for its one value. */
  private static boolean isSetOnce(FlowStep loop, Expr.Path kept) {
    return loop.source instanceof Step.Repeat repeat
        && repeat.values().stream()
            .anyMatch(
                it ->
                    Reads.isField(kept, loop.id(), it.name())
                        && it.first() instanceof Expr.Literal(Value.Null _, _));
  }

  /** Returns whether an expression of a step gives the next value of a path of its loop. */
  private static boolean replaces(FlowStep step, Expr expr, Expr.Path kept) {
    if (step.source instanceof Step.Task task) {
      return task.params().stream()
          .anyMatch(
              it ->
                  it.value().equals(expr)
                      && Reads.isField(kept, kept.head(), "result", task.id(), it.key()));
    }
    return step.source instanceof Step.Repeat loop
        && loop.values().stream()
            .anyMatch(it -> it.next().equals(expr) && Reads.isField(kept, loop.id(), it.name()));
  }

  /** Finds {@code rounds.balance - payment.result.amount ?? 0}. */
  private boolean dropsCarriedValue(FlowStep step, Expr.Binary binary) {
    if (!(binary.left() instanceof Expr.Binary calculation)
        || !LooseFallback.isCalculation(calculation)) {
      return false;
    }
    for (Expr.Path kept : ReadPaths.of(calculation.left())) {
      FlowStep loop = loopAround(step, kept);
      if (loop != null
          && loop.source instanceof Step.Repeat repeat
          && repeat.values().stream().anyMatch(it -> Reads.isField(kept, loop.id(), it.name()))
          && readsRound(calculation.right(), loop)
          && ReadPaths.of(binary.right()).stream().noneMatch(it -> it.head().equals(loop.id()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the repeat whose value a path reads, if the step is this loop or inside it. */
  private @Nullable FlowStep loopAround(FlowStep step, Expr.Path path) {
    FlowStep loop = flow.order.named(path.head());
    return loop != null
            && loop.source instanceof Step.Repeat
            && (loop.equals(step) || loop.contains(step))
        ? loop
        : null;
  }

  private boolean readsRound(Expr expr, FlowStep loop) {
    for (Expr.Path path : ReadPaths.of(expr)) {
      FlowStep read = flow.order.named(path.head());
      if (Reads.isField(path, loop.id(), "round") || (read != null && loop.contains(read))) {
        return true;
      }
    }
    return false;
  }
}
