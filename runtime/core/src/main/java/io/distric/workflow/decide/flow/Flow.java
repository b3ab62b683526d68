package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.order.UnnamedSteps;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.NoRoomException;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.effects.Successors;
import io.distric.workflow.decide.values.ConditionChecks;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.plan.Binding;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.plan.Probe;
import io.distric.workflow.plan.StepBudget;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Starts the next steps of an instance when a task has ended.
 *
 * <p>A step runs when all its predecessors have ended, also if they were skipped. It is skipped if
 * its condition is not true or its branch was not chosen.
 *
 * <p>If a task fails after its last attempt, the instance fails. Running tasks are cancelled,
 * {@link Compensation} undoes completed tasks, and then the steps of {@code on_failure} run. If one
 * of these fails, only the steps that depend on it are skipped.
 */
public final class Flow {

  private static final String STEP_FAILED = "step_failed";

  private Flow() {}

  /** Starts the first steps of a new instance. */
  public static void start(InstanceDraft instance) {
    instance.publish(Status.RUNNING);
    if (!failsByInput(instance)) {
      begin(instance, Part.MAIN);
      finishIfAllEnded(instance, Part.MAIN);
    }
  }

  private static boolean failsByInput(InstanceDraft instance) {
    Event.Failure cause = InputChecks.refusal(instance.context(), instance.header());
    cause = cause == null ? TimeOptions.refusal(instance) : cause;
    if (cause != null) {
      Endings.fail(instance, cause);
    }
    return cause != null;
  }

  /** Continues an instance that an operator retries, see {@code Retries}. */
  public static void retry(InstanceDraft instance) {
    if (instance.phase() == Phase.COMPENSATION) {
      instance.publish(Status.COMPENSATING, null, instance.error());
      instance.rules().undoNext(instance);
      return;
    }
    instance.publish(Status.RUNNING);
    if (!failsByInput(instance)) {
      for (PlanNode node : instance.plan().nodes) {
        instance.rules().undoDoubt(instance, node);
      }
      startRunnable(instance);
    }
  }

  /** Starts all steps whose predecessors have ended. */
  public static void startRunnable(InstanceDraft instance) {
    if (instance.phase() == Phase.MAIN && instance.finished() == null) {
      startRunnable(instance, Part.MAIN);
    }
  }

  /** Does the same for the part that is running. */
  public static void startRunnable(InstanceDraft instance, Part part) {
    ArrayDeque<Integer> ended = new ArrayDeque<>(1);
    for (PlanNode node : instance.plan().nodes) {
      if (node.part() == part
          && !instance.begun(node.ordinal())
          && allEnded(instance, node.before(), 0)) {
        startOrSkip(instance, node, ended);
      }
    }
    startFollowers(instance, ended);
    finishIfAllEnded(instance, part);
  }

  /** Continues after a task that has completed. */
  public static void completed(InstanceDraft instance, int ordinal, byte[] result) {
    Steps.complete(instance, ordinal, result);
    continueAfter(instance, ordinal);
  }

  /** Continues after a task that has failed and is not retried. */
  static void failed(InstanceDraft instance, int ordinal, Event.Failure cause) {
    NestedSteps.abortOpen(instance, ordinal);
    instance.step(ordinal).fail(cause);
    continueAfterFailure(instance, ordinal, cause);
  }

  /** Continues after a step that cannot start, or that fails without a worker. */
  public static void failedBeforeAttempt(InstanceDraft instance, int ordinal, Event.Failure cause) {
    NestedSteps.abortOpen(instance, ordinal);
    instance.step(ordinal).failBeforeAttempt(cause);
    continueAfterFailure(instance, ordinal, cause);
  }

  private static void continueAfterFailure(
      InstanceDraft instance, int ordinal, Event.Failure cause) {
    Refusals.noteFailure(instance, instance.node(ordinal));
    PlanNode node = instance.node(ordinal);
    if (instance.phase() == Phase.COMPENSATION
        || (node.part() == Part.UNDO && instance.decidesOnce())) {
      instance.rules().undoFailed(instance, ordinal, cause);
    } else if (instance.phase() != Phase.MAIN) {
      continueAfter(instance, ordinal);
    } else if (isOptional(instance, ordinal)) {
      SignalWork.failed(instance, ordinal);
      instance.rules().undoDoubt(instance, node);
      if (instance.error() == null) {
        continueAfter(instance, ordinal);
      }
    } else {
      Endings.fail(instance, ordinal, cause);
    }
  }

