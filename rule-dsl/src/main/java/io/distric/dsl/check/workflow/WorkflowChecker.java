package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.SecretChecker;
import io.distric.dsl.check.report.Fault;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.check.workflow.paths.PathErrors;
import io.distric.dsl.check.workflow.task.BodyFormats;
import io.distric.dsl.check.workflow.task.CredentialChecker;
import io.distric.dsl.check.workflow.task.OptionsChecker;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.ResultReads;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.task.SchedulingOptions;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks one workflow: the order of its steps, their expressions and their options. */
public final class WorkflowChecker {

  private final ItemDiagnostics diagnostics;
  private final WorkflowScope scope;
  private final ExpressionChecker expressions;
  private final OptionsChecker options;
  private final LoopChecker loops;
  private final StepGraph graph;
  private final DeclaredNames declared;
  private final Workflow workflow;

  /** The workflow in the graph form. */
  private final Workflow lowered;

  public WorkflowChecker(Workflow workflow, DeclaredNames declared, ItemDiagnostics diagnostics) {
    this.workflow = workflow;
    this.declared = declared;
    this.diagnostics = diagnostics;
    int errors = diagnostics.errors();
    this.lowered = GraphForm.of(workflow);
    this.graph = new StepGraph(lowered, diagnostics);
    // After an error in the graph, such as a cycle, the same steps would be reported again.
    List<String> cycle =
        diagnostics.errors() == errors && !workflow.isOrdered()
            ? ReadOrder.check(workflow, graph, diagnostics)
            : List.of();
    this.scope = new WorkflowScope(workflow, declared, diagnostics, graph, cycle);
    this.expressions = new ExpressionChecker(scope, diagnostics);
    this.options = new OptionsChecker(expressions, diagnostics);
    this.loops = new LoopChecker(scope, graph, expressions, diagnostics);
  }

  public void check() {
    WorkflowConstantChecker.check(workflow, declared, diagnostics);
    workflow.configuration().forEach(this::configured);
    workflow.key().ifPresent(this::key);
    new LabelChecker(expressions, diagnostics).checkDeclared(workflow, scope);
    new AllowChecker(diagnostics).check(workflow);
    options.check(workflow.taskDefaults(), "", workflow.span());
    ComputedTimes.of(workflow.taskDefaults()).forEach(this::computedDefault);
    SchedulingOptions.computed(workflow.taskDefaults()).forEach(this::computedDefault);
    scope.withClock(true);
    lowered.steps().forEach(this::step);
    scope.leave();
    lowered.onFailure().ifPresent(f -> f.steps().forEach(this::step));
    scope.leave();
    expressions.entries(workflow.output());
    scope.withClock(false);
    expressions.entries(workflow.state());
    new ClockChecker(graph, declared, diagnostics).check(lowered);
    if (workflow.isOrdered()) {
      checkPaths();
    } else {
      checkGraph();
    }
  }

  private void checkGraph() {
    if (diagnostics.errors() == 0) {
      List<Fault> asked = PathErrors.ofGraph(workflow);
      asked.forEach(diagnostics::error);
      // Stored catalogs can have the faults that only the defaults reveal.
      if (asked.isEmpty() && diagnostics.showsWarnings()) {
        PathErrors.ofGraph(lowered)
            .forEach(it -> diagnostics.warning(it.code(), it.span(), it.message(), it.hint()));
      }
    }
    if (PathErrors.lacksUndoChoice(workflow) && hasUndo()) {
      diagnostics.warning(
          DiagnosticCode.UNDOS_UNDECIDED,
          workflow.span(),
          "workflow '%s' or one of its children has an undo, so it must say whether a failure or cancellation runs the undos"
              .formatted(workflow.id()),
          FixHint.CLAUSE.of("defaults { auto_undo: true }")
              + "; in YAML, defaults: {auto_undo: true}. To keep the effects, write false");
    }
  }

