package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.expression.Macros;
import io.distric.dsl.check.expression.Scope;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.expand.FieldPaths;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names that a workflow can use: its input, the message and its steps. */
final class WorkflowScope implements Scope {

  /** Names with a fixed meaning in all workflows. */
  static final List<String> FIXED_NAMES = List.of("input", "message", "instance", "error");

  private static final String CONFIGURATION = "configuration";

  private final Workflow workflow;
  private final DeclaredNames declared;
  private final ItemDiagnostics diagnostics;
  private final StepGraph graph;
  private final List<String> cycle;

  /** The step whose expressions are checked; null in parts that may read all results. */
  private @Nullable String reader;

  /** Whether the expression may read the step that contains it. */
  private boolean readsItself;

  private boolean hasClock;

  /** The loops around the current step, the outermost first. */
  private final List<Step> loops = new ArrayList<>();

  /**
   * Creates a scope.
   *
   * @param cycle steps that wait for each other; their reads were reported already
   */
  WorkflowScope(
      Workflow workflow,
      DeclaredNames declared,
      ItemDiagnostics diagnostics,
      StepGraph graph,
      List<String> cycle) {
    this.workflow = workflow;
    this.declared = declared;
    this.diagnostics = diagnostics;
    this.graph = graph;
    this.cycle = List.copyOf(cycle);
  }

  /** Whether a name always has a fixed meaning in this workflow, even if a step has this id. */
  boolean isFixed(String name) {
    return FIXED_NAMES.contains(name) || isConfiguration(name);
  }

  /** Whether a name means a constant, a list or the configuration. */
  boolean isConstant(String name) {
    boolean isHidden = FIXED_NAMES.contains(name) || graph.contains(name);
    return !elements().contains(name)
        && (isConfiguration(name) || (!isHidden && declared.constant(name).isPresent()));
  }

  private boolean isConfiguration(String name) {
    return name.equals(CONFIGURATION) && !workflow.configuration().isEmpty();
  }

  /** Says whether the following expressions can call {@code clock()}. */
  void withClock(boolean has) {
    hasClock = has;
  }

  @Override
  public Optional<String> network(String name) {
    return definition(name).flatMap(_ -> declared.network(name));
  }

  @Override
  public Optional<Expr> definition(String name) {
    return declared.definition(name).filter(_ -> isConstant(name) && !isConfiguration(name));
  }

  @Override
  public boolean hasClock() {
    return hasClock;
  }

  /** Begins a step. Its expressions may read the steps that it waits for. */
  void enter(String step) {
    reader = step;
    readsItself = false;
  }

  /** Begins the condition for the signals of a wait, which reads the step itself. */
  void enterWhere() {
    readsItself = true;
  }

  /** Returns whether a name has no value before an instance has started. */
  boolean needsInstance(String name) {
    return name.equals("instance")
        || name.equals("error")
        || (!isFixed(name) && graph.contains(name));
  }

  /** Begins a part that may read the results of all steps, such as the output. */
  void leave() {
    reader = null;
  }

  /** Begins the steps inside a loop. */
  void enterLoop(Step loop) {
    loops.add(loop);
  }

  /** Ends the steps inside the innermost loop. */
  void leaveLoop() {
    loops.removeLast();
  }

  /** The names of the current elements of all surrounding {@code foreach} steps. */
  List<String> elements() {
    return loops.stream()
        .flatMap(loop -> loop instanceof Step.Foreach each ? Stream.of(each.as()) : Stream.empty())
        .toList();
  }

  @Override
  public Kind kind(Expr.Path path) {
    String head = path.head();
    if (elements().contains(head)) {
      return Kind.ANY;
    }
    if (isConfiguration(head)) {
      return configured(path);
    }
    if (graph.contains(head)) {
      checkLoops(head, path);
      checkWaits(head, path);
      return Kind.ANY;
    }
    if (head.equals("input")) {
      checkInput(path);
    }
    if (FIXED_NAMES.contains(head)) {
      return type(path).map(Kind::of).orElse(Kind.ANY);
    }
    if (declared.table(head).isPresent() || declared.isWindow(head) || declared.isDecision(head)) {
      String kind = declared.isWindow(head) ? "window" : "table";
      // A version of a workflow keeps its constants. Tables are too large for this.
      diagnostics.error(
          DiagnosticCode.NOT_IN_WORKFLOW,
          path.span(),
          "workflow '%s' cannot use %s '%s'"
              .formatted(workflow.id(), declared.isDecision(head) ? "decision" : kind, head),
          hintForReading(head));
    } else if (declared.isModel(head)) {
      diagnostics.error(
          DiagnosticCode.NOT_IN_WORKFLOW,
          path.span(),
          "workflow '%s' cannot use model '%s'".formatted(workflow.id(), head),
          "read its result in the rule, and pass it as a parameter");
    } else if (declared.constant(head).isPresent()) {
      return path.segments().size() == 1 ? declared.constant(head).orElseThrow() : Kind.ANY;
    } else {
      reportUnknownName(head, path);
    }
    return Kind.ANY;
  }

  @Override
  public Optional<Schema.Type> type(Expr.Path path) {
    boolean input =
        path.head().equals("input") && path.segments().size() > 1 && !elements().contains("input");
    return input
        ? FieldPaths.type(workflow.inputs(), path.segments().subList(1, path.segments().size()))
        : Optional.empty();
  }

