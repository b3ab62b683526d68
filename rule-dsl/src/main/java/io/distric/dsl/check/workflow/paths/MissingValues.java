package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.tree.DeclarationTree;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the values that an expression needs, although some runs lack them. */
record MissingValues(Facts facts, Conditions conditions, List<Fault> faults) {

  /** A path that has no value in some runs that evaluate it. */
  private record Gap(Expr.Path path, Runs runs) {}

  /** Checks a condition, and returns those of some runs in which it is true. */
  Runs checkCondition(Expr condition, Runs reaching) {
    for (Gap gap : first(gaps(condition, reaching, true))) {
      String hint =
          "test it inside if %s { … }, and decide in 'else' what happens without it"
              .formatted(test(gap));
      report(
          DiagnosticCode.CONDITION_WITHOUT_VALUE, gap, "the condition", better(gap).orElse(hint));
    }
    return reaching.and(conditions.holding(condition));
  }

  void checkStep(List<Expr> values, Runs reaching, Step step) {
    for (Gap gap : first(gaps(values, reaching, false))) {
      String hint =
          "read it only inside if %s { … }, or end the other paths before it with 'finish' or 'fail'"
              .formatted(test(gap));
      report(
          DiagnosticCode.RESULT_CAN_BE_MISSING,
          gap,
          "'" + step.id() + "'",
          better(gap).orElse(hint));
    }
  }

  /** Checks a clause that the author cannot move into a branch, such as the output. */
  void checkClause(List<Expr> values, Runs reaching, String clause) {
    for (Gap gap : first(gaps(values, reaching, false))) {
      String hint =
          "give a value for both cases, as in %s ? %s : …"
              .formatted(test(gap), ExpressionPrinter.shown(gap.path));
      report(DiagnosticCode.RESULT_CAN_BE_MISSING, gap, clause, hint);
    }
  }

  void checkUndo(Step.Task task, Step.Undo undo, Runs reaching) {
    for (Gap gap : first(gaps(DeclarationTree.expressions(undo), reaching, false))) {
      String cause =
          gap.path.head().equals(task.id())
              ? "'%s' can have its effect without this value, for example after a time-out"
                  .formatted(task.id())
              : "it also runs if " + cause(gap);
      faults.add(
          new Fault(
              DiagnosticCode.UNDO_NEEDS_RESULT,
              gap.path.span(),
              "the undo '%s' needs %s, but %s"
                  .formatted(undo.id(), ExpressionPrinter.shown(gap.path), cause),
              "use a value that is known before '%s' runs, such as an id from input"
                  .formatted(task.id())));
    }
  }

  /** One error is enough for each step that is read. */
  private static List<Gap> first(List<Gap> gaps) {
    Set<String> seen = new HashSet<>();
    return gaps.stream().filter(it -> seen.add(it.path.head())).toList();
  }

  private List<Gap> gaps(List<Expr> values, Runs reaching, boolean isTested) {
    List<Gap> gaps = new ArrayList<>();
    for (Expr value : values) {
      gaps.addAll(gaps(value, reaching, isTested));
    }
    return gaps;
  }

  /** Follows the order in which the engine evaluates operands. */
  private List<Gap> gaps(Expr expr, Runs reaching, boolean isTested) {
    return switch (expr) {
      case Expr.Path path -> gapOf(path, reaching, isTested).stream().toList();
      case Expr.Is _ -> List.of();
      case Expr.Conditional(var test, var then, var otherwise, _) -> {
        Runs chosen = conditions.holding(test);
        List<Gap> gaps = new ArrayList<>(gaps(test, reaching, true));
        gaps.addAll(gaps(then, reaching.and(chosen), isTested));
        gaps.addAll(gaps(otherwise, reaching.without(chosen), isTested));
        yield gaps;
      }
      case Expr.Binary binary ->
          switch (binary.operator()) {
            case AND, OR -> gapsOfChain(binary, reaching, isTested);
            case COALESCE -> gapsOfFallback(binary.operands(), reaching, isTested);
            default -> gaps(binary.operands(), reaching, isTested);
          };
      default -> gaps(SubExpressions.of(expr), reaching, isTested);
    };
  }

  private Optional<Gap> gapOf(Expr.Path path, Runs reaching, boolean isTested) {
    Runs lacking = reaching.and(facts.lacking(path));
    if (!lacking.isEmpty()) {
      return Optional.of(new Gap(path, lacking));
    }
    return facts
        .optionalPart(path)
        .filter(_ -> isTested)
        .map(it -> new Gap(it, reaching.without(facts.present(it))))
        .filter(it -> !it.runs.isEmpty());
  }