  private boolean hasUndo() {
    return Stream.concat(
            Stream.of(workflow),
            WorkflowCalls.reachable(workflow, declared::workflow).stream()
                .flatMap(it -> declared.workflow(it).stream()))
        .flatMap(it -> Step.all(it.steps()).stream())
        .anyMatch(it -> StepNames.undo(it).isPresent());
  }

  private void checkPaths() {
    workflow.allSteps().forEach(this::checkNotEmpty);
    PathErrors.ofStructure(workflow, hasUndo()).forEach(diagnostics::error);
    // The paths of a workflow in the catalog were followed when it was applied.
    if (diagnostics.errors() == 0 && diagnostics.showsWarnings()) {
      PathErrors.ofPaths(workflow.withConstants(declared.constantsOf(workflow)))
          .ifPresentOrElse(it -> it.forEach(diagnostics::error), this::warnOfSize);
    }
  }

  private void warnOfSize() {
    diagnostics.doubt(
        DiagnosticCode.RESULT_CAN_BE_MISSING,
        workflow.span(),
        "workflow '%s' has too many paths to check its results, time-outs and branches on failures"
            .formatted(workflow.id()),
        "move some steps into a child workflow");
  }

  private void checkNotEmpty(Step step) {
    if (step instanceof Control
        && !step.inside().isEmpty()
        && step.inside().stream().allMatch(List::isEmpty)) {
      diagnostics.warning(
          DiagnosticCode.WITHOUT_EFFECT,
          step.span(),
          "this block has no steps",
          "add steps, or remove it");
    }
  }

  private void key(Expr key) {
    Optional<Expr.Path> late =
        ReadPaths.of(key).stream().filter(path -> scope.needsInstance(path.head())).findFirst();
    if (late.isEmpty()) {
      new SignalChecker(declared, expressions, diagnostics).checkKey(key);
      return;
    }
    diagnostics.error(
        DiagnosticCode.KEY_TOO_LATE,
        late.get().span(),
        "the key of workflow '%s' reads '%s', which has no value before the instance starts"
            .formatted(workflow.id(), late.get().head()),
        "compute the key from input or message, as in key input.id");
  }

  private void computedDefault(Expr.Entry option) {
    Expr.Path late =
        ReadPaths.of(option.value()).stream()
            .filter(path -> scope.needsInstance(path.head()))
            .findFirst()
            .orElse(null);
    if (late == null) {
      return;
    }
    String message =
        "%s in the defaults of workflow '%s' reads '%s', which has no value before the instance starts"
            .formatted(ComputedTimes.word(option.key()), workflow.id(), late.head());
    String hint = "compute it from input, message or constants";
    if (option.key().equals(Locality.OPTION)) {
      // Stored workflows can have such labels, and must stay valid.
      diagnostics.warning(DiagnosticCode.LOCALITY_IGNORED, late.span(), message, hint);
    } else {
      diagnostics.error(DiagnosticCode.DEFAULT_TOO_LATE, late.span(), message, hint);
    }
  }

  private void configured(Expr.Entry entry) {
    boolean reads =
        !ReadPaths.of(entry.value()).isEmpty()
            || Calls.in(entry.value()).stream()
                .map(Expr.Call::function)
                .anyMatch(List.of("now", "today")::contains);
    if (reads) {
      diagnostics.error(
          DiagnosticCode.NOT_CONSTANT,
          entry.value().span(),
          "the value of '%s' in the configuration must be constant".formatted(entry.key()),
          "write the value itself; values that change belong in the parameters of the workflow");
    } else {
      expressions.kind(entry.value());
    }
  }

  private void step(Step step) {
    scope.enter(step.id());
    checkReadableId(step);
    step.condition().ifPresent(expressions::checkCondition);
    switch (step) {
      case Step.Task task -> task(task);
      case Step.Switch choice -> choice(choice);
      case Step.Foreach loop -> loops.foreach(loop, () -> loop.steps().forEach(this::step));
      case Step.Repeat loop -> loops.repeat(loop, () -> loop.steps().forEach(this::step));
      case Step.Wait pause -> pause(pause);
      case Step.Fail failure ->
          new FailChecker(expressions, diagnostics)
              .check(failure, graph.runsOnFailure(failure.id()));
      case Control _ -> {}
      case Step.Finish end -> finish(end);
      case Step.Child child -> start(child, child.workflow(), child.params());
      case Step.Detached start -> detached(start);
    }
  }

