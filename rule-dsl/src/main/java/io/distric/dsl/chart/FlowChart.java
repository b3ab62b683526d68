package io.distric.dsl.chart;

import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.chart.ChartNode.Kind;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.LastingEffects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Describes a workflow as it is written, for drawing. The label of a branch is a node too, so that
 * a layout leaves room for it.
 */
public final class FlowChart {

  private FlowChart() {}

  /**
   * Returns the nodes at all depths, each behind those that lead to it. Empty for a graph form
   * without an {@link Flow#order order}.
   */
  public static List<ChartNode> of(Workflow written) {
    if (written.isOrdered()) {
      return of(written, written.body(), OrderedChart::add);
    }
    Map<String, List<String>> order = Flow.order(written);
    return order.isEmpty() ? List.of() : of(written, written.steps(), new GraphChart(order)::add);
  }

  private static List<ChartNode> of(
      Workflow written, List<Step> steps, BiConsumer<ChartBlock, List<Step>> form) {
    Predicate<String> points =
        Flow.undoesOnFailure(written) ? new LastingEffects(new Flow(written))::isPoint : _ -> false;
    ChartBlock main = new ChartBlock(new ArrayList<>(), points, null, null);
    form.accept(main, steps);
    List<Step> handlers = written.onFailure().map(Workflow.OnFailure::steps).orElse(List.of());
    if (!handlers.isEmpty()) {
      form.accept(main.branch(Kind.ON_FAILURE, "on failure", List.of()), handlers);
    }
    return List.copyOf(main.nodes());
  }
}
