package io.distric.dsl.chart;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import io.distric.dsl.chart.ChartNode.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * Confined to one thread. Adds a block of a workflow with {@code steps} to a chart.
 *
 * <p>Each method takes the nodes that lead to a construct, and returns those that lead out of it.
 */
final class OrderedChart {

  private final ChartBlock block;

  /** The nodes that lead to a {@code continue} of the innermost handler. */
  private final List<Integer> continued;

  private OrderedChart(ChartBlock block, List<Integer> continued) {
    this.block = block;
    this.continued = continued;
  }

  /** Adds the steps, and an end node if the block needs one. */
  static void add(ChartBlock block, List<Step> steps) {
    List<Integer> ends = fill(block, steps, new ArrayList<>());
    if (ends.size() > 1 || block.needsEnd(ends)) {
      block.end(ends);
    }
  }

  private static List<Integer> fill(ChartBlock block, List<Step> steps, List<Integer> continued) {
    return new OrderedChart(block, continued).sequence(steps, block.entry());
  }

  private List<Integer> sequence(List<Step> steps, List<Integer> before) {
    List<Integer> ends = before;
    for (Step step : steps) {
      ends = step instanceof Control control ? control(control, ends) : named(step, ends);
    }
    return ends;
  }

  private List<Integer> control(Control control, List<Integer> before) {
    return switch (control) {
      case Control.Sequence chain -> sequence(chain.steps(), before);
      case Control.If choice -> branches(choice, before);
      case Control.Parallel fork -> parallel(fork, before);
      case Control.OnTimeout wait -> timeout(wait, before);
      case Control.OnRefusal task -> refusal(task, before);
      case Control.Commit _ -> block.sign(Kind.COMMIT, "commit: point of no return", before);
      case Control.Continue _ -> {
        continued.addAll(before);
        yield List.of();
      }
    };
  }

  private List<Integer> branches(Control.If choice, List<Integer> before) {
    List<Integer> ends = new ArrayList<>();
    ChartBlock rest = block;
    List<Integer> entry = before;
    for (Control.Branch branch : choice.branches()) {
      List<Integer> test = rest.test(branch.condition(), entry);
      ends.addAll(fill(rest.branch(Kind.BRANCH, "yes", test), branch.steps(), continued));
      rest = rest.branch(Kind.BRANCH, "no", test);
      entry = rest.entry();
    }
    ends.addAll(fill(rest, choice.otherwise(), continued));
    return ends;
  }

  private List<Integer> parallel(Control.Parallel parallel, List<Integer> before) {
    List<Integer> fork = block.sign(Kind.PARALLEL, "parallel", before);
    List<Integer> ends = new ArrayList<>();
    parallel.branches().forEach(branch -> ends.addAll(sequence(List.of(branch), fork)));
    return ends.isEmpty() ? ends : block.sign(Kind.PARALLEL, "all have ended", ends);
  }

  private List<Integer> timeout(Control.OnTimeout wait, List<Integer> before) {
    List<Integer> pause = block.step(wait.pause(), before, OrderedChart::add);
    List<Integer> ends = new ArrayList<>(block.inTime(pause));
    List<Integer> resumed = new ArrayList<>();
    ends.addAll(fill(block.timeout(wait.pause(), pause), wait.steps(), resumed));
    ends.addAll(resumed);
    return ends;
  }

  private List<Integer> refusal(Control.OnRefusal handled, List<Integer> before) {
    List<Integer> task = named(handled.task(), before);
    List<Integer> ends = new ArrayList<>(block.sign(Kind.BRANCH, "done", task));
    List<Integer> resumed = new ArrayList<>();
    ends.addAll(fill(block.branch(Kind.BRANCH, "refused", task), handled.steps(), resumed));
    ends.addAll(resumed);
    return ends;
  }

  private List<Integer> named(Step step, List<Integer> before) {
    List<Integer> own = block.step(step, before, OrderedChart::add);
    if (!(step instanceof Step.Switch choice)) {
      return block.exits(step, own);
    }
    List<ChartBlock> cases = block.cases(choice, own);
    List<List<Step>> bodies = choice.inside();
    List<Integer> ends = new ArrayList<>();
    for (int i = 0; i < cases.size(); i++) {
      ends.addAll(fill(cases.get(i), bodies.get(i), continued));
    }
    return ends;
  }
}
