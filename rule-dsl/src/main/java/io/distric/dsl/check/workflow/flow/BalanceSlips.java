package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the flows after which a sum differs from the effects that stand. */
record BalanceSlips(Flow flow, Slips slips) {

  void find() {
    for (FlowStep step : flow.steps) {
      if (step.source instanceof Step.Finish) {
        step.owners().stream()
            .filter(it -> it.source instanceof Step.Repeat loop && !loop.values().isEmpty())
            .forEach(loop -> checkFinish(step, loop));
      }
      if (step.source instanceof Step.Wait) {
        checkPeriod(step);
      }
      step.expressions().forEach(expr -> checkStatus(expr, step));
    }
    Stream.concat(flow.workflow.output().stream(), flow.workflow.state().stream())
        .forEach(entry -> checkStatus(entry.value(), null));
  }

  /** A wait between two loops with carry ends a period of an account, such as a month. */
  private void checkPeriod(FlowStep wait) {
    boolean compensates =
        flow.workflow.onFailure().filter(Workflow.OnFailure::compensate).isPresent();
    String cause = compensates ? "compensate" : Options.AUTO_UNDO;
    if (!(undoes(wait) || Flow.undoesOnFailure(flow.workflow))
        || wait.owners().stream().noneMatch(it -> Accounts.carries(it.source))) {
      return;
    }
    String message =
        undoes(wait)
            ? "a signal in undo_on undoes '%s' for all rounds inside '%s', also the finished ones"
            : "after a failure or cancellation, "
                + cause
                + " undoes '%s' for all rounds, also those"
                + " before the last '%s'";
    String change =
        slips.byForm(
            "remove " + cause,
            (compensates ? "remove compensate, " : "") + "write auto_undo: false");
    String remedy =
        "to keep these effects, %s, and keep the undo"
            .formatted(undoes(wait) ? "remove undo_on" : change);
    Step.all(List.of(wait.source)).stream()
        .filter(Accounts::isAccount)
        .flatMap(loop -> Step.all(List.of(loop)).stream())
        .filter(it -> it instanceof Step.Task task && task.undo().isPresent())
        .findFirst()
        .ifPresent(
            task ->
                slips.add(
                    DiagnosticCode.ACCOUNT_REVERSED,
                    wait,
                    message.formatted(task.id(), wait.id()),
                    remedy));
  }

  private void checkFinish(FlowStep finish, FlowStep loop) {
    List<FlowStep> tasks =
        flow.order.inside(loop).stream().filter(FlowStep::isTaskOrStart).toList();
    FlowStep before =
        tasks.stream()
            .filter(it -> it.hasEffect() && finish.follows(it) && canHaveRun(it, finish))
            .findFirst()
            .orElse(null);
    FlowStep after = tasks.stream().filter(it -> it.follows(finish)).findFirst().orElse(null);
    if (before != null && after != null) {
      slips.add(
          DiagnosticCode.FINISH_CUTS_ROUND,
          finish,
          "'%s' leaves out '%s', so this round does not count for the values of '%s', although '%s' has had its effect"
              .formatted(finish.id(), after.id(), loop.id(), before.id()),
          slips
              .byForm(
                  "let '%s' wait for '%s', and give '%2$s' an 'if'",
                  "move '%s' behind '%s', and put '%2$s' into if … { }")
              .formatted(finish.id(), after.id()));
    }
  }

  /** A refused task counts as not run, because it has no effect. */
  private boolean canHaveRun(FlowStep task, FlowStep finish) {
    return !finish.isInRefusalOf(task) && !flow.running(task).and(flow.running(finish)).isNever();
  }

  /** Finds {@code post.status == "completed"}. The reader is null for a clause of the workflow. */
  private void checkStatus(Expr whole, @Nullable FlowStep reader) {
    for (Expr part : SubExpressions.deep(whole)) {
      List<Expr> operands = SubExpressions.of(part);
      if (operands.stream()
          .anyMatch(
              it ->
                  it instanceof Expr.Literal(Value.Text(String text), _)
                      && text.equals("completed"))) {
        for (Expr operand : operands) {
          if (operand instanceof Expr.Path path && Reads.isField(path, path.head(), "status")) {
            checkStatus(path, whole, reader);
          }
        }
      }
    }
  }

  private void checkStatus(Expr.Path status, Expr whole, @Nullable FlowStep reader) {
    FlowStep task = flow.order.named(status.head());
    if (task == null || !(task.source instanceof Step.Task source) || source.undo().isEmpty()) {
      return;
    }
    FlowStep wait =
        task.owners().stream()
            .filter(it -> undoes(it) && (reader == null || !it.contains(reader)))
            .findFirst()
            .orElse(null);
    if (wait == null
        || ReadPaths.of(whole).stream()
            .anyMatch(
                it ->
                    it.head().equals(wait.id())
                        || Reads.isField(it, task.id(), WorkflowConstants.EFFECT_STANDS))) {
      return;
    }
    String message =
        "the status of '%s' stays \"completed\" after '%s' has undone it"
            .formatted(task.id(), wait.id());
    String remedy = "read %s.%s".formatted(task.id(), WorkflowConstants.EFFECT_STANDS);
    if (reader == null) {
      slips.addOfClause(DiagnosticCode.STATUS_OF_UNDONE, status.span(), message, remedy);
    } else {
      slips.add(DiagnosticCode.STATUS_OF_UNDONE, reader, status.span(), message, remedy);
    }
  }

  private static boolean undoes(FlowStep step) {
    return step.source instanceof Step.Wait wait
        && wait.block().filter(it -> !it.undoOn().isEmpty()).isPresent();
  }
}
