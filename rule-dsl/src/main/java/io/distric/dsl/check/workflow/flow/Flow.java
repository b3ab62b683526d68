package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The outcomes of earlier steps under which each step of a workflow cannot run. It excludes an
 * outcome only if the engine never runs the step after it, unless an operator skips or completes a
 * step, or moves the instance. Immutable.
 */
public final class Flow {

  final Workflow workflow;

  /** Whether the workflow was written with {@code steps}. */
  final boolean isOrdered;

  final FlowOrder order;
  final Subjects subjects;

  /** The analysed steps, each after those for which it waits: all steps, or none. */
  final List<FlowStep> steps;

  /** For each outcome: the knowledge of the steps that follow it. */
  private final Excluded[] implied;

  /** For each step: the knowledge before its condition, when it runs, and when it has ended. */
  private final Excluded[] reached;

  private final Excluded[] running;
  private final Excluded[] ended;

  /** Analyses a workflow that has its {@link Workflow#constants}. */
  public Flow(Workflow written) {
    this(written, GraphForm::of);
  }

  /** Does the same with the graph form that a function returns. */
  public Flow(Workflow written, UnaryOperator<Workflow> form) {
    this.workflow = form.apply(written);
    this.isOrdered = written.isOrdered();
    this.order = new FlowOrder(workflow);
    this.subjects = new Subjects(workflow, order);
    this.steps = subjects.outcomes.size() <= FlowOrder.OUTCOMES_MAX ? order.sorted : List.of();
    this.implied = new Excluded[subjects.outcomes.size()];
    this.reached = new Excluded[steps.size()];
    this.running = new Excluded[steps.size()];
    this.ended = new Excluded[steps.size()];
    Excluded start = Excluded.nothing(subjects.outcomes);
    if (!steps.isEmpty()) {
      subjects.inputs.forEach(
          it -> it.outcomes.forEach(one -> implied[one.number()] = start.given(one)));
    }
    steps.forEach(step -> analyse(step, step.owner == null ? start : running(step.owner)));
  }

  /**
   * Returns the ids of the steps of a graph form in a possible order, each with the steps that end
   * directly before it. Empty if the workflow is too large, or has a cycle or equal ids.
   */
  public static Map<String, List<String>> order(Workflow workflow) {
    Map<String, List<String>> before = new LinkedHashMap<>();
    new FlowOrder(workflow).sorted.forEach(it -> before.put(it.id(), FlowOrder.directlyBefore(it)));
    return before;
  }

  /**
   * Returns the outcomes after which a step never runs, such as {@code ok times out}. An outcome of
   * a step in a loop or wait applies only to the steps of the same nested instance.
   */
  public Set<String> excluded(String id) {
    FlowStep step = order.named(id);
    if (step == null || steps.isEmpty()) {
      return Set.of();
    }
    // Two outcomes of a field have the same words.
    Map<Boolean, Set<String>> byAllowed =
        subjects.outcomes.stream()
            .collect(
                Collectors.partitioningBy(
                    running(step)::allows,
                    Collectors.mapping(Outcome::sentence, Collectors.toSet())));
    Set<String> excluded = new TreeSet<>(byAllowed.getOrDefault(false, Set.of()));
    excluded.removeAll(byAllowed.getOrDefault(true, Set.of()));
    return excluded;
  }

  /** Returns the id of the last wanted step for which a step waits, also through other steps. */
  public Optional<String> lastBefore(String id, Predicate<Step> wanted) {
    FlowStep step = order.named(id);
    BitSet before = step == null ? new BitSet() : step.before;
    for (int i = before.length() - 1; i >= 0; i = before.previousSetBit(i - 1)) {
      if (wanted.test(order.steps.get(i).source)) {
        return Optional.of(order.steps.get(i).id());
      }
    }
    return Optional.empty();
  }

  /** Returns whether a step can run after an optional step has failed. */
  public boolean runsAfterFailure(String id, String optional) {
    FlowStep step = order.named(id);
    FlowStep failed = order.named(optional);
    return step != null
        && failed != null
        && !steps.isEmpty()
        && subjects.of(failed).getFirst().outcomes.stream()
            .anyMatch(it -> it.isFailure() && running(step).allows(it));
  }

  /** Returns a step that can run after a task has failed, but not after it has completed. */
  public Optional<String> branchOnFailure(String task) {
    FlowStep tried = order.named(task);
    if (tried == null || steps.isEmpty()) {
      return Optional.empty();
    }
    Outcome completed = subjects.of(tried).getFirst().outcomes.getFirst();
    return order.steps.stream()
        .filter(it -> !it.isUnnamed() && !it.onFailure && it.follows(tried))
        .filter(it -> runsAfterFailure(it.id(), task) && !running(it).allows(completed))
        .map(FlowStep::id)
        .findFirst();
  }

