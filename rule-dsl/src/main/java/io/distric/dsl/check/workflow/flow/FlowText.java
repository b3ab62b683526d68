package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.workflow.flow.Backtracking.Result;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes when the steps of a workflow run, for people. A line with "only" needs a proof that the
 * other outcomes are impossible, and a line with "also" needs a run that shows it. Thread-safe.
 */
public final class FlowText {

  private static final String OMITTED = "further conditions are omitted";

  /** Maximum number of endings beside a step that are examined. */
  private static final int BESIDE_MAX = 32;

  private final Flow flow;
  private final int linesMax;
  private final List<FlowStep> endings;
  private final RunValues values;

  /**
   * Describes the results of an analysis.
   *
   * @param linesMax maximum number of conditions of a step; one more line says that there are more
   */
  public FlowText(Flow flow, int linesMax) {
    this.flow = flow;
    this.linesMax = linesMax;
    this.values = new RunValues(flow, new Samples(flow));
    this.endings = flow.steps.stream().filter(it -> it.endsWorkflow() && !it.onFailure).toList();
  }

  /**
   * Returns the conditions of a step, the nearest first. Each continues the words "it runs", as in
   * {@code only if ok gets "approved"}. Empty if the step always runs, or does not exist.
   */
  public List<String> conditions(String id) {
    return lines(id, false);
  }

  /**
   * Returns the {@link #conditions} for a reader without a graph. They also name the nearest steps
   * that must succeed first.
   */
  public List<String> conditionsWithOrder(String id) {
    return lines(id, true);
  }

  private synchronized List<String> lines(String id, boolean withOrder) {
    FlowStep step = flow.order.named(id);
    if (step == null) {
      return List.of();
    }
    if (flow.steps.isEmpty()) {
      return List.of("under unknown conditions, because the workflow is too large or has a cycle");
    }
    if (flow.running(step).isNever()) {
      return List.of("never");
    }
    List<String> lines = new ArrayList<>();
    step.source.condition().ifPresent(it -> lines.add(ownCondition(step, it)));
    if (step.owner != null) {
      lines.add(insideOf(step.owner));
    }
    if (step.onFailure) {
      lines.add("only after a failure of the workflow");
    }
    List<FlowStep> beside =
        endings.stream().filter(it -> flow.runBeside(it, step)).limit(BESIDE_MAX + 1L).toList();
    List<FlowStep> first = beside.stream().filter(it -> decidesFirst(it, step)).toList();
    RunSearch runs = new RunSearch(flow, values, step, first);
    BitSet implied = new BitSet();
    List<Outcome> ofStep = List.of();
    for (Subject subject : subjectsBefore(step)) {
      if (lines.size() > linesMax) {
        break;
      }
      List<Outcome> allowed = allowed(subject, step, runs);
      if (allowed.isEmpty()) {
        return List.of("never");
      }
      ofStep = subject.isStep() ? allowed : ofStep;
      if (subject.step != null && subject.step.isUnnamed()) {
        branch(subject.step, allowed).ifPresent(lines::add);
      } else if (withOrder && !step.onFailure && mustSucceed(subject)) {
        success(subject, allowed, implied).ifPresent(lines::add);
      } else {
        describe(subject, allowed, ofStep, runs).ifPresent(lines::add);
      }
    }
    for (FlowStep ending : beside) {
      if (first.contains(ending)) {
        lines.add(unless(ending.id()));
      } else if (step.isTaskOrStart() && lines.size() <= linesMax && runs.runsWith(ending)) {
        lines.add("also before " + ending.id() + " has decided");
      }
    }
    return lines.size() <= linesMax && beside.size() <= BESIDE_MAX && !runs.hasReachedLimit()
        ? List.copyOf(lines)
        : Stream.concat(lines.stream().limit(linesMax), Stream.of(OMITTED)).toList();
  }

  /** Returns whether an ending prevents a step that does not wait for it, by being faster. */
  private boolean decidesFirst(FlowStep ending, FlowStep step) {
    // The engine gives no task to a worker if the same command ends the instance.
    return (ending.owner == null || ending.owner.equals(step.owner))
        && onlyBefore(ending, step).allMatch(it -> it.isSwitch() || it.endsWorkflow())
        && (step.source instanceof Step.Task
            || onlyBefore(step, ending).anyMatch(it -> isAlwaysAfter(it, ending)));
  }

  private boolean isAlwaysAfter(FlowStep task, FlowStep ending) {
    return task.source instanceof Step.Task
        && task.parent == null
        && task.tests().isEmpty()
        && decidesFirst(ending, task);
  }

  private Stream<FlowStep> onlyBefore(FlowStep step, FlowStep other) {
    BitSet own = (BitSet) step.before.clone();
    own.andNot(other.before);
    return own.stream().mapToObj(flow.order.steps::get);
  }

  private List<Subject> subjectsBefore(FlowStep step) {
    List<Subject> subjects = new ArrayList<>();
    for (int i = step.before.length() - 1; i >= 0; i = step.before.previousSetBit(i - 1)) {
      FlowStep earlier = flow.order.steps.get(i);
      if (Subjects.isKnown(earlier, step)) {
        subjects.addAll(flow.subjects.of(earlier));
      }
    }
    subjects.addAll(flow.subjects.inputs);
    return subjects;
  }

