package io.distric.workflow.decide.guards;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.TaskSettings;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.Protection;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The values of a workflow and its child workflows, and which of them read which others. A value is
 * the result of a step, the element of a loop, or a field of an input or output. It is named by a
 * {@link Protection#key}, which is the same for all runs of a loop or child. Used once, on the
 * apply thread.
 */
final class ValueFlow {

  static final String INPUT = "input";

  /** The name of the part of a task that holds its type. No parameter can be confused with it. */
  static final String TYPE = "the task type";

  private static final String OUTPUT = "(output)";
  private static final String STEPS = "(steps)";
  private static final String ELEMENT = "[]";

  private final ChildPlans children;
  private final GuardTerms terms;
  private final SortedMap<String, Source> values = new TreeMap<>();

  /** For each value: the values that read it. */
  private final Map<String, List<Source>> readers = new TreeMap<>();

  /** For each step and output field: the loops, blocks and child steps directly around it. */
  private final Map<String, Set<String>> around = new TreeMap<>();

  /** The opposite of {@link #around}. */
  private final Map<String, Set<String>> inside = new TreeMap<>();

  /** For each workflow: its steps by their ids. */
  private final Map<String, Map<String, Step>> steps = new TreeMap<>();

  /**
   * Expressions that belong together.
   *
   * @param hash equal in two versions if the expressions and their constants are
   */
  record Part(long hash, SortedSet<String> reads) {
    static final Part NONE = new Part(0, Collections.emptySortedSet());

    Part and(Part other) {
      SortedSet<String> both = new TreeSet<>(reads);
      both.addAll(other.reads);
      return new Part(hash + other.hash, both);
    }
  }

  /** A value, and the expressions from which it comes. */
  static final class Source {
    final String key;
    final WorkflowPlan plan;

    /** Names the value in messages: the id of its step, or that of its workflow. */
    final String name;

    /** Null for an element, an input and an output. */
    final @Nullable PlanNode node;

    /** The parameters of a task without its address, or the expressions of another value. */
    final SortedMap<String, Part> data = new TreeMap<>();

    /** The URL and the connection of a task. */
    final SortedMap<String, Part> address = new TreeMap<>();

    Part condition = Part.NONE;

    private Source(String key, WorkflowPlan plan, String name, @Nullable PlanNode node) {
      this.key = key;
      this.plan = plan;
      this.name = name;
      this.node = node;
    }

    boolean isTask() {
      return node != null && node.sendsParameters();
    }

    /** Returns the values that it reads outside its condition. */
    Stream<String> reads() {
      return Stream.concat(data.values().stream(), address.values().stream())
          .flatMap(part -> part.reads.stream());
    }

    Stream<String> allReads() {
      return Stream.concat(reads(), condition.reads.stream());
    }

    static long hash(SortedMap<String, Part> parts) {
      return parts.entrySet().stream()
          .mapToLong(it -> Mix.mix(it.getValue().hash, it.getKey()))
          .sum();
    }
  }

  /**
   * The place of an expression.
   *
   * @param elements the keys of the elements of the loops around it, by their names
   */
  private record Place(WorkflowPlan plan, Map<String, String> elements) {
    String key(String name) {
      return Protection.key(plan.workflow, name);
    }
  }

  ValueFlow(WorkflowPlan plan, ChildPlans children, GuardTerms terms) {
    this.children = children;
    this.terms = terms;
    SortedMap<String, WorkflowPlan> plans = terms.started(plan);
    plans.put(plan.workflow, plan);
    for (WorkflowPlan each : plans.values()) {
      Map<String, Step> byId = new TreeMap<>();
      each.source.allSteps().forEach(step -> byId.put(step.id(), step));
      steps.put(each.workflow, byId);
    }
    for (WorkflowPlan each : plans.values()) {
      addSteps(new Place(each, Collections.emptyMap()), Part.NONE);
      if (!each.workflow.equals(plan.workflow)) {
        addChild(new Place(each, Collections.emptyMap()));
      }
    }
    for (Source value : values.values()) {
      value.allReads().distinct().forEach(it -> listOf(it).add(value));
    }
  }

  private List<Source> listOf(String read) {
    return readers.computeIfAbsent(read, _ -> new ArrayList<>());
  }

  private void addSteps(Place place, Part outerCondition) {
    for (PlanNode node : place.plan.nodes) {
      String key = place.key(node.id());
      Source value = new Source(key, place.plan, node.id(), node);
      Step step = step(place.plan, node.id());
      if (node.work() instanceof PlanNode.Block block) {
        String wait = place.plan.node(block.owner()).id();
        values.put(key, value);
        nest(key, block.body());
        nest(place.key(wait), block.body());
        addSteps(new Place(block.body(), place.elements), condition(place, wait, outerCondition));
      } else if (step != null && node.part() != PlanNode.Part.UNDO) {
        values.put(key, value);
        value.condition = condition(place, node.id(), outerCondition);
        addWork(place, value, node, step);
      }
    }
  }

  private Part condition(Place place, String step, Part outer) {
    return part(place, terms.of(place.plan).conditions(step)).and(outer);
  }

  private void addWork(Place place, Source value, PlanNode node, Step step) {
    WorkflowPlan inner = node.innerPlan(children);
    Map<String, String> elements = new TreeMap<>(place.elements);
    switch (step) {
      case Step.Task task -> addParameters(place, value, task);
      case Step.Switch choice -> value.data.put("", part(place, List.of(choice.on())));
      case Step.Repeat loop -> addRepeat(place, value, loop);
      case Step.Wait wait -> {
        SortedSet<String> reads = part(place, wait.answer().where().stream().toList()).reads;
        value.data.put("", new Part(0, reads));
      }
      case Step.Foreach loop -> {
        Part list = part(place, List.of(loop.in()));
        value.data.put("", list);
        link(place.plan, loop.id() + ELEMENT, loop.id()).data.put("", list);
        elements.put(loop.as(), value.key + ELEMENT);
      }
      case Step.Child child -> {
        value.data.put("", new Part(Mix.mix(0, child.workflow()), Part.NONE.reads));
        if (inner != null) {
          child.params().forEach(it -> addField(inner, INPUT, it.key(), value.key, place, it));
          // A child can pass its input on to its output without a step.
          for (String field : outputFields(inner)) {
            nest(value.key, Protection.key(inner.workflow, OUTPUT + "." + field));
          }
        }
      }
      case Step.Detached start -> {
        value.data.put(TYPE, new Part(Mix.mix(0, start.workflow()), Part.NONE.reads));
        start.params().forEach(it -> value.data.put(it.key(), part(place, List.of(it.value()))));
      }
      case Step.Finish end -> addOutput(place, value, end);
      case Step.Fail _, Control _ -> {}
    }
    if (inner != null) {
      nest(value.key, inner);
      if (inner.body != null) {
        addSteps(new Place(inner, elements), value.condition);
      }
    }
  }

  private void addRepeat(Place place, Source value, Step.Repeat loop) {
    value.data.put("", part(place, List.of(loop.until())));
    for (Step.Carry carry : loop.values()) {
      Source carried = link(place.plan, loop.id() + "." + carry.name(), loop.id());
      carried.data.put("", part(place, List.of(carry.first(), carry.next())));
      // A skip of the loop, or a retry from it, gives the value another content.
      nest(value.key, carried.key);
    }
  }

  /** A {@code finish} also decides that the workflow has none of its other outputs. */
  private void addOutput(Place place, Source value, Step.Finish end) {
    WorkflowPlan plan = place.plan;
    end.output().forEach(it -> addField(plan, OUTPUT, it.key(), value.key, place, it));
    Part chosen = new Part(0, new TreeSet<>(List.of(value.key)));
    for (String field : outputFields(plan)) {
      link(plan, OUTPUT + "." + field, plan.workflow).data.merge(value.key, chosen, Part::and);
    }
  }

  private static List<String> outputFields(WorkflowPlan plan) {
    Stream<Expr.Entry> early =
        plan.source.allSteps().stream()
            .flatMap(it -> it instanceof Step.Finish end ? end.output().stream() : Stream.empty());
    return Stream.concat(plan.source.output().stream(), early)
        .map(Expr.Entry::key)
        .distinct()
        .toList();
  }

  private void addParameters(Place place, Source value, Step.Task task) {
    value.data.put(TYPE, new Part(Mix.mix(0, task.type()), Part.NONE.reads));
    for (Expr.Entry parameter : task.params()) {
      String name = parameter.key();
      boolean isAddress =
          name.equals("url")
              || name.equals(TaskConnection.PARAMETER)
              || (name.equals(TaskConnection.PATH) && TaskConnection.isSupportedBy(task.type()));
      if (!name.equals(TaskSettings.KEY)) {
        (isAddress ? value.address : value.data).put(name, part(place, List.of(parameter.value())));
      }
    }
  }

  private void addChild(Place place) {
    WorkflowPlan plan = place.plan;
    for (Schema.Field field : plan.inputs) {
      field
          .fallback()
          .map(it -> new Expr.Entry(field.name(), it))
          .ifPresent(it -> addField(plan, INPUT, field.name(), "", place, it));
    }
    plan.source.output().forEach(it -> addField(plan, OUTPUT, it.key(), "", place, it));
    SortedSet<String> all = new TreeSet<>();
    stepsOf(plan).keySet().forEach(id -> all.add(place.key(id)));
    link(plan, STEPS, plan.workflow).data.put("", new Part(0, all));
  }

  /** Adds one origin of a field of an input or output, which the whole object then reads. */
  private void addField(
      WorkflowPlan plan,
      String object,
      String field,
      String origin,
      Place place,
      Expr.Entry entry) {
    Source value = link(plan, object + "." + field, plan.workflow);
    value.data.put(origin, part(place, List.of(entry.value())));
    link(plan, object, plan.workflow)
        .data
        .put(field, new Part(0, new TreeSet<>(List.of(value.key))));
  }

  private Source link(WorkflowPlan plan, String id, String name) {
    return values.computeIfAbsent(
        Protection.key(plan.workflow, id), key -> new Source(key, plan, name, null));
  }

  private void nest(String outer, WorkflowPlan inner) {
    for (PlanNode node : inner.nodes) {
      nest(outer, Protection.key(inner.workflow, node.id()));
    }
  }

  private void nest(String outer, String key) {
    around.computeIfAbsent(key, _ -> new TreeSet<>()).add(outer);
    inside.computeIfAbsent(outer, _ -> new TreeSet<>()).add(key);
  }

  private Part part(Place place, List<Expr> expressions) {
    SortedSet<String> reads = new TreeSet<>();
    expressions.forEach(it -> ReadPaths.of(it).forEach(path -> addReads(place, path, reads)));
    return new Part(terms.of(place.plan).values(expressions), reads);
  }

  private void addReads(Place place, Expr.Path path, Set<String> reads) {
    String field = name(path, 1);
    Step step = step(place.plan, path.head());
    if (place.elements.containsKey(path.head())) {
      reads.add(place.elements.get(path.head()));
    } else if (path.head().equals(INPUT)) {
      reads.add(place.key(field.isEmpty() ? INPUT : INPUT + "." + field));
    } else if (step instanceof Step.Child child) {
      reads.add(place.key(child.id()));
      addResult(child, field, name(path, 2), reads);
    } else if (step instanceof Step.Repeat loop
        && loop.values().stream().anyMatch(it -> it.name().equals(field))) {
      reads.add(place.key(loop.id()));
      reads.add(place.key(loop.id() + "." + field));
    } else if ((step instanceof Step.Foreach || step instanceof Step.Repeat)
        && !field.equals("round")) {
      for (Step each : Step.all(List.of(step))) {
        reads.add(place.key(each.id()));
        if (each instanceof Step.Repeat loop) {
          loop.values().forEach(it -> reads.add(place.key(loop.id() + "." + it.name())));
        }
        if (each instanceof Step.Child child) {
          addResult(child, "", "", reads);
        }
      }
    } else if (step != null && !field.equals("sender")) {
      // The name of the sender does not say what the answer is.
      reads.add(place.key(step.id()));
    }
  }

  private void addResult(Step.Child step, String part, String field, Set<String> reads) {
    WorkflowPlan child = children.child(step.workflow());
    if (child == null || child.output == null || !part.equals("result")) {
      reads.add(Protection.key(step.workflow(), STEPS));
    }
    if (part.isEmpty() || part.equals("result")) {
      reads.add(Protection.key(step.workflow(), field.isEmpty() ? OUTPUT : OUTPUT + "." + field));
    }
  }

  private static String name(Expr.Path path, int position) {
    return path.segments().size() > position
            && path.segments().get(position) instanceof Expr.Segment.Name(String name)
        ? name
        : "";
  }

  private @Nullable Step step(WorkflowPlan plan, String id) {
    return stepsOf(plan).get(id);
  }

  private Map<String, Step> stepsOf(WorkflowPlan plan) {
    return steps.getOrDefault(plan.workflow, Collections.emptyMap());
  }

  @Nullable Source get(String key) {
    return values.get(key);
  }

  Collection<Source> all() {
    return values.values();
  }

  /** Returns each {@code finish} in a child that can keep a step from running. */
  List<String> earlyEnds(Source step) {
    PlanNode node = step.node;
    if (node == null) {
      return List.of();
    }
    return terms.allEarlyEnds(step.plan, node).stream()
        .map(id -> Protection.key(step.plan.workflow, id))
        .toList();
  }

  /** Returns some values, and all whose expressions or conditions depend on them. */
  SortedSet<String> dependents(Collection<String> keys) {
    return closure(keys, key -> listOf(key).stream().map(it -> it.key));
  }

  /** Returns some values, and all that are computed from them. Conditions do not count. */
  SortedSet<String> computedFrom(Collection<String> keys) {
    return closure(
        keys,
        key ->
            listOf(key).stream().filter(it -> it.reads().anyMatch(key::equals)).map(it -> it.key));
  }

  /** Returns some values, and all on which they depend. */
  SortedSet<String> origins(Collection<String> keys) {
    return closure(
        keys, key -> Optional.ofNullable(values.get(key)).stream().flatMap(Source::allReads));
  }

  /** Returns some steps, and the loops, blocks and child steps around them. */
  SortedSet<String> withOuter(Collection<String> keys) {
    return closure(keys, key -> around.getOrDefault(key, Collections.emptySet()).stream());
  }

  /** Returns some steps, and those in their loops, blocks and children. */
  SortedSet<String> withInner(Collection<String> keys) {
    return closure(keys, key -> inside.getOrDefault(key, Collections.emptySet()).stream());
  }

  private static SortedSet<String> closure(
      Collection<String> first, Function<String, Stream<String>> next) {
    SortedSet<String> found = new TreeSet<>();
    ArrayDeque<String> open = new ArrayDeque<>(first);
    while (!open.isEmpty()) {
      String key = open.remove();
      if (found.add(key)) {
        next.apply(key).forEach(open::add);
      }
    }
    return found;
  }
}
