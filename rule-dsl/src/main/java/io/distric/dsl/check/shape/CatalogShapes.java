package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.Kind;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.rule.ChangedRules;
import io.distric.dsl.check.rule.ItemComments;
import io.distric.dsl.check.workflow.task.DecisionSteps;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.Diagnostic;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Mistakes;
import io.distric.dsl.task.TaskDescription;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.window.Aggregate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Finds operations that can never work in a catalog without errors, by the {@link ValueShape
 * shapes} of its values. All findings are warnings, because older releases accept these catalogs.
 * Confined to one thread.
 */
public final class CatalogShapes {

  /** Outputs of child workflows below this depth count as unknown, which limits the stack. */
  private static final int CHILD_DEPTH_MAX = 16;

  private final DeclaredNames declared;
  private final BiFunction<DeclarationKind, String, Optional<String>> files;
  private final ItemComments comments;
  private final List<Diagnostic> diagnostics;
  private final Set<String> reported = new HashSet<>();
  private final Map<String, ValueShape> constants = new HashMap<>();
  private final Map<String, WindowDefinition> windows = new HashMap<>();
  private final Map<String, ValueShape> decisions = new HashMap<>();
  private final Map<String, ValueShape> tables = new HashMap<>();
  private final Map<Start, List<Diagnostic>> trials = new HashMap<>();
  private final Map<String, ValueShape> outputs = new HashMap<>();
  private final Map<String, TaskDescription> ofWorkers = new HashMap<>();

  /** The first names of all fields that rules set. */
  private final Set<String> setFields = new HashSet<>();

  private BatchInputs batches = new BatchInputs(List.of(), List.of(), List.of());
  private WorkflowConstants positions = new WorkflowConstants(Model.EMPTY);
  private int childDepth;

  /**
   * Whether the results of {@linkplain TaskDescriptions#isRecent recent} tasks have their shapes.
   */
  private boolean knowsRecentTasks;

  /** A workflow, with the shapes of some of its inputs. */
  private record Start(String workflow, Map<String, ValueShape> inputs) {}

  /** Takes the diagnostics of the other checks, and adds to them. */
  public CatalogShapes(
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, Optional<String>> files,
      ItemComments comments,
      List<Diagnostic> diagnostics,
      List<TaskDescription> tasks) {
    this.declared = declared;
    this.files = files;
    this.comments = comments;
    this.diagnostics = diagnostics;
    tasks.forEach(task -> ofWorkers.put(task.type(), task));
    Set<String> codes =
        Set.of(
            DiagnosticCode.MISREAD.code(),
            DiagnosticCode.UNKNOWN_FIELD.code(),
            DiagnosticCode.WRONG_INPUT.code());
    diagnostics.stream()
        .filter(found -> codes.contains(found.code()))
        .forEach(found -> reported.add(ShapeWarnings.place(found.file(), found.span())));
  }

  public void check(Model model, ChangedRules fresh) {
    positions = new WorkflowConstants(model.withLists(List.of()));
    fresh.setters().forEach(this::addSetFields);
    List<WindowDefinition> all = WindowDefinition.all(model);
    all.forEach(window -> windows.put(window.name(), window));
    model.decisions().forEach(it -> decisions.put(it.name(), TableShapes.result(it)));
    model.models().forEach(it -> decisions.put(it.name(), TableShapes.result(it)));
    for (Table table : model.tables()) {
      TableShapes.rows(table, declared).ifPresent(rows -> tables.put(table.name(), rows));
    }
    // Only items in files get warnings.
    List<Rule> rules =
        fresh.readers().stream()
            .filter(rule -> files.apply(DeclarationKind.RULE, rule.id()).isPresent())
            .toList();
    Model expanded = Expansion.of(model.withRules(rules).withLists(List.of()));
    for (Expr.Entry constant : expanded.constants()) {
      ShapeNames names = name -> named(name).orElse(ValueShape.Unknown.ANY);
      ShapeWarnings warnings = warnings(DeclarationKind.CONSTANT, constant.key());
      int first = diagnostics.size();
      constants.put(constant.key(), new ShapeInference(names, warnings).of(constant.value()));
      // A catalog keeps no comments of constants.
      diagnostics
          .subList(first, diagnostics.size())
          .replaceAll(
              it ->
                  new Diagnostic(
                      it.code(),
                      it.severity(),
                      it.message(),
                      it.file(),
                      it.span(),
                      it.pointer(),
                      FixHint.replaceIntended(it.hint(), "write it where it is used")));
    }
    all.forEach(window -> check(window.asRule(), DeclarationKind.WINDOW, window.name()));
    for (Rule rule : expanded.rules()) {
      check(rule, DeclarationKind.RULE, rule.id());
    }
    AbsentValues absent = new AbsentValues(model, declared, this::diagnosticsOf);
    absent.checkWindows(expanded);
    absent.checkScores(fresh.setters());
    batches = new BatchInputs(model.rules(), model.workflows(), model.schedules());
    model.workflows().forEach(workflow -> output(workflow.id()));
    checkSchedules(model);
    checkRecentTasks(model.workflows());
  }

