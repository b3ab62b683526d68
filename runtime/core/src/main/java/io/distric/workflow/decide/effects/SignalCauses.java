package io.distric.workflow.decide.effects;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.workflow.decide.draft.InstanceScope;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.CountedEffects;
import io.distric.workflow.state.effects.Effect;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.SignalTraces;
import io.distric.workflow.state.effects.SignalTraces.Trace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the standing effects that signals have caused: those of the tasks behind their waits, and
 * of the tasks in later rounds that read carried values. A task is named by its path, such as
 * {@code rounds[*].post}, and in a trace by a {@link SignalCause}.
 */
record SignalCauses(ChildPlans children) {

  private static final String INSIDE = CountedEffects.INSIDE;

  /** Returns the tasks whose effects a new instance could repeat. */
  static SortedSet<String> standing(EffectRecord record) {
    return standing(record, _ -> true, _ -> true);
  }

  /** Does the same for some of the effects with details, and some of the counted ones. */
  static SortedSet<String> standing(
      EffectRecord record, Predicate<Effect> own, Predicate<CountedEffects> counted) {
    SortedSet<String> paths = new TreeSet<>();
    for (Effect effect : record.own()) {
      // A restart recognizes detached starts by itself.
      if (effect.stands() && !effect.is(Effect.START | Effect.ON_FAILURE) && own.test(effect)) {
        paths.add(effect.step());
      }
    }
    record
        .counted()
        .forEach(
            (path, some) -> {
              if (some.count() > 0 && !some.onFailure() && counted.test(some)) {
                paths.add(path);
              }
            });
    for (EndedRun run : record.ended().list()) {
      if (!run.place().onFailure()) {
        paths.addAll(inside(run.place().step(), standing(run.record(), own, counted)));
      }
    }
    return paths;
  }

  /** Returns the paths of all tasks in a step, whether they have run or not. */
  static List<String> tasksIn(@Nullable PlanNode node, ChildPlans children) {
    WorkflowPlan inner = node == null ? null : node.innerPlan(children);
    if (node == null || inner == null) {
      return node != null && node.work() instanceof PlanNode.RunTask
          ? List.of(node.id())
          : List.of();
    }
    return inside(
        node.id(),
        Arrays.stream(inner.nodes).flatMap(it -> tasksIn(it, children).stream()).toList());
  }

  static List<String> standingIn(EndedRun run) {
    return inside(run.place().step(), standing(run.record()));
  }

  private static List<String> inside(String step, Collection<String> paths) {
    return paths.stream().map(it -> step + INSIDE + it).toList();
  }

  /**
   * Returns the newest signals of a record, at any depth, each with all its tasks in the record.
   *
   * @param plan null if a move has removed the steps
   */
  List<Trace> of(EffectRecord record, @Nullable WorkflowPlan plan) {
    List<Trace> found = new ArrayList<>();
    SortedSet<String> later = new TreeSet<>();
    for (EndedRun run : record.ended().list().reversed()) {
      if (found.size() < SignalTraces.SIGNALS_MAX) {
        record.counted().entrySet().stream()
            .filter(it -> it.getValue().order() >= run.order())
            .forEach(it -> later.add(it.getKey()));
        ofRun(run, plan).forEach(it -> found.add(withLaterRounds(it, plan, later)));
        later.addAll(standingIn(run));
      }
    }
    SignalTraces traces = record.signals();
    for (Trace trace : found.reversed()) {
      traces = traces.with(trace);
    }
    Set<String> standing = traces.isEmpty() ? Collections.emptySet() : standing(record);
    return traces.all().stream().map(it -> completed(it, plan, standing)).toList();
  }

  /** Returns the signals of a nested instance, as the record of the outer one has them. */
  List<Trace> ofRun(EndedRun run, @Nullable WorkflowPlan outer) {
    PlanNode node = outer == null ? null : run.place().in(outer);
    String step = run.place().step();
    return of(run.record(), node == null ? null : node.innerPlan(children)).stream()
        .map(
            it ->
                it.step().isEmpty()
                    ? it
                    : new Trace(step, it.name(), inside(step, it.tasks()), it.ids()))
        .toList();
  }

  /** Adds those tasks of later rounds that can have got a signal through carried values. */
  static Trace withLaterRounds(Trace trace, @Nullable WorkflowPlan plan, Collection<String> later) {
    PlanNode loop = plan == null || trace.step().isEmpty() ? null : plan.named(trace.step());
    List<String> own = trace.tasks().stream().map(it -> SignalCause.of(it).path()).toList();
    Stream<String> added =
        later.stream().filter(it -> loop != null && !own.contains(it) && usesLastRound(loop, it));
    List<String> tasks = Stream.concat(trace.tasks().stream(), added).sorted().toList();
    return new Trace(trace.step(), trace.name(), tasks, trace.ids());
  }

