package io.distric.dsl.expand;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.tree.DeclarationTree;
import io.distric.dsl.tree.NegativeConstants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the constants and lists of a model that its workflows read. Not thread-safe. */
public final class WorkflowConstants {

  /** The field of a task that says whether its effect is certain or possible, and not undone. */
  public static final String EFFECT_STANDS = "effect_stands";

  private static final List<String> FIXED_NAMES = List.of("input", "message", "instance", "error");

  private final Model model;

  /** The constants and lists without macros. Null until a workflow reads one. */
  private @Nullable Map<String, Expr.Entry> expanded;

  /** Creates the search for a model whose macros have no errors. */
  public WorkflowConstants(Model model) {
    this.model = model;
  }

  /**
   * Returns a workflow with its {@link Workflow#constants}, and marks the positions that they give.
   */
  public Workflow bind(Workflow workflow) {
    List<Expr.Entry> read = of(workflow);
    return withPositions(workflow, read).withConstants(read);
  }

  /** Marks the positions of a workflow that begin with a negative constant. */
  public Workflow withPositions(Workflow workflow) {
    return withPositions(workflow, of(workflow));
  }

  private static Workflow withPositions(Workflow workflow, List<Expr.Entry> read) {
    NegativeConstants constants = new NegativeConstants(read);
    if (!constants.mayHaveAny()) {
      return workflow;
    }
    Set<String> hidden = new HashSet<>(read.stream().map(Expr.Entry::key).toList());
    hidden.removeAll(names(workflow));
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Foreach loop) {
        hidden.add(loop.as());
      }
    }
    return DeclarationTree.rewritten(
        workflow, whole -> ExpressionRewriter.positions(whole, at -> constants.marked(at, hidden)));
  }

  /**
   * Returns the constants and lists that a workflow reads, directly or through others. Each one
   * follows those that it reads.
   */
  public List<Expr.Entry> of(Workflow workflow) {
    List<Expr.Entry> ordered = new ArrayList<>();
    Set<String> opened = new HashSet<>();
    Set<String> added = new HashSet<>();
    // No recursion, because a chain of constants can have any length.
    ArrayDeque<String> pending = new ArrayDeque<>(names(workflow));
    while (!pending.isEmpty()) {
      String name = pending.removeFirst();
      Expr.Entry entry = expanded().get(name);
      if (entry != null && opened.add(name)) {
        pending.addFirst(name);
        ReadPaths.of(entry.value()).stream()
            .map(Expr.Path::head)
            .filter(read -> !opened.contains(read))
            .forEach(pending::addFirst);
      } else if (entry != null && added.add(name)) {
        ordered.add(entry);
      }
    }
    return ordered;
  }

  private Map<String, Expr.Entry> expanded() {
    if (expanded == null) {
      Model values =
          Expansion.of(
              Model.EMPTY
                  .withConstants(model.constants())
                  .withLists(model.lists())
                  .withMacros(model.macros()));
      Map<String, Expr.Entry> byName = new HashMap<>();
      Stream.concat(values.constants().stream(), values.lists().stream())
          .forEach(entry -> byName.put(entry.key(), entry));
      expanded = byName;
    }
    return expanded;
  }

  /** Returns the names that a workflow reads and does not declare itself. */
  public static Set<String> names(Workflow workflow) {
    Set<String> names = names(workflow.steps());
    workflow.onFailure().ifPresent(failure -> names.addAll(names(failure.steps())));
    add(outsideSteps(workflow), names);
    // Only here: guards store hashes of the other expressions, which must stay the same.
    add(values(SchedulingOptions.computed(workflow)), names);
    workflow.allSteps().forEach(step -> names.remove(step.id()));
    FIXED_NAMES.forEach(names::remove);
    if (!workflow.configuration().isEmpty()) {
      names.remove("configuration");
    }
    return names;
  }

  /** Returns the names that a step and the steps inside it read, also those of other steps. */
  public static Set<String> reads(Step step) {
    return names(List.of(step));
  }

  private static Set<String> names(List<Step> steps) {
    Set<String> names = new TreeSet<>();
    for (Step step : steps) {
      for (List<Step> inner : step.inside()) {
        Set<String> inside = names(inner);
        if (step instanceof Step.Foreach loop) {
          inside.remove(loop.as());
        }
        names.addAll(inside);
      }
      add(Stream.concat(step.condition().stream(), expressions(step)), names);
    }
    return names;
  }

  private static void add(Stream<Expr> expressions, Set<String> names) {
    expressions.forEach(expr -> ReadPaths.of(expr).forEach(path -> names.add(path.head())));
  }

  /** Returns the expressions of a workflow that can read names, without their parts. */
  public static List<Expr> expressions(Workflow workflow) {
    Stream<Expr> ofSteps =
        workflow.allSteps().stream()
            .flatMap(step -> Stream.concat(step.condition().stream(), expressions(step)));
    return Stream.concat(ofSteps, outsideSteps(workflow)).toList();
  }

  private static Stream<Expr> outsideSteps(Workflow workflow) {
    Stream<Expr> atStart =
        Stream.concat(workflow.key().stream(), workflow.labels().stream().map(Expr.Entry::value));
    return Stream.of(
            values(workflow.output(), workflow.taskDefaults()), atStart, values(workflow.state()))
        .flatMap(values -> values);
  }

  /** Returns the expressions of a step, without its condition and the steps in it. */
  public static Stream<Expr> expressions(Step step) {
    return switch (step) {
      case Step.Task task ->
          Stream.concat(
              values(task.params(), task.options()),
              task.undo().stream().flatMap(undo -> values(undo.params(), undo.options())));
      case Step.Switch choice ->
          Stream.concat(
              Stream.of(choice.on()), choice.cases().stream().flatMap(each -> each.is().stream()));
      case Step.Foreach loop -> Stream.of(loop.in());
      case Step.Repeat loop ->
          Stream.of(
                  Stream.of(loop.until()),
                  loop.computedEvery().stream(),
                  carried(loop),
                  loop.reply().stream().map(Expr.class::cast))
              .flatMap(values -> values);
      case Step.Wait pause ->
          Stream.of(
                  pause.times().stream(),
                  pause.answer().where().stream(),
                  values(pause.answer().show()))
              .flatMap(values -> values);
      case Step.Fail failure ->
          Stream.concat(Stream.of(failure.code()), failure.message().stream());
      case Control.If choice -> choice.branches().stream().map(Control.Branch::condition);
      case Control _ -> Stream.empty();
      case Step.Finish end -> values(end.output());
      case Step.Child child -> values(child.params());
      case Step.Detached start -> values(start.params());
    };
  }

  /** Returns the expressions of the values that a loop carries. */
  public static Stream<Expr> carried(Step.Repeat loop) {
    return loop.values().stream().flatMap(carry -> Stream.of(carry.first(), carry.next()));
  }

  private static Stream<Expr> values(List<Expr.Entry> params, Options options) {
    return Stream.concat(values(params), values(options));
  }

  private static Stream<Expr> values(List<Expr.Entry> entries) {
    return entries.stream().map(Expr.Entry::value);
  }

  private static Stream<Expr> values(Options options) {
    return Stream.of(
            options.affinity().stream(),
            options.idempotencyKey().stream(),
            values(ComputedTimes.of(options)),
            ReadPaths.ofFailIf(options).stream().map(Expr.class::cast))
        .flatMap(values -> values);
  }

  /** Returns the ids of the tasks whose {@code effect_stands} an expression reads. */
  public static SortedSet<String> askedEffects(Workflow workflow) {
    Expr.Segment field = new Expr.Segment.Name(EFFECT_STANDS);
    SortedSet<String> asked = new TreeSet<>();
    expressions(workflow).stream()
        .flatMap(expression -> ReadPaths.of(expression).stream())
        .filter(path -> path.segments().indexOf(field) == 1)
        .forEach(path -> asked.add(path.head()));
    asked.retainAll(
        workflow.allSteps().stream().filter(Step.Task.class::isInstance).map(Step::id).toList());
    return asked;
  }
}
