package io.distric.dsl.chart;

import io.distric.dsl.ast.Step;
import io.distric.dsl.chart.ChartNode.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Confined to one thread. Adds the steps of a workflow in the graph form to a chart. The condition
 * of a step becomes an {@code if}, whose branch {@code no} leads around the step.
 */
final class GraphChart {

  private final Map<String, List<String>> order;
  private final Map<String, Integer> ranks = new HashMap<>();
  private final Map<String, Added> added = new HashMap<>();

  /** A step, and the block to which it belongs. */
  private record Placed(Step step, ChartBlock block) {}

  /** The node of a step, and the nodes that lead to its followers. */
  private record Added(ChartBlock block, int node, List<Integer> exits) {}

  /** Takes the result of {@link io.distric.dsl.check.workflow.flow.Flow#order}. */
  GraphChart(Map<String, List<String>> order) {
    this.order = order;
    order.keySet().forEach(id -> ranks.put(id, ranks.size()));
  }

  /** Adds the steps, and an end node if the block needs one. */
  void add(ChartBlock block, List<Step> steps) {
    TreeMap<Integer, Placed> queue = new TreeMap<>();
    enqueue(block, steps, queue);
    Set<Integer> ends = new TreeSet<>();
    while (!queue.isEmpty()) {
      Placed next = queue.pollFirstEntry().getValue();
      List<Integer> before = before(next);
      before.forEach(ends::remove);
      ends.addAll(addStep(next, before, queue));
    }
    if (block.needsEnd(List.copyOf(ends))) {
      block.end(List.copyOf(ends));
    }
  }

  private void enqueue(ChartBlock block, List<Step> steps, Map<Integer, Placed> queue) {
    steps.forEach(step -> queue.put(ranks.getOrDefault(step.id(), 0), new Placed(step, block)));
  }

  private List<Integer> before(Placed next) {
    List<Added> awaited =
        order.getOrDefault(next.step().id(), List.of()).stream().map(added::get).toList();
    Set<Integer> before = new TreeSet<>();
    awaited.forEach(it -> before.addAll(it.exits()));
    if (before.isEmpty()) {
      // A step behind an unconditional end never runs, and must not look like a first step.
      awaited.forEach(it -> before.add(it.node()));
    }
    List<Integer> entry = next.block().entry();
    if (awaited.stream().noneMatch(it -> it.block().entry().equals(entry))) {
      before.addAll(entry);
    }
    return List.copyOf(before);
  }

  private List<Integer> addStep(Placed next, List<Integer> before, Map<Integer, Placed> queue) {
    Step step = next.step();
    ChartBlock block = next.block();
    List<Integer> entry = before;
    List<Integer> exits = new ArrayList<>();
    if (step.condition().isPresent()) {
      List<Integer> test = block.test(step.condition().get(), before);
      exits.addAll(block.sign(Kind.BRANCH, "no", test));
      block = block.branch(Kind.BRANCH, "yes", test);
      entry = block.entry();
    }
    List<Integer> own = block.step(step, entry, this::add);
    if (step instanceof Step.Switch choice) {
      List<ChartBlock> cases = block.cases(choice, own);
      List<List<Step>> bodies = choice.inside();
      for (int i = 0; i < cases.size(); i++) {
        enqueue(cases.get(i), bodies.get(i), queue);
        exits.addAll(bodies.get(i).isEmpty() ? cases.get(i).entry() : List.of());
      }
    } else {
      exits.addAll(block.exits(step, own));
    }
    added.put(step.id(), new Added(next.block(), own.getFirst(), exits));
    return exits;
  }
}
