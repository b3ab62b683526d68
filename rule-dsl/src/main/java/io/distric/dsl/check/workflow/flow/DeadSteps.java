package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.time.Duration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds steps that never run because of their conditions or of a time limit, and idle undos. */
final class DeadSteps {

  private final Flow flow;
  private final Slips slips;

  /** For each step: the earliest times of its start and end, from the start of its instance. */
  private final Duration[] starts;

  private final Duration[] ends;

  /** The steps that come too late. */
  private final BitSet late = new BitSet();

  DeadSteps(Flow flow, Slips slips) {
    this.flow = flow;
    this.slips = slips;
    this.starts = new Duration[flow.steps.size()];
    this.ends = new Duration[flow.steps.size()];
  }

  void find() {
    for (FlowStep step : flow.steps) {
      checkCondition(step);
      checkTime(step);
      if (step.source instanceof Step.Wait wait && !wait.signals().isEmpty()) {
        checkUndos(step);
      }
    }
  }

  /** Reports only the first of several steps that never run for the same reason. */
  private void checkCondition(FlowStep step) {
    if (!flow.running(step).isNever()
        || (step.owner != null && flow.running(step.owner).isNever())) {
      return;
    }
    Expr condition = step.source.condition().orElse(null);
    if (condition != null && !flow.reached(step).isNever()) {
      // A condition that is false because of a constant switches the step off.
      if ((flow.subjects.evaluation(step, null).truths(condition) & Evaluation.TRUE) != 0) {
        never(
            step,
            "%s is not true after any outcome of the steps before it"
                .formatted(ExpressionPrinter.shown(condition)),
            "correct the condition; it can see a failure or time-out only of a step with 'optional:"
                + " true'");
      }
    } else if (step.parent != null
        && step.parent.source instanceof Step.Switch choice
        && isFirstOfDeadCase(step, step.parent, choice)) {
      if (Unnamed.is(choice)) {
        never(
            step,
            "%s is not true after any outcome of the steps before it"
                .formatted(ExpressionPrinter.shown(choice.on())),
            "correct the condition; only an optional step can have failed here. A refusal needs on"
                + " refusal { … }, and a time-out needs on timeout { … }");
      } else {
        never(
            step,
            "'%s' never chooses its case".formatted(choice.id()),
            "correct or remove the case");
      }
    } else {
      step.awaited.stream()
          .filter(
              it ->
                  (flow.ended(it).isNever() || endsBefore(it, step)) && !flow.running(it).isNever())
          .findFirst()
          .ifPresent(
              it ->
                  never(
                      step,
                      "'%s' always ends the workflow".formatted(Flow.nameOf(it.source)),
                      slips.byForm(
                          "give '%s' a condition".formatted(it.id()),
                          "move the step up, or end the workflow in only some branches of an"
                              + " 'if'")));
    }
  }

  private boolean endsBefore(FlowStep first, FlowStep step) {
    return slips.isOrdered()
        && step.source.after().contains(first.id())
        && alwaysEnds(first.source);
  }

  private static boolean alwaysEnds(Step step) {
    return step instanceof Step.Switch
        ? step.inside().stream().allMatch(it -> it.stream().anyMatch(DeadSteps::alwaysEnds))
        : step instanceof Step.Fail || step instanceof Step.Finish;
  }

  private boolean isFirstOfDeadCase(FlowStep step, FlowStep parent, Step.Switch choice) {
    return step.branch < choice.cases().size()
        && choice.cases().get(step.branch).steps().getFirst().id().equals(step.id())
        && !flow.running(parent).isNever()
        && !flow.subjects.readBy(parent, choice.on()).isEmpty()
        && flow.implied(flow.subjects.of(parent).getFirst().outcomes.get(step.branch)).isNever();
  }

  private void never(FlowStep step, String reason, String remedy) {
    slips.add(
        DiagnosticCode.STEP_NEVER_RUNS,
        step,
        "step '%s' never runs: %s".formatted(Flow.nameOf(step.source), reason),
        remedy);
  }