  private List<Outcome> allowed(Subject subject, FlowStep step, RunSearch runs) {
    List<Outcome> allowed = subject.outcomes.stream().filter(flow.running(step)::allows).toList();
    return allowed.size() == 1
        ? allowed
        : allowed.stream().filter(it -> runs.after(it) != Result.IMPOSSIBLE).toList();
  }

  /** Describes an {@code if}. The line of a wait already tells of its {@code on timeout}. */
  private static Optional<String> branch(FlowStep step, List<Outcome> allowed) {
    Outcome outcome = allowed.getFirst();
    if (!Unnamed.IF.marks(step.source) || allowed.size() > 1 || outcome.kind() != Kind.CASE) {
      return Optional.empty();
    }
    Expr test = step.tests().getFirst();
    String text =
        outcome.number() == outcome.subject().firstNumber()
            ? ExpressionPrinter.print(test)
            : negated(test);
    return Optional.of("only if " + ExpressionPrinter.shortened(text, 200));
  }

  private static String negated(Expr test) {
    if (test instanceof Expr.Unary not) {
      return ExpressionPrinter.print(not.operand());
    }
    return (test instanceof Expr.Path ? "not %s" : "not (%s)")
        .formatted(ExpressionPrinter.print(test));
  }

  private static String unless(String ending) {
    return "only if " + ending + " does not end the workflow";
  }

  private static String ownCondition(FlowStep step, Expr condition) {
    String text = ExpressionPrinter.shortened(ExpressionPrinter.print(condition), 200);
    return step.isApproval() ? "if " + text + ", or if this cannot be decided" : "if " + text;
  }

  private static String insideOf(FlowStep owner) {
    if (owner.source instanceof Step.Wait) {
      return "only while " + owner.id() + " waits";
    }
    if (!(owner.source instanceof Step.Foreach loop)) {
      return "in each round of " + owner.id();
    }
    return "for each element of "
        + owner.id()
        + loop.keepGoing()
            .map(it -> ", until " + it + (it == 1 ? " has" : " have") + " failed")
            .orElse("");
  }

  /** Returns whether a step that runs has only one outcome after which the workflow continues. */
  private static boolean mustSucceed(Subject subject) {
    return subject.outcomes.getFirst().hasResult()
        && subject.outcomes.stream().skip(1).allMatch(it -> it.kind() == Kind.SKIPPED);
  }

  /** Describes such a step, unless it is {@code implied}: a step that follows it has a line. */
  private static Optional<String> success(Subject subject, List<Outcome> allowed, BitSet implied) {
    FlowStep step = Objects.requireNonNull(subject.step);
    if (step.source.condition().isEmpty()
        && (implied.get(step.index) || !allowed.getFirst().hasResult())) {
      return Optional.empty();
    }
    if (allowed.getLast().hasResult()) {
      implied.or(step.before);
    }
    return Optional.of(line("only if ", subject, allowed));
  }

  /** Names the outcomes of a field's step in place of "is missing", which would hide the cause. */
  private static String only(Subject subject, List<Outcome> allowed, List<Outcome> ofStep) {
    List<Outcome> own = allowed.stream().filter(it -> it.kind() != Kind.NO_RESULT).toList();
    List<Outcome> causes = ofStep.stream().filter(it -> !it.hasResult()).toList();
    String text = line("only if ", subject, own);
    return own.size() == allowed.size() || causes.isEmpty()
        ? text
        : text + line(", or if ", causes.getFirst().subject(), causes);
  }

  private static Optional<String> describe(
      Subject subject, List<Outcome> allowed, List<Outcome> ofStep, RunSearch runs) {
    if (subject.outcomes.stream().anyMatch(it -> !allowed.contains(it) && !isImplied(it))) {
      if (subject.outcomes.getFirst().kind() == Kind.ENDS_WORKFLOW) {
        return Optional.of(unless(subject.name()));
      }
      return allowed.getFirst().kind() == Kind.NO_RESULT
          ? Optional.empty()
          : Optional.of(only(subject, allowed, ofStep));
    }
    List<Outcome> unusual =
        allowed.stream()
            .skip(1)
            .filter(it -> isUnusual(it) && runs.after(it) == Result.FOUND)
            .toList();
    return unusual.isEmpty() ? Optional.empty() : Optional.of(line("also if ", subject, unusual));
  }

  /**
   * Returns whether the line about a step or its switch already says that an outcome is excluded.
   */
  private static boolean isImplied(Outcome outcome) {
    FlowStep step = outcome.subject().step;
    return outcome.kind() == Kind.NO_RESULT
        || (outcome.kind() == Kind.SKIPPED && step != null && step.source.condition().isEmpty());
  }

  private static boolean isUnusual(Outcome outcome) {
    FlowStep step = outcome.subject().step;
    return switch (outcome.kind()) {
      case SIGNAL, STEPS_ENDED, TIMED_OUT, FAILED, FALSE -> true;
      case SKIPPED -> step != null && step.source.condition().isPresent();
      case MISSING -> step != null && step.source instanceof Step.Task;
      case COMPLETED, CASE, ENDS_WORKFLOW, TRUE, NULL, EXISTS, NO_RESULT -> false;
    };
  }

  private static String line(String start, Subject subject, List<Outcome> outcomes) {
    Stream<String> phrases = outcomes.stream().map(Outcome::phrase).distinct();
    return ExpressionPrinter.shortened(
        start + subject.name() + " " + phrases.collect(Collectors.joining(" or ")), 200);
  }
}