  private static void continueAfter(InstanceDraft instance, int ordinal) {
    if (instance.node(ordinal).work() instanceof PlanNode.Wait wait && wait.block() >= 0) {
      Blocks.waitEnded(instance, wait.block());
    }
    PlanNode node = instance.node(ordinal);
    if ((node.work() instanceof PlanNode.Block
            || (node.optional() && node.work() instanceof PlanNode.RunNested))
        && CatchUps.arePossibleIn(instance)) {
      // An optional step, or a block that is undone, can end without its failed elements.
      new CatchUps(instance).release();
    }
    switch (instance.phase()) {
      case MAIN -> {
        if (node.part() == Part.UNDO) {
          startRunnable(instance);
        } else {
          startFollowers(instance, ordinal, Part.MAIN);
        }
      }
      case SETTLING -> Compensation.begin(instance);
      case COMPENSATION -> instance.rules().undoNext(instance);
      case ON_FAILURE -> startFollowers(instance, ordinal, Part.ON_FAILURE);
      case HELD, DELAYED, QUEUED, STARTING ->
          throw new IllegalStateException(
              "internal error: an instance in phase " + instance.phase() + " has no task");
    }
  }

  private static boolean isOptional(InstanceDraft instance, int ordinal) {
    return instance.task(ordinal).isTolerated(instance.node(ordinal));
  }

  /** Starts the steps of {@code on_failure}, after compensation. */
  public static void beginOnFailure(InstanceDraft instance) {
    instance.take(Transition.HANDLE_FAILURE);
    if (!instance.rules().prepareOnFailure(instance)) {
      instance.rules().afterOnFailure(instance);
      return;
    }
    if (instance.decidesOnce()) {
      // A retry keeps the completed steps.
      startRunnable(instance, Part.ON_FAILURE);
      return;
    }
    begin(instance, Part.ON_FAILURE);
    finishIfAllEnded(instance, Part.ON_FAILURE);
  }

  /** Starts the steps of a part that have no predecessors. */
  private static void begin(InstanceDraft instance, Part part) {
    ArrayDeque<Integer> ended = new ArrayDeque<>(1);
    for (PlanNode node : instance.plan().nodes) {
      if (node.part() == part && node.before().length == 0) {
        startOrSkip(instance, node, ended);
      }
    }
    startFollowers(instance, ended);
  }

  private static void startFollowers(InstanceDraft instance, int ordinal, Part part) {
    ArrayDeque<Integer> ended = new ArrayDeque<>(1);
    ended.add(ordinal);
    startFollowers(instance, ended);
    finishIfAllEnded(instance, part);
  }

  private static void startFollowers(InstanceDraft instance, ArrayDeque<Integer> ended) {
    while (!ended.isEmpty()) {
      int last = ended.remove();
      for (int next : instance.node(last).after()) {
        PlanNode node = instance.node(next);
        if (!instance.begun(next) && allEnded(instance, node.before(), last)) {
          startOrSkip(instance, node, ended);
        }
      }
    }
  }

  /**
   * Handles a node whose predecessors have ended: starts its task, chooses a branch or skips it.
   */
  private static void startOrSkip(
      InstanceDraft instance, PlanNode node, ArrayDeque<Integer> ended) {
    if (node.part() == Part.MAIN && instance.isPaused()) {
      // The resume calls startRunnable.
      return;
    }
    if (awaitsUndo(instance, node.before()) || CatchUps.holdsStep(instance, node)) {
      return;
    }
    Successors.supersede(instance);
    try {
      startIfWanted(instance, node, ended);
    } catch (ValueTooLargeException | NoRoomException exceeded) {
      Event.Failure cause = Failures.ofFault("step '" + node.id() + "'", false, exceeded, null);
      if (!NestedSteps.failsWithProgress(instance, node, cause)) {
        Steps.failAtStart(instance, node, cause);
      }
    }
  }

