package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Outcome.Kind;
import io.distric.dsl.expand.Constants;
import io.distric.dsl.expand.DecisionStep;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the subjects of a workflow with their outcomes, and finds those that a step reads. */
final class Subjects {

  private static final String INPUT = "input";
  private static final String RESULT = "result";

  /** These names never mean a step. */
  private static final Set<String> FIXED =
      Set.of(INPUT, "message", "instance", "error", "configuration");

  /** All outcomes, by their numbers. */
  final List<Outcome> outcomes = new ArrayList<>();

  final List<Subject> inputs = new ArrayList<>();

  /** Whether a condition that reads a missing value fails the workflow. */
  final boolean strict;

  private final FlowOrder order;
  private final List<List<Subject>> ofSteps = new ArrayList<>();
  private final Map<String, Value> constants = new HashMap<>();

  Subjects(Workflow workflow, FlowOrder order) {
    this.order = order;
    this.strict = workflow.taskDefaults().hasStrictConditions();
    for (Expr.Entry entry : workflow.constants()) {
      Value value =
          Constants.of(
              entry.value(), it -> it.segments().size() == 1 ? constants.get(it.head()) : null);
      if (value != null) {
        constants.put(entry.key(), value);
      }
    }
    for (Schema.Field field : workflow.inputs()) {
      if (field.optional() && field.fallback().isEmpty()) {
        inputs.add(field(null, List.of(INPUT, field.name()), List.of(Kind.EXISTS, Kind.MISSING)));
      }
    }
    order.steps.forEach(step -> ofSteps.add(subjects(step)));
  }

  /** Returns the step itself, and then the fields of its result. */
  List<Subject> of(FlowStep step) {
    return ofSteps.get(step.index);
  }

  /** Returns the subjects that have ended for a step, and that an expression of it reads. */
  List<Subject> readBy(FlowStep reader, Expr expr) {
    return ReadPaths.of(expr).stream()
        .flatMap(path -> named(reader, path.head()).stream().filter(it -> it.contains(path)))
        .distinct()
        .toList();
  }

  /** Returns whether a step has ended for another one, in its instance or in one around it. */
  static boolean isKnown(FlowStep step, FlowStep reader) {
    return reader.follows(step) && (step.owner == null || step.owner.contains(reader));
  }

  /**
   * Evaluates the expressions of a step with the constants, and with one outcome that it can read.
   */
  Evaluation evaluation(FlowStep reader, @Nullable Outcome given) {
    return new Evaluation(
        path -> {
          String name = path.head();
          if (reader.hasElement(name)) {
            return Guess.ANY;
          }
          Value constant =
              order.named(name) == null && !FIXED.contains(name) ? constants.get(name) : null;
          if (constant != null && path.segments().size() == 1) {
            return Guess.of(constant);
          }
          return given == null ? Guess.ANY : given.valueOf(path);
        });
  }

  /** Returns the step that a name means in the expressions of a reader, or null. */
  @Nullable FlowStep stepNamed(FlowStep reader, String name) {
    return reader.hasElement(name) || FIXED.contains(name) ? null : order.named(name);
  }

  private List<Subject> named(FlowStep reader, String name) {
    if (reader.hasElement(name)) {
      return List.of();
    }
    if (FIXED.contains(name)) {
      return name.equals(INPUT) ? inputs : List.of();
    }
    FlowStep step = order.named(name);
    return step != null && isKnown(step, reader) ? of(step) : List.of();
  }

  private List<Subject> subjects(FlowStep step) {
    Subject own = new Subject(step, List.of(step.id()));
    addOutcomesOfRun(step, own);
    if (step.handlesRefusal || (step.source.optional() && canFail(step.source))) {
      boolean timesOut = step.source instanceof Step.Wait wait && wait.timesOut();
      add(own, timesOut ? Kind.TIMED_OUT : Kind.FAILED, "");
    }
    if (step.source.condition().isPresent() || step.isInBranch()) {
      add(own, Kind.SKIPPED, "");
    }
    List<Subject> subjects = new ArrayList<>(List.of(own));
    if (step.source instanceof Step.Wait wait && !wait.signals().isEmpty()) {
      for (Schema.Field field : wait.answer().payload()) {
        List<Kind> kinds = kinds(field);
        if (!kinds.isEmpty()) {
          subjects.add(field(step, List.of(step.id(), RESULT, field.name()), kinds));
        }
      }
    } else if (step.source instanceof Step.Task task
        && task.type().equals(TaskDescriptions.DECISION_EVALUATE)) {
      List<String> path = List.of(step.id(), RESULT, DecisionStep.VALUE);
      subjects.add(field(step, path, List.of(Kind.EXISTS, Kind.MISSING, Kind.NO_RESULT)));
    }
    return subjects;
  }

  private static boolean canFail(Step step) {
    return !(step instanceof Step.Wait wait) || wait.timesOut() || wait.signals().isEmpty();
  }

  /** The outcomes of the cases of a switch come first, in the order of {@link Step#inside}. */
  private void addOutcomesOfRun(FlowStep step, Subject own) {
    if (step.source instanceof Step.Switch choice) {
      for (Step.Case each : choice.cases()) {
        Stream<String> values = each.is().stream().map(ExpressionPrinter::shown);
        add(own, Kind.CASE, values.collect(Collectors.joining(", ", "case ", "")));
      }
      add(own, Kind.CASE, "else");
    } else if (step.source instanceof Step.Wait wait && !wait.signals().isEmpty()) {
      wait.signals().stream().distinct().forEach(name -> add(own, Kind.SIGNAL, name));
      if (wait.block().filter(Step.Block::endsWait).isPresent()) {
        add(own, Kind.STEPS_ENDED, "");
      }
    } else {
      add(own, step.endsWorkflow() ? Kind.ENDS_WORKFLOW : Kind.COMPLETED, "");
    }
  }

  private static List<Kind> kinds(Schema.Field field) {
    if (field.type() == Schema.Type.Scalar.BOOLEAN) {
      return field.optional()
          ? List.of(Kind.TRUE, Kind.FALSE, Kind.NULL, Kind.MISSING, Kind.NO_RESULT)
          : List.of(Kind.TRUE, Kind.FALSE, Kind.NO_RESULT);
    }
    return field.optional() ? List.of(Kind.EXISTS, Kind.MISSING, Kind.NO_RESULT) : List.of();
  }

  private Subject field(@Nullable FlowStep step, List<String> path, List<Kind> kinds) {
    Subject subject = new Subject(step, path);
    kinds.forEach(kind -> add(subject, kind, ""));
    return subject;
  }

  private void add(Subject subject, Kind kind, String name) {
    Outcome outcome = new Outcome(subject, kind, name, outcomes.size());
    outcomes.add(outcome);
    subject.outcomes.add(outcome);
  }
}
