package io.distric.workflow.decide.effects;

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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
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
 * Finds the standing effects that signals have caused: those of the tasks behind their waits. A
 * task is named by its path, such as {@code rounds[*].post}.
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
    for (EndedRun run : record.ended().list().reversed()) {
      if (found.size() < SignalTraces.SIGNALS_MAX) {
        found.addAll(ofRun(run, plan));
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

  private Trace completed(Trace trace, @Nullable WorkflowPlan plan, Set<String> standing) {
    if (trace.step().isEmpty()) {
      return trace;
    }
    SortedSet<String> tasks = new TreeSet<>(trace.tasks());
    PlanNode node = plan == null ? null : plan.named(trace.step());
    tasks.addAll(plan == null || node == null ? standing : behind(plan, node, standing));
    return new Trace(trace.step(), trace.name(), List.copyOf(tasks), trace.ids());
  }

  /** Returns for each name the tasks that a signal without a trace can have caused. */
  SortedMap<String, SortedSet<String>> byName(WorkflowPlan plan, Collection<String> standing) {
    SortedMap<String, SortedSet<String>> found = new TreeMap<>();
    BiConsumer<String, List<String>> add =
        (name, tasks) -> found.computeIfAbsent(name, _ -> new TreeSet<>()).addAll(tasks);
    for (PlanNode node : plan.nodes) {
      signals(node).forEach(name -> add.accept(name, behind(plan, node, standing)));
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
  private List<String> behind(WorkflowPlan plan, PlanNode node, Collection<String> standing) {
    BitSet later = plan.followers(node.ordinal());
    later.clear(node.ordinal());
    if (node.work() instanceof PlanNode.Wait wait && wait.block() >= 0) {
      later.clear(wait.block());
    }
    List<String> tasks = new ArrayList<>();
    for (String path : standing) {
      List<String> steps = CountedEffects.steps(path);
      PlanNode first = plan.named(steps.getFirst());
      if (first == null
          || !first.id().equals(steps.getFirst())
          || later.get(first.ordinal())
          || (first.ordinal() == node.ordinal()
              && steps.size() > 1
              && usesLastRound(node, steps.get(1)))) {
        tasks.add(path);
      }
    }
    return tasks;
  }

  /** Returns whether a step in a loop waits for no signal, but reads values of the round before. */
  private boolean usesLastRound(PlanNode loop, String id) {
    if (!(loop.work() instanceof PlanNode.Repeat repeat)) {
      return false;
    }
    WorkflowPlan body = repeat.body();
    PlanNode node = body.named(id);
    Step step = KeyRecipes.step(body.source, id);
    return node != null
        && step != null
        && Arrays.stream(body.nodes)
            .noneMatch(
                it -> !signals(it).isEmpty() && body.followers(it.ordinal()).get(node.ordinal()))
        && Step.all(List.of(step)).stream()
            .flatMap(WorkflowConstants::expressions)
            .flatMap(it -> ReadPaths.of(it).stream())
            .anyMatch(
                it ->
                    it.head().equals(loop.id())
                        && !KeyRecipes.name(it, 1).equals(InstanceScope.ROUND));
  }
}
