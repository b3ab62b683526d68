package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Confined to one thread. Finds the branches that take a failed task for one without an effect. */
final class FailureBranches {

  private final Facts facts;
  private final Workflow workflow;
  private final List<Fault> faults;

  /** For each task: the runs that have passed a test of its {@code effect_stands}. */
  private final Map<String, Runs> informed = new HashMap<>();

  FailureBranches(Facts facts, Workflow workflow, List<Fault> faults) {
    this.facts = facts;
    this.workflow = workflow;
    this.faults = faults;
  }

  /** Notes that some runs evaluate a condition. */
  void note(Expr condition, Runs reaching) {
    for (Expr.Path path : ReadPaths.of(condition)) {
      if (Facts.field(path).equals(WorkflowConstants.EFFECT_STANDS)) {
        informed.merge(path.head(), reaching, Runs::or);
      }
    }
  }

  /**
   * Checks a condition, after those inside its branches have been noted.
   *
   * @param acting the runs that evaluate it, and then do something that other runs leave out
   */
  void check(Expr condition, Runs acting) {
    for (Expr.Path path : readsOfOutcomes(condition)) {
      facts.step(path.head()).ifPresent(ending -> check(path, ending, acting));
    }
  }

  private void check(Expr.Path path, Ending ending, Runs acting) {
    if (!(ending.step() instanceof Step.Task task) || !isUnsafe(task, workflow, true)) {
      return;
    }
    Runs unsure = acting.and(ending.failed()).and(ending.doubtful());
    if (unsure.isEmpty()
        || unsure.overlaps(informed.getOrDefault(task.id(), facts.choices.none()))) {
      return;
    }
    informed.put(task.id(), facts.choices.all());
    String remedy =
        task.optional()
            ? "remove 'optional', and handle a refusal in task %s: … on refusal { … continue }"
            : "first test %s.effect_stands, and escalate if it is true";
    String forLoop = task.optional() ? Flow.keepGoingAdvice(workflow, task) : "";
    faults.add(
        fault(
            path, remedy.formatted(task.id()) + forLoop + ". A lookup needs only read_only: true"));
  }

  /** Checks the optional tasks of the graph form that have {@code strict_effects}. */
  static List<Fault> ofGraph(Workflow workflow) {
    Set<String> untested =
        workflow.allSteps().stream()
            .filter(
                it ->
                    it instanceof Step.Task task
                        && task.optional()
                        && isUnsafe(task, workflow, false))
            .map(Step::id)
            .collect(Collectors.toCollection(HashSet::new));
    if (untested.isEmpty()) {
      return List.of();
    }
    workflow.allSteps().stream()
        .flatMap(FailureBranches::tested)
        .filter(it -> Facts.field(it).equals(WorkflowConstants.EFFECT_STANDS))
        .forEach(it -> untested.remove(it.head()));
    Flow flow = new Flow(workflow);
    List<Fault> found = new ArrayList<>();
    for (Step step : workflow.allSteps()) {
      for (Expr.Path path : tested(step).toList()) {
        if (flow.runsAfterFailure(step.id(), path.head()) && untested.remove(path.head())) {
          found.add(
              fault(
                  path,
                  "also test %s.effect_stands, and stop if it is true. A lookup needs only read_only: true"
                      .formatted(path.head())));
        }
      }
    }
    return found;
  }

  private static Stream<Expr.Path> tested(Step step) {
    Stream<Expr> on = step instanceof Step.Switch choice ? Stream.of(choice.on()) : Stream.of();
    return Stream.concat(step.condition().stream(), on).flatMap(it -> readsOfOutcomes(it).stream());
  }

  private static Fault fault(Expr.Path path, String hint) {
    return new Fault(
        DiagnosticCode.EFFECT_UNTESTED,
        path.span(),
        "this condition acts on a failure of '%s', but a failed task can have had its effect, for example after a time-out"
            .formatted(path.head()),
        hint);
  }

  /**
   * With {@code strict_effects: false}, the author takes a failure for "no". An optional task in
   * doubt is undone before the next step.
   */
  private static boolean isUnsafe(Step.Task task, Workflow workflow, boolean isStrictByDefault) {
    boolean isUndone = task.optional() && task.undo().isPresent() && Flow.undoesOnFailure(workflow);
    return (Flow.hasEffect(task) || task.undo().isPresent())
        && !task.hasEmptyUndo()
        && !isUndone
        && task.options()
            .find(Options.STRICT_EFFECTS)
            .or(() -> workflow.taskDefaults().find(Options.STRICT_EFFECTS))
            .flatMap(Options::constant)
            .orElse(isStrictByDefault);
  }

  /** A comparison with "skipped" does not tell a failure from a success. */
  private static List<Expr.Path> readsOfOutcomes(Expr condition) {
    List<Expr.Path> paths = new ArrayList<>(ReadPaths.of(condition));
    for (Expr part : SubExpressions.deep(condition)) {
      if (part instanceof Expr.Binary(_, Expr.Path path, Expr.Literal(Value.Text(var text), _), _)
          && text.equals("skipped")) {
        paths.remove(path);
      }
    }
    return paths;
  }
}