  private void addSetFields(Rule rule) {
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.SetField set
          && !set.path().field().isEmpty()
          && set.path().field().getFirst() instanceof Expr.Segment.Name(var name)) {
        setFields.add(name);
      }
    }
  }

  private void checkSchedules(Model model) {
    List<Rule> rules = model.schedules().stream().map(ScheduledRule::of).toList();
    if (!rules.isEmpty()) {
      List<Rule> expanded = Expansion.of(model.withRules(rules).withLists(List.of())).rules();
      for (int i = 0; i < expanded.size(); i++) {
        check(expanded.get(i), DeclarationKind.SCHEDULE, model.schedules().get(i).id());
      }
    }
  }

  private void check(Rule rule, DeclarationKind part, String id) {
    new RuleShapes(rule, this, warnings(part, id)).check();
  }

  /** Returns the shape of a workflow's output. The first call checks the workflow. */
  ValueShape output(String id) {
    Workflow workflow = declared.workflow(id).orElse(null);
    if (workflow != null && !outputs.containsKey(id) && childDepth < CHILD_DEPTH_MAX) {
      childDepth++;
      ShapeWarnings warnings = warnings(DeclarationKind.WORKFLOW, id);
      outputs.put(id, checkWorkflow(workflow, warnings));
      childDepth--;
    }
    return outputs.getOrDefault(id, ValueShape.Unknown.DATA);
  }

  private ValueShape checkWorkflow(Workflow workflow, ShapeWarnings warnings) {
    ValueShape input =
        Optional.of(workflow.id())
            .filter(_ -> workflow.inputs().isEmpty() && warnings.file().isPresent())
            .flatMap(batches::of)
            .orElseGet(() -> StepShapes.declared(workflow.inputs()));
    return new WorkflowShapes(positions.withPositions(workflow), this, warnings).check(input);
  }

  /**
   * Checks workflows again, with the results of recent tasks. The further warnings get a code of
   * their own, see {@link TaskDescriptions#warningCode}.
   */
  private void checkRecentTasks(List<Workflow> workflows) {
    knowsRecentTasks = true;
    String code = DiagnosticCode.BAD_READING_TASK.code();
    for (Workflow workflow : workflows) {
      ShapeWarnings usual = warnings(DeclarationKind.WORKFLOW, workflow.id());
      if (usual.comments().intends(code)
          || workflow.allSteps().stream().noneMatch(CatalogShapes::isRecentTask)) {
        continue;
      }
      List<Diagnostic> found = new ArrayList<>();
      var _ =
          checkWorkflow(
              workflow, new ShapeWarnings(usual.file(), found, reported, usual.comments()));
      for (Diagnostic it : found) {
        String hint = DiagnosticCode.BAD_READING_TASK.unlessIntended(it.hint());
        diagnostics.add(
            Mistakes.isMistake(it)
                ? new Diagnostic(
                    code, it.severity(), it.message(), it.file(), it.span(), it.pointer(), hint)
                : it);
      }
    }
  }

  private static boolean isRecentTask(Step step) {
    return step instanceof Step.Task task && TaskDescriptions.isRecent(task.type());
  }

  /** Returns the warnings that a workflow would get if some inputs had these shapes. */
  List<Diagnostic> warningsWith(Workflow workflow, Map<String, ValueShape> inputs) {
    Start start = new Start(workflow.id(), inputs);
    if (!trials.containsKey(start) && childDepth < CHILD_DEPTH_MAX) {
      List<Diagnostic> found = new ArrayList<>();
      trials.put(start, found);
      childDepth++;
      new WorkflowShapes(
              positions.withPositions(workflow),
              this,
              new ShapeWarnings(Optional.of(""), found, new HashSet<>(), Comments.NONE))
          .check(StepShapes.fields(inputs, ValueShape.Others.ANY));
      childDepth--;
    }
    return trials.getOrDefault(start, List.of());
  }

  /** The shape of the result of a decision table. */
  Optional<ValueShape> decided(String name) {
    return Optional.ofNullable(decisions.get(name));
  }

  /** Returns the shape of a task's result. The type of a worker replaces a built-in one. */
  ValueShape result(Step.Task step) {
    TaskDescription task = ofWorkers.get(step.type());
    if (task != null) {
      return StepShapes.reported(task);
    }
    if (isRecentTask(step) && !knowsRecentTasks) {
      return ValueShape.Unknown.DATA;
    }
    return DecisionSteps.name(step.type(), step.params())
        .flatMap(this::decided)
        .map(StepShapes::decided)
        .orElseGet(() -> StepShapes.result(step.type()));
  }

  /** Whether a task type is one of the release, and no worker has replaced it. */
  boolean isBuiltIn(String type) {
    return !ofWorkers.containsKey(type) && TaskDescriptions.of(type).isPresent();
  }

  /** The shape of a score, constant, list, table or window; empty for other names. */
  Optional<ValueShape> named(String name) {
    if (tables.containsKey(name)) {
      return Optional.of(tables.get(name));
    }
    return declared.isScore(name)
        ? Optional.of(ValueShape.of(Kind.NUMBER))
        : declared.constant(name).map(kind -> constants.getOrDefault(name, ValueShape.of(kind)));
  }

  /** The shape of a window's value; empty if there is no such window. */
  Optional<ValueShape> windowValue(String name, String label) {
    return Optional.ofNullable(windows.get(name))
        .map(
            window ->
                window.source(label).filter(it -> it.aggregate() == Aggregate.DISTINCT).isPresent()
                    ? new ValueShape.Range(0, Aggregate.DISTINCT_MAX)
                    : ValueShape.of(declared.windowValue(name, label)));
  }

  /** Whether a name is that of a window, or of a table whose columns are unknown. */
  boolean isKeyed(String name) {
    return declared.isWindow(name)
        || (declared.table(name).isPresent() && !tables.containsKey(name));
  }

  /** Whether a rule sets a field of the message, or a part of this field. */
  boolean isSet(String field) {
    return setFields.contains(field);
  }

  DeclaredNames declared() {
    return declared;
  }

  private ShapeWarnings warnings(DeclarationKind part, String id) {
    return new ShapeWarnings(files.apply(part, id), diagnostics, reported, comments.of(part, id));
  }

  private ItemDiagnostics diagnosticsOf(Rule rule) {
    return new ItemDiagnostics(files.apply(DeclarationKind.RULE, rule.id()), diagnostics);
  }
}
