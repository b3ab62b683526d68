package io.distric.workflow.plan;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.print.ModelPrinter;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Hashes the conditions, settings and parameters of the steps of a workflow, so that two versions
 * can be compared. Equal hashes mean equal expressions, and equal values of the constants that they
 * read.
 *
 * <p>Each hash covers one question. A new option of a step belongs to the question whose answer it
 * can change:
 *
 * <ul>
 *   <li>{@link #condition}: does the step run?
 *   <li>{@link #settings}: what completes a wait, a loop or a child?
 *   <li>{@link #timeout}: when does the workflow go on without a signal?
 *   <li>{@link #parameters}: what does a task send?
 *   <li>{@link #work}: what is the result of the step? It includes the questions above.
 * </ul>
 *
 * <p>The methods that return names say on which steps and inputs these answers depend.
 */
public final class StepTerms {

  private static final String CONFIGURATION = "configuration";

  private final WorkflowPlan plan;
  private final Workflow workflow;
  private final FixedValues fixed;
  private final WorkflowLanguage language;
  private final Map<String, Step> steps = new TreeMap<>();

  /** For each step: its condition, and the values and cases of the switches around it. */
  private final Map<String, List<Expr>> conditions = new TreeMap<>();

  /** For each step in a loop or a wait: the innermost one. */
  private final Map<String, String> loops = new TreeMap<>();

  private @Nullable Long definition;

  /** Describes the steps of a plan, also those in its loops. */
  public StepTerms(WorkflowPlan plan, WorkflowLanguage language) {
    this.plan = plan;
    this.workflow = plan.source;
    this.fixed = plan.fixed;
    this.language = language;
    add(plan.source.steps(), List.of());
    plan.source.onFailure().ifPresent(failure -> add(failure.steps(), List.of()));
  }

  private void add(List<Step> list, List<Expr> around) {
    for (Step step : list) {
      List<Expr> own = Stream.concat(around.stream(), step.condition().stream()).toList();
      steps.put(step.id(), step);
      conditions.put(step.id(), own);
      if (!(step instanceof Step.Switch)) {
        withInner(step.id()).stream().skip(1).forEach(inner -> loops.put(inner, step.id()));
      }
      List<List<Step>> inside = step.inside();
      for (int i = 0; i < inside.size(); i++) {
        add(inside.get(i), step instanceof Step.Switch choice ? branch(own, choice, i) : List.of());
      }
    }
  }

  /** A branch is chosen if its case is equal and no earlier one is. */
  private static List<Expr> branch(List<Expr> around, Step.Switch choice, int number) {
    List<Expr> all = new ArrayList<>(around);
    if (Unnamed.is(choice) && number == 0) {
      // So a step keeps its hash if its own condition becomes an if block.
      all.add(choice.on());
      return all;
    }
    all.add(new Expr.Literal(Value.Num.of(number), choice.span()));
    all.add(choice.on());
    choice.cases().stream().limit(number + 1L).forEach(each -> all.addAll(each.is()));
    return all;
  }

  /** Returns the id of a step, and those of the steps inside it; nothing for an undo task. */
  public List<String> withInner(String id) {
    Step step = steps.get(id);
    return step == null ? List.of() : Step.all(List.of(step)).stream().map(Step::id).toList();
  }

  /**
   * Returns the loops and waits around a {@code fail} or {@code finish}; nothing for another step.
   */
  public List<String> aroundFail(String id) {
    return StepReads.endsWorkflow(steps.get(id))
        ? Stream.iterate(loops.get(id), Objects::nonNull, loops::get).toList()
        : List.of();
  }

  /** Returns the ids of the steps {@code finish} among a step and the steps inside it. */
  public List<String> finishes(String id) {
    return withInner(id).stream().filter(it -> steps.get(it) instanceof Step.Finish).toList();
  }

  /** Returns a hash of the expressions that decide whether a step runs. */
  public long condition(String id) {
    List<Expr> own = conditions(id);
    boolean isStrict = !own.isEmpty() && workflow.taskDefaults().hasStrictConditions();
    // Without the option, an if block is strict, and the condition of a step is not.
    String otherwise = plan.isOrdered && !own.isEmpty() ? "blocks" : "";
    return hash(isStrict ? Options.STRICT_VALUES : otherwise, own);
  }

  /** Returns the expressions that decide whether a step runs, without the loops around it. */
  public List<Expr> conditions(String id) {
    return conditions.getOrDefault(id, List.of());
  }

  /** Returns a hash of some expressions, and of only those fields of constants that they read. */
  public long values(List<Expr> expressions) {
    return hash("", expressions, this::fixedField);
  }

  /** Returns the steps whose results decide whether a step runs. */
  public SortedSet<String> conditionReads(String id) {
    return stepsIn(conditions.getOrDefault(id, List.of()));
  }

  /** Returns a hash of the settings that decide what completes a wait, a loop or a child. */
  public long settings(String id) {
    Step step = steps.get(id);
    return step == null ? 0 : hash(step.optional() + " " + plainSettings(step), expressions(step));
  }

  /** Returns a hash for each value that an approval shows. */
  public List<Long> shown(String id) {
    return show(id).stream().map(it -> ofParameters("show", List.of(it))).toList();
  }

  private List<Expr.Entry> show(String id) {
    return steps.get(id) instanceof Step.Wait pause ? pause.answer().show() : List.of();
  }

  /** Returns the steps whose results are the list of a loop or the input of a child. */
  public SortedSet<String> inputReads(String id) {
    Step step = steps.get(id);
    boolean hasInput =
        step instanceof Step.Foreach || step instanceof Step.Child || step instanceof Step.Detached;
    return stepsIn(step != null && hasInput ? expressions(step) : List.of());
  }

  /** Returns the names that the condition of a step reads, also {@code input}. */
  public SortedSet<String> conditionNames(String id) {
    return namesIn(conditions.getOrDefault(id, List.of()));
  }

  /**
   * Returns the names that the {@link #settings}, {@link #timeout} and {@link #shown} values read.
   */
  public SortedSet<String> settingNames(String id) {
    Step step = steps.get(id);
    SortedSet<String> names = namesIn(step == null ? List.of() : expressions(step));
    names.addAll(namesIn(step instanceof Step.Wait pause ? ends(pause) : List.of()));
    names.addAll(namesIn(show(id).stream().map(Expr.Entry::value).toList()));
    return names;
  }

  /**
   * Returns some names, and all names on which their values depend.
   *
   * @param reader the step that reads the names. The loops around it are left out
   */
  public SortedSet<String> sources(Collection<String> names, String reader) {
    Set<String> around = new TreeSet<>();
    for (String loop = loops.get(reader); loop != null; loop = loops.get(loop)) {
      around.add(loop);
    }
    SortedSet<String> found = new TreeSet<>();
    ArrayDeque<String> open = new ArrayDeque<>(names);
    while (!open.isEmpty()) {
      String name = open.remove();
      Step step = steps.get(name);
      if (found.add(name) && step != null && !name.equals(reader)) {
        open.addAll(conditionNames(name));
        open.addAll(WorkflowConstants.reads(step));
        open.addAll(withInner(name));
        Stream.ofNullable(loops.get(name)).filter(it -> !around.contains(it)).forEach(open::add);
      }
    }
    return found;
  }

  /** Returns whether a name is the id of a step. */
  public boolean isStep(String name) {
    return steps.containsKey(name);
  }

  /** Returns the workflows that the steps run. */
  public List<String> children() {
    return children(steps.keySet());
  }

  /** Returns the workflows that some steps run. */
  public List<String> children(Collection<String> ids) {
    return ids.stream()
        .map(steps::get)
        .filter(Step.Child.class::isInstance)
        .map(step -> ((Step.Child) step).workflow())
        .toList();
  }

  /** Returns a hash of all parts of a step that decide its result. */
  public long work(String id) {
    Step step = Objects.requireNonNull(steps.get(id));
    long own =
        switch (step) {
          case Step.Task task -> task(task);
          case Step.Switch choice -> hash("switch", List.of(choice.on()));
          case Step.Wait _ -> timeout(id);
          case Step.Repeat loop -> loop.max();
          case Step.Finish end -> ofParameters("finish", end.output());
          case Step.Foreach _, Step.Child _, Step.Detached _, Step.Fail _, Control _ -> 0;
        };
    long terms = Mix.mix(Mix.mix(condition(id), settings(id)), own);
    return Mix.mix(terms, String.join("\n", withInner(id)));
  }

  /** The limits of a task matter only if the workflow goes on after its failure. */
  private long task(Step.Task task) {
    Options options = task.options();
    List<Expr.Entry> entries =
        Stream.of(
                task.params(),
                ComputedTimes.without(options).more(),
                task.optional() ? times(options) : List.<Expr.Entry>of())
            .flatMap(List::stream)
            .toList();
    String text = task.type() + entries.stream().map(Expr.Entry::key).toList();
    text += plan.handlesRefusal(task.id()) ? " on refusal" : "";
    return hash(
        task.optional() ? text + limits(options) + limits(workflow.taskDefaults()) : text,
        Stream.concat(entries.stream().map(Expr.Entry::value), options.idempotencyKey().stream())
            .toList());
  }

  private List<Expr.Entry> times(Options options) {
    return Stream.of(options, workflow.taskDefaults())
        .flatMap(it -> ComputedTimes.of(it).stream())
        .toList();
  }

  private static String limits(Options options) {
    return " "
        + options.timeout().map(Duration::toMillis).orElse(-1L)
        + " "
        + options.deadline().map(Duration::toMillis).orElse(-1L)
        + options.retry().map(it -> " " + it.attempts() + it.on()).orElse("");
  }

  /** Returns a hash of the time-out of a wait, if the workflow goes on after it. */
  public long timeout(String id) {
    if (!(steps.get(id) instanceof Step.Wait pause)) {
      return 0;
    }
    long fixedTime = pause.optional() ? pause.timeout().map(Duration::toMillis).orElse(-1L) : 0;
    return ends(pause).isEmpty()
        ? fixedTime
        : hash(fixedTime + " " + pause.limit().until().isPresent(), ends(pause));
  }

  /** Returns a hash of the steps in the block {@code on timeout}, without their parameters. */
  public long onTimeout(String id) {
    long hash = 0;
    for (Step step : plan.onTimeout(id)) {
      String inner = step.id();
      if (!Unnamed.is(step)) {
        hash = Mix.mix(hash, inner + (step instanceof Step.Task task ? " " + task.type() : ""));
        hash = Mix.mix(Mix.mix(Mix.mix(hash, condition(inner)), settings(inner)), timeout(inner));
      }
    }
    return hash;
  }

  /** Returns a hash of the parameters of a task, without the headers of an HTTP task. */
  public long parameters(String id) {
    if (!(steps.get(id) instanceof Step.Task task)) {
      return 0;
    }
    boolean isHttp = UrlTemplate.isHttp(task.type());
    return ofParameters(
        task.type(),
        task.params().stream().filter(it -> !(isHttp && it.key().equals("headers"))).toList());
  }

  /** Returns a hash of the undo tasks, and of the defaults and inputs that they could read. */
  public long undos() {
    long hash = defaults();
    for (Step step : steps.values()) {
      if (step instanceof Step.Task task && task.undo().isPresent()) {
        Step.Undo undo = task.undo().get();
        hash = Mix.mix(hash, ofParameters(task.id() + " " + undo.type(), undo.params()));
      } else if (step instanceof Step.Child) {
        hash = Mix.mix(hash, settings(step.id()));
      }
    }
    return hash;
  }

  /** Returns a hash of the inputs that have a default. */
  public long defaults() {
    List<Schema.Field> fields =
        workflow.inputs().stream().filter(it -> it.fallback().isPresent()).toList();
    return hash(
        fields.stream().map(Schema.Field::name).toList().toString(),
        fields.stream().flatMap(it -> it.fallback().stream()).toList());
  }

  /** Returns a hash of the whole workflow. */
  public long definition() {
    if (definition == null) {
      String text = Json.text(ModelPrinter.declaration(plan.written));
      definition = hash(text, WorkflowConstants.expressions(workflow));
    }
    return definition;
  }

  /** Returns those settings of a step that are no expressions, as text. */
  private static String plainSettings(Step step) {
    return switch (step) {
      case Step.Wait pause ->
          new TreeSet<>(pause.signals())
              + Json.text(ModelPrinter.fields(pause.answer().payload()))
              + (pause.block().filter(Step.Block::endsWait).isPresent() ? " ends with steps" : "");
      case Step.Child child ->
          "workflow " + child.workflow() + child.params().stream().map(Expr.Entry::key).toList();
      case Step.Foreach loop -> "foreach " + loop.as();
      case Step.Repeat loop ->
          loop.values().stream()
              .map(it -> " " + it.name())
              .collect(Collectors.joining("", "repeat", ""));
      case Step.Detached start ->
          "detached "
              + start.workflow()
              + start.params().stream().map(Expr.Entry::key).toList()
              + start.onRunning().map(Step.OnRunning::word).orElse("");
      case Step.Task _, Step.Switch _, Step.Fail _, Step.Finish _, Control _ -> "";
    };
  }

  private static List<Expr> expressions(Step step) {
    return switch (step) {
      case Step.Wait pause -> pause.answer().where().stream().toList();
      case Step.Child child -> child.params().stream().map(Expr.Entry::value).toList();
      case Step.Foreach loop -> List.of(loop.in());
      case Step.Repeat loop ->
          Stream.concat(Stream.of(loop.until()), WorkflowConstants.carried(loop)).toList();
      case Step.Detached start -> start.params().stream().map(Expr.Entry::value).toList();
      case Step.Task _, Step.Switch _, Step.Fail _, Step.Finish _, Control _ -> List.of();
    };
  }

  /**
   * Returns the computed times after which the workflow goes on, without a signal or without the
   * rest of a block.
   */
  private static List<Expr> ends(Step.Wait pause) {
    boolean goesOn = pause.signal().isPresent() ? pause.optional() : pause.block().isPresent();
    return goesOn ? pause.times() : List.of();
  }

  private SortedSet<String> stepsIn(List<Expr> expressions) {
    SortedSet<String> names = namesIn(expressions);
    names.retainAll(steps.keySet());
    return names;
  }

  private static SortedSet<String> namesIn(List<Expr> expressions) {
    SortedSet<String> names = new TreeSet<>();
    expressions.forEach(expr -> ReadPaths.of(expr).forEach(path -> names.add(path.head())));
    return names;
  }

  private long ofParameters(String text, List<Expr.Entry> params) {
    return hash(
        text + params.stream().map(Expr.Entry::key).toList(),
        params.stream().map(Expr.Entry::value).toList(),
        this::fixedField);
  }

  private long hash(String text, List<Expr> expressions) {
    return hash(text, expressions, this::fixedValue);
  }

  private long hash(
      String text, List<Expr> expressions, Function<Expr.Path, @Nullable Value> constants) {
    long hash = Mix.mix(0, text);
    for (Expr expr : expressions) {
      hash = Mix.mix(hash, ExpressionPrinter.print(expr) + ownMeaning(expr));
      for (Expr.Path path : ReadPaths.of(expr)) {
        Value value = constants.apply(path);
        if (value != null) {
          hash = Mix.mix(hash, new String(language.print(value), StandardCharsets.UTF_8));
        }
      }
    }
    return hash;
  }

  /** Tells positions with a meaning of their own from those with the same text that inherit one. */
  private static String ownMeaning(Expr expr) {
    boolean isFixed =
        SubExpressions.deep(expr).stream()
            .anyMatch(part -> part instanceof Expr.At at && at.counting().isFixed());
    return isFixed ? " with its own meaning" : "";
  }

  /** Returns the part of a constant or of the configuration that a path names. */
  private @Nullable Value fixedField(Expr.Path path) {
    Value value =
        path.head().equals(CONFIGURATION) && fixed.configuration() != null
            ? fixed.configuration()
            : fixed.constants().get(path.head());
    for (Expr.Segment segment : path.segments().subList(1, path.segments().size())) {
      if (!(value instanceof Value.Fields all && segment instanceof Expr.Segment.Name name)) {
        break;
      }
      value = all.fields().get(name.name());
    }
    return value;
  }

  /** Returns the whole constant, or the whole entry of the configuration, that a path reads. */
  private @Nullable Value fixedValue(Expr.Path path) {
    if (!path.head().equals(CONFIGURATION)
        || !(fixed.configuration() instanceof Value.Fields all)) {
      return fixed.constants().get(path.head());
    }
    return path.segments().size() > 1
            && path.segments().get(1) instanceof Expr.Segment.Name(String key)
        ? all.fields().get(key)
        : all;
  }
}