  private Kind configured(Expr.Path path) {
    if (path.segments().size() < 2
        || !(path.segments().get(1) instanceof Expr.Segment.Name(String key))) {
      return Kind.MAP;
    }
    Optional<Expr.Entry> entry =
        workflow.configuration().stream().filter(e -> e.key().equals(key)).findFirst();
    if (entry.isEmpty()) {
      List<String> keys = workflow.configuration().stream().map(Expr.Entry::key).toList();
      diagnostics.error(
          DiagnosticCode.UNKNOWN_NAME,
          path.span(),
          "the configuration of workflow '%s' has no key '%s'".formatted(workflow.id(), key),
          Suggestion.hint(key, keys));
      return Kind.ANY;
    }
    return path.segments().size() == 2 && entry.get().value() instanceof Expr.Literal value
        ? Kind.of(value.value())
        : Kind.ANY;
  }

  /** The steps inside a {@code foreach} have a result for each element. */
  private void checkLoops(String step, Expr.Path path) {
    // The outermost foreach around the step that is not around the reader, and loops in it.
    List<Step> hidden =
        graph.around(step).stream()
            .dropWhile(loop -> !(loop instanceof Step.Foreach) || loops.contains(loop))
            .filter(loop -> !(loop instanceof Step.Switch || loop instanceof Step.Wait))
            .toList();
    if (!hidden.isEmpty()) {
      String loop = hidden.getFirst().id();
      String inner =
          hidden.stream()
              .skip(1)
              .map(each -> "." + each.id() + (each instanceof Step.Foreach ? "[0]" : ""))
              .collect(Collectors.joining());
      diagnostics.error(
          DiagnosticCode.INSIDE_FOREACH,
          path.span(),
          "'%s' is inside the foreach '%s' and has a result for each element".formatted(step, loop),
          "read %s.result, a list with one object for each element, such as %s.result[0]%s.%s"
              .formatted(loop, loop, inner, step));
    } else if (loops.stream().anyMatch(loop -> isForeach(loop, step))) {
      unfinished()
          .error(
              DiagnosticCode.WITHOUT_EFFECT,
              path.span(),
              "the result of '%s' is missing here, because the loop has not ended".formatted(step),
              "read the steps inside the loop");
    } else if (reader != null && isWaitAround(step, reader)) {
      unfinished()
          .error(
              DiagnosticCode.WITHOUT_EFFECT,
              path.span(),
              "'%s' has no signal and no result here, because '%s' only runs while it waits"
                  .formatted(step, graph.step(reader).map(Flow::nameOf).orElse(reader)),
              "read it in an undo task, or in a step after the wait");
    }
  }

  /** Stored graphs can read a step that has not ended. */
  private ItemDiagnostics unfinished() {
    return workflow.isOrdered() ? diagnostics : diagnostics.asWarnings();
  }

  private boolean isWaitAround(String id, String inner) {
    return graph.around(inner).stream()
        .anyMatch(it -> it instanceof Step.Wait && it.id().equals(id));
  }

  /** A {@code repeat} is excluded, because its steps can read the results of the last round. */
  private static boolean isForeach(Step loop, String id) {
    return loop instanceof Step.Foreach && loop.id().equals(id);
  }

  private void checkWaits(String step, Expr.Path path) {
    if (workflow.isOrdered()
        || reader == null
        || cycle.contains(reader)
        || (readsItself && step.equals(reader))) {
      return;
    }
    if (graph.runsOnFailure(step) && !graph.runsOnFailure(reader)) {
      diagnostics.warning(
          DiagnosticCode.NOT_AFTER,
          path.span(),
          "task '%s' reads the result of '%s', which is missing, because '%s' only runs after a failure"
              .formatted(reader, step, step),
          "read a task that runs earlier");
    } else if (graph.areInSameList(step, reader) && !graph.isBefore(step, reader)) {
      diagnostics.warning(
          DiagnosticCode.NOT_AFTER,
          path.span(),
          "task '%s' reads the result of '%s' and waits for it, but 'after' does not name '%s'"
              .formatted(reader, step, step),
          "add " + step + " to 'after', so that the order is visible");
    }
  }

  private void checkInput(Expr.Path path) {
    if (workflow.inputs().isEmpty()
        || path.segments().size() < 2
        || !(path.segments().get(1) instanceof Expr.Segment.Name(String name))) {
      return;
    }
    List<String> names = workflow.inputs().stream().map(Schema.Field::name).toList();
    if (!names.contains(name)) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_INPUT,
          path.span(),
          "workflow '%s' has no input '%s'".formatted(workflow.id(), name),
          Suggestion.hint(name, names));
    }
  }

  private void reportUnknownName(String head, Expr.Path path) {
    List<String> names = new ArrayList<>(FIXED_NAMES);
    names.addAll(graph.ids());
    names.addAll(elements());
    names.addAll(new TreeSet<>(declared.constantNames()));
    diagnostics.error(
        DiagnosticCode.UNKNOWN_NAME,
        path.span(),
        "unknown name '%s' in workflow '%s'".formatted(head, workflow.id()),
        Suggestion.nearest(head, names)
            .map(FixHint.MEANT::of)
            .orElse("to read a field of the message, write message." + head));
  }

  @Override
  public Macros macros() {
    return new Macros(List.of());
  }

  @Override
  public String reasonAgainst(String macro) {
    if (macro.equals("is_valid")) {
      return "workflow '%s' cannot call is_valid(), which only rules can".formatted(workflow.id());
    }
    return declared.macros().named(macro).isEmpty()
        ? ""
        : "workflow '%s' cannot call macro '%s'".formatted(workflow.id(), macro);
  }

  @Override
  public Scope declarations() {
    return this;
  }

  private String hintForReading(String name) {
    if (declared.isDecision(name)) {
      return "evaluate it in a task of the type decision.evaluate";
    }
    return "look the value up in the rule, and pass it as a parameter"
        + (declared.isLiveTable(name) ? ", or read it in a task of the type table.get" : "");
  }
}