  private void pause(Step.Wait pause) {
    new WaitChecker(scope, graph, expressions, diagnostics).check(pause);
    pause.inside().forEach(steps -> steps.forEach(this::step));
  }

  /** Returns a value if it is an optional input that no condition of the workflow reads. */
  private Optional<Expr> untestedInput(Expr value) {
    if (!(value instanceof Expr.Path path)
        || !path.head().equals("input")
        || path.segments().size() < 2) {
      return Optional.empty();
    }
    List<Expr.Segment> input = path.segments().subList(0, 2);
    boolean optional =
        workflow.inputs().stream()
            .filter(field -> field.optional() && field.fallback().isEmpty())
            .anyMatch(field -> input.getLast().equals(new Expr.Segment.Name(field.name())));
    boolean tested =
        lowered.allSteps().stream()
            .flatMap(
                step ->
                    Stream.concat(
                        step.condition().stream(),
                        step instanceof Step.Switch choice
                            ? Stream.of(choice.on())
                            : Stream.empty()))
            .flatMap(condition -> ReadPaths.of(condition).stream())
            .anyMatch(read -> read.segments().stream().limit(2).toList().equals(input));
    return optional && !tested ? Optional.of(value) : Optional.empty();
  }

  private void finish(Step.Finish end) {
    expressions.entries(end.output());
    if (graph.runsOnFailure(end.id())) {
      diagnostics.error(
          DiagnosticCode.NOT_IN_WORKFLOW,
          end.span(),
          "'%s' cannot complete workflow '%s', because it runs after a failure"
              .formatted(end.id(), workflow.id()),
          "make the step that can fail optional, and put the 'finish' after it");
    }
  }

  private void detached(Step.Detached start) {
    start(start, start.workflow(), start.params());
    if (start.onRunning().isPresent()
        && declared.workflow(start.workflow()).filter(it -> it.key().isEmpty()).isPresent()) {
      diagnostics.error(
          DiagnosticCode.RECEIVER_WITHOUT_KEY,
          start.span(),
          "'%s' has on_running, but workflow '%s' has no business key by which it could find an instance"
              .formatted(start.id(), start.workflow()),
          "add a key to workflow '%s', as in key input.id".formatted(start.workflow()));
    }
  }

  private void start(Step child, String other, List<Expr.Entry> params) {
    Optional<Workflow> called = declared.workflow(other);
    if (called.isPresent()) {
      new InputChecker(called.get(), expressions, diagnostics)
          .check(params, child.span(), "'" + child.id() + "'");
      InputChecker.checkPresent(
          called.get(), params, /* isItem= */ false, this::untestedInput, diagnostics);
      return;
    }
    expressions.entries(params);
    diagnostics.error(
        DiagnosticCode.UNKNOWN_WORKFLOW,
        child.span(),
        "'%s' starts workflow '%s', which does not exist".formatted(child.id(), other),
        Suggestion.hint(other, declared.workflowIds()));
  }

  private void task(Step.Task task) {
    checkDeadline(task.id(), task.options(), task.span());
    parameters(task.type(), task.params(), task.span());
    options.check(task.options(), task.type(), task.span());
    checkFailIf(task.options());
    if (task.options().find(Options.REFUSALS).isPresent()
        && workflow.allSteps().stream()
            .noneMatch(
                it ->
                    it instanceof Control.OnRefusal block && block.task().id().equals(task.id()))) {
      options.reportUnhandled(task);
    }
    if (task.undo().isPresent()) {
      Step.Undo undo = task.undo().get();
      // An undo runs after all other steps, and may read any result.
      scope.leave();
      parameters(undo.type(), undo.params(), task.span());
      options.check(undo.options(), undo.type(), task.span());
      checkFailIf(undo.options());
      options.checkUndoable(task);
      options.checkUndo(task, workflow.taskDefaults());
      checkDeadline(undo.id(), undo.options(), task.span());
      if (!workflow.isOrdered()) {
        checkUndoParameters(task.id(), undo);
      }
    }
  }

