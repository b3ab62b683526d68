package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.values.NestedHeaders;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;

/** Starts elements, rounds and child workflows, or continues them after a retry. */
public final class NestedStarts {

  private NestedStarts() {}

  public static void start(InstanceDraft outer, FollowUp.Start start) {
    int ordinal = start.ordinal();
    outer.decision().processes(ordinal);
    if (!outer.isIn(ordinal, TaskState.Stage.NESTED) || Blocks.startsTooLate(outer, start)) {
      return;
    }
    NestedRuns runs = outer.runs(ordinal);
    // After an internal error, the step may already count this instance as ended.
    if (runs.failure() != null && !runs.open().contains(start.nested())) {
      return;
    }
    InstanceHeader header = NestedHeaders.of(outer, ordinal, start.number(), start.nested());
    if (header == null) {
      String workflow = ((PlanNode.RunWorkflow) outer.node(ordinal).work()).workflow();
      Flow.failed(outer, ordinal, withoutPlan(outer, workflow));
      return;
    }
    boolean isChild = header.plan.body == null;
    outer.decision().growth.requireRoom(outer, 0);
    outer.decision().growth.keep(outer, isChild ? header.input.length : 0);
    StoppedRun stopped = runs.stopped().get(start.number());
    if (stopped != null) {
      outer.step(ordinal).progress(runs.with(runs.stopped().with(start.number(), null)));
    }
    outer.rules().startNested(outer, header, stopped);
  }

  /** Says why an instance cannot start another workflow. */
  static Event.Failure withoutPlan(InstanceDraft outer, String workflow) {
    Long version = ChildWorkflows.of(outer.header().fields).versions().get(workflow);
    DefinitionTable.Use use =
        version == null ? null : outer.context().definitions().get(workflow, version);
    String why =
        use == null
            ? "did not exist in the catalog"
            : "cannot be run: " + use.at(outer.header().fields).fault;
    String code = use == null ? "workflow_missing" : "workflow_invalid";
    return new Event.Failure(code, "workflow '" + workflow + "' " + why);
  }
}
