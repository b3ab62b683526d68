package io.distric.workflow.decide.repair;

import io.distric.dsl.order.Unnamed;
import io.distric.workflow.decide.draft.StepSet;
import io.distric.workflow.decide.guards.Interventions;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Skips the steps that a new version inserts before the place that an instance has reached. Used
 * once for the steps of one instance.
 */
final class InsertedSteps {

  private final StepSet steps;
  private final WorkflowPlan plan;
  private final Part part;
  private final boolean running;

  /** The steps that the instance has reached. A step that a retry repeats is not among them. */
  private final BitSet reached = new BitSet();

  /**
   * Examines a part of the steps.
   *
   * @param running whether this part is running; if not, only a retry continues it
   */
  InsertedSteps(StepSet steps, Part part, boolean running) {
    this.steps = steps;
    this.plan = steps.plan;
    this.part = part;
    this.running = running;
    for (PlanNode node : plan.nodes) {
      TaskState task = steps.tasks[node.ordinal()];
      reached.set(node.ordinal(), task != null && node.part() == part && isReached(node, task));
    }
  }

  private boolean isReached(PlanNode node, TaskState task) {
    NestedRuns runs = task.runs();
    return (running ? task.stage() != Stage.RESET : task.isFinished(node))
        || (runs != null && runs.results().size() > 0);
  }

  /**
   * Skips the new steps before a reached one.
   *
   * @param run ids of the steps that run anyway
   */
  void skip(List<String> run, long now, Interventions interventions) {
    List<PlanNode> late = new ArrayList<>();
    for (int ordinal : inserted().stream().toArray()) {
      PlanNode node = plan.node(ordinal);
      if (isNamed(node, run) && !hasCompleted()) {
        late.add(node);
        continue;
      }
      int branch = branch(node);
      if (branch < 0 && node.isUnnamedChoice() && !hasCompleted() && !isPassed(node)) {
        // Only skipped steps are behind it, so its condition can still decide about the others.
        continue;
      }
      TaskState placeholder = steps.tasks[ordinal];
      // The order is corrected when all steps are known.
      TaskState ended =
          branch < 0
              ? TaskState.skipped(Integer.MAX_VALUE, now, null)
              : TaskState.chosen(Integer.MAX_VALUE, branch, now, null);
      steps.tasks[ordinal] = ended.withAttempts(placeholder == null ? 0 : placeholder.attempt());
      reached.set(ordinal);
      interventions.skip(plan, node);
    }
    // Such a step runs, but does not guard the steps that overtake it.
    late.stream()
        .filter(node -> overtaking(node) != null)
        .forEach(node -> interventions.skip(plan, node));
  }

  /** Returns whether these steps have ended, and are only kept for an undo. */
  private boolean hasCompleted() {
    return steps.outer != null && steps.outer.run().hasCompleted();
  }

  private BitSet inserted() {
    if (hasCompleted()) {
      BitSet all = new BitSet();
      steps.added.stream().filter(it -> plan.node(it).part() == part).forEach(all::set);
      return all;
    }
    BitSet earlier = new BitSet();
    ArrayDeque<Integer> next = new ArrayDeque<>(reached.stream().boxed().toList());
    while (!next.isEmpty()) {
      for (int before : plan.node(next.remove()).before()) {
        if (!earlier.get(before)) {
          earlier.set(before);
          next.add(before);
        }
      }
    }
    earlier.and(steps.added);
    return earlier;
  }

  /**
   * The id of a switch also names the steps in its branches; that of a wait, its block. A step also
   * names the {@code if} around it.
   */
  private boolean isNamed(PlanNode node, List<String> ids) {
    if (node.work() instanceof PlanNode.Block block) {
      return isNamed(plan.node(block.owner()), ids);
    }
    return withChoices(node).anyMatch(it -> ids.contains(it.id()))
        || (node.isUnnamedChoice()
            && startedBranch(node.ordinal()) < 0
            && ids.stream()
                .flatMap(id -> Stream.ofNullable(plan.named(id)))
                .anyMatch(it -> isInside(it, node)));
  }

