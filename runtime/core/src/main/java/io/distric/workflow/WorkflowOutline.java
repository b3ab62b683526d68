package io.distric.workflow;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.chart.ChartNode;
import io.distric.dsl.chart.FlowChart;
import io.distric.dsl.check.workflow.flow.FlowText;
import io.distric.dsl.print.ModelPrinter;
import io.distric.workflow.decide.DryRuns;
import io.distric.workflow.plan.PlanBuilder;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepConditions;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DeepStack;
import io.distric.workflow.state.EngineState;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The steps and inputs of a workflow, without an instance.
 *
 * @param bodies the steps in each step that contains others, at any depth, by the id of this step
 * @param chart the flow chart
 * @param inputs the declared inputs as JSON, in the form of YAML files
 * @param inputDefaults a JSON object with the values of the inputs that have a default
 */
public record WorkflowOutline(
    List<GraphStep> steps,
    SortedMap<String, List<GraphStep>> bodies,
    List<ChartNode> chart,
    byte[] inputs,
    byte[] inputDefaults) {

  /**
   * Compiles a definition.
   *
   * @throws io.distric.workflow.plan.BadDefinitionException if the workflow cannot run
   */
  public static WorkflowOutline of(Entry.Definition definition, WorkflowLanguage language) {
    return DeepStack.get(() -> outline(definition, language));
  }

  private static WorkflowOutline outline(Entry.Definition definition, WorkflowLanguage language) {
    WorkflowPlan plan = PlanBuilder.build(definition, language, EngineFeature.LEVEL_MAX);
    DryRuns unused = new DryRuns(0, language, new EngineState(language));
    SortedMap<String, List<GraphStep>> bodies = new TreeMap<>();
    FlowText flow = StepConditions.analyse(plan.source);
    addBodies(plan, unused, flow, bodies);
    return new WorkflowOutline(
        InstanceGraph.of(plan, unused).steps(flow),
        Collections.unmodifiableSortedMap(bodies),
        FlowChart.of(plan.written),
        language.print(ModelPrinter.fields(plan.inputs)),
        plan.inputDefaults.complete(new byte[] {'{', '}'}, language));
  }

  private static void addBodies(
      WorkflowPlan plan,
      DryRuns dryRuns,
      FlowText flow,
      SortedMap<String, List<GraphStep>> bodies) {
    for (PlanNode node : plan.nodes) {
      InstanceGraph.body(node)
          .ifPresent(
              body -> {
                bodies.put(node.id(), InstanceGraph.of(body, dryRuns).steps(flow));
                addBodies(body, dryRuns, flow, bodies);
              });
    }
  }
}
