package io.distric.workflow.state;

import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.views.OpenStep;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The steps that wait inside the loops, blocks and children of an instance, at any depth.
 *
 * @param listed at most {@link #LISTED_MAX}. The first wait of each step comes before those of its
 *     further elements, so that a long loop hides no other step. Their places begin at the instance
 * @param more the number of further ones
 */
public record NestedWaits(List<OpenStep> listed, int more) {

  public static final NestedWaits NONE = new NestedWaits(List.of(), 0);

  public static final int LISTED_MAX = 100;

  /**
   * An instance to read.
   *
   * @param place the steps that lead to it, such as {@code each[3].}
   * @param path the same without the numbers
   */
  private record Inner(InstanceState instance, String place, String path) {}

  public NestedWaits {
    listed = List.copyOf(listed);
  }

  /** Finds the waits; there are none if the instance is not open. */
  public static NestedWaits of(UUID id, EngineState state) {
    InstanceState outer = state.instances.get(id);
    if (outer == null) {
      return NONE;
    }
    Set<String> seen = new TreeSet<>();
    List<OpenStep> first = new ArrayList<>();
    List<OpenStep> further = new ArrayList<>();
    Deque<Inner> unread = new ArrayDeque<>();
    addNested(new Inner(outer, "", ""), state, unread);
    for (int read = 0; read < OpenSteps.INSTANCES_MAX && !unread.isEmpty(); read++) {
      Inner inner = unread.remove();
      for (PlanNode node : inner.instance.header.plan.nodes) {
        TaskState task = inner.instance.tasks.get(node.ordinal());
        if (task != null && waits(task)) {
          (seen.add(inner.path + node.id()) ? first : further).add(step(inner, node, task));
        }
      }
      addNested(inner, state, unread);
    }
    List<OpenStep> listed =
        Stream.concat(first.stream(), further.stream()).limit(LISTED_MAX).toList();
    return new NestedWaits(listed, first.size() + further.size() - listed.size());
  }

  private static void addNested(Inner outer, EngineState state, Deque<Inner> unread) {
    for (InstanceState nested : outer.instance.openNested(state.instances::get)) {
      Nesting nesting = Objects.requireNonNull(nested.header.nesting);
      PlanNode node = outer.instance.header.plan.node(nesting.ordinal());
      String place = outer.place + Nesting.step(node, nesting.number()) + ".";
      unread.add(new Inner(nested, place, outer.path + node.id() + "."));
    }
  }

  private static boolean waits(TaskState task) {
    return switch (task.stage()) {
      case READY, WAITING, PAUSED -> true;
      case NESTED -> task.due() < Long.MAX_VALUE;
      case RUNNING, COMPLETED, FAILED, CANCELLED, SKIPPED, RESET -> false;
    };
  }

  private static OpenStep step(Inner inner, PlanNode node, TaskState task) {
    return new OpenStep(
        task.stage() == TaskState.Stage.READY ? OpenStep.Kind.READY : OpenStep.Kind.WAITING,
        inner.instance.header.id(),
        inner.instance.header.taskId(node.ordinal()),
        inner.place + node.id());
  }
}
