package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.MessageTime;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns of {@code now()} and {@code today()} in steps that can run long after the message. */
record ClockChecker(StepGraph graph, DeclaredNames declared, ItemDiagnostics diagnostics) {

  void check(Workflow workflow) {
    for (Step step : workflow.allSteps()) {
      Optional<Expr.Call> call =
          MessageTime.readBy(
              Stream.concat(step.condition().stream(), WorkflowConstants.expressions(step)));
      call.ifPresent(
          it -> warn(it, "'" + Flow.nameOf(step) + "'", delays().filter(d -> delays(d, step))));
    }
    MessageTime.readBy(workflow.output().stream().map(Expr.Entry::value))
        .ifPresent(
            it -> warn(it, "the output", delays().filter(d -> !graph.runsOnFailure(d.id()))));
    MessageTime.readBy(workflow.state().stream().map(Expr.Entry::value))
        .filter(_ -> delays().findAny().isPresent())
        .ifPresent(this::warnOfState);
  }

  private void warnOfState(Expr.Call call) {
    diagnostics.doubt(
        DiagnosticCode.TIME_OF_MESSAGE,
        call.span(),
        "%s() belongs to the first message, and not to the time at which the state is read"
            .formatted(call.function()),
        "show a time, such as a due date, and let the reader compare it with the current one");
  }

  /** Returns the steps that can take any time. */
  private Stream<Step> delays() {
    return graph.steps().stream().filter(it -> waits(it) || runsWaitingChild(it));
  }

  private static boolean waits(Step step) {
    return step instanceof Step.Wait || step instanceof Step.Repeat;
  }

  private boolean runsWaitingChild(Step step) {
    return step instanceof Step.Child child
        && declared.workflow(child.workflow()).stream()
            .flatMap(
                it ->
                    Stream.concat(
                        Stream.of(it),
                        WorkflowCalls.reachable(it, declared::workflow).stream()
                            .flatMap(id -> declared.workflow(id).stream())))
            .map(Workflow::allSteps)
            .flatMap(List::stream)
            .anyMatch(ClockChecker::waits);
  }

  private boolean delays(Step delay, Step step) {
    if (delay.id().equals(step.id())) {
      return step instanceof Step.Repeat;
    }
    // The first steps of a while begin together with their wait.
    if (delay instanceof Step.Wait && graph.inside(delay.id()).contains(step.id())) {
      return false;
    }
    return graph.isBefore(delay.id(), step.id())
        || (graph.runsOnFailure(step.id()) && !graph.runsOnFailure(delay.id()));
  }

  private void warn(Expr.Call call, String reader, Stream<Step> delays) {
    delays
        .findFirst()
        .ifPresent(
            delay ->
                diagnostics.doubt(
                    DiagnosticCode.TIME_OF_MESSAGE,
                    call.span(),
                    "%s() is the %s of the first message, but %s can come much later, because of '%s'"
                        .formatted(
                            call.function(),
                            call.function().equals("now") ? "time" : "day",
                            reader,
                            delay.id()),
                    MessageTime.choice(call)));
  }
}
