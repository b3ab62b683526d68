package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.check.workflow.flow.Backtracking.Result;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.expand.Inspection.Use;
import io.distric.dsl.value.Comparison;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Searches for outcomes and values with which one step runs. {@link Flow}
 * cannot tell this, because an outcome that it does not exclude can still be impossible.
 */
final class RunSearch {

  /** Limit of {@link Backtracking#work} for a workflow. Each step has an equal share. */
  private static final int WORK_MAX = 1_000_000;

  private static final int WORK_OF_SEARCH_MAX = 20_000;

  private final Flow flow;
  private final RunValues values;
  private final FlowStep target;
  private final List<FlowStep> earlierEndings;
  private final Map<Outcome, Result> results = new HashMap<>();
  private @Nullable List<BooleanSupplier> ownChecks;
  private int workLeft;
  private boolean limitReached;

  /**
   * Prepares the searches for a step.
   *
   * @param earlierEndings they decide before the step starts, although it does not wait for them
   */
  RunSearch(Flow flow, RunValues values, FlowStep target, List<FlowStep> earlierEndings) {
    this.flow = flow;
    this.values = values;
    this.target = target;
    this.earlierEndings = earlierEndings;
    this.workLeft = WORK_MAX / flow.steps.size();
  }

  /** Searches for a run of the step after an outcome of an input or of a step that it knows. */
  Result after(Outcome outcome) {
    if (!flow.running(target).allows(outcome)) {
      return Result.IMPOSSIBLE;
    }
    Result result = results.get(outcome);
    if (result == null) {
      result = solve(List.of(() -> values.outcome(outcome.subject()).equals(outcome)));
      results.put(outcome, result);
    }
    return result;
  }

  /** Returns whether a run was found in which the step starts, and a step beside it too. */
  boolean runsWith(FlowStep other) {
    return solve(checksOf(other)) == Result.FOUND;
  }

  boolean hasReachedLimit() {
    return limitReached;
  }

  private Result solve(List<BooleanSupplier> wanted) {
    if (ownChecks == null) {
      ownChecks = checksOf(target);
      for (FlowStep ending : earlierEndings) {
        addEnded(ending.before, ending, ownChecks);
        ownChecks.add(approximate(() -> hasOutcome(ending)));
      }
    }
    if (workLeft <= ownChecks.size()) {
      limitReached = true;
      return Result.LIMIT_REACHED;
    }
    List<BooleanSupplier> checks = new ArrayList<>(wanted);
    checks.addAll(ownChecks);
    Backtracking search = values.restart();
    Result result = search.solve(checks, Math.min(workLeft, WORK_OF_SEARCH_MAX));
    workLeft -= search.work();
    limitReached |= result == Result.LIMIT_REACHED;
    if (result == Result.FOUND) {
      for (Object taken : search.taken()) {
        if (taken instanceof Outcome outcome) {
          results.put(outcome, result);
        }
      }
    }
    return result;
  }

  private List<BooleanSupplier> checksOf(FlowStep step) {
    List<BooleanSupplier> checks = new ArrayList<>();
    checks.add(() -> starts(step));
    for (FlowStep owner : step.owners()) {
      checks.add(() -> starts(owner) && values.hasRound(owner));
    }
    addEnded(step.before, step, checks);
    parameters(step).forEach(it -> checks.add(approximate(() -> passes(step, it))));
    return checks;
  }

  private void addEnded(BitSet ended, FlowStep later, List<BooleanSupplier> checks) {
    for (int i = ended.length() - 1; i >= 0 && workLeft-- > 0; i = ended.previousSetBit(i - 1)) {
      FlowStep step = flow.order.steps.get(i);
      // A block can stop early, and in 'on failure' a failure skips steps.
      if (!Subjects.isKnown(step, later) || step.onFailure) {
        checks.add(approximate(() -> !values.isEntered(step, later) || hasOutcome(step)));
      } else if (!step.tests().isEmpty() || step.isInBranch() || step.endsWorkflow()) {
        checks.add(() -> hasOutcome(step));
      }
      BooleanSupplier idle = () -> !values.isEntered(step, later) || !hasRun(step);
      parameters(step)
          .forEach(it -> checks.add(approximate(() -> idle.getAsBoolean() || passes(step, it))));
      if (!step.isSwitch() && !flow.order.inside(step).isEmpty()) {
        checks.add(approximate(() -> idle.getAsBoolean() || fitsItsSteps(step)));
      }
    }
  }