  /** Returns a step, and the switches around it. */
  private Stream<PlanNode> withChoices(PlanNode node) {
    PlanNode.Branch within = node.within();
    return Stream.concat(
        Stream.of(node), within == null ? Stream.empty() : withChoices(plan.node(within.choice())));
  }

  private boolean isInside(PlanNode step, PlanNode choice) {
    return MovedProgress.branchAround(plan, step, choice) >= 0;
  }

  /** Returns whether the instance has reached a step behind all branches of a switch. */
  private boolean isPassed(PlanNode choice) {
    return plan.followers(choice.ordinal()).stream()
        .anyMatch(it -> reached.get(it) && !isInside(plan.node(it), choice));
  }

  /**
   * Returns the branch that a new step gets, or -1. A commit on the taken path counts as passed.
   */
  private int branch(PlanNode node) {
    if (node.unnamed() == Unnamed.COMMIT) {
      return isOnTakenPath(node) ? 0 : -1;
    }
    return node.work() instanceof PlanNode.Choose ? startedBranch(node.ordinal()) : -1;
  }

  private boolean isOnTakenPath(PlanNode node) {
    PlanNode.Branch within = node.within();
    if (within == null) {
      return true;
    }
    TaskState choice = steps.tasks[within.choice()];
    return choice != null
        && choice.stage() == Stage.COMPLETED
        && choice.branch() == within.number();
  }

  /** Returns the branch of a new switch that contains a step that has run, or -1. */
  private int startedBranch(int choice) {
    for (int ordinal : reached.stream().toArray()) {
      TaskState task = steps.tasks[ordinal];
      PlanNode.Branch within =
          task == null || task.stage() == Stage.SKIPPED ? null : plan.node(ordinal).within();
      while (within != null && within.choice() != choice) {
        within = plan.node(within.choice()).within();
      }
      if (within != null) {
        return within.number();
      }
    }
    return -1;
  }

  /**
   * Returns why the remaining steps cannot run in the order of the new version, or null. Call it
   * after {@link #skip}.
   *
   * @param old the plan with which the instance has run
   */
  @Nullable String brokenOrder(WorkflowPlan old) {
    for (PlanNode node : plan.nodes) {
      PlanNode before = node.part() == part ? old.counterpart(node) : null;
      if (before == null || hasEnded(node)) {
        continue;
      }
      boolean getsReachedFollower =
          Arrays.stream(node.after())
              .filter(reached::get)
              .anyMatch(next -> !follows(old.counterpart(plan.node(next)), before));
      PlanNode early = getsReachedFollower ? overtaking(node) : null;
      if (early != null) {
        return "step '"
            + early.shownId()
            + "' would not wait for '"
            + node.shownId()
            + "', because the instance has passed a step between them; "
            + (plan.isOrdered
                ? "move it when '" + node.shownId() + "' has ended"
                : "add 'after " + node.shownId() + "' to it");
      }
    }
    return null;
  }

  private static boolean follows(@Nullable PlanNode next, PlanNode first) {
    return next != null && Arrays.stream(first.after()).anyMatch(it -> it == next.ordinal());
  }

  private boolean hasEnded(PlanNode node) {
    TaskState task = steps.tasks[node.ordinal()];
    return task != null && (running ? task.stage().ended() : task.isFinished(node));
  }

  /** Returns a later step that has yet to start, but can start before this one ends; or null. */
  private @Nullable PlanNode overtaking(PlanNode first) {
    BitSet free = plan.followers(first.ordinal());
    free.andNot(reached);
    free.clear(first.ordinal());
    ArrayDeque<Integer> waiting = new ArrayDeque<>(List.of(first.ordinal()));
    while (!waiting.isEmpty()) {
      for (int next : plan.node(waiting.remove()).after()) {
        if (free.get(next)) {
          free.clear(next);
          waiting.add(next);
        }
      }
    }
    return free.isEmpty() ? null : plan.node(free.nextSetBit(0));
  }
}
