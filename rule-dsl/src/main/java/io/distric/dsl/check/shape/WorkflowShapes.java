package io.distric.dsl.check.shape;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the shapes in one workflow. It visits the steps in the order of the source, so a result
 * that depends on expressions is unknown to the steps above it. Confined to one thread.
 */
final class WorkflowShapes implements ShapeNames {

  private static final String ECHO = "core.echo";

  private final Workflow workflow;
  private final CatalogShapes catalog;
  private final ShapeInference shapes;
  private final PassedValues passed;
  private final ErrorShapes errors;
  private final Map<String, ValueShape> fixed = new HashMap<>();
  private final Map<String, ValueShape> elements = new HashMap<>();
  private final Map<String, Step> steps = new HashMap<>();
  private final Map<String, ValueShape> results = new HashMap<>();

  WorkflowShapes(Workflow workflow, CatalogShapes catalog, ShapeWarnings warnings) {
    this.workflow = workflow;
    this.catalog = catalog;
    this.shapes = new ShapeInference(this, warnings);
    this.passed = new PassedValues(shapes, catalog, warnings);
    this.errors = new ErrorShapes(workflow, catalog, warnings);
  }

  /** Checks all expressions, and returns the shape of the output. */
  ValueShape check(ValueShape input) {
    fixed.put("input", input);
    fixed.put("message", ValueShape.Unknown.DATA);
    fixed.put("instance", StepShapes.INSTANCE);
    fixed.put("error", errors.ofWorkflow());
    if (!workflow.configuration().isEmpty()) {
      fixed.put("configuration", shapes.entries(workflow.configuration()));
    }
    // Backwards, so that the steps inside a loop come before the loop.
    for (Step step : workflow.allSteps().reversed()) {
      steps.put(step.id(), step);
      results.put(step.id(), declaredResult(step));
    }
    workflow.key().ifPresent(shapes::of);
    shapes.entries(ComputedTimes.of(workflow.taskDefaults()));
    shapes.entries(SchedulingOptions.computed(workflow.taskDefaults()));
    shapes.entries(workflow.labels());
    workflow.steps().forEach(this::step);
    workflow.onFailure().ifPresent(failure -> failure.steps().forEach(this::step));
    shapes.entries(workflow.state());
    ValueShape output = shapes.entries(workflow.output()).asJson();
    // Each 'finish' has an output of its own.
    return steps.values().stream().anyMatch(Step.Finish.class::isInstance)
        ? ValueShape.Unknown.DATA
        : output;
  }

  @Override
  public ValueShape named(String name) {
    ValueShape shape = elements.getOrDefault(name, fixed.get(name));
    if (shape != null) {
      return shape;
    }
    Step step = steps.get(name);
    return step == null
        ? catalog.named(name).orElse(ValueShape.Unknown.ANY)
        : StepShapes.step(step, result(step), errors.of(step));
  }

  @Override
  public void equality(Shaped read, Shaped value) {
    if (read.expr() instanceof Expr.Path path
        && !elements.containsKey(path.head())
        && value.shape() instanceof ValueShape.Constant(Value.Text(var text))) {
      errors.compare(path, steps.get(path.head()), value.expr(), text);
    }
  }

  private ValueShape result(Step step) {
    return results.getOrDefault(step.id(), ValueShape.Unknown.DATA);
  }

  private ValueShape declaredResult(Step step) {
    return switch (step) {
      case Step.Task task ->
          task.type().equals(ECHO) ? ValueShape.Unknown.ANY : catalog.result(task);
      case Step.Wait pause -> StepShapes.payload(pause.answer());
      case Step.Child child -> catalog.output(child.workflow());
      case Step.Foreach loop -> new ValueShape.Items(resultsOf(loop.steps()), true);
      case Step.Repeat loop -> resultsOf(loop.steps());
      case Step.Switch _ -> ValueShape.Unknown.ANY;
      case Step.Detached _ -> ValueShape.of(Kind.TEXT);
      case Step.Fail _, Step.Finish _, Control _ -> ValueShape.Unknown.DATA;
    };
  }

