package io.distric.verticle.authoring;

import io.distric.config.NodeConfig;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.testing.WorkflowTrials;
import io.distric.task.TaskRegistry;
import io.distric.task.TaskRunner;
import io.distric.tracing.Tracing;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs workflows of tests on the workflow engine, without a replicated log and in simulated time.
 * Tasks with a mock complete at once, and {@code core.} tasks really run. Confined to one thread.
 */
public final class EngineTrials implements WorkflowTrials {

  private final Map<String, Workflow> workflows = new TreeMap<>();
  private final TaskRunner core;

  public EngineTrials(Model model) {
    WorkflowConstants constants = new WorkflowConstants(model);
    model.workflows().forEach(workflow -> workflows.put(workflow.id(), constants.bind(workflow)));
    var execute = NodeConfig.defaults().execute();
    this.core = new TaskRunner(TaskRegistry.load(execute), execute.resultBytesMax(), Tracing.OFF);
  }

  @Override
  public Trial run(Start start, Answers answers) {
    if (!workflows.containsKey(start.workflow())) {
      return new Trial.Refused("there is no workflow '" + start.workflow() + "'");
    }
    try {
      return new EngineTrial(workflows, core, start, answers).runToEnd();
    } catch (UntestableException e) {
      return new Trial.Refused(String.valueOf(e.getMessage()));
    }
  }
}