  private void parameters(String type, List<Expr.Entry> params, Span at) {
    new SecretChecker(expressions, diagnostics).params(params);
    new CredentialChecker(declared, diagnostics).check(type, params, at);
    for (Fault fault : BodyFormats.of(type, params, declared::connectionSettings)) {
      diagnostics.doubt(fault.code(), fault.span(), fault.message(), fault.hint());
    }
  }

  private void checkFailIf(Options own) {
    String hint =
        "read the answer as result, as in result.body.ok; input, message, constants and the element"
            + " of a foreach are readable too";
    Predicate<String> isReadable =
        name ->
            List.of("input", "message").contains(name)
                || scope.elements().contains(name)
                || scope.isConstant(name);
    own.find(FailIf.OPTION)
        .ifPresent(it -> OptionsChecker.checkFailIf(it, scope, isReadable, hint, diagnostics));
    options.checkRepeatable(own, lowered.taskDefaults());
  }

  private void checkDeadline(String task, Options options, Span at) {
    if (ComputedTimes.isSet(options, ComputedTimes.DEADLINE)) {
      diagnostics.warning(
          DiagnosticCode.DEADLINE_OF_TASK,
          at,
          "task '%s' has a deadline, which has no effect on a task".formatted(task),
          "to limit each attempt of the task, use 'timeout'; a deadline limits a whole workflow");
    }
  }

  private void checkReadableId(Step step) {
    if (scope.isFixed(step.id()) && readsOutcome(step.id())) {
      diagnostics.warning(
          DiagnosticCode.UNREADABLE_STEP,
          step.span(),
          "no expression can read the result of '%s', because this name has another meaning in workflows"
              .formatted(step.id()),
          "rename it");
    }
  }

  private boolean readsOutcome(String step) {
    return WorkflowConstants.expressions(workflow).stream()
        .flatMap(it -> ReadPaths.of(it).stream())
        .filter(it -> it.head().equals(step) && it.segments().size() > 1)
        .anyMatch(
            it ->
                it.segments().get(1) instanceof Expr.Segment.Name(String name)
                    && (name.equals("result") || name.equals("status")));
  }

  private void checkUndoParameters(String task, Step.Undo undo) {
    ResultReads.of(undo.params(), task).stream()
        .filter(value -> !ResultReads.hasAlternative(value))
        .findFirst()
        .ifPresent(
            value ->
                diagnostics.warning(
                    DiagnosticCode.UNDO_NEEDS_RESULT,
                    value.span(),
                    ("the undo '%s' needs the result of task '%s'. If the task ends without a"
                            + " result, for example after a time-out, it is not undone")
                        .formatted(undo.id(), task),
                    "use a value that is known before the task runs, such as an id from input"));
  }

  private void choice(Step.Switch choice) {
    if (Unnamed.is(choice)) {
      if (Unnamed.IF.marks(choice)) {
        expressions.checkCondition(choice.on());
      }
      choice.inside().forEach(steps -> steps.forEach(this::step));
      return;
    }
    Kind on = expressions.kind(choice.on());
    for (Step.Case each : choice.cases()) {
      for (Expr value : each.is()) {
        // The steps of the previous case have changed the current step.
        scope.enter(choice.id());
        Kind kind = expressions.kind(value);
        if (!on.canEqual(kind)) {
          diagnostics.error(
              DiagnosticCode.TYPE_MISMATCH,
              value.span(),
              "case %s is %s, but %s is %s"
                  .formatted(
                      ExpressionPrinter.shown(value),
                      kind.words(),
                      ExpressionPrinter.shown(choice.on()),
                      on.words()),
              "");
        }
      }
      each.steps().forEach(this::step);
    }
    choice.otherwise().forEach(this::step);
  }
}
