package io.distric.workflow.state.steps;

import io.distric.api.Event;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A nested instance that has failed or was cancelled. Its outer instance keeps it, so that a retry
 * can continue it. It refers to steps by name, because the workflow can move to another version
 * before the retry. Inside the block of a wait, instances that have completed are kept too, so that
 * they can be undone. Immutable.
 *
 * @param steps one for each node of its plan
 * @param cause the failure that ended it, without failures of undo tasks
 * @param undoFailure why its tasks could not be undone, or null. If set, a retry repeats only the
 *     undo tasks
 * @param flags a sum of {@link #EFFECTS}, {@link #AWAITS_UNDO} and {@link #COMPLETED}
 */
public record StoppedRun(
    UUID id,
    List<Step> steps,
    List<Signal> signals,
    AttemptHistory attempts,
    Event.Failure cause,
    Event.@Nullable Failure undoFailure,
    int flags) {

  /** Some of its steps had an effect that was not undone. */
  public static final int EFFECTS = 1;

  /** It ran inside the block of a wait, and has tasks whose undo has not been tried. */
  public static final int AWAITS_UNDO = 2;

  /** It has completed inside the block of a wait. A retry does not continue it. */
  public static final int COMPLETED = 4;

  public static final int FLAGS_MAX = EFFECTS + AWAITS_UNDO + COMPLETED;

  private static final long OVERHEAD = 200;

  /**
   * A step of the instance.
   *
   * @param name equal for steps that correspond to each other in two versions
   * @param task its state, or null if it has none
   */
  public record Step(String name, @Nullable TaskState task) {

    /** Returns the id of the step in its workflow. */
    public String id() {
      return name.substring(name.lastIndexOf("' ") + 2);
    }

    /** Returns whether it is a step {@code fail}. A task of that type has a worker. */
    public boolean isFail() {
      return name.endsWith(" 'fail' " + id()) && task != null && task.worker() == null;
    }

    /** See {@link PlanNode#isUnnamedChoice}. */
    public boolean isUnnamedChoice() {
      return name.endsWith(" " + PlanNode.UNNAMED_CHOICE + " " + id());
    }

    public boolean isCommit() {
      return name.endsWith(" " + PlanNode.COMMIT + " " + id());
    }

    public boolean isIn(PlanNode.Part part) {
      return name.contains(" " + part + " '");
    }
  }

  public static String name(WorkflowPlan plan, PlanNode node) {
    return plan.workflow + " " + node.part() + " " + node.kind() + " " + node.id();
  }

  /** Returns the id of its workflow, with which the name of each step begins. */
  public String workflow() {
    return steps.isEmpty() ? "" : steps.getFirst().name().split(" [A-Z_]+ '", 2)[0];
  }

  /** Returns whether it holds a signal, or a run inside it does. */
  boolean holdsSignals() {
    return !holders().isEmpty();
  }

  /** Returns those that hold signals, of this run and the runs inside it. */
  List<StoppedRun> holders() {
    List<StoppedRun> holders = new ArrayList<>(0);
    if (!signals.isEmpty()) {
      holders.add(this);
    }
    steps.forEach(step -> holders.addAll(StoppedRuns.holdersIn(step.task())));
    return holders;
  }

  /** Returns a copy with another {@link #undoFailure}. */
  public StoppedRun withUndoFailure(Event.Failure failure) {
    return new StoppedRun(id, steps, signals, attempts, cause, failure, flags & ~AWAITS_UNDO);
  }

  /** Returns a copy with other {@link #steps}. */
  public StoppedRun withSteps(List<Step> others) {
    return new StoppedRun(id, List.copyOf(others), signals, attempts, cause, undoFailure, flags);
  }

  public boolean hasEffects() {
    return (flags & EFFECTS) != 0;
  }

  public boolean awaitsUndo() {
    return (flags & AWAITS_UNDO) != 0;
  }

  public boolean hasCompleted() {
    return (flags & COMPLETED) != 0;
  }

  /** Returns the memory that the elements of its own lists take beyond {@link #bytes}. */
  public long elementBytes() {
    long bytes = 0;
    for (Step step : steps) {
      bytes += NestedRuns.elementBytes(step.task());
    }
    return bytes;
  }

  /** Returns the estimated memory in bytes. */
  public long bytes() {
    long bytes = OVERHEAD + cause.message().length();
    for (Step step : steps) {
      bytes += step.name().length() + (step.task() == null ? 0 : step.task().bytes());
    }
    return bytes
        + (undoFailure == null ? 0 : undoFailure.message().length())
        + signals.stream().mapToLong(Signal::bytes).sum()
        + attempts.bytes();
  }
}
