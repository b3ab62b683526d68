package io.distric.workflow.decide.guards;

import io.distric.command.EngineFeature;
import io.distric.command.Entry;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.plan.BadDefinitionException;
import io.distric.workflow.plan.PlanBuilder;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.Protection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the detached starts that depend on the fields in which two inputs of a workflow differ. */
public final class ReachedStarts {

  private ReachedStarts() {}

  /**
   * Returns the ids of the steps whose parameters or conditions read such a field, also through
   * other steps. Compiles the workflows.
   *
   * @param definitions the workflow, and then those that it can start
   * @throws BadDefinitionException if one of them is invalid
   */
  public static Set<String> of(
      List<Entry.Definition> definitions, WorkflowLanguage language, byte[] before, byte[] after) {
    Map<String, WorkflowPlan> plans = new TreeMap<>();
    for (Entry.Definition each : definitions) {
      plans.put(each.workflow(), PlanBuilder.build(each, language, EngineFeature.LEVEL_MAX));
    }
    WorkflowPlan root = Objects.requireNonNull(plans.get(definitions.getFirst().workflow()));
    List<String> changed = new ArrayList<>();
    Value complete = language.parse(root.inputDefaults.complete(after, language));
    for (String field : InputChecks.differences(language.parse(before), complete)) {
      changed.add(Protection.key(root.workflow, ValueFlow.INPUT + "." + field));
      changed.add(Protection.key(root.workflow, ValueFlow.INPUT));
    }
    ValueFlow flow =
        new ValueFlow(root, plans::get, new GuardTerms(root.workflow, plans::get, language));
    Set<String> steps = new TreeSet<>();
    for (String key : flow.dependents(changed)) {
      ValueFlow.Source value = flow.get(key);
      if (value != null && value.node != null && value.node.work() instanceof PlanNode.Detach) {
        steps.add(value.name);
      }
    }
    return steps;
  }
}