  /** Returns whether a failure of a workflow can run its undos. */
  public static boolean undoesOnFailure(Workflow workflow) {
    return workflow.onFailure().filter(Workflow.OnFailure::compensate).isPresent()
        || workflow
            .taskDefaults()
            .find(Options.AUTO_UNDO)
            .flatMap(Options::constant)
            .orElse(workflow.isOrdered());
  }

  /** Returns whether a task can change something outside its instance. */
  public static boolean hasEffect(Step.Task task) {
    return FlowStep.hasEffect(task);
  }

  /** Returns the id of a step of the graph form, or the words that its author wrote instead. */
  public static String nameOf(Step step) {
    return Unnamed.of(step)
        .map(
            kind ->
                switch (kind) {
                  case IF -> "if " + ExpressionPrinter.shown(((Step.Switch) step).on());
                  case TIMEOUT -> "on timeout";
                  case REFUSAL -> "on refusal";
                  case COMMIT -> "commit";
                })
        .orElse(step.id());
  }

  /** Returns whether each way from a task to a later step passes a {@code commit}. */
  boolean isCommitted(FlowStep task, FlowStep later) {
    return steps.stream()
        .filter(it -> Unnamed.COMMIT.marks(it.source) && it.follows(task) && later.follows(it))
        .anyMatch(
            it -> it.parent == null || (it.parent.contains(later) || it.parent.contains(task)));
  }

  Excluded reached(FlowStep step) {
    return reached[step.index];
  }

  Excluded running(FlowStep step) {
    return running[step.index];
  }

  Excluded ended(FlowStep step) {
    return ended[step.index];
  }

  Excluded implied(Outcome outcome) {
    return implied[outcome.number()];
  }

  /** Returns whether two steps can run in one instance, with neither waiting for the other. */
  boolean runBeside(FlowStep one, FlowStep other) {
    return one.onFailure == other.onFailure
        && !one.follows(other)
        && !other.follows(one)
        && !one.contains(other)
        && !other.contains(one)
        && !one.isAlternativeOf(other)
        && !running(one).and(running(other)).isNever();
  }