  /** A test for presence also excuses the operands before it. */
  private List<Gap> gapsOfChain(Expr.Binary chain, Runs reaching, boolean isTested) {
    List<Gap> gaps = new ArrayList<>();
    Runs rest = reaching;
    for (Expr operand : chain.operands()) {
      gaps.addAll(gaps(operand, rest, isTested));
      Runs holding = conditions.holding(operand);
      Runs goingOn = chain.operator() == BinaryOperator.AND ? holding : holding.others();
      if (operand instanceof Expr.Is(Expr.Path tested, _, _, _)) {
        gaps.removeIf(
            it ->
                Collections.indexOfSubList(it.path.segments(), tested.segments()) == 0
                    && !it.runs.overlaps(goingOn));
      }
      rest = rest.and(goingOn);
    }
    return gaps;
  }

  /** If a step can lack its result, the fallback is taken to be meant for this case. */
  private List<Gap> gapsOfFallback(List<Expr> operands, Runs reaching, boolean isTested) {
    Runs rest = reaching;
    for (Expr operand : operands.subList(0, operands.size() - 1)) {
      rest =
          gaps(operand, rest, false).stream()
              .map(Gap::runs)
              .reduce(Runs::or)
              .orElse(rest.without(facts.present(operand)));
    }
    return gaps(operands.getLast(), rest, isTested);
  }

  private void report(DiagnosticCode code, Gap gap, String reader, String hint) {
    String path = ExpressionPrinter.shown(gap.path);
    String message = "%s reads %s, which is missing if %s".formatted(reader, path, cause(gap));
    faults.add(new Fault(code, gap.path.span(), message, hint));
  }

  /** Returns a hint for the cases that need another construct, and not a further test. */
  private Optional<String> better(Gap gap) {
    Ending ending = endingOf(gap).orElse(null);
    if (ending == null || !ending.having(Facts.field(gap.path)).equals(ending.result())) {
      return Optional.empty();
    }
    if (facts.firstRound(gap.path.head()).isPresent()) {
      return Optional.of("pass the value on with 'carry', which has a first value");
    }
    return ending.step() instanceof Step.Wait wait
            && wait.optional()
            && gap.runs.overlaps(ending.failed())
        ? Optional.of(
            "replace 'optional' of '%s' by on timeout { … }, and put the steps for this case there"
                .formatted(wait.id()))
        : Optional.empty();
  }

  /** Returns the step whose outcome causes a gap; empty for an optional field. */
  private Optional<Ending> endingOf(Gap gap) {
    return facts.step(gap.path.head()).filter(_ -> gap.runs.overlaps(facts.lacking(gap.path)));
  }

  private String test(Gap gap) {
    Ending ending = endingOf(gap).orElse(null);
    if (ending == null) {
      return ExpressionPrinter.print(gap.path) + " is present";
    }
    String step =
        ExpressionPrinter.print(new Expr.Path(gap.path.segments().subList(0, 1), Span.NONE));
    if (gap.runs.overlaps(facts.hiding(gap.path))) {
      return (Facts.field(gap.path).isEmpty() ? step : step + "." + Facts.field(gap.path))
          + " is present";
    }
    if (Facts.field(gap.path).equals("error")) {
      return step + ".status == \"failed\"";
    }
    return step
        + (gap.runs.overlaps(ending.completed())
            ? ".signal is present"
            : ".status == \"completed\"");
  }

  private String cause(Gap gap) {
    Ending ending = endingOf(gap).orElse(null);
    if (ending == null) {
      return "the sender leaves out this optional field";
    }
    String step = "'" + gap.path.head() + "' ";
    if (facts.firstRound(gap.path.head()).isPresent()) {
      return step + "is in its first round";
    }
    if (gap.runs.overlaps(facts.hiding(gap.path))) {
      return step + "is in a loop or block that has not run to its end";
    }
    if (gap.runs.overlaps(ending.completed())) {
      return step + (Facts.field(gap.path).equals("error") ? "completes" : "ends without a signal");
    }
    if (gap.runs.overlaps(ending.failed())) {
      if (ending.step() instanceof Step.Task task
          && !gap.runs.overlaps(ending.doubtful())
          && facts.handlesRefusal(task)) {
        return step + "is refused";
      }
      return step
          + (ending.step() instanceof Step.Wait wait && wait.timesOut()
              ? "times out"
              : "does not complete");
    }
    return step + "has not run";
  }
}
