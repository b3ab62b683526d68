package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds tasks that run after a rejection, a time-out or a missing value that nothing handles. */
final class OutcomeSlips {

  private final Flow flow;
  private final Reads reads;
  private final Surroundings surroundings;
  private final Slips slips;
  private final UnreadAnswers unread;
  private final List<FlowStep> effects;

  /** The waits whose answers have a finding. */
  private final Set<FlowStep> judged = new HashSet<>();

  OutcomeSlips(Flow flow, Reads reads, Surroundings surroundings, Slips slips) {
    this.flow = flow;
    this.reads = reads;
    this.surroundings = surroundings;
    this.slips = slips;
    this.unread = new UnreadAnswers(flow, reads, surroundings, slips);
    this.effects = new ArrayList<>(flow.steps.stream().filter(FlowStep::hasEffect).toList());
  }

  /**
   * Reports the slips.
   *
   * @param reported the tasks that other warnings name already
   */
  void find(Set<FlowStep> reported) {
    if (flow.steps.isEmpty()) {
      return;
    }
    effects.removeAll(reported);
    for (Outcome outcome : flow.subjects.outcomes) {
      if (flow.implied(outcome).isNever()) {
        continue;
      }
      FlowStep step = outcome.subject().step;
      switch (outcome.kind()) {
        case SIGNAL, FALSE -> checkAnswer(Objects.requireNonNull(step), outcome);
        case TIMED_OUT, FAILED -> checkFailure(Objects.requireNonNull(step), outcome);
        case STEPS_ENDED -> {
          checkNegations(outcome, new Reactions(flow, reads, outcome));
          checkStrictTests(Objects.requireNonNull(step), outcome);
        }
        case MISSING -> checkMissing(outcome);
        case COMPLETED, CASE, ENDS_WORKFLOW, SKIPPED, TRUE, NULL, EXISTS, NO_RESULT -> {}
      }
    }
    flow.steps.stream()
        .filter(it -> it.isApproval() || it.source instanceof Step.Child)
        .filter(it -> reported.isEmpty() && !judged.contains(it))
        .forEach(unread::check);
  }

  private void checkAnswer(FlowStep wait, Outcome outcome) {
    if (outcome.isRejection() && (!outcome.isAnswer() || unread.isDecisive(wait, outcome))) {
      String name = outcome.subject().name();
      String test =
          outcome.kind() == Kind.FALSE
              ? name + " == false"
              : name + ".signal == " + outcome.quoted();
      reportUnread(wait, outcome, new Reactions(flow, reads, outcome), test);
    }
  }

  private void checkFailure(FlowStep step, Outcome outcome) {
    Reactions reactions = new Reactions(flow, reads, outcome);
    checkNegations(outcome, reactions);
    if (outcome.kind() == Kind.TIMED_OUT) {
      checkStrictTests(step, outcome);
    }
    String test = step.id() + ".status == \"failed\"";
    if (reportOpenGuard(outcome, reactions, "begin its condition with '" + test + " or'")) {
      return;
    }
    if (step.source instanceof Step.Wait) {
      boolean asks =
          step.isApproval()
              || flow.subjects.of(step).stream()
                  .flatMap(it -> it.outcomes.stream())
                  .anyMatch(it -> it.isRejection() || (it.isConsent() && reactions.hasNotice()));
      if (outcome.kind() == Kind.TIMED_OUT && (asks || !reactions.isRead())) {
        reportUnread(step, outcome, reactions, test);
      }
    } else {
      surroundings
          .approvalIn(step.source)
          .ifPresent(it -> checkSkippedApproval(step, it, outcome, reactions));
    }
  }

  private void checkSkippedApproval(
      FlowStep step, String approval, Outcome failed, Reactions reactions) {
    DiagnosticCode code = DiagnosticCode.APPROVAL_OPTIONAL;
    flow.steps.stream()
        .filter(it -> it.isTaskOrStart() && runsUninformed(it, failed, reactions))
        .filter(it -> !reactions.followsNotice(it))
        .filter(it -> Subjects.isKnown(step, it) || !reactions.isRead())
        .filter(it -> !slips.isIntended(code, it))
        .findFirst()
        .ifPresent(
            next ->
                slips.add(
                    code,
                    step,
                    "if the optional step '%s' fails, step '%s' runs without the approval '%s'"
                        .formatted(step.id(), next.id(), approval),
                    slips
                        .byForm(
                            "remove 'optional', or give '%s' the condition %s.status =="
                                + " \"completed\"",
                            "remove 'optional', or put '%s' into if %s.status == \"completed\" { …"
                                + " }")
                        .formatted(next.id(), step.id())));
  }