  private Trace completed(Trace trace, @Nullable WorkflowPlan plan, Set<String> standing) {
    if (trace.step().isEmpty()) {
      return trace;
    }
    SortedSet<String> tasks = new TreeSet<>(trace.tasks());
    // The effect of a later round can have been undone since.
    tasks.removeIf(it -> SignalCause.of(it).taker().isEmpty() && !standing.contains(it));
    PlanNode node = plan == null ? null : plan.named(trace.step());
    tasks.addAll(
        plan == null || node == null ? standing : behind(plan, node, trace.name(), standing));
    return new Trace(trace.step(), trace.name(), List.copyOf(tasks), trace.ids());
  }

  /** Returns for each name the tasks that a signal without a trace can have caused. */
  SortedMap<String, SortedSet<String>> byName(WorkflowPlan plan, Collection<String> standing) {
    SortedMap<String, SortedSet<String>> found = new TreeMap<>();
    BiConsumer<String, List<String>> add =
        (name, tasks) -> found.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(tasks);
    for (PlanNode node : plan.nodes) {
      for (String name : signals(node)) {
        add.accept(name, behind(plan, node, name, standing));
        add.accept(
            name,
            standing.stream()
                .filter(it -> usesLastRound(node, it) && !alwaysFollows(node, name, it))
                .toList());
      }
      WorkflowPlan inner = node.innerPlan(children);
      String prefix = node.id() + INSIDE;
      List<String> within =
          standing.stream()
              .filter(it -> it.startsWith(prefix))
              .map(it -> it.substring(prefix.length()))
              .toList();
      if (inner != null && !within.isEmpty()) {
        byName(inner, within).forEach((name, tasks) -> add.accept(name, inside(node.id(), tasks)));
      }
    }
    return found;
  }

  /** Returns the names of the signals for which a step waits, or a step inside it. */
  private List<String> signals(PlanNode node) {
    return Stream.concat(Stream.of(node), node.inside(children).stream())
        .flatMap(
            it ->
                it.work() instanceof PlanNode.Wait wait ? wait.signals().stream() : Stream.empty())
        .distinct()
        .toList();
  }

  /** Returns the tasks behind a step. A task that a move has removed can have been anywhere. */
  private List<String> behind(
      WorkflowPlan plan, PlanNode node, String name, Collection<String> standing) {
    BitSet later = plan.followers(node.ordinal());
    later.clear(node.ordinal());
    if (node.work() instanceof PlanNode.Wait wait && wait.block() >= 0) {
      later.clear(wait.block());
    }
    List<String> tasks = new ArrayList<>();
    for (String path : standing) {
      List<String> steps = CountedEffects.steps(path);
      PlanNode first = plan.named(steps.getFirst());
      if (first == null || !first.id().equals(steps.getFirst()) || later.get(first.ordinal())) {
        tasks.add(new SignalCause(path, taker(plan, node, name)).toText());
      }
    }
    return tasks;
  }

  /** Behind a loop, the result of a wait can be another signal. */
  private String taker(WorkflowPlan plan, PlanNode node, String name) {
    if (node.work() instanceof PlanNode.Block block) {
      List<PlanNode> takers =
          Arrays.stream(block.body().nodes).filter(it -> signals(it).contains(name)).toList();
      return takers.size() == 1 ? taker(block.body(), takers.getFirst(), name) : "";
    }
    return node.work() instanceof PlanNode.Wait ? SignalCause.taker(plan.source, node.id()) : "";
  }

  /** Returns whether each round that takes a signal runs a task behind its wait. */
  private boolean alwaysFollows(PlanNode loop, String name, String path) {
    List<String> steps = CountedEffects.steps(path);
    WorkflowPlan body = Objects.requireNonNull(loop.innerPlan(children));
    PlanNode task = body.named(steps.get(1));
    return task != null
        && steps.size() == 2
        && task.condition() == null
        && task.within() == null
        && Arrays.stream(body.nodes)
            .filter(it -> signals(it).contains(name))
            .allMatch(it -> body.followers(it.ordinal()).get(task.ordinal()));
  }

  /**
   * Returns whether a task in a loop reads values of the round before, also through other steps.
   */
  private static boolean usesLastRound(PlanNode loop, String path) {
    if (!(loop.work() instanceof PlanNode.Repeat repeat) || !path.startsWith(loop.id() + INSIDE)) {
      return false;
    }
    Set<String> seen = new TreeSet<>(List.of(loop.id()));
    ArrayDeque<String> next = new ArrayDeque<>(CountedEffects.steps(path));
    while (!next.isEmpty()) {
      String id = next.remove();
      Step step = seen.add(id) ? KeyRecipes.step(repeat.body().source, id) : null;
      for (Expr.Path read : step == null ? List.<Expr.Path>of() : reads(step)) {
        if (read.head().equals(loop.id())
            && !KeyRecipes.name(read, 1).equals(InstanceScope.ROUND)) {
          return true;
        }
        next.add(read.head());
      }
    }
    return false;
  }

  /** The values that a wait shows or compares are no part of its result. */
  private static List<Expr.Path> reads(Step step) {
    return Step.all(List.of(step)).stream()
        .filter(it -> !(it instanceof Step.Wait))
        .flatMap(WorkflowConstants::expressions)
        .flatMap(it -> ReadPaths.of(it).stream())
        .toList();
  }
}
