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
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Set;

/** Checks the workflow steps {@code foreach} and {@code repeat}. */
record LoopChecker(
    WorkflowScope scope,
    StepGraph graph,
    ExpressionChecker expressions,
    ItemDiagnostics diagnostics) {

  /** Maximum number of elements that nodes process at the same time. */
  private static final int PARALLEL_MAX = 1000;

  /** The fields that each {@code repeat} has. */
  private static final List<String> OWN_FIELDS = List.of("round", "result", "status", "error");

  /**
   * Checks a {@code foreach}.
   *
   * @param steps checks the steps inside
   */
  void foreach(Step.Foreach loop, Runnable steps) {
    Kind list = expressions.kind(loop.in());
    if (!list.canEqual(Kind.LIST)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          loop.in().span(),
          "'%s' needs a list, but %s is %s"
              .formatted(loop.id(), ExpressionPrinter.shown(loop.in()), list.words()),
          "");
    }
    checkElementName(loop);
    checkNotEmpty(loop);
    if (loop.parallel().orElse(1) > PARALLEL_MAX) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          loop.span(),
          "'%s' processes at most %d elements at the same time, not %d"
              .formatted(loop.id(), PARALLEL_MAX, loop.parallel().orElse(1)),
          "write parallel: " + PARALLEL_MAX);
    }
    if (loop.optional() && loop.keepGoing().isPresent()) {
      diagnostics.error(
          DiagnosticCode.CONFLICTING_KEYS,
          loop.span(),
          "'%s' has keep_going and optional, so nobody would learn of its failed elements"
              .formatted(loop.id()),
          "remove optional; or remove keep_going, and make the tasks inside optional");
    }
    scope.enterLoop(loop);
    steps.run();
    scope.leaveLoop();
  }

  /**
   * Checks a {@code repeat}.
   *
   * @param steps checks the steps inside
   */
  void repeat(Step.Repeat loop, Runnable steps) {
    checkNotEmpty(loop);
    checkPause(loop);
    List<Kind> first = loop.values().stream().map(carry -> checkFirst(loop, carry)).toList();
    scope.enterLoop(loop);
    steps.run();
    // The next values and the condition are evaluated after the steps inside have ended.
    scope.leave();
    for (int i = 0; i < first.size(); i++) {
      checkNext(loop.values().get(i), first.get(i));
    }
    expressions.checkCondition(loop.until());
    loop.reply().ifPresent(reply -> checkReply(loop, reply));
    loop.computedEvery()
        .ifPresent(
            it -> new TimeOptionChecker(expressions, diagnostics).checkDuration("every", it));
    scope.leaveLoop();
    new CarriedValues(loop, graph, diagnostics).check();
    Set<String> inside = graph.inside(loop.id());
    if (!inside.isEmpty()
        && !endsFromElsewhere(loop)
        && ReadPaths.of(loop.until()).stream()
            .map(Expr.Path::head)
            .noneMatch(name -> inside.contains(name) || name.equals(loop.id()))) {
      diagnostics.doubt(
          DiagnosticCode.WITHOUT_EFFECT,
          loop.until().span(),
          "the condition of '%s' never changes, because it reads no task inside the loop"
              .formatted(loop.id()),
          "read a result of the last round, such as %s.result"
              .formatted(graph.ids().stream().filter(inside::contains).findFirst().orElse("TASK")));
    }
  }

  /** Checks the name and the first value of a carry. Returns the type of this value. */
  private Kind checkFirst(Step.Repeat loop, Step.Carry carry) {
    if (OWN_FIELDS.contains(carry.name())) {
      diagnostics.error(
          DiagnosticCode.BAD_CARRY,
          carry.span(),
          "'%s' cannot carry a value with the name '%s', because %1$s.%2$s has another meaning"
              .formatted(loop.id(), carry.name()),
          "choose another name");
    }
    ReadPaths.of(carry.first()).stream()
        .filter(
            path -> path.head().equals(loop.id()) || graph.inside(loop.id()).contains(path.head()))
        .findFirst()
        .ifPresent(
            path ->
                diagnostics.error(
                    DiagnosticCode.BAD_CARRY,
                    path.span(),
                    "the first value of '%s' reads '%s', which has no value before the first round"
                        .formatted(carry.name(), path.head()),
                    "compute it from the input, or from a step before the loop"));
    return expressions.kind(carry.first());
  }

  private void checkReply(Step.Repeat loop, Expr.MapOf reply) {
    expressions.entries(reply.entries());
    if (Step.all(loop.steps()).stream().noneMatch(LoopChecker::canTakeSignal)) {
      diagnostics.error(
          DiagnosticCode.MISSING_KEY,
          reply.span(),
          "'%s' cannot reply, because its rounds wait for no signal".formatted(loop.id()),
          "move the reply to the repeat that contains the wait");
    }
  }

  private static boolean canTakeSignal(Step step) {
    return step instanceof Step.Child
        || (step instanceof Step.Wait pause && !pause.signals().isEmpty());
  }

  private void checkNext(Step.Carry carry, Kind first) {
    Kind next = expressions.kind(carry.next());
    if (first != Kind.NULL && next != Kind.NULL && !first.canEqual(next)) {
      diagnostics.error(
          DiagnosticCode.TYPE_MISMATCH,
          carry.next().span(),
          "'%s' begins as %s, but its next value is %s"
              .formatted(carry.name(), first.words(), next.words()),
          "give both the same type, or begin with null");
    }
  }

  /** With {@code until false}, something else ends a loop, such as a cancellation. */
  private static boolean endsFromElsewhere(Step.Repeat loop) {
    return loop.until() instanceof Expr.Literal(Value.Bool(boolean holds), _) && !holds;
  }

  private void checkPause(Step.Repeat loop) {
    if (!loop.pause().isZero()
        || loop.computedEvery().isPresent()
        || Step.all(loop.steps()).stream().anyMatch(Step.Wait.class::isInstance)) {
      return;
    }
    if (loop.every().isEmpty()) {
      diagnostics.error(
          DiagnosticCode.MISSING_KEY,
          loop.span(),
          "'%s' needs a pause, because its rounds have no 'wait'".formatted(loop.id()),
          "add every: 10s beside max"
              + (runsTask(loop.steps()) ? ", or every: 0s for no pause" : ""));
    } else if (!runsTask(loop.steps())) {
      diagnostics.error(
          DiagnosticCode.BAD_VALUE,
          loop.span(),
          "'%s' has every: 0s, but a round can end without a task of its own".formatted(loop.id()),
          "add a task without 'if', or write a pause such as every: 1ms");
    }
  }

  /** Whether each way through some steps has a task. */
  private static boolean runsTask(List<Step> steps) {
    return steps.stream()
        .filter(step -> step.condition().isEmpty())
        .anyMatch(
            step ->
                switch (step) {
                  case Step.Task _ -> true;
                  case Step.Repeat inner -> runsTask(inner.steps());
                  case Step.Switch choice ->
                      runsTask(choice.otherwise())
                          && choice.cases().stream().allMatch(it -> runsTask(it.steps()));
                  default -> false;
                });
  }

  private void checkElementName(Step.Foreach loop) {
    String name = loop.as();
    if (scope.isFixed(name) || graph.contains(name) || scope.elements().contains(name)) {
      diagnostics.error(
          DiagnosticCode.ELEMENT_NAME,
          loop.span(),
          "the elements of '%s' cannot be called '%s', because this name has another meaning here"
              .formatted(loop.id(), name),
          "choose another name for the element");
    }
  }

  private void checkNotEmpty(Step loop) {
    if (loop.inside().getFirst().isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          loop.span(),
          "'%s' has no tasks".formatted(loop.id()),
          "add tasks, or remove the loop");
    }
  }
}