  /** Returns whether a step also runs after another outcome of a subject that is no rejection. */
  boolean runsAsUsual(FlowStep step, Outcome unusual) {
    for (Outcome other : unusual.subject().outcomes) {
      if (other.number() != unusual.number()
          && other.kind() != Kind.SKIPPED
          && other.kind() != Kind.NO_RESULT
          && running(step).allows(other)
          && !other.isRejection()) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a failure of the workflow takes the step back. */
  boolean isUndone(FlowStep step) {
    return step.source instanceof Step.Task task
        && task.undo().isPresent()
        && undoesOnFailure(workflow);
  }

  private void analyse(FlowStep step, Excluded start) {
    Excluded ready = afterAwaited(step, start);
    Excluded chosen = ready;
    Excluded skipped = Excluded.NEVER;
    if (step.parent != null && step.isInBranch()) {
      Outcome branch = subjects.of(step.parent).getFirst().outcomes.get(step.branch);
      chosen = ready.and(implied(branch));
      // In 'on failure', a step of another branch is also skipped after a failed step.
      skipped = (step.onFailure ? ended(step.parent) : ready).without(branch);
      if (step.parent.isUnnamed() && !step.onFailure) {
        skipped = withSkippedBranch(step, skipped);
      }
    }
    Excluded runs = chosen;
    Expr condition = step.source.condition().orElse(null);
    if (condition != null) {
      // An approval is skipped only if its condition is false.
      int wanted = step.isApproval() ? Evaluation.TRUE | Evaluation.UNKNOWN : Evaluation.TRUE;
      runs = assume(step, condition, wanted, chosen);
      skipped = skipped.or(assume(step, condition, Evaluation.ALL & ~wanted, chosen));
    }
    reached[step.index] = chosen;
    running[step.index] = runs;
    addOutcomes(step, skipped);
  }

  /** Adds the fact that the steps before a step in its branch were skipped too. */
  private Excluded withSkippedBranch(FlowStep step, Excluded skipped) {
    Excluded known = skipped;
    for (FlowStep first : step.awaited) {
      if (Objects.equals(first.parent, step.parent) && first.branch == step.branch) {
        known = known.and(implied(subjects.of(first).getFirst().outcomes.getLast()));
      }
    }
    return known;
  }

  private Excluded afterAwaited(FlowStep step, Excluded start) {
    Excluded known = start;
    for (FlowStep first : step.awaited) {
      known = known.and(ended(first));
    }
    // The steps of a branch can exclude it, and with it the outcomes that choose it.
    for (FlowStep first : step.awaited.reversed()) {
      if (first.isSwitch() && !first.contains(step)) {
        known = restrict(subjects.of(first).getFirst(), _ -> true, known);
      }
    }
    return known;
  }

  private void addOutcomes(FlowStep step, Excluded skipped) {
    List<Subject> own = subjects.of(step);
    List<Subject> fields = own.subList(1, own.size());
    Excluded unmatched = running(step);
    Excluded any = Excluded.NEVER;
    for (Outcome outcome : own.getFirst().outcomes) {
      Excluded known = running(step);
      if (outcome.kind() == Kind.SKIPPED) {
        known = skipped;
      } else if (outcome.kind() == Kind.ENDS_WORKFLOW) {
        known = Excluded.NEVER;
      } else if (step.source instanceof Step.Switch choice) {
        int position = outcome.number() - outcome.subject().firstNumber();
        Expr test = isChosen(choice, position);
        known = assume(step, test, Evaluation.TRUE, unmatched);
        unmatched = assume(step, test, Evaluation.FALSE | Evaluation.UNKNOWN, unmatched);
      }
      known = known.given(outcome);
      for (Subject field : fields) {
        Outcome noResult = field.outcomes.getLast();
        known = outcome.hasResult() ? known.without(noResult) : known.given(noResult);
      }
      implied[outcome.number()] = known;
      any = any.or(known);
    }
    ended[step.index] = any;
    fields.forEach(field -> addOutcomesOfField(own.getFirst(), field, ended(step)));
  }

  private void addOutcomesOfField(Subject step, Subject field, Excluded known) {
    for (Outcome outcome : field.outcomes) {
      implied[outcome.number()] = restrict(step, _ -> true, known.given(outcome));
    }
  }

  private static Expr isChosen(Step.Switch choice, int position) {
    if (position == choice.cases().size()) {
      return new Expr.Literal(Value.Bool.TRUE, Span.NONE);
    }
    if (Unnamed.is(choice)) {
      return choice.on();
    }
    Expr values = new Expr.ListOf(choice.cases().get(position).is(), Span.NONE);
    return new Expr.Binary(Expr.BinaryOperator.IN, choice.on(), values, Span.NONE);
  }

  /**
   * Adds the fact that a condition has one of some truth values.
   *
   * @param wanted true or false, each with or without unknown
   */
  private Excluded assume(FlowStep reader, Expr condition, int wanted, Excluded known) {
    if (condition instanceof Expr.Unary(var operator, var operand, _)
        && operator == Expr.UnaryOperator.NOT) {
      return assume(reader, operand, Evaluation.not(wanted), known);
    }
    if (condition instanceof Expr.Binary binary && Evaluation.joins(binary)) {
      boolean needsAll =
          (binary.operator() == Expr.BinaryOperator.AND) == ((wanted & Evaluation.TRUE) != 0);
      Excluded result = needsAll ? known : Excluded.NEVER;
      for (Expr operand : binary.operands()) {
        result =
            needsAll
                ? assume(reader, operand, wanted, result)
                : result.or(assume(reader, operand, wanted, known));
      }
      return result;
    }
    Predicate<Outcome> fits =
        it -> (subjects.evaluation(reader, it).truths(condition) & wanted) != 0;
    boolean possible = (subjects.evaluation(reader, null).truths(condition) & wanted) != 0;
    Excluded result = possible ? known : Excluded.NEVER;
    for (Subject subject : subjects.readBy(reader, condition)) {
      result = restrict(subject, fits, result);
    }
    return result;
  }

  /** Adds the fact that a subject has one of some outcomes, and everything that these imply. */
  private Excluded restrict(Subject subject, Predicate<Outcome> possible, Excluded known) {
    Excluded result = Excluded.NEVER;
    for (Outcome outcome : subject.outcomes) {
      if (known.allows(outcome) && possible.test(outcome)) {
        result = result.or(known.and(implied(outcome)));
      }
    }
    return result;
  }

  /**
   * Returns the end of an advice to remove {@code optional} from a task, or an empty text. In a
   * loop, one failed element would then stop the others.
   */
  public static String keepGoingAdvice(Workflow workflow, Step task) {
    return workflow.allSteps().stream()
        .filter(it -> it instanceof Step.Foreach && Step.all(List.of(it)).contains(task))
        .map(Step.Foreach.class::cast)
        .reduce((_, inner) -> inner)
        .filter(it -> it.keepGoing().isEmpty() && !it.optional())
        .map(
            it ->
                "; give '%s' keep_going: 20, so that a failure stops no other element"
                    .formatted(it.id()))
        .orElse("");
  }
}