  /** Returns whether the doubt about one of some optional tasks is being undone. */
  private static boolean awaitsUndo(InstanceDraft instance, int[] ordinals) {
    for (int ordinal : ordinals) {
      int undo = instance.node(ordinal).undo();
      if (undo >= 0 && Compensation.undoesDoubt(instance, instance.node(undo))) {
        return true;
      }
    }
    return false;
  }

  private static void startIfWanted(
      InstanceDraft instance, PlanNode node, ArrayDeque<Integer> ended) {
    Event.Failure cause = failureBefore(instance, node);
    PlanNode.Branch within = node.within();
    boolean reached = cause == null && (within == null || isChosen(instance, within));
    if (reached) {
      instance.step(node).fixClock(instance.now());
      if (failsByValue(instance, node, node.probe())) {
        return;
      }
    }
    if (!reached || (node.condition() != null && !instance.scope().isTrue(node.condition()))) {
      instance.step(node).skip(instance.has(EngineFeature.SKIP_AFTER_FAILED_STEP) ? cause : null);
      ended.add(node.ordinal());
      return;
    }
    if (!NestedSteps.continuesLoop(instance, node) && failsByValue(instance, node, node.values())) {
      return;
    }
    switch (node.work()) {
      case PlanNode.RunTask _ -> Steps.ready(instance, node.ordinal());
      case PlanNode.Block _ -> Blocks.start(instance, node, ended);
      case PlanNode.RunNested work -> NestedSteps.start(instance, node, work, ended);
      case PlanNode.Wait work -> Waits.start(instance, node, work);
      case PlanNode.Fail work -> Steps.startFail(instance, node, work);
      case PlanNode.Finish work -> Finishes.start(instance, node, work);
      case PlanNode.Detach _ ->
          instance.step(node).await(new FollowUp.Detach(instance.id(), node.ordinal()));
      case PlanNode.Choose choice when choice.written() != null -> {
        if (chooseUnnamed(instance, node, choice)) {
          ended.add(node.ordinal());
        }
      }
      case PlanNode.Choose choice -> {
        if (!failsByValue(instance, node, choice.probe())) {
          choose(instance, node, choice);
          ended.add(node.ordinal());
        }
      }
    }
  }

  private static boolean failsByValue(
      InstanceDraft instance, PlanNode node, @Nullable Probe probe) {
    Event.Failure cause = ConditionChecks.refusal(instance, probe);
    if (cause != null && !NestedSteps.failsWithProgress(instance, node, cause)) {
      instance.step(node).failAtStart(cause);
    }
    return cause != null;
  }

  /**
   * Returns the failure of a predecessor that prevents a step from running, or null. The
   * predecessor may itself have been skipped for this reason. Steps in a branch that was not chosen
   * are skipped without a failure.
   */
  private static Event.@Nullable Failure failureBefore(InstanceDraft instance, PlanNode node) {
    PlanNode.Branch within = node.within();
    if (within != null
        && instance.task(within.choice()).stage() == TaskState.Stage.COMPLETED
        && !isChosen(instance, within)) {
      return null;
    }
    for (int before : node.before()) {
      TaskState task = instance.task(before);
      if (task.stage() == TaskState.Stage.FAILED && !isOptional(instance, before)) {
        return new Event.Failure(
            STEP_FAILED, "step '" + instance.node(before).id() + "' has failed");
      }
      if (task.stage() == TaskState.Stage.SKIPPED && task.error() != null) {
        return task.error();
      }
    }
    return null;
  }

  private static boolean isChosen(InstanceDraft instance, PlanNode.Branch within) {
    TaskState choice = instance.task(within.choice());
    return choice.stage() == TaskState.Stage.COMPLETED && choice.branch() == within.number();
  }

  /** Chooses the first matching branch, or {@code else}, whose number follows the last branch. */
  private static void choose(InstanceDraft instance, PlanNode node, PlanNode.Choose choice) {
    int branch = 0;
    while (branch < choice.branches().size()
        && choice.branches().get(branch).stream().noneMatch(instance.scope()::isTrue)) {
      branch++;
    }
    Value value = choice.on().evaluate(instance.scope());
    byte[] result =
        value == Value.Missing.MISSING
            ? null
            : instance.counted(StepBudget.json(() -> instance.language().print(value)));
    instance.step(node).choose(branch, result);
  }

