package io.distric.workflow.plan;

import static io.distric.dsl.expand.TimeType.Scalar.NONE;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.TimeRewriter;
import io.distric.dsl.expand.TimeType;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The times and durations in the variables of one workflow. They follow from its definition and
 * from the outputs of its children, so all replicas find the same ones. A change here needs a new
 * engine level. Immutable after its creation.
 */
final class VariableTypes {

  /** A step can read one below it, such as in the previous round. Each pass follows one read. */
  private static final int PASSES_MAX = 16;

  private final Map<String, TimeType> children;
  private final Map<String, TimeType> fixed = new TreeMap<>();
  private final Map<String, TimeType> results = new TreeMap<>();

  /** The types of the carried values, by the id of their loop and their name. */
  private final Map<String, Map<String, TimeType>> carried = new TreeMap<>();

  /** By the id of the loop. */
  private final Map<String, TimeType> elements = new TreeMap<>();

  private final TimeType output;

  /** A {@code foreach} around an expression. */
  record Loop(String id, String item) {}

  /**
   * Finds the types.
   *
   * @param children the outputs of the child workflows by their ids
   */
  VariableTypes(Workflow workflow, FixedValues values, Map<String, TimeType> children) {
    this.children = children;
    values.current().constants().forEach((name, value) -> fixed.put(name, TimeType.of(value)));
    Value configuration = values.current().configuration();
    if (configuration != null) {
      fixed.put("configuration", TimeType.of(configuration));
    }
    Stream.of(WorkflowPlan.MESSAGE, "instance", "error").forEach(name -> fixed.put(name, NONE));
    fixed.put("input", TimeType.declared(workflow.inputs()));
    for (int pass = 0; pass < PASSES_MAX; pass++) {
      Map<String, TimeType> before = new TreeMap<>(results);
      Map<String, Map<String, TimeType>> carriedBefore = new TreeMap<>(carried);
      add(workflow.steps(), List.of());
      workflow.onFailure().ifPresent(failure -> add(failure.steps(), List.of()));
      if (before.equals(results) && carriedBefore.equals(carried)) {
        break;
      }
    }
    this.output =
        workflow.allSteps().stream()
            .filter(Step.Finish.class::isInstance)
            .map(end -> results.getOrDefault(end.id(), NONE))
            .reduce(entries(workflow.output(), List.of()), TimeType::or);
  }

  TimeType output() {
    return output;
  }

  /** Returns the rewriter for the expressions inside some loops, the outermost first. */
  TimeRewriter rewriter(List<Loop> loops) {
    return new TimeRewriter(
        path ->
            variable(path.head(), loops).at(path.segments().subList(1, path.segments().size())));
  }

  private TimeType variable(String name, List<Loop> loops) {
    for (Loop loop : loops.reversed()) {
      if (loop.item().equals(name)) {
        return elements.getOrDefault(loop.id(), NONE);
      }
    }
    TimeType type = fixed.get(name);
    if (type != null) {
      return type;
    }
    Map<String, TimeType> fields =
        new TreeMap<>(carried.getOrDefault(name, Collections.emptyMap()));
    fields.put("result", results.getOrDefault(name, NONE));
    return TimeType.mapOf(fields);
  }

  private void add(List<Step> steps, List<Loop> loops) {
    for (Step step : steps) {
      TimeType result = result(step, loops);
      if (result != NONE) {
        results.put(step.id(), result);
      }
    }
  }

  private TimeType result(Step step, List<Loop> loops) {
    return switch (step) {
      // Of the built-in tasks, only this one returns times. Workers do not decide about types.
      case Step.Task task -> task.type().equals("core.echo") ? entries(task.params(), loops) : NONE;
      case Step.Wait pause -> {
        pause.inside().forEach(steps -> add(steps, loops));
        yield TimeType.declared(pause.answer().payload());
      }
      case Step.Child child -> children.getOrDefault(child.workflow(), NONE);
      case Step.Finish end -> entries(end.output(), loops);
      case Step.Fail _, Step.Detached _, Control _ -> NONE;
      case Step.Switch choice -> {
        choice.inside().forEach(steps -> add(steps, loops));
        yield rewriter(loops).type(choice.on());
      }
      case Step.Foreach loop -> {
        elements.put(loop.id(), rewriter(loops).type(loop.in()).anyPart());
        yield TimeType.listOf(body(loop.steps(), inside(loops, loop)));
      }
      case Step.Repeat loop -> {
        addCarried(loop, rewriter(loops));
        yield body(loop.steps(), loops);
      }
    };
  }

  private void addCarried(Step.Repeat loop, TimeRewriter rewriter) {
    Map<String, TimeType> types = new TreeMap<>();
    loop.values()
        .forEach(
            it -> types.put(it.name(), rewriter.type(it.first()).or(rewriter.type(it.next()))));
    carried.put(loop.id(), types);
  }

  /** Returns the loops around the steps inside a step. */
  static List<Loop> inside(List<Loop> loops, Step step) {
    return step instanceof Step.Foreach loop
        ? Stream.concat(loops.stream(), Stream.of(new Loop(loop.id(), loop.as()))).toList()
        : loops;
  }

  private TimeType body(List<Step> steps, List<Loop> loops) {
    add(steps, loops);
    Map<String, TimeType> fields = new TreeMap<>();
    Step.all(steps).forEach(step -> fields.put(step.id(), results.getOrDefault(step.id(), NONE)));
    return TimeType.mapOf(fields);
  }

  private TimeType entries(List<Expr.Entry> entries, List<Loop> loops) {
    return rewriter(loops).type(new Expr.MapOf(entries, Span.NONE));
  }
}
