package io.distric.dsl.check.workflow.paths;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Confined to one thread. Knows in which runs a name of a workflow has a value, and which. */
final class Facts {

  private static final Set<String> FIXED = Set.of("input", "message", "instance", "error");

  /** Larger enumerations count as any text. */
  private static final int VALUES_MAX = 64;

  final Runs.Choices choices = new Runs.Choices();

  private final Workflow workflow;
  private final Map<String, Ending> endings = new LinkedHashMap<>();
  private final Map<Expr, Runs> present = new HashMap<>();
  private final Map<Expr, Map<Value, Runs>> enumerations = new HashMap<>();

  /** For each {@code repeat} around the current step: the runs that are in its first round. */
  private final Map<String, Runs> firstRounds = new HashMap<>();

  /** For each step of a loop or block that has ended: the runs in which it lacks even a status. */
  private final Map<String, Runs> hidden = new HashMap<>();

  /** For each step: the runs in which it is cancelled, and not skipped, if it has not started. */
  private final Map<String, Runs> cancelled = new HashMap<>();

  Facts(Workflow workflow) {
    this.workflow = workflow;
  }

  /** Returns the second name of a path, such as {@code result}, or an empty text. */
  static String field(Expr.Path path) {
    return path.segments().size() > 1 && path.segments().get(1) instanceof Segment.Name(var name)
        ? name
        : "";
  }

  /** Gives each run of a set exactly one of some values. */
  static Map<Value, Runs> divide(Runs runs, List<String> texts) {
    Map<Value, Runs> parts = new LinkedHashMap<>();
    Runs rest = runs;
    for (int i = 0; i < texts.size(); i++) {
      Runs part = i == texts.size() - 1 ? rest : rest.some();
      parts.merge(new Value.Text(texts.get(i)), part, Runs::or);
      rest = rest.without(part);
    }
    return parts;
  }

  void add(Ending ending) {
    if (!FIXED.contains(ending.step().id())) {
      endings.put(ending.step().id(), ending);
    }
    firstRounds.remove(ending.step().id());
  }

  /** Begins a round, which can read the result of the round before it. */
  void enter(Step.Repeat loop, Runs started) {
    Runs first = choices.all().some();
    add(Ending.of(loop, started, choices.none()).withResult(first.others(), Map.of()));
    firstRounds.put(loop.id(), first);
  }

  /** Ends a loop or block. Only some runs can read its steps from outside. */
  void leave(List<Step> steps, Runs readable) {
    Step.all(steps).forEach(it -> hidden.merge(it.id(), readable.others(), Runs::or));
  }

  /** Notes that some runs can end before they have decided whether to skip some steps. */
  void interrupt(List<Step> steps, Runs runs) {
    Step.all(steps).forEach(it -> cancelled.merge(it.id(), runs.some(), Runs::or));
  }

  /** Lets undos read the steps of their own round or block. */
  void revealAll() {
    hidden.clear();
  }

  /** Returns the runs in which a path reads into a loop or block that has left no values. */
  Runs hiding(Expr.Path path) {
    return field(path).equals(WorkflowConstants.EFFECT_STANDS)
        ? choices.none()
        : hidden.getOrDefault(path.head(), choices.none());
  }

  boolean handlesRefusal(Step.Task task) {
    return workflow.allSteps().stream()
        .anyMatch(
            it -> it instanceof Control.OnRefusal block && block.task().id().equals(task.id()));
  }

  Optional<Ending> step(String id) {
    return Optional.ofNullable(endings.get(id));
  }

  Optional<Runs> firstRound(String loop) {
    return Optional.ofNullable(firstRounds.get(loop));
  }

  /** Returns the runs in which the outcome of a step leaves a path without a value. */
  Runs lacking(Expr.Path path) {
    return step(path.head())
        .map(it -> it.having(field(path)).others().or(hiding(path)))
        .orElse(choices.none());
  }