  /** Decides an {@code if} or a handler, or passes a commit. Returns false if it fails. */
  private static boolean chooseUnnamed(
      InstanceDraft instance, PlanNode node, PlanNode.Choose choice) {
    UnnamedSteps.Part written = Objects.requireNonNull(choice.written());
    if (written.kind() == Unnamed.IF && failsByValue(instance, node, choice.probe())) {
      return false;
    }
    Value value =
        switch (written.kind()) {
          case IF -> choice.on().evaluate(instance.scope());
          case TIMEOUT, REFUSAL -> Value.Bool.of(hasFailed(instance, written.ownerId()));
          case COMMIT -> Value.Bool.TRUE;
        };
    if (value instanceof Value.Bool(boolean isTrue)) {
      instance.step(node).choose(isTrue ? 0 : 1, null);
      return true;
    }
    String fault = "it is neither true nor false; check the values that it reads";
    instance.step(node).failAtStart(choice.probe().failure(fault));
    return false;
  }

  private static boolean hasFailed(InstanceDraft instance, String step) {
    PlanNode node = Objects.requireNonNull(instance.plan().named(step));
    return instance.isIn(node.ordinal(), TaskState.Stage.FAILED);
  }

  /**
   * Returns whether some steps have ended. The search begins beside the step that has ended last.
   * From a fixed end, it would read most parallel steps again after each of them.
   */
  private static boolean allEnded(InstanceDraft instance, int[] ordinals, int last) {
    int start = Math.max(0, Arrays.binarySearch(ordinals, last));
    for (int up = start, down = start - 1; up < ordinals.length || down >= 0; up++, down--) {
      if ((up < ordinals.length && !instance.ended(ordinals[up]))
          || (down >= 0 && !instance.ended(ordinals[down]))) {
        return false;
      }
    }
    return true;
  }

  private static void finishIfAllEnded(InstanceDraft instance, Part part) {
    if (part == Part.MAIN) {
      if (haveMainStepsEnded(instance)) {
        if (instance.plan().body != null) {
          finishBody(instance, instance.plan().body.probe());
        } else {
          finishWithOutput(instance);
        }
      }
      return;
    }
    int open = instance.tasks().next(TaskStates.OPEN, 0);
    if (open >= 0 && instance.node(open).part() == part) {
      return;
    }
    for (PlanNode node : instance.plan().nodes) {
      if (node.part() == part && !instance.ended(node.ordinal())) {
        return;
      }
    }
    instance.rules().afterOnFailure(instance);
  }

  private static boolean haveMainStepsEnded(InstanceDraft instance) {
    int missing = instance.plan().mainNodes - instance.endedSteps();
    if (missing > 0 || !instance.decidesOnce()) {
      return missing == 0;
    }
    for (PlanNode node : instance.plan().nodes) {
      if (node.part() == Part.MAIN
          ? !instance.ended(node.ordinal())
          : Compensation.undoesDoubt(instance, node)) {
        return false;
      }
    }
    return true;
  }

  private static void finishBody(InstanceDraft instance, @Nullable Probe until) {
    Event.Failure cause = ConditionChecks.refusal(instance, instance.plan().values);
    RoundValues next = RoundValues.next(instance);
    cause = next.failure() == null ? cause : next.failure();
    cause = cause == null ? ConditionChecks.refusal(instance, until, next.scope(instance)) : cause;
    if (cause == null) {
      Endings.complete(instance, LoopResults.ofBody(instance));
    } else {
      Endings.fail(instance, cause);
    }
  }

  private static void finishWithOutput(InstanceDraft instance) {
    Binding binding = instance.plan().output;
    byte[] output;
    try {
      Event.Failure cause = ConditionChecks.refusal(instance, instance.plan().values);
      if (cause != null) {
        Endings.fail(instance, cause);
        return;
      }
      output = binding == null ? null : instance.counted(binding.bind(instance.scope()));
    } catch (ValueTooLargeException | NoRoomException exceeded) {
      Endings.fail(instance, Failures.ofFault("the output", false, exceeded, null));
      return;
    }
    Endings.complete(instance, output);
  }
}
