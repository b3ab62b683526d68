package io.distric.workflow.decide.draft;

import io.distric.api.Event;
import io.distric.cause.ReleasedTexts;
import io.distric.command.EngineFeature;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.Finishing;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.WorkerRef;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells why an instance ends. If its record {@link EffectRecord#decidesOnce}, its {@link End} says
 * so. Older instances store cancellations and stops like failures, and only the code tells them
 * apart.
 */
public final class Causes {

  public static final String CANCELLED = "cancelled";
  public static final String TIMEOUT = "timeout";
  public static final String WORKER_LOST = "worker_lost";
  public static final String REPEAT_MAX = "repeat_max";
  public static final String COMPENSATION_FAILED = "compensation_failed";

  /** An undo needs a value that its task has not returned. */
  public static final String RESULT_MISSING = "result_missing";

  /** The end of a wait or a {@code finish} has stopped the instance. */
  public static final String INTERRUPTED = "interrupted";

  /** The steps of a block could not be undone after the end of its wait. */
  public static final String NOT_UNDONE = "not_undone";

  /** A cancellation has left effects with an undo, about which an operator has to decide. */
  public static final String POINT_OF_NO_RETURN = "point_of_no_return";

  /** Another instance with the same business key prevents a start. */
  public static final String ALREADY_RUNNING = "already_running";

  public static final Event.Failure DEADLINE =
      new Event.Failure("deadline", ReleasedTexts.DEADLINE);

  private Causes() {}

  /** Returns how an instance ends; null if it goes on, or if its ends have no type. */
  public static @Nullable End end(InstanceDraft instance) {
    EndCause cause = instance.decidesOnce() ? instance.record().cause() : null;
    return cause == null ? null : cause.end();
  }

  /** Returns whether a request to cancel it ends an instance, and no failure. */
  public static boolean isCancelled(InstanceDraft instance) {
    End end = end(instance);
    return end != null
        ? end.isCancellation()
        : instance.has(EngineFeature.UNDO_AFTER_CANCELLATION) && endsBy(instance, CANCELLED);
  }

  /** Returns whether its own deadline ends an instance. */
  public static boolean isOverdue(InstanceDraft instance) {
    return endsBy(instance, DEADLINE.code());
  }

  /** Returns whether the end of a wait or a {@code finish} ends an instance. */
  public static boolean isStopping(InstanceDraft instance) {
    End end = end(instance);
    return end != null ? end.isStop() : endsBy(instance, INTERRUPTED);
  }

  /** Returns the same for an instance that has ended. */
  public static boolean wasStopped(EndCause cause) {
    End end = cause.end();
    return end != null
        ? end.isStop()
        : cause.step().isEmpty() && cause.failure().code().equals(INTERRUPTED);
  }

  /** Returns whether an instance was cancelled or stopped, and has not failed. */
  public static boolean wasCut(EndCause cause) {
    End end = cause.end();
    return end != null
        ? !end.isFailure()
        : wasStopped(cause) || (cause.step().isEmpty() && cause.failure().code().equals(CANCELLED));
  }

  /** Returns whether an element, round or block contains the {@code finish} that has stopped it. */
  public static boolean holdsFinish(@Nullable End end, Event.Failure error) {
    return end != null
        ? end.equals(new End.Stopped(End.By.OWN_FINISH))
        : error.details().equals(Finishing.AROUND);
  }

  /** Returns whether a {@code finish} ends an instance, see {@link Finishing}. */
  public static boolean isFinishing(InstanceDraft instance) {
    End end = end(instance);
    return end != null
        ? end.isFinish()
        : isStopping(instance) && !Objects.requireNonNull(instance.error()).details().isEmpty();
  }

  private static boolean endsBy(InstanceDraft instance, String code) {
    Event.Failure error = instance.error();
    return instance.failedTask() < 0 && error != null && error.code().equals(code);
  }

  /** Returns whether an instance has opened again only for the undos of those inside it. */
  public static boolean onlyPassesOn(InstanceDraft instance) {
    EffectRecord record = instance.effects();
    return record != null
        && record.isReopened()
        && record.undoing() == Undoing.NONE
        && !(record.decidesOnce() && record.limit() != null)
        && isCancelled(instance);
  }

  /** Returns whether a child has stopped, and ends only when an outer instance has decided. */
  public static boolean awaitsVerdict(InstanceDraft instance) {
    return instance.decidesOnce() && instance.record().undoing() == Undoing.REPEATED;
  }

  /**
   * Returns whether an instance undoes its tasks if it ends now: because of {@code compensate}, or
   * because a wait around it has got one of the signals in its {@code undo_on}.
   */
  public static boolean compensates(InstanceDraft instance) {
    return instance.header().compensates() || isUndoneByWait(instance);
  }

  /**
   * Returns whether a wait around an instance has got one of the signals in its {@code undo_on}.
   */
  public static boolean isUndoneByWait(InstanceDraft instance) {
    boolean undoes = false;
    Nesting nesting = instance.header().nesting;
    while (!undoes && nesting != null && nesting.inBlock()) {
      InstanceState outer = instance.decision().instances.get(nesting.outer());
      if (outer == null) {
        return false;
      }
      undoes =
          outer.header.plan.node(nesting.ordinal()).work() instanceof PlanNode.Block block
              && hasUndoSignal(block, outer.tasks.get(block.owner()));
      nesting = outer.header.nesting;
    }
    return undoes;
  }

  /** Returns whether the wait of a block has got one of the signals in its {@code undo_on}. */
  public static boolean hasUndoSignal(PlanNode.Block block, @Nullable TaskState wait) {
    WorkerRef signal =
        wait == null || wait.stage() != TaskState.Stage.COMPLETED ? null : wait.worker();
    return signal != null && block.undoOn().contains(signal.session());
  }

  /** Writes into the record of its effects why an instance ends. */
  public static void record(InstanceDraft instance, Event.Failure failure) {
    record(instance, failure, end(instance));
  }

  /** Does the same with the type of the end. The decision about its effects stays. */
  public static void record(InstanceDraft instance, Event.Failure failure, @Nullable End end) {
    EndCause earlier = instance.record().cause();
    int ordinal = instance.failedTask();
    EndCause cause = new EndCause(failure, ordinal < 0 ? "" : instance.node(ordinal).id(), end);
    instance.keep(
        instance.record().withCause(earlier == null ? cause : cause.with(earlier.decided())));
  }
}
