package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.Effect;
import io.distric.workflow.state.EffectCounts;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.EndedRun;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.TaskState;
import io.distric.workflow.state.TaskState.Stage;
import io.distric.workflow.state.Undoing;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Undoes the effects in the record of an instance that has failed or was cancelled, one after the
 * other, the last one first. If an effect cannot be undone, compensation continues with the next
 * one. It first waits for running tasks that can be undone.
 */
final class Compensation {

  static final String COMPENSATION_FAILED = "compensation_failed";
  static final String CANCELLED = "cancelled";
  static final String RESULT_MISSING = "result_missing";

  /** Separates two failures in the message of an instance. Stored instances contain this text. */
  static final String EARLIER = "; it had failed by: ";

  private Compensation() {}

  /**
   * Returns whether compensation waits for a running task or for nested instances instead of
   * cancelling the step.
   */
  static boolean mayFinish(InstanceDraft instance, PlanNode node) {
    TaskState task = instance.tasks[node.ordinal()];
    if (task != null && task.stage() == TaskState.Stage.NESTED) {
      return !NestedSteps.runs(instance, node.ordinal()).open().isEmpty();
    }
    return instance.context.has(EngineFeature.UNDO_OF_UNKNOWN_EFFECTS)
        && (instance.header.compensates()
            || instance.header.isInBlock()
            || Finishes.isStopping(instance))
        && task != null
        && task.stage() == TaskState.Stage.RUNNING
        && undo(node) >= 0;
  }

  /**
   * Returns whether the instance ends because of a request to cancel it, not because of a failure.
   */
  static boolean cancelled(InstanceDraft instance) {
    Event.Failure error = instance.error;
    return instance.context.has(EngineFeature.UNDO_AFTER_CANCELLATION)
        && instance.failedTask < 0
        && error != null
        && error.code().equals(CANCELLED);
  }

  /** Starts compensation, or waits until the last running task has ended. */
  static void begin(InstanceDraft instance) {
    for (PlanNode node : instance.plan.nodes) {
      if (mayFinish(instance, node)) {
        enter(instance, Phase.SETTLING);
        return;
      }
    }
    instance.rules().compensate(instance);
  }

  /** Starts compensation if the instance has it, and if there is something to undo. */
  static void compensate(InstanceDraft instance) {
    EffectCounts counts = instance.record().counts();
    if (!instance.compensates()
        || Blocks.isStopping(instance)
        || !(counts.hasUndos() || counts.compensated() > 0)) {
      end(instance);
      return;
    }
    instance.effects = instance.record().with(Undoing.UNFINISHED);
    if (counts.pending() > 0) {
      enter(instance, Phase.COMPENSATION);
    }
    undoNext(instance);
  }

  static void enter(InstanceDraft instance, Phase phase) {
    instance.phase = phase;
    if (!instance.compensating && instance.compensates() && !Blocks.isStopping(instance)) {
      instance.compensating = true;
      instance.emit(Status.COMPENSATING, null, instance.error);
    }
  }

  /**
   * Starts the next undo. If there is none, ends compensation. An instance that does not compensate
   * itself only continues the unfinished compensations inside it.
   */
  static void undoNext(InstanceDraft instance) {
    boolean all = instance.record().undoing().isUnfinished();
    boolean started = false;
    while (!started) {
      Effect effect = all ? lastPending(instance.record()) : null;
      EndedRun run = instance.record().ended().lastToUndo(all);
      if (effect != null && (run == null || effect.order() > run.order())) {
        started = Undos.start(instance, effect);
      } else if (run != null) {
        started = Undos.reopen(instance, run, all && !run.place().onFailure());
      } else {
        end(instance);
        return;
      }
    }
  }

  private static @Nullable Effect lastPending(EffectRecord record) {
    return record.own().stream()
        .filter(Effect::awaitsUndo)
        .max(Comparator.comparingInt(Effect::order))
        .orElse(null);
  }