  private void checkTime(FlowStep step) {
    Duration start =
        step.awaited.stream()
            .map(it -> ends[it.index])
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    Duration pause =
        step.source instanceof Step.Wait wait && !endsEarly(wait)
            ? length(step, wait.length())
            : null;
    boolean canBeSkipped = step.source.condition().isPresent() || step.isInBranch();
    starts[step.index] = start;
    ends[step.index] = pause == null || canBeSkipped ? start : start.plus(pause);
    if (pause != null && !step.onFailure && !late.intersects(step.before)) {
      checkLimits(step, start.plus(pause));
    }
  }

  private void checkLimits(FlowStep pause, Duration endInOwner) {
    Duration end = endInOwner;
    for (FlowStep owner = pause.owner; owner != null; owner = owner.owner) {
      if (owner.source instanceof Step.Wait wait && exceeds(end, limit(owner, wait))) {
        tooLate(pause, "the wait '" + owner.id() + "' ends", "give '" + owner.id() + "' more time");
        return;
      }
      end = end.plus(starts[owner.index]);
    }
    if (exceeds(end, flow.workflow.taskDefaults().deadline().orElse(null))) {
      tooLate(pause, "the deadline of the workflow passes", "give the workflow a later deadline");
    }
  }

  private void tooLate(FlowStep pause, String reason, String remedy) {
    late.set(pause.index);
    slips.add(
        DiagnosticCode.STEP_NEVER_RUNS,
        pause,
        "'%s' never completes, and no step after it runs: %s first".formatted(pause.id(), reason),
        "shorten the pause, or " + remedy);
  }

  private static boolean exceeds(Duration end, @Nullable Duration limit) {
    return limit != null && end.compareTo(limit) > 0;
  }

  private static boolean endsEarly(Step.Wait wait) {
    return wait.block().filter(Step.Block::endsWait).isPresent();
  }

  private @Nullable Duration limit(FlowStep step, Step.Wait wait) {
    return wait.signals().isEmpty()
        ? length(step, wait.length())
        : wait.timeout().orElse(length(step, wait.limit().timeout()));
  }

  /** Returns a constant duration. Longer ones than some thousand years could overflow a sum. */
  private @Nullable Duration length(FlowStep step, Optional<Expr> expr) {
    return expr.isPresent()
            && flow.subjects.evaluation(step, null).value(expr.get()).value()
                instanceof Value.Length(var length)
            && length.isPositive()
            && length.toDays() < 3_650_000
        ? length
        : null;
  }

  /** An undo in a block looks as if the signal of its wait started it. */
  private void checkUndos(FlowStep wait) {
    for (FlowStep around = wait; around != null; around = around.owner) {
      if (around.source instanceof Step.Wait outer
          && outer.block().filter(it -> !it.undoOn().isEmpty()).isPresent()) {
        return;
      }
    }
    flow.order.inside(wait).stream()
        .filter(
            it ->
                it.source instanceof Step.Task task
                    && task.undo().isPresent()
                    && wait.equals(waitAround(it))
                    && !Accounts.isInside(
                        it.owners().reversed().stream().map(owner -> owner.source).toList()))
        .findFirst()
        .ifPresent(
            task ->
                slips.add(
                    DiagnosticCode.UNDO_NOT_AT_SIGNAL,
                    wait,
                    "no signal of '%s' undoes task '%s', because the wait has no undo_on"
                        .formatted(wait.id(), task.id()),
                    FixHint.OPTION
                        .of("undo_on: [%s]")
                        .formatted(
                            flow.subjects.of(wait).getFirst().outcomes.getFirst().quoted())));
  }

  private static @Nullable FlowStep waitAround(FlowStep step) {
    FlowStep around = step.owner;
    while (around != null && !(around.source instanceof Step.Wait)) {
      around = around.owner;
    }
    return around;
  }
}