  private void checkMissing(Outcome outcome) {
    FlowStep step = outcome.subject().step;
    if (step != null && step.source instanceof Step.Task task && surroundings.alwaysDecides(task)) {
      return;
    }
    String remedy = "add 'or %s is missing' to its condition".formatted(outcome.subject().name());
    reportOpenGuard(outcome, new Reactions(flow, reads, outcome), remedy);
  }

  /**
   * Reports a guard that lets a task run because it lacks a value. Returns whether there is one.
   */
  private boolean reportOpenGuard(Outcome outcome, Reactions reactions, String remedy) {
    for (FlowStep guard : reactions.undecided) {
      if (!guard.endsWorkflow()
          && !(guard.isSwitch()
              && flow.order.inside(guard).stream().anyMatch(FlowStep::endsWorkflow))) {
        continue;
      }
      Optional<FlowStep> task =
          firstUninformed(
              outcome, reactions, it -> it.follows(guard) && !reactions.followsNotice(it));
      if (task.isPresent()) {
        slips.add(
            DiagnosticCode.CONDITION_WITHOUT_VALUE,
            guard,
            "if %s, '%s' has no value to test, and step '%s' runs"
                .formatted(outcome.sentence(), guard.id(), task.get().id()),
            (guard.isSwitch() ? "end the workflow in 'else'" : remedy)
                + ", or give the value a default with '??' for which '%s' ends the workflow"
                    .formatted(guard.id()));
        return true;
      }
    }
    return false;
  }

  /** Finds steps that fail under {@code strict_values} whenever a wait ends without a signal. */
  private void checkStrictTests(FlowStep wait, Outcome outcome) {
    // With 'steps', such a test is an error that the checker has reported.
    if (!flow.subjects.strict || slips.isOrdered()) {
      return;
    }
    Set<FlowStep> reported = new HashSet<>();
    for (Reads.Read read : reads.of(wait.id())) {
      FlowStep step = read.step();
      if (step != null
          && read.decides()
          && Subjects.isKnown(wait, step)
          && outcome.valueOf(read.path()).equals(Guess.MISSING)
          && hasFault(step, outcome)
          && reported.add(step)) {
        String path = ExpressionPrinter.print(read.path());
        String fallback = path.equals(wait.id() + ".signal") ? "\"\"" : "…";
        String status = outcome.isFailure() ? ", or test %s.status first".formatted(wait.id()) : "";
        slips.add(
            DiagnosticCode.CONDITION_WITHOUT_VALUE,
            step,
            "if %s, %s is missing, so step '%s' fails with value_invalid"
                .formatted(outcome.sentence(), path, step.id()),
            "write (%s ?? %s)%s".formatted(path, fallback, status));
      }
    }
  }

  private boolean hasFault(FlowStep step, Outcome outcome) {
    Evaluation evaluation = flow.subjects.evaluation(step, outcome);
    if (step.source instanceof Step.Switch choice
        && flow.running(step).allows(outcome)
        && evaluation.value(choice.on()).isAbsent()) {
      return true;
    }
    return flow.reached(step).allows(outcome)
        && step.source.condition().filter(evaluation::hasFault).isPresent();
  }

  /** Finds tests such as {@code w.signal != "paid"}, which are not true if there is no signal. */
  private void checkNegations(Outcome outcome, Reactions reactions) {
    List<String> signal = List.of(outcome.subject().name(), "signal");
    for (FlowStep step : new LinkedHashSet<>(reactions.undecided)) {
      Expr condition = step.source.condition().orElse(null);
      if (condition != null
          && !step.endsWorkflow()
          && !step.isApproval()
          && !flow.running(step).isNever()
          && negates(condition, false, signal)) {
        slips.add(
            DiagnosticCode.CONDITION_WITHOUT_VALUE,
            step,
            "step '%s' is skipped if %s, because a comparison with a missing signal is not true"
                .formatted(step.id(), outcome.sentence()),
            "to run it in this case, compare (%s.signal ?? \"\")".formatted(signal.getFirst()));
      }
    }
  }

