package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.cause.ReleasedTexts;
import io.distric.cause.ReleasedTexts.Parts;
import io.distric.command.EngineFeature;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Compensation;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.Steps;
import io.distric.workflow.decide.legacy.LegacyFollowUps.RepeatUndo;
import io.distric.workflow.decide.legacy.LegacyFollowUps.UndoHeld;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Compensation} of an instance without a record. It finds the effects in the steps.
 *
 * <p>Completed nested instances, such as the elements of a loop, are held: they stay in the state
 * while their tasks may have to be undone.
 *
 * <p>With {@link EngineFeature#UNDO_OF_UNKNOWN_EFFECTS}, compensation first waits for running tasks
 * that can be undone. It also undoes tasks that may have had an effect although they returned no
 * result.
 */
final class LegacyCompensation {

  private LegacyCompensation() {}

  /** Starts compensation, after the last running task has ended. */
  static void begin(InstanceDraft instance) {
    if (Causes.isStopping(instance)) {
      reportFailedUndos(instance);
      Endings.endAs(instance, Causes.isStopping(instance) ? Status.CANCELLED : Status.FAILED);
      return;
    }
    if (Causes.compensates(instance) && next(instance) != null) {
      Compensation.enter(instance, Transition.COMPENSATE);
      undoNext(instance);
      return;
    }
    if (Causes.compensates(instance) || instance.has(EngineFeature.NESTED_RETRIES)) {
      reportFailedUndos(instance);
    }
    LegacyNestedUndos.setStatus(instance);
    end(instance);
  }

  /** Undoes the next task. If there is none, ends compensation. */
  static void undoNext(InstanceDraft instance) {
    PlanNode done = next(instance);
    while (done != null && !canUndo(instance, done)) {
      done = next(instance);
    }
    if (done == null) {
      reportFailedUndos(instance);
      if (undoesOnlyNested(instance)) {
        LegacyNestedUndos.setStatus(instance);
      }
      end(instance);
      return;
    }
    NestedRuns runs = instance.task(done.ordinal()).runs();
    if (runs == null) {
      Steps.ready(instance, done.undo());
      return;
    }
    if (!runs.hasHeld() && runs.stopped().nextUndo() < 0) {
      undoStopped(instance, done.ordinal(), runs.stopped().lastAwaiting());
      return;
    }
    if (!runs.hasHeld()) {
      repeatUndo(instance, done.ordinal(), runs);
      return;
    }
    UUID nested = Objects.requireNonNull(runs.held().get(runs.held().size() - 1));
    String reason = "workflow instance " + instance.id() + " is undone";
    instance.follow(new UndoHeld(nested, reason));
  }

  /** Returns whether a retry repeats undo tasks of child workflows that compensate on their own. */
  private static boolean undoesOnlyNested(InstanceDraft instance) {
    return !Causes.compensates(instance) && instance.has(EngineFeature.NESTED_RETRIES);
  }

  private static void repeatUndo(InstanceDraft instance, int ordinal, NestedRuns runs) {
    int number = runs.stopped().nextUndo();
    instance.step(ordinal).progress(runs.with(runs.stopped().repeatingBelow(number)));
    instance.follow(new RepeatUndo(instance.id(), ordinal, number, false));
  }

  /**
   * Undoes an instance that has ended inside the block of a wait. Until its end is reported, its
   * undo counts as failed.
   */
  static void undoStopped(InstanceDraft instance, int ordinal, int number) {
    NestedRuns runs = instance.runs(ordinal);
    StoppedRun run = Objects.requireNonNull(runs.stopped().get(number));
    Event.Failure open =
        new Event.Failure(Causes.COMPENSATION_FAILED, "the undo tasks have not ended");
    runs = runs.with(runs.stopped().with(number, run.withUndoFailure(open)));
    instance.step(ordinal).progress(runs.reopened(run.id()));
    boolean first = run.undoFailure() == null;
    instance.follow(new RepeatUndo(instance.id(), ordinal, number, first));
  }

  /** Returns whether an undo can start. If not, records that it has failed. */
  private static boolean canUndo(InstanceDraft instance, PlanNode done) {
    TaskState task = instance.task(done.ordinal());
    NestedRuns runs = task.runs();
    if (runs == null) {
      boolean lacks = lacksResult(instance, done);
      if (lacks) {
        failUndo(instance, done);
      }
      return !lacks;
    }
    if (!runs.hasHeld()) {
      return true;
    }
    UUID nested = runs.held().get(runs.held().size() - 1);
    if (nested != null && instance.decision().instances.get(nested) != null) {
      return true;
    }
    // This happens only after an internal error.
    String message = "instance " + nested + " is missing; check its tasks, and undo them by hand";
    instance
        .step(done)
        .progress(
            runs.released().leavingEffects(new Event.Failure(Causes.RESULT_MISSING, message)));
    return false;
  }

  /** Continues after an undo that has failed. */
  static void undoFailed(InstanceDraft instance, int ordinal, Event.Failure cause) {
    if (instance.has(EngineFeature.UNDO_AFTER_FAILED_UNDO)) {
      undoNext(instance);
      return;
    }
    failCompensation(instance, ordinal, cause.message());
    end(instance);
  }

  /** Returns the ids of tasks that had an effect and were not undone. */
  static List<String> notUndone(InstanceDraft instance) {
    List<String> ids = new ArrayList<>();
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task != null && hasNestedEffects(instance, task)) {
        ids.add(node.id());
      }
      if (task != null && node.undo() >= 0 && hadEffect(task)) {
        TaskState undone = instance.find(node.undo());
        if (undone == null || undone.stage() != TaskState.Stage.COMPLETED) {
          ids.add(node.id());
        }
      }
    }
    return ids;
  }

  private static void end(InstanceDraft instance) {
    PlanNode earlier = instance.isCompensating() ? LegacyEarlierEffects.remaining(instance) : null;
    if (earlier != null && instance.error() != null) {
      String why =
          "an effect from before a retry or a move may remain; check it, and undo it by hand";
      failCompensation(instance, earlier.ordinal(), Failures.withEarlier(why, instance.error()));
    }
    if (Causes.isCancelled(instance)) {
      Endings.endAs(instance, Status.CANCELLED);
    } else {
      Flow.beginOnFailure(instance);
    }
  }

  /** Returns whether a task may have had an effect, also if it is still running. */
  private static boolean hadEffect(TaskState task) {
    return task.stage() == TaskState.Stage.COMPLETED
        || task.stage() == TaskState.Stage.RUNNING
        || task.mayHaveTakenEffect();
  }

  private static boolean hasNestedToUndo(InstanceDraft instance, TaskState task) {
    NestedRuns runs = task.runs();
    return runs != null
        && (runs.hasHeld()
            || runs.stopped().nextUndo() >= 0
            || (runs.stopped().lastAwaiting() >= 0 && Causes.compensates(instance)));
  }

  /** Returns whether tasks of nested instances had an effect and were not undone. */
  private static boolean hasNestedEffects(InstanceDraft instance, TaskState task) {
    NestedRuns runs = task.runs();
    if (runs == null) {
      return false;
    }
    if (runs.hasHeld() || runs.stopped().lastAwaiting() >= 0 || undoFailure(task) != null) {
      return true;
    }
    for (UUID id : runs.open()) {
      InstanceState open = instance.decision().instances.get(id);
      if (open != null && !notUndone(instance.decision().view(open)).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the step that ended last among the steps that still have to be undone. */
  static @Nullable PlanNode next(InstanceDraft instance) {
    PlanNode last = null;
    int order = 0;
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      int undo = node.undo();
      if (task == null || task.order() <= order || LegacyBlocks.ranOnFailure(instance, node)) {
        continue;
      }
      boolean undoes = undo >= 0 && (!undoesOnlyNested(instance) || instance.find(undo) != null);
      if (hasNestedToUndo(instance, task) || (undoes && !instance.begun(undo) && hadEffect(task))) {
        last = node;
        order = task.order();
      }
    }
    return last;
  }

  /** Returns whether the undo of a task needs its result, but the task has none. */
  private static boolean lacksResult(InstanceDraft instance, PlanNode done) {
    if (instance.task(done.ordinal()).result() != null
        || !(instance.node(done.undo()).work() instanceof PlanNode.RunTask undo)) {
      return false;
    }
    return undo.needed().stream()
        .anyMatch(needed -> needed.evaluate(instance.scope()) == Value.Missing.MISSING);
  }

  private static void failUndo(InstanceDraft instance, PlanNode done) {
    int undo = done.undo();
    instance.step(undo).forget();
    instance
        .step(undo)
        .failBeforeReady(
            new Event.Failure(
                Causes.RESULT_MISSING,
                "task '"
                    + done.id()
                    + "' ended without a result, which its undo needs, but its effect may remain;"
                    + " check it and undo it by hand"));
  }

  /** Makes the first failure of an undo the error of the instance. */
  private static void reportFailedUndos(InstanceDraft instance) {
    int first = -1;
    int failed = 0;
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task != null && couldNotUndo(node, task) && !LegacyBlocks.ranOnFailure(instance, node)) {
        failed += undoFailures(task);
        first = first < 0 || task.order() < instance.task(first).order() ? node.ordinal() : first;
      }
    }
    Event.Failure why = first < 0 ? null : undoFailure(instance.task(first));
    Event.Failure earlier = instance.error();
    if (why != null && earlier != null) {
      if (instance.has(EngineFeature.NESTED_RETRIES)
          && earlier.code().equals(Causes.COMPENSATION_FAILED)) {
        earlier = earlierFailure(earlier);
      }
      String more = failed == 1 ? "" : "; " + (failed - 1) + " more could not either";
      failCompensation(instance, first, Failures.withEarlier(why.message() + more, earlier));
    }
  }

  private static boolean couldNotUndo(PlanNode node, TaskState task) {
    return node.part() == Part.UNDO
        ? task.stage() == TaskState.Stage.FAILED
        : task.runs() != null && undoFailure(task) != null;
  }

  private static Event.@Nullable Failure undoFailure(TaskState task) {
    NestedRuns runs = task.runs();
    if (runs == null) {
      return task.error();
    }
    return runs.undoFailure() == null ? runs.stopped().undoFailure() : runs.undoFailure();
  }

  private static int undoFailures(TaskState task) {
    NestedRuns runs = task.runs();
    return runs == null ? 1 : runs.stopped().failedUndos() + (runs.undoFailure() == null ? 0 : 1);
  }

  /** Returns the failure of an undo without the original failure of its instance. */
  static Event.Failure withoutEarlierFailure(Event.Failure last) {
    return new Event.Failure(
        Causes.COMPENSATION_FAILED,
        ReleasedTexts.undoFailure(last.message()).map(Parts::first).orElse(last.message()));
  }

  /** Returns the original failure of an instance that was cancelled or has missed its deadline. */
  static Event.Failure earlierFailure(Event.Failure last) {
    String message =
        ReleasedTexts.undoFailure(last.message()).map(Parts::second).orElse(last.message());
    return ReleasedTexts.isDeadline(message)
        ? Causes.DEADLINE
        : new Event.Failure(Causes.CANCELLED, message);
  }

  private static void failCompensation(InstanceDraft instance, int ordinal, String why) {
    String step = instance.node(ordinal).id();
    String message = "step '" + step + "' could not undo its task: " + why;
    instance.stopCompensating();
    instance.fail(new Event.Failure(Causes.COMPENSATION_FAILED, message), ordinal);
  }
}
