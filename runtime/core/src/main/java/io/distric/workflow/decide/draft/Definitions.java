package io.distric.workflow.decide.draft;

import io.distric.command.ChildWorkflows;
import io.distric.command.TaggedFields;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the versions of workflows. */
@FunctionalInterface
public interface Definitions {

  DefinitionTable.@Nullable Use get(String workflow, long version);

  /**
   * Returns the plans of the child workflows, in the versions that the fields of an instance name.
   */
  default ChildPlans childrenOf(TaggedFields fields) {
    Map<String, Long> versions = ChildWorkflows.of(fields).versions();
    return workflow -> {
      Long version = versions.get(workflow);
      DefinitionTable.Use use = version == null ? null : get(workflow, version);
      return use == null ? null : use.at(fields).plan;
    };
  }

  /** Returns all these plans. */
  default Stream<WorkflowPlan> allChildren(TaggedFields fields) {
    ChildPlans children = childrenOf(fields);
    return ChildWorkflows.of(fields).versions().keySet().stream()
        .flatMap(it -> Stream.ofNullable(children.child(it)));
  }
}