  private BooleanSupplier approximate(BooleanSupplier check) {
    return () -> {
      values.approximate();
      return check.getAsBoolean();
    };
  }

  private boolean hasRun(FlowStep step) {
    return values.outcome(step).kind() != Kind.SKIPPED;
  }

  private boolean starts(FlowStep step) {
    if (step.parent != null && step.isInBranch() && branchOf(step.parent) != step.branch) {
      return false;
    }
    Expr condition = step.source.condition().orElse(null);
    int truth =
        condition == null ? Truth.TRUE : Truth.of(values.evaluate(step, condition, Use.CONDITION));
    return step.isApproval() ? truth != Truth.FALSE : truth == Truth.TRUE;
  }

  private int branchOf(FlowStep choice) {
    Outcome outcome = values.outcome(choice);
    return outcome.number() - outcome.subject().firstNumber();
  }

  /**
   * Returns whether the chosen outcome of a step fits its condition, and lets other steps go on.
   */
  private boolean hasOutcome(FlowStep step) {
    if (!hasRun(step)) {
      return !starts(step);
    }
    if (step.endsWorkflow() || !starts(step)) {
      return false;
    }
    if (!(step.source instanceof Step.Switch choice)) {
      return true;
    }
    Value on = values.evaluate(step, choice.on(), Use.VALUE);
    int branch = 0;
    while (branch < choice.cases().size()
        && choice.cases().get(branch).is().stream()
            .map(it -> values.evaluate(step, it, Use.INNER_CONDITIONS))
            .noneMatch(it -> Comparison.equal(on, it) == Truth.TRUE)) {
      branch++;
    }
    return branch == branchOf(step);
  }

  /** Returns whether the steps in a loop or wait can cause its chosen outcome. */
  private boolean fitsItsSteps(FlowStep owner) {
    Outcome outcome = values.outcome(owner);
    if (owner.source instanceof Step.Repeat loop) {
      Value done = values.evaluate(owner, loop.until(), Use.CONDITION);
      return done.equals(Value.Bool.TRUE) != outcome.isFailure();
    }
    return !RunValues.isCutShort(owner, outcome)
        || (values.hasRound(owner)
            && flow.order.inside(owner).stream()
                .filter(it -> owner.equals(it.owner) && it.takesTime())
                .filter(it -> owner.source instanceof Step.Wait || !it.source.optional())
                .anyMatch(this::hasRun));
  }

  /**
   * Returns the parameters that can fail a step, because an outcome leaves them without a value.
   */
  private Stream<Expr> parameters(FlowStep step) {
    if (!flow.workflow.taskDefaults().hasStrictParameters()) {
      return Stream.of();
    }
    List<Expr.Entry> entries =
        switch (step.source) {
          case Step.Task task -> task.params();
          case Step.Child child -> child.params();
          case Step.Detached start -> start.params();
          case Step.Wait wait -> wait.answer().show();
          default -> List.of();
        };
    return leaves(entries)
        .filter(
            it -> flow.subjects.readBy(step, it).stream().anyMatch(one -> one.outcomes.size() > 1));
  }

  private static Stream<Expr> leaves(List<Expr.Entry> entries) {
    return entries.stream()
        .map(Expr.Entry::value)
        .flatMap(it -> it instanceof Expr.MapOf map ? leaves(map.entries()) : Stream.of(it));
  }

  private boolean passes(FlowStep step, Expr parameter) {
    return values.evaluate(step, parameter, Use.PARAMETERS) != Value.Missing.MISSING;
  }
}
