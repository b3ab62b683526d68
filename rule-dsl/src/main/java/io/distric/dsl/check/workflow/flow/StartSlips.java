package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds wrong assumptions about child workflows and detached ones. */
record StartSlips(Flow flow, Reads reads, Surroundings surroundings, Slips slips) {

  void find() {
    boolean isChild = surroundings.isChild(flow.workflow);
    for (FlowStep step : flow.steps) {
      if (step.source instanceof Step.Detached start) {
        checkStatus(step, start);
        checkAccount(step, start);
      }
      if (isChild && step.hasEffect()) {
        checkId(step);
      }
    }
    checkTimes();
  }

  /** The status has a meaning of its own if the start can be skipped or refused. */
  private void checkStatus(FlowStep step, Step.Detached start) {
    if (start.condition().isPresent()
        || step.isInBranch()
        || (start.optional() && start.onRunning().equals(Optional.of(Step.OnRunning.FAIL)))) {
      return;
    }
    // After a failure, and in the state, the status shows whether the step has run.
    Stream<Expr.Path> ofSteps =
        reads.of(step.id()).stream()
            .filter(it -> it.step() != null && it.step().onFailure == step.onFailure)
            .map(Reads.Read::path);
    Stream.concat(ofSteps, output().flatMap(it -> ReadPaths.of(it).stream()))
        .filter(
            it -> Reads.isField(it, step.id(), "status") || Reads.isField(it, step.id(), "error"))
        .findFirst()
        .ifPresent(
            path ->
                slips.add(
                    DiagnosticCode.STATUS_OF_START,
                    step,
                    path.span(),
                    "%s only tells whether workflow '%s' has started, and not how it ends"
                        .formatted(ExpressionPrinter.shown(path), start.workflow()),
                    surroundings.runsOnce(start.workflow())
                        ? "a workflow with once cannot be a child, so move the steps that need its"
                            + " end into it"
                        : "to wait for its end, remove 'detached'"));
  }

  private void checkAccount(FlowStep step, Step.Detached start) {
    if (start.onRunning().isEmpty() && surroundings.isAccountWithKey(start.workflow())) {
      slips.add(
          DiagnosticCode.SECOND_ACCOUNT,
          step,
          "'%s' starts workflow '%s' also if its key has an open instance; each then carries its own values"
              .formatted(step.id(), start.workflow()),
          FixHint.OPTION.of("on_running: \"skip\"") + ", or \"fail\"");
    }
  }

  /** A key of the author decides whether the effect happens again. */
  private void checkId(FlowStep step) {
    Stream<Expr> identity =
        step.source instanceof Step.Task task
            ? task.options()
                .idempotencyKey()
                .map(Stream::of)
                .orElseGet(() -> task.params().stream().map(Expr.Entry::value))
            : WorkflowConstants.expressions(step.source);
    identity
        .flatMap(it -> ReadPaths.of(it).stream())
        .filter(it -> Reads.isField(it, "instance", "id"))
        .findFirst()
        .ifPresent(
            path ->
                slips.add(
                    DiagnosticCode.ID_OF_CHILD,
                    step,
                    path.span(),
                    "if the child workflow '%s' starts again, it has another instance.id, so '%s' can have its effect twice"
                        .formatted(flow.workflow.id(), step.id()),
                    "let the parent pass a value that stays the same, such as input.order; or make"
                        + " that value the idempotency_key"));
  }

  /** The checker reports the steps that are late because of this workflow. */
  private void checkTimes() {
    Map<FlowStep, Expr.Call> calls = new LinkedHashMap<>();
    flow.steps.forEach(
        step -> MessageTime.readBy(step.expressions()).ifPresent(it -> calls.put(step, it)));
    Optional<Expr.Call> ofOutput = MessageTime.readBy(output());
    String delay =
        calls.isEmpty() && ofOutput.isEmpty()
            ? null
            : surroundings.delayBefore(flow.workflow).orElse(null);
    if (delay == null) {
      return;
    }
    DiagnosticCode code = DiagnosticCode.TIME_OF_STARTER;
    calls.forEach(
        (step, call) -> {
          if (surroundings.delayOf(step, flow.order).isEmpty()) {
            slips.add(code, step, call.span(), late(call, delay), MessageTime.choice(call));
          }
        });
    ofOutput
        .filter(_ -> flow.steps.stream().noneMatch(it -> !it.onFailure && surroundings.delays(it)))
        .ifPresent(
            call ->
                slips.addOfClause(code, call.span(), late(call, delay), MessageTime.choice(call)));
  }

  private String late(Expr.Call call, String delay) {
    return "%s() belongs to the first message, but workflow '%s' can start much later, because of %s"
        .formatted(call.function(), flow.workflow.id(), delay);
  }

  private Stream<Expr> output() {
    return flow.workflow.output().stream().map(Expr.Entry::value);
  }
}
