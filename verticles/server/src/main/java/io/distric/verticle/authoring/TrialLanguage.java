package io.distric.verticle.authoring;

import io.distric.command.Entry;
import io.distric.dsl.ast.Workflow;
import io.distric.workflow.plan.BadDefinitionException;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Confined to one thread. Gives the engines of all tests their workflows, and plans each only once.
 */
final class TrialLanguage implements WorkflowLanguage {

  private final Map<String, Workflow> workflows;
  private final Map<Key, WorkflowPlan> plans = new HashMap<>();

  private record Key(String workflow, int level) {}

  TrialLanguage(Map<String, Workflow> workflows) {
    this.workflows = workflows;
  }

  @Override
  public Workflow read(Entry.Definition definition) {
    Workflow workflow = workflows.get(definition.workflow());
    if (workflow == null) {
      throw new BadDefinitionException("there is no workflow '" + definition.workflow() + "'");
    }
    return workflow;
  }

  /** All tests have one version of each workflow. */
  @Override
  public WorkflowPlan plan(Entry.Definition definition, int level, Supplier<WorkflowPlan> build) {
    return plans.computeIfAbsent(new Key(definition.workflow(), level), _ -> build.get());
  }
}
