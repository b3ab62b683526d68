package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the errors in the paths of a workflow with {@code steps}. Used once. */
public final class PathErrors {

  private final Workflow workflow;
  private final List<Fault> faults = new ArrayList<>();

  private PathErrors(Workflow workflow) {
    this.workflow = workflow;
  }

  /**
   * Finds misplaced blocks, reads against the written order, and a missing choice about undos.
   *
   * @param hasUndo whether the workflow or one of its children has an undo
   */
  public static List<Fault> ofStructure(Workflow workflow, boolean hasUndo) {
    PathErrors errors = new PathErrors(workflow);
    workflow.allSteps().forEach(errors::checkBlock);
    GraphForm.misplacedContinues(workflow).forEach(errors::reportContinue);
    workflow.onFailure().ifPresent(it -> Step.all(it.steps()).forEach(errors::checkAfterFailure));
    WrittenOrder.check(workflow, errors.faults);
    if (hasUndo && lacksUndoChoice(workflow)) {
      errors.checkUndoChoice();
    }
    return errors.list();
  }

  /**
   * Follows the paths of a workflow that has its constants, and no other errors.
   *
   * @return empty if it has too many paths
   */
  public static Optional<List<Fault>> ofPaths(Workflow workflow) {
    PathErrors errors = new PathErrors(workflow);
    boolean isComplete =
        errors.walk(/* numbersStops= */ true) || errors.walk(/* numbersStops= */ false);
    return Optional.of(errors.list()).filter(it -> isComplete || !it.isEmpty());
  }

  private boolean walk(boolean numbersStops) {
    try {
      new Walk(workflow, faults, numbersStops).check();
      return true;
    } catch (Runs.TooManyException _) {
      return false;
    }
  }

  /** Finds the errors that follow from the options of a workflow in the graph form. */
  public static List<Fault> ofGraph(Workflow workflow) {
    return FailureBranches.ofGraph(workflow);
  }

  /** A switch tests its value once for each case, but gets each error only once. */
  private List<Fault> list() {
    Set<List<Object>> seen = new HashSet<>();
    return faults.stream()
        .filter(it -> seen.add(List.of(it.span().line(), it.span().column(), it.message())))
        .sorted(Comparator.comparingInt(it -> it.span().line()))
        .toList();
  }

  private void checkBlock(Step step) {
    if (step instanceof Control.OnRefusal(var task, _, var span) && task.optional()) {
      bad(
          span,
          "'%s' has both 'optional' and 'on refusal'".formatted(task.id()),
          "remove 'optional'; to go on after a refusal, end the block with 'continue'");
    }
    if (!(step instanceof Control.OnTimeout(var wait, _, var span))) {
      return;
    }
    if (wait.signals().isEmpty()) {
      bad(
          span,
          "'%s' waits for a time, so it cannot time out".formatted(wait.id()),
          "remove 'on timeout', and write its steps behind the wait");
    } else if (!wait.timesOut()) {
      bad(
          span,
          "'%s' has 'on timeout', but no time limit".formatted(wait.id()),
          "add a limit, as in with { timeout: 1d }");
    } else if (wait.optional()) {
      bad(
          span,
          "'%s' has both 'optional' and 'on timeout'".formatted(wait.id()),
          "remove 'optional'; to go on without the signal, end the block with 'continue'");
    }
  }

  private void reportContinue(Span span) {
    bad(
        span,
        "'continue' can only end a path through 'on timeout' or 'on refusal', outside of the loops,"
            + " 'parallel' and 'while' in it",
        "write it as the last step of its path; to leave out steps, put them into an 'if' or"
            + " 'else'");
  }

  private void checkAfterFailure(Step step) {
    if (step instanceof Control.Commit) {
      bad(
          step.span(),
          "'commit' cannot stand in 'on failure', because the undos have run before it",
          "move it into 'steps', behind the tasks whose effects must stay");
    }
  }

  private void bad(Span span, String message, String hint) {
    faults.add(new Fault(DiagnosticCode.BAD_BLOCK, span, message, hint));
  }

  /** Returns whether a workflow has neither {@code auto_undo} nor {@code compensate}. */
  public static boolean lacksUndoChoice(Workflow workflow) {
    return workflow.taskDefaults().find(Options.AUTO_UNDO).isEmpty()
        && workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty();
  }

  private void checkUndoChoice() {
    Step.all(workflow.steps()).stream()
        .filter(
            it ->
                (it instanceof Step.Repeat loop && !loop.values().isEmpty())
                    || (it instanceof Step.Wait wait && wait.block().isPresent()))
        .findFirst()
        .ifPresent(
            step ->
                faults.add(
                    new Fault(
                        DiagnosticCode.UNDOS_UNDECIDED,
                        step.span(),
                        "'%s' has '%s', so workflow '%s' must say whether a failure or cancellation undoes its earlier effects"
                            .formatted(
                                step.id(),
                                step instanceof Step.Repeat ? "carry" : "while",
                                workflow.id()),
                        "to keep them, as an account does, add defaults { auto_undo: false }; to"
                            + " undo them, write true")));
  }
}
