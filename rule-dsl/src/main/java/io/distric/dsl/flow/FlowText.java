package io.distric.dsl.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.flow.Outcome.Kind;
import io.distric.dsl.print.ExpressionPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes when the steps of a workflow run, for people. */
public final class FlowText {

  private static final String OMITTED = "further conditions are omitted";

  private final Flow flow;
  private final int linesMax;
  private final List<FlowStep> endings;

  /**
   * Describes the results of an analysis.
   *
   * @param linesMax maximum number of conditions of a step; one more line says that there are more
   */
  public FlowText(Flow flow, int linesMax) {
    this.flow = flow;
    this.linesMax = linesMax;
    this.endings = flow.steps.stream().filter(it -> it.endsWorkflow() && !it.onFailure).toList();
  }

  /**
   * Returns the conditions of a step, the nearest first. Each continues the words "it runs", as in
   * {@code only if ok gets "approved"}. Empty if the step always runs, or does not exist.
   */
  public List<String> conditions(String id) {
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
    for (int i = step.before.length() - 1;
        i >= 0 && lines.size() <= linesMax;
        i = step.before.previousSetBit(i - 1)) {
      FlowStep earlier = flow.order.steps.get(i);
      if (Subjects.isKnown(earlier, step)) {
        flow.subjects.of(earlier).forEach(it -> describe(it, step).ifPresent(lines::add));
      }
    }
    flow.subjects.inputs.forEach(it -> describe(it, step).ifPresent(lines::add));
    endings.stream()
        .filter(ending -> step.isTaskOrStart() && flow.runBeside(ending, step))
        .limit(Math.max(0, linesMax + 1L - lines.size()))
        .forEach(ending -> lines.add("also before " + ending.id() + " has decided"));
    return lines.size() <= linesMax
        ? List.copyOf(lines)
        : Stream.concat(lines.stream().limit(linesMax), Stream.of(OMITTED)).toList();
  }

  private static String ownCondition(FlowStep step, Expr condition) {
    String text = ExpressionPrinter.shortened(ExpressionPrinter.print(condition), 200);
    return step.isApproval() ? "unless this is false: " + text : "if " + text;
  }

  private static String insideOf(FlowStep owner) {
    if (owner.source instanceof Step.Wait) {
      return "only while " + owner.id() + " waits";
    }
    return (owner.source instanceof Step.Foreach ? "for each element of " : "in each round of ")
        + owner.id();
  }

  private Optional<String> describe(Subject subject, FlowStep reader) {
    Excluded known = flow.running(reader);
    List<Outcome> allowed = subject.outcomes.stream().filter(known::allows).toList();
    if (subject.outcomes.stream().anyMatch(it -> !known.allows(it) && !isImplied(it))) {
      if (subject.outcomes.getFirst().kind() == Kind.ENDS_WORKFLOW) {
        return Optional.of("only if " + subject.name() + " does not end the workflow");
      }
      return allowed.getFirst().kind() == Kind.NO_RESULT
          ? Optional.empty()
          : Optional.of(line("only if ", subject, allowed));
    }
    List<Outcome> unusual = allowed.stream().skip(1).filter(FlowText::isUnusual).toList();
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
