package io.distric.workflow.decide.repair;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.StoppedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the decisions of switches and {@code if} blocks in stopped runs during a move. Such a run
 * stores its steps by their ids, and the id of a block or the number of a case can differ in the
 * new version.
 *
 * @param renumbers see {@link EngineFeature#MOVED_CASES}
 */
record MovedBlocks(ChildPlans oldChildren, ChildPlans children, boolean renumbers) {

  /** Gives the unnamed steps in all stopped runs their new ids, or drops them. */
  void renameIn(WorkflowPlan old, StepSet moved) {
    for (PlanNode node : moved.plan.nodes) {
      TaskState task = moved.tasks[node.ordinal()];
      PlanNode before = NestedRuns.of(task) == null ? null : old.counterpart(node);
      if (before != null) {
        moved.tasks[node.ordinal()] = renamed(task, before, node);
      }
    }
  }

  /** Does the same for the copies in a record, with which runs open again for their undos. */
  EffectRecord renamedIn(EffectRecord record, WorkflowPlan old, WorkflowPlan plan) {
    return record.mapEnded(run -> renamed(run, run.place().in(old), run.place().in(plan)));
  }

  private EndedRun renamed(EndedRun run, @Nullable PlanNode before, @Nullable PlanNode after) {
    WorkflowPlan old = before == null ? null : before.innerPlan(oldChildren);
    WorkflowPlan plan = after == null ? null : after.innerPlan(children);
    StoppedRun steps = run.steps();
    if (steps == null || old == null || plan == null) {
      return run;
    }
    EffectRecord record = renamedIn(run.record(), old, plan);
    return new EndedRun(record, run.order(), run.since(), renamed(steps, old, plan), run.input());
  }

  private @Nullable TaskState renamed(@Nullable TaskState task, PlanNode before, PlanNode after) {
    NestedRuns runs = NestedRuns.of(task);
    WorkflowPlan old = before.innerPlan(oldChildren);
    WorkflowPlan plan = after.innerPlan(children);
    if (task == null || runs == null || old == null || plan == null) {
      return task;
    }
    StoppedRuns stopped = runs.stopped();
    for (int number = 0; number < stopped.byNumber().size(); number++) {
      StoppedRun run = stopped.get(number);
      if (run != null) {
        stopped = stopped.with(number, renamed(run, old, plan));
      }
    }
    return task.with(runs.with(stopped));
  }

  private StoppedRun renamed(StoppedRun run, WorkflowPlan old, WorkflowPlan plan) {
    List<StoppedRun.Step> steps = new ArrayList<>();
    for (StoppedRun.Step step : run.steps()) {
      PlanNode before = old.withId(step.id());
      PlanNode after = before == null ? null : plan.counterpart(before);
      if (before != null && after != null) {
        String name = after.unnamed() == null ? step.name() : StoppedRun.name(plan, after);
        TaskState task = renamed(step.task(), before, after);
        if (task != null && renumbers && hasChosen(before, task)) {
          int branch = MovedProgress.branch(old, before, task.branch(), plan, after);
          task = TaskState.chosen(task.order(), branch, task.completedAt(), task.result());
        }
        steps.add(new StoppedRun.Step(name, task));
      } else if (before == null || before.unnamed() == null) {
        steps.add(step);
      }
    }
    return run.withSteps(steps);
  }

  private static boolean hasChosen(PlanNode node, TaskState task) {
    return node.work() instanceof PlanNode.Choose && task.stage() == TaskState.Stage.COMPLETED;
  }
}