  private static boolean negates(Expr expr, boolean negated, List<String> names) {
    if (expr instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      return negates(operand, !negated, names);
    }
    if (!(expr instanceof Expr.Binary binary)) {
      return false;
    }
    if (Evaluation.joins(binary)) {
      return binary.operands().stream().anyMatch(it -> negates(it, negated, names));
    }
    boolean differs =
        binary.operator() == Expr.BinaryOperator.NOT_EQUAL
            || binary.operator() == Expr.BinaryOperator.NOT_IN;
    return differs != negated
        && Stream.of(binary.left(), binary.right())
            .anyMatch(it -> it instanceof Expr.Path path && Subject.overlaps(path, names));
  }

  /**
   * If the outcome stops some tasks, the others can be meant for all outcomes. Then only those are
   * suspect that follow a stopped task, because a skipped step does not skip its followers. A task
   * that also follows a notice joins both ways.
   */
  private void reportUnread(FlowStep wait, Outcome outcome, Reactions reactions, String test) {
    DiagnosticCode code = DiagnosticCode.OUTCOME_UNREAD;
    // Outside a loop or block, the tests inside it are enough.
    Predicate<FlowStep> suspect =
        it ->
            !(flow.isUndone(it) && reactions.failsWorkflow())
                && (Subjects.isKnown(wait, it) || !reactions.isRead())
                && (!outcome.isAnswer() || runsAfterEachAnswer(it, outcome.subject()));
    if (slips.isIntended(code, wait) || firstUninformed(outcome, reactions, suspect).isEmpty()) {
      return;
    }
    BitSet stopped = new BitSet();
    for (FlowStep task : effects) {
      if (!flow.running(task).allows(outcome) && flow.runsAsUsual(task, outcome)) {
        stopped.set(task.index);
      }
    }
    firstUninformed(
            outcome,
            reactions,
            suspect
                .and(
                    it ->
                        stopped.isEmpty()
                            || (stopped.intersects(it.before) && !reactions.followsNotice(it)))
                .and(it -> !slips.isIntended(code, it)))
        .ifPresent(task -> report(task, wait, outcome, test));
  }

  private void report(FlowStep task, FlowStep wait, Outcome outcome, String test) {
    boolean isFirst = judged.add(wait);
    if (!outcome.isAnswer()) {
      slips.add(
          DiagnosticCode.OUTCOME_UNREAD,
          task,
          "step '%s' also runs if %s".formatted(task.id(), outcome.sentence()),
          slips.byForm(
              "let it wait for a step such as fail stop: \"refused\" after %s if %s, or give it a condition"
                  .formatted(wait.id(), test),
              outcome.isFailure()
                  ? "replace 'optional' of '%s' by on timeout { … }".formatted(wait.id())
                  : "end this path behind the wait, as in if %s { fail refused: \"refused\" }"
                      .formatted(test)));
    } else if (isFirst) {
      unread.reportTask(task, wait, outcome);
    }
  }

  private boolean runsAfterEachAnswer(FlowStep task, Subject answer) {
    return answer.outcomes.stream().filter(Outcome::isAnswer).allMatch(flow.running(task)::allows);
  }

  private Optional<FlowStep> firstUninformed(
      Outcome outcome, Reactions reactions, Predicate<FlowStep> wanted) {
    for (FlowStep task : effects) {
      if (runsUninformed(task, outcome, reactions) && wanted.test(task)) {
        return Optional.of(task);
      }
    }
    return Optional.empty();
  }

  /** Returns whether a task runs after an outcome as after the usual ones, and nothing notices. */
  private boolean runsUninformed(FlowStep task, Outcome outcome, Reactions reactions) {
    FlowStep source = outcome.subject().step;
    return (source == null || task.follows(source))
        && flow.running(task).allows(outcome)
        && !reactions.informs(task)
        && flow.runsAsUsual(task, outcome);
  }
}