  private static void end(InstanceDraft instance) {
    if (Finishes.complete(instance)) {
      return;
    }
    boolean stopping = Blocks.isStopping(instance);
    Event.Failure cause = cause(instance);
    noteCause(instance, cause);
    boolean failed = instance.record().hasFailedUndo();
    if (failed) {
      FailedUndos.report(instance, cause);
    } else if (!stopping) {
      setStatus(instance, cause);
    }
    if (stopping) {
      instance.finish(failed ? Status.FAILED : Status.CANCELLED, null);
    } else if (cancelled(instance)) {
      instance.finish(Status.CANCELLED, null);
    } else {
      Flow.beginOnFailure(instance);
    }
  }

  /** The error of a step also tells of the undos that have failed inside it. */
  private static Event.Failure cause(InstanceDraft instance) {
    Event.Failure error = Objects.requireNonNull(instance.error, "an ending instance has an error");
    TaskState task = instance.failedTask < 0 ? null : instance.tasks[instance.failedTask];
    NestedRuns runs = task == null ? null : task.runs();
    return runs != null && error.code().equals(COMPENSATION_FAILED)
        ? Objects.requireNonNullElse(runs.failure(), error)
        : error;
  }

  /** Writes into the record why an instance ends. */
  static void noteCause(InstanceDraft instance, Event.Failure cause) {
    String step = instance.failedTask < 0 ? "" : instance.plan.node(instance.failedTask).id();
    instance.effects = instance.record().withCause(new EffectRecord.Cause(cause, step));
  }

  /**
   * Decides whether an instance ends as {@code compensated}. Its retry then starts from the
   * beginning. So an instance without {@code compensate} gets this status only if a child has
   * compensated, and nothing else has had an effect.
   */
  private static void setStatus(InstanceDraft instance, Event.Failure cause) {
    boolean announced = instance.compensating;
    EffectRecord record = instance.record();
    boolean own = record.undoing().isUnfinished();
    boolean nested = record.counts().compensated() > 0;
    instance.effects = own ? record.with(Undoing.FINISHED) : record;
    instance.compensating = own || (nested && !leavesEffects(instance));
    if (instance.compensating && !announced) {
      instance.emit(Status.COMPENSATING, null, cause);
    } else if (!instance.compensating && nested && instance.header.nesting == null) {
      String step =
          record.ended().list().stream()
              .filter(run -> run.counts().compensated() > 0)
              .findFirst()
              .orElseThrow()
              .place()
              .step();
      String note = "; tasks of '" + step + "' were undone, and other tasks were not";
      instance.error = new Event.Failure(cause.code(), cause.message() + note, cause.details());
    }
  }

  /** Returns whether a new start would repeat an effect or finished work, or miss a signal. */
  static boolean leavesEffects(InstanceDraft instance) {
    for (PlanNode node : instance.plan.nodes) {
      TaskState task = instance.tasks[node.ordinal()];
      if (task != null && node.part() == Part.MAIN && hasProgress(node, task)) {
        return true;
      }
    }
    return instance.record().counts().uncompensated() > 0;
  }

  private static boolean hasProgress(PlanNode node, TaskState task) {
    boolean completed = task.stage() == Stage.COMPLETED;
    NestedRuns runs = task.runs();
    return switch (node.work()) {
      case PlanNode.RunTask _, PlanNode.Detach _ -> completed;
      case PlanNode.Wait wait -> completed && !wait.signals().isEmpty();
      case PlanNode.RunNested _ ->
          runs != null && (runs.results().size() > 0 || runs.stopped().haveEffects());
      case PlanNode.Choose _, PlanNode.Fail _, PlanNode.Finish _ -> false;
    };
  }

  /** Returns the ordinal of the step that undoes a task, or -1. */
  static int undo(PlanNode node) {
    return node.work() instanceof PlanNode.RunTask task ? task.undo() : -1;
  }

  /** Appends the original failure of the instance to the message of a later one. */
  static String withEarlierFailure(String message, Event.Failure earlier) {
    return message + EARLIER + earlier.message();
  }
}
