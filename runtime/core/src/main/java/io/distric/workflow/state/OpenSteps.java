package io.distric.workflow.state;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.views.OpenStep;
import io.distric.workflow.state.views.Trouble;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Finds the open steps of an instance and of its nested instances. Of steps that are alike, only
 * the first one counts, so that a loop with many elements gives a short result.
 */
public final class OpenSteps {
  /** Maximum number of nested instances to read, because no log entry is applied meanwhile. */
  static final int INSTANCES_MAX = 10_000;

  private final Set<String> seen = new TreeSet<>();
  private final List<OpenStep> found = new ArrayList<>();
  private final Deque<UUID> unread = new ArrayDeque<>();

  private OpenSteps() {}

  /** Returns the steps, the outer ones first; none if the instance is not open. */
  public static List<OpenStep> of(UUID id, EngineState state) {
    OpenSteps steps = new OpenSteps();
    steps.unread.add(id);
    for (int read = 0; read < INSTANCES_MAX && !steps.unread.isEmpty(); read++) {
      InstanceState instance = state.instances.get(steps.unread.remove());
      if (instance != null) {
        steps.read(instance);
      }
    }
    return List.copyOf(steps.found);
  }

  private void read(InstanceState instance) {
    if (instance.effects != null && instance.effects.hasFailedUndo()) {
      for (EndedRun run : instance.effects.ended().list()) {
        PlanNode node = run.record().hasFailedUndo() ? run.place().in(instance.header.plan) : null;
        if (node != null) {
          add(OpenStep.Kind.UNDO_FAILED, "", instance.header, node);
        }
      }
    }
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks.get(node.ordinal());
      if (task != null && !hasRunningBlock(instance, node)) {
        read(instance.header, node, task);
      }
    }
  }

  /** The steps in the block of a wait say more than the wait, which only frames them. */
  private static boolean hasRunningBlock(InstanceState instance, PlanNode node) {
    TaskState block =
        node.work() instanceof PlanNode.Wait wait && wait.block() >= 0
            ? instance.tasks.get(wait.block())
            : null;
    return block != null && block.runs() != null && !block.runs().open().isEmpty();
  }

  private void read(InstanceHeader header, PlanNode node, TaskState task) {
    if (Trouble.hasFailedUndo(node, task)) {
      add(OpenStep.Kind.UNDO_FAILED, "", header, node);
    }
    if (Trouble.hasFailedAttempts(task)) {
      add(OpenStep.Kind.FAILING, "", header, node);
    }
    NestedRuns runs = task.runs();
    if (runs != null) {
      unread.addAll(runs.open());
    }
    if (task.stage() == TaskState.Stage.READY) {
      add(OpenStep.Kind.READY, header.demand(node.ordinal(), task, false).key(), header, node);
    } else if (task.stage() == TaskState.Stage.RUNNING) {
      add(OpenStep.Kind.RUNNING, "", header, node);
    } else if (task.stage() == TaskState.Stage.PAUSED || task.due() < Long.MAX_VALUE) {
      add(OpenStep.Kind.WAITING, "", header, node);
    }
  }

  private void add(OpenStep.Kind kind, String variant, InstanceHeader header, PlanNode node) {
    if (seen.add(kind + " " + variant)) {
      found.add(
          new OpenStep(
              kind, header.id(), header.taskId(node.ordinal()), header.stepPrefix() + node.id()));
    }
  }
}