  /** Returns the runs in which a value is neither missing nor null. */
  Runs present(Expr value) {
    if (!(value instanceof Expr.Path path)) {
      return present.computeIfAbsent(value, _ -> choices.all().some());
    }
    Ending ending = endings.get(path.head());
    if (ending != null
        && ending.step() instanceof Step.Wait
        && path.segments().size() == 2
        && field(path).equals("result")) {
      // A wait that ends with its steps has an empty result.
      return ending.completed().without(hiding(path));
    }
    Runs runs = lacking(path).others();
    int certain =
        field(path).equals("error") || declared(path).filter(it -> !it.optional()).isPresent()
            ? 3
            : 2;
    int first = endings.containsKey(path.head()) ? certain + 1 : 1;
    if (isCarried(path)) {
      // A carried value can be null.
      first = 2;
    }
    for (int length = first; length <= path.segments().size(); length++) {
      Expr part = new Expr.Path(path.segments().subList(0, length), Span.NONE);
      runs = runs.and(present.computeIfAbsent(part, _ -> choices.all().some()));
    }
    return runs;
  }

  private boolean isCarried(Expr.Path path) {
    return step(path.head()).map(Ending::step).orElse(null) instanceof Step.Repeat loop
        && loop.values().stream().anyMatch(it -> it.name().equals(field(path)));
  }

  /** Forgets whether some values are present, because they have changed. */
  void forget(Predicate<Expr> values) {
    present.keySet().removeIf(values);
  }

  /** Returns the optional input, or optional field of a payload, with which a path begins. */
  Optional<Expr.Path> optionalPart(Expr.Path path) {
    // With several signals, the name of the signal usually tells which fields it has.
    boolean hasKinds = step(path.head()).filter(it -> it.signals().size() > 1).isPresent();
    return declared(path)
        .filter(it -> it.optional() && it.fallback().isEmpty() && !hasKinds)
        .map(_ -> new Expr.Path(path.segments().subList(0, fieldsFrom(path) + 1), path.span()));
  }

  /** Returns the values of a path with their runs; empty if it can have any value. */
  Map<Value, Runs> values(Expr.Path path) {
    int length = path.segments().size();
    Ending ending = endings.get(path.head());
    if (ending != null && length == 2) {
      return ending.values(field(path), cancelled.getOrDefault(path.head(), choices.none()));
    }
    Schema.Field field = declared(path).filter(it -> !it.optional()).orElse(null);
    return field != null
            && field.type() instanceof Schema.Type.Enumeration(var texts)
            && texts.size() <= VALUES_MAX
        ? enumerations.computeIfAbsent(path, _ -> divide(lacking(path).others(), texts))
        : Map.of();
  }

  /** Returns the runs in which {@code error.task} or {@code error.code} can have a value. */
  Runs causing(Expr read, Value value) {
    if (!(read instanceof Expr.Path path) || !path.head().equals("error")) {
      return choices.all();
    }
    return endings.values().stream()
        .filter(it -> isNamed(it.step(), field(path), value))
        .map(Ending::failed)
        .reduce(Runs::or)
        .orElse(choices.all());
  }

  private static boolean isNamed(Step step, String field, Value value) {
    if (field.equals("task")) {
      return value.equals(new Value.Text(step.id()));
    }
    return field.equals("code")
        && step instanceof Step.Fail failure
        && failure.code().equals(new Expr.Literal(value, Span.NONE));
  }

  private Optional<Schema.Field> declared(Expr.Path path) {
    List<Schema.Field> fields = path.head().equals("input") ? workflow.inputs() : List.of();
    if (step(path.head()).map(Ending::step).orElse(null) instanceof Step.Wait wait
        && field(path).equals("result")) {
      fields = wait.answer().payload();
    }
    int at = fieldsFrom(path);
    return at < path.segments().size() && path.segments().get(at) instanceof Segment.Name(var name)
        ? fields.stream().filter(it -> it.name().equals(name)).findFirst()
        : Optional.empty();
  }

  private static int fieldsFrom(Expr.Path path) {
    return path.head().equals("input") ? 1 : 2;
  }
}
