package io.distric.workflow.decide.repair;

import io.distric.command.ChildWorkflows;
import io.distric.command.Command;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.UpgradeMark;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.outcome.Outcome;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.TaskPolicy;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.PlanAge;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import io.distric.workflow.state.steps.TaskStates;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The request to move an instance to another version of its workflow.
 *
 * @param plan the plan of that version
 * @param open false for a dead letter
 * @param age the age of the instance after the move
 * @param isMarked whether it has the {@link UpgradeMark} after the move
 */
record Move(
    Command.MoveInstance command,
    InstanceState instance,
    WorkflowPlan plan,
    boolean open,
    PlanAge age,
    boolean isMarked) {

  /** Returns the fields of the instance or a nested one, so that they select the new plans. */
  TaggedFields marked(TaggedFields fields) {
    return UpgradeMark.set(age.mark(fields), isMarked);
  }

  /** Returns the fields that name the child workflows of the new version. */
  TaggedFields children() {
    return children(command);
  }

  static TaggedFields children(Command.MoveInstance command) {
    SortedMap<String, Long> versions = new TreeMap<>();
    // The first definition is that of the workflow itself.
    command.definitions().stream()
        .skip(1)
        .forEach(child -> versions.put(child.workflow(), child.version()));
    return TaggedFields.NONE.with(
        TaggedFields.Field.CHILD_WORKFLOWS, ChildWorkflows.of(versions).toText());
  }

  /** Rejects the command, if there is a reason. Returns whether it did. */
  boolean isRefused(Decision decision, Outcome.Reason reason, @Nullable String why) {
    if (why != null) {
      decision.reject(reason, refusal(instance, command.version(), why));
    }
    return why != null;
  }

  static String refusal(InstanceState instance, long version, String why) {
    String target = "version " + version + " of workflow '" + instance.header.plan.workflow + "'";
    return "instance " + instance.header.id() + " cannot be moved to " + target + ": " + why;
  }

  /** Returns the state of the instance, or of a nested one, with the plan of a new header. */
  InstanceState adapted(Decision decision, InstanceState before, InstanceHeader header) {
    WorkflowPlan plan = header.plan;
    @Nullable TaskState[] tasks = new TaskState[plan.nodes.length];
    int failedTask = -1;
    for (PlanNode node : plan.nodes) {
      PlanNode old = before.header.plan.counterpart(node);
      if (old != null && !UntriedTasks.isDropped(old, before.tasks.get(old.ordinal()), node)) {
        TaskState task = before.tasks.get(old.ordinal());
        boolean ready = open && task != null && task.stage() == Stage.READY;
        tasks[node.ordinal()] =
            task != null && ready ? requeued(decision, task, header.policy(node.ordinal())) : task;
        failedTask = old.ordinal() == before.failedTask ? node.ordinal() : failedTask;
      }
    }
    TaskState.continueAttempts(plan, before.tasks.copy(), tasks);
    // Some steps of a failed instance may not exist in the new version.
    long ended = Arrays.stream(tasks).filter(task -> task != null && task.order() > 0).count();
    return new InstanceState(
        header,
        before.phase,
        before.compensating,
        before.error,
        failedTask,
        open ? before.ended : (int) ended,
        TaskStates.of(tasks),
        before.signals,
        before.attempts,
        before.effects);
  }

  /** A new position makes the old entry in the ready queue invalid. */
  private static TaskState requeued(Decision decision, TaskState task, TaskPolicy policy) {
    // Its timer makes the task ready again, and computes the options of the new version.
    return (policy.computesScheduling() || task.scheduling() != null)
            && decision.has(EngineFeature.COMPUTED_SCHEDULING)
        ? task.delayed(decision.now())
        : TaskState.ready(task, decision.takePosition());
  }
}
