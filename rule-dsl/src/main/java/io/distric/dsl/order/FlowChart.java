package io.distric.dsl.order;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.order.ChartNode.Kind;
import io.distric.dsl.print.ExpressionPrinter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Confined to one thread. Describes a workflow with {@code steps} as it is written, for drawing.
 * The label of a branch is a node too, so that a layout leaves room for it.
 *
 * <p>Each method takes the nodes that lead to a construct, and returns those that lead out of it.
 */
public final class FlowChart {

  private final List<ChartNode> nodes;
  private final @Nullable String parent;

  /** The nodes that lead to a {@code continue} of the innermost {@code on timeout}. */
  private final List<Integer> continued = new ArrayList<>();

  private FlowChart(List<ChartNode> nodes, @Nullable String parent) {
    this.nodes = nodes;
    this.parent = parent;
  }

  /** Returns the nodes at all depths, without undo tasks; empty for the graph form. */
  public static List<ChartNode> of(Workflow written) {
    if (!written.isOrdered()) {
      return List.of();
    }
    FlowChart chart = new FlowChart(new ArrayList<>(), null);
    chart.addBlock(written.body(), List.of());
    written
        .onFailure()
        .filter(it -> !it.steps().isEmpty())
        .ifPresent(
            it -> chart.addBlock(it.steps(), chart.node(Kind.ON_FAILURE, "on failure", List.of())));
    return List.copyOf(chart.nodes);
  }

  /** Adds an end node where a branch would otherwise lead nowhere. */
  private void addBlock(List<Step> steps, List<Integer> before) {
    List<Integer> ends = sequence(steps, before);
    if (ends.size() > 1 || ends.stream().anyMatch(end -> nodes.get(end).kind() == Kind.BRANCH)) {
      node(Kind.END, parent == null ? "end" : "end of " + parent, ends);
    }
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
      case Control.Parallel block -> parallel(block, before);
      case Control.OnTimeout wait -> timeout(wait, before);
      case Control.Commit _ -> node(Kind.COMMIT, "commit", before);
      case Control.Continue _ -> {
        continued.addAll(before);
        yield List.of();
      }
    };
  }

  private List<Integer> branches(Control.If choice, List<Integer> before) {
    List<Integer> ends = new ArrayList<>();
    List<Integer> rest = before;
    for (Control.Branch branch : choice.branches()) {
      List<Integer> test = node(Kind.IF, "if " + ExpressionPrinter.print(branch.condition()), rest);
      ends.addAll(sequence(branch.steps(), node(Kind.BRANCH, "yes", test)));
      rest = node(Kind.BRANCH, "no", test);
    }
    ends.addAll(sequence(choice.otherwise(), rest));
    return ends;
  }

  private List<Integer> parallel(Control.Parallel block, List<Integer> before) {
    List<Integer> fork = node(Kind.PARALLEL, "parallel", before);
    List<Integer> ends = new ArrayList<>();
    block.branches().forEach(branch -> ends.addAll(sequence(List.of(branch), fork)));
    return ends.isEmpty() ? ends : node(Kind.PARALLEL, "all have ended", ends);
  }

  private List<Integer> timeout(Control.OnTimeout wait, List<Integer> before) {
    List<Integer> pause = named(wait.pause(), before);
    List<Integer> ends = new ArrayList<>(node(Kind.BRANCH, "in time", pause));
    FlowChart handler = new FlowChart(nodes, parent);
    ends.addAll(handler.sequence(wait.steps(), node(Kind.TIMEOUT, "on timeout", pause)));
    ends.addAll(handler.continued);
    return ends;
  }

  private List<Integer> named(Step step, List<Integer> before) {
    List<Integer> own = node(Kind.STEP, step.id(), before);
    if (step instanceof Step.Switch choice) {
      return cases(choice, own);
    }
    if (step instanceof Step.Wait pause && pause.block().isPresent()) {
      String block = Step.Block.id(pause.id());
      node(Kind.STEP, block, before);
      new FlowChart(nodes, block).addBlock(pause.block().get().steps(), List.of());
    } else {
      step.inside().forEach(body -> new FlowChart(nodes, step.id()).addBlock(body, List.of()));
    }
    return step instanceof Step.Finish || step instanceof Step.Fail ? List.of() : own;
  }

  private List<Integer> cases(Step.Switch choice, List<Integer> before) {
    List<Integer> ends = new ArrayList<>();
    for (Step.Case each : choice.cases()) {
      String values =
          each.is().stream().map(ExpressionPrinter::print).collect(Collectors.joining(", "));
      ends.addAll(sequence(each.steps(), node(Kind.BRANCH, "case " + values, before)));
    }
    ends.addAll(sequence(choice.otherwise(), node(Kind.BRANCH, "else", before)));
    return ends;
  }

  private List<Integer> node(Kind kind, String label, List<Integer> before) {
    nodes.add(new ChartNode(kind, label, before, parent));
    return List.of(nodes.size() - 1);
  }
}
