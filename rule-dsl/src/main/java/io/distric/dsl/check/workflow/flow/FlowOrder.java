package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.task.SchedulingOptions;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the steps for which each step waits, by the same rules as the engine. */
final class FlowOrder {

  /** Limits the memory, which grows with its square. Each step has at least one outcome. */
  static final int OUTCOMES_MAX = 10_000;

  /** All steps, in the order of the source. */
  final List<FlowStep> steps = new ArrayList<>();

  /**
   * All steps, each after the steps around it and those for which it waits directly. Empty if the
   * workflow is too large, or has a cycle or equal ids.
   */
  final List<FlowStep> sorted = new ArrayList<>();

  private final Map<String, FlowStep> byId = new HashMap<>();

  FlowOrder(Workflow workflow) {
    add(workflow.steps(), null, 0, false);
    workflow.onFailure().ifPresent(it -> add(it.steps(), null, 0, true));
    if (steps.size() > OUTCOMES_MAX) {
      return;
    }
    steps.forEach(this::addAwaited);
    steps.stream()
        .filter(it -> Unnamed.REFUSAL.marks(it.source))
        .flatMap(it -> Stream.ofNullable(named(it.source.after().getFirst())))
        .forEach(it -> it.handlesRefusal = true);
    sort();
    if (sorted.size() < steps.size() || byId.size() < steps.size()) {
      sorted.clear();
    }
    sorted.forEach(FlowOrder::addBefore);
  }

  @Nullable FlowStep named(String id) {
    return byId.get(id);
  }

  List<FlowStep> inside(FlowStep step) {
    return steps.subList(step.index + 1, step.end);
  }

  /** Returns the awaited steps, without those that others imply and the switches around it. */
  static List<String> directlyBefore(FlowStep step) {
    BitSet implied = new BitSet();
    for (FlowStep first : step.awaited) {
      BitSet ended = (BitSet) first.before.clone();
      for (FlowStep outer = first.parent; outer != null; outer = outer.parent) {
        ended.clear(outer.index);
      }
      implied.or(ended);
    }
    return step.awaited.stream()
        .filter(it -> !implied.get(it.index) && !it.contains(step))
        .map(FlowStep::id)
        .toList();
  }

  private void add(List<Step> list, @Nullable FlowStep parent, int branch, boolean onFailure) {
    for (int i = 0; i < list.size(); i++) {
      FlowStep step = new FlowStep(list.get(i), steps.size(), parent, branch, onFailure);
      steps.add(step);
      byId.put(step.id(), step);
      List<List<Step>> inside = step.source.inside();
      for (int j = 0; j < inside.size(); j++) {
        add(inside.get(j), step, j, onFailure);
      }
      step.end = steps.size();
    }
  }

  private void addAwaited(FlowStep step) {
    Set<String> names = new LinkedHashSet<>(step.source.after());
    addNames(step, step, names);
    if (!step.isSwitch()) {
      inside(step).forEach(inner -> addNames(inner, step, names));
    }
    Set<FlowStep> awaited = new LinkedHashSet<>();
    if (step.parent != null && step.isInBranch()) {
      awaited.add(step.parent);
    }
    for (String name : names) {
      FlowStep other = beside(step, byId.get(name));
      if (other != null && awaited.add(other) && other.isSwitch() && !other.contains(step)) {
        inside(other).stream()
            .filter(it -> Objects.equals(it.owner, step.owner))
            .forEach(awaited::add);
      }
    }
    step.awaited.addAll(awaited);
  }

  /** Adds the names that a step reads. No step waits for those in an undo or an affinity. */
  private static void addNames(FlowStep reader, FlowStep waiting, Set<String> names) {
    Stream<Expr> own =
        reader.source instanceof Step.Task task
            ? Stream.concat(
                Stream.concat(task.params().stream(), options(task)).map(Expr.Entry::value),
                task.options().idempotencyKey().stream())
            : WorkflowConstants.expressions(reader.source);
    Stream.concat(reader.source.condition().stream(), own)
        .flatMap(expr -> ReadPaths.of(expr).stream())
        .map(Expr.Path::head)
        .filter(name -> !reader.hasElement(name) || waiting.hasElement(name))
        .forEach(names::add);
  }

  private static Stream<Expr.Entry> options(Step.Task task) {
    return Stream.concat(
        ComputedTimes.of(task.options()).stream()
            .filter(entry -> !entry.key().equals(ComputedTimes.DEADLINE)),
        SchedulingOptions.computed(task.options()).stream());
  }

  /** Returns the step in the instance of a reader that has the value of another step, or null. */
  private static @Nullable FlowStep beside(FlowStep reader, @Nullable FlowStep read) {
    FlowStep found = read;
    while (found != null && !Objects.equals(found.owner, reader.owner)) {
      FlowStep owner = found.owner;
      found = owner == null || owner.source instanceof Step.Foreach ? null : owner;
    }
    return found == null || found.equals(reader) || found.onFailure != reader.onFailure
        ? null
        : found;
  }

  private void sort() {
    int[] open = new int[steps.size()];
    List<List<FlowStep>> followers = new ArrayList<>();
    steps.forEach(_ -> followers.add(new ArrayList<>()));
    PriorityQueue<FlowStep> ready = new PriorityQueue<>(Comparator.comparingInt(it -> it.index));
    for (FlowStep step : steps) {
      for (FlowStep first :
          Stream.concat(Stream.ofNullable(step.owner), step.awaited.stream()).toList()) {
        followers.get(first.index).add(step);
        open[step.index]++;
      }
      if (open[step.index] == 0) {
        ready.add(step);
      }
    }
    while (!ready.isEmpty()) {
      FlowStep step = ready.remove();
      sorted.add(step);
      for (FlowStep next : followers.get(step.index)) {
        if (--open[next.index] == 0) {
          ready.add(next);
        }
      }
    }
  }

  private static void addBefore(FlowStep step) {
    if (step.owner != null) {
      step.before.or(step.owner.before);
    }
    for (FlowStep first : step.awaited) {
      step.before.or(first.before);
      step.before.set(first.index, first.isSwitch() ? first.index + 1 : first.end);
    }
  }
}
