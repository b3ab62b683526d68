package io.distric.workflow;

import io.distric.dsl.ast.Workflow;
import io.distric.dsl.chart.ChartNode;
import io.distric.dsl.chart.FlowChart;
import io.distric.workflow.plan.StepConditions;
import io.distric.workflow.state.DeepStack;
import java.util.List;
import java.util.Map;

/**
 * The steps of an instance, as they were read from the state of a partition. Thread-safe.
 *
 * @param steps the steps without their conditions
 * @param written the whole workflow as its author wrote it
 */
public record StepGraph(List<GraphStep> steps, StepConditions conditions, Workflow written) {

  /** Returns the flow chart of the whole workflow. */
  public List<ChartNode> chart() {
    return DeepStack.get(() -> FlowChart.of(written));
  }

  /** Returns the steps with their conditions. Must be called outside the partition's lock. */
  public List<GraphStep> withConditions() {
    Map<String, List<String>> lines = DeepStack.get(conditions::byStep);
    return steps.stream().map(it -> it.with(lines.getOrDefault(it.id(), List.of()))).toList();
  }
}
