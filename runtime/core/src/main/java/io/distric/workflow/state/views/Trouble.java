package io.distric.workflow.state.views;

import io.distric.api.TaskDemand;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * The signs that an open instance may need an operator, without its nested instances.
 *
 * @param failing whether an attempt of an open task, or an undo, has failed
 * @param ready the workers that its ready tasks need. The engine does not know whether they exist
 */
public record Trouble(boolean failing, List<TaskDemand> ready) implements Comparable<Trouble> {
  private static final Trouble NONE = new Trouble(false, List.of());

  public static Trouble of(InstanceState instance) {
    boolean failing = instance.effects != null && instance.effects.hasFailedUndo();
    List<TaskDemand> ready = new ArrayList<>(0);
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task == null) {
        continue;
      }
      failing |= hasFailedAttempts(task) || hasFailedUndo(node, task);
      if (task.stage() == TaskState.Stage.READY) {
        ready.add(instance.header.demand(node.ordinal(), task, false));
      }
    }
    return failing || !ready.isEmpty() ? new Trouble(failing, ready) : NONE;
  }

  /** One lost worker does not count, because each restart of a worker causes this. */
  public static boolean hasFailedAttempts(TaskState task) {
    return !task.stage().ended()
        && !task.isParked()
        && task.error() != null
        && (task.failures() > 0 || task.redeliveries() > 1);
  }

  public static boolean hasFailedUndo(PlanNode node, TaskState task) {
    NestedRuns runs = task.runs();
    return (node.part() == PlanNode.Part.UNDO && task.stage() == TaskState.Stage.FAILED)
        || (runs != null && (runs.undoFailure() != null || runs.stopped().failedUndos() > 0));
  }

  /** Returns whether something has failed, or a ready task has no worker. */
  public boolean exists(Predicate<TaskDemand> unserved) {
    return failing || ready.stream().anyMatch(unserved);
  }

  @Override
  public int compareTo(Trouble other) {
    if (failing != other.failing) {
      return Boolean.compare(failing, other.failing);
    }
    return ready.equals(other.ready) ? 0 : Arrays.compare(keys(), other.keys());
  }

  private String[] keys() {
    return ready.stream().map(TaskDemand::key).toArray(String[]::new);
  }
}