  private ValueShape resultsOf(List<Step> inside) {
    Map<String, ValueShape> known = new HashMap<>();
    Step.all(inside).stream()
        .filter(step -> !(step instanceof Control))
        .forEach(step -> known.put(step.id(), inLoop(step)));
    return StepShapes.fields(known, ValueShape.Others.NONE);
  }

  /** The names in the result of an echo are known before its parameters have been visited. */
  private ValueShape inLoop(Step step) {
    ValueShape result = result(step);
    if (result == ValueShape.Unknown.ANY && step instanceof Step.Task echo) {
      return TableShapes.withNames(echo.params().stream().map(Expr.Entry::key).toList());
    }
    return result == ValueShape.Unknown.DATA ? ValueShape.Unknown.RESULT : result;
  }

  private void step(Step step) {
    step.condition().ifPresent(shapes::condition);
    switch (step) {
      case Step.Task task -> task(task);
      case Step.Switch choice -> {
        Shaped on = shapes.shaped(choice.on());
        choice.cases().forEach(each -> shapes.cases(on, each.is()));
        choice.inside().forEach(inside -> inside.forEach(this::step));
      }
      case Step.Foreach loop -> {
        elements.put(loop.as(), shapes.elementsOf(loop.in()).asJson());
        loop.steps().forEach(this::step);
        elements.remove(loop.as());
        results.put(loop.id(), declaredResult(loop));
      }
      case Step.Repeat loop -> {
        loop.steps().forEach(this::step);
        results.put(loop.id(), declaredResult(loop));
        WorkflowConstants.carried(loop).forEach(shapes::of);
        shapes.condition(loop.until());
        loop.reply().ifPresent(shapes::of);
        loop.computedEvery().ifPresent(shapes::of);
      }
      case Step.Wait pause -> {
        pause.times().forEach(shapes::of);
        shapes.entries(pause.answer().show());
        pause.inside().forEach(inside -> inside.forEach(this::step));
        pause.answer().where().ifPresent(shapes::condition);
      }
      case Step.Fail failure -> {
        shapes.of(failure.code());
        failure.message().ifPresent(shapes::of);
      }
      case Control _ -> {
        WorkflowConstants.expressions(step).forEach(shapes::condition);
        step.inside().forEach(inside -> inside.forEach(this::step));
      }
      case Step.Finish end -> shapes.entries(end.output());
      case Step.Detached start -> {
        shapes.entries(start.params());
        passed.toWorkflow(start.workflow(), start.params());
      }
      case Step.Child child -> {
        shapes.entries(child.params());
        passed.toWorkflow(child.workflow(), child.params());
      }
    }
  }

  private void task(Step.Task task) {
    ValueShape params = shapes.entries(task.params());
    if (task.type().equals(ECHO)) {
      results.put(task.id(), params.asJson());
    }
    options(task.options(), result(task));
    if (task.undo().isPresent()) {
      shapes.entries(task.undo().get().params());
      options(task.undo().get().options(), resultOfUndo(task.undo().get().type()));
    }
  }

  private void options(Options options, ValueShape result) {
    options.affinity().ifPresent(shapes::of);
    options.idempotencyKey().ifPresent(shapes::of);
    shapes.entries(options.more().stream().filter(it -> !it.key().equals(FailIf.OPTION)).toList());
    ValueShape hidden = elements.put(FailIf.RESULT, result);
    FailIf.of(options).forEach(it -> shapes.condition(it.when()));
    elements.compute(FailIf.RESULT, (_, _) -> hidden);
  }

  private ValueShape resultOfUndo(String type) {
    return TaskConnection.isSupportedBy(type) && catalog.isBuiltIn(type)
        ? StepShapes.result(type)
        : ValueShape.Unknown.DATA;
  }
}
