package io.distric.dsl.check.shape;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds the inputs of the workflows that only batches start. Confined to one thread. */
final class BatchInputs {

  private final List<Rule> rules;
  private final List<Workflow> workflows;
  private final List<Schedule> schedules;

  /** For each workflow, the parameters of all its batches. */
  private final Map<String, Map<String, ValueShape>> items = new HashMap<>();

  private final Set<String> startedOtherwise = new HashSet<>();
  private boolean isCollected;

  BatchInputs(List<Rule> rules, List<Workflow> workflows, List<Schedule> schedules) {
    this.rules = rules;
    this.workflows = workflows;
    this.schedules = schedules;
  }

  /** Returns the input of a workflow; empty if it has no batch, or also another kind of start. */
  Optional<ValueShape> of(String workflow) {
    if (!isCollected) {
      collect();
    }
    return Optional.ofNullable(items.get(workflow))
        .filter(_ -> !startedOtherwise.contains(workflow))
        .map(params -> StepShapes.fields(params, ValueShape.Others.UNEXPECTED))
        .map(
            item ->
                Map.<String, ValueShape>of(StartOptions.ITEMS, new ValueShape.Items(item, true)))
        .map(input -> StepShapes.fields(input, ValueShape.Others.UNEXPECTED));
  }

  private void collect() {
    isCollected = true;
    for (Rule rule : rules) {
      for (Effect effect : Effect.parts(rule.effects())) {
        if (effect instanceof Effect.Run run) {
          add(run);
        }
      }
    }
    schedules.forEach(schedule -> startedOtherwise.add(schedule.workflow()));
    for (Workflow workflow : workflows) {
      for (Step step : workflow.allSteps()) {
        WorkflowCalls.startedBy(step).ifPresent(startedOtherwise::add);
      }
    }
  }

  private void add(Effect.Run run) {
    if (run.options().find(StartOptions.BATCH).isEmpty()) {
      startedOtherwise.add(run.workflow());
      return;
    }
    Map<String, ValueShape> params = items.computeIfAbsent(run.workflow(), _ -> new HashMap<>());
    run.params().forEach(param -> params.put(param.key(), ValueShape.Unknown.DATA));
  }
}
