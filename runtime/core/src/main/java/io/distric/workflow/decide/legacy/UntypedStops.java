package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.effects.FailedUndos;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.KeepGoing;
import io.distric.workflow.decide.flow.NestedSteps;
import io.distric.workflow.decide.flow.SignalWork;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.instance.Finishing;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Stops an instance whose ends have no type, after a {@code finish} or the end of a wait. */
final class UntypedStops {

  /** Such an instance stores no reason. */
  static final EndReason UNKNOWN = new EndReason(EndReason.Kind.CLIENT, "");

  private UntypedStops() {}

  /**
   * Lets an instance fail that a {@code finish} or the end of a wait has stopped, if failed
   * elements would otherwise go unnoticed. An {@code undo_on} takes all elements back instead.
   *
   * @return the first failed step, or null
   */
  static @Nullable PlanNode failInsteadOfStop(InstanceDraft instance) {
    if (!Causes.isStopping(instance) || Causes.isUndoneByWait(instance)) {
      return null;
    }
    PlanNode first = null;
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      NestedRuns runs = NestedRuns.of(task);
      if (task == null || runs == null || task.stage() != TaskState.Stage.CANCELLED) {
        continue;
      }
      if (runs.failedElements().size() > 0) {
        instance.step(node).progress(runs.with(runs.failedElements().comingFirst(true)));
        var _ = KeepGoing.fail(instance, node);
        first = first == null ? node : first;
      }
      boolean isContested = Refusals.hasContestedRun(instance, node);
      int number = first != null ? -1 : KeepGoing.failedRun(runs, isContested);
      if (number >= 0 && (!node.optional() || isContested)) {
        Event.Failure inner = Objects.requireNonNull(runs.stopped().get(number)).cause();
        String place = RunPlace.of(instance.plan(), node, "", number).description();
        Event.Failure failure = new Event.Failure(inner.code(), place + ": " + inner.message());
        instance.step(node).progress(runs.failed(failure));
        first = node;
      }
    }
    return first;
  }

  /** Returns whether a stop would fail an open instance, see {@link #failInsteadOfStop}. */
  static boolean wouldFailAtStop(InstanceDraft instance) {
    return wouldFailAtStop(instance, false) || ContestedRuns.hasContestedOpenRun(instance);
  }

  /** In an optional step, only a refusal behind a doubt counts. */
  private static boolean wouldFailAtStop(InstanceDraft instance, boolean inOptional) {
    if (!instance.has(EngineFeature.KEEP_GOING) || Causes.isUndoneByWait(instance)) {
      return false;
    }
    boolean runsOn = instance.error() == null || Causes.isStopping(instance);
    for (PlanNode node : instance.plan().nodes) {
      int ordinal = node.ordinal();
      boolean isOpen = runsOn && instance.isIn(ordinal, TaskState.Stage.NESTED);
      if (!isOpen && instance.failedTask() != ordinal) {
        continue;
      }
      boolean isOptional = inOptional || node.optional();
      if (KeepGoing.hasFailedElements(instance.find(ordinal))
          && (!isOptional || Refusals.hasContestedRun(instance, node))) {
        return true;
      }
      for (UUID id : isOpen ? instance.runs(ordinal).open() : List.<UUID>of()) {
        InstanceState nested = instance.decision().instances.get(id);
        if (nested != null && wouldFailAtStop(instance.decision().view(nested), isOptional)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Ends a nested instance early, without undoing it. Running tasks with an undo may finish. */
  static void stop(InstanceDraft instance, String reason) {
    boolean undoes = undoesAtStop(instance);
    SignalWork.stops(instance, -1, undoes);
    if (instance.error() != null) {
      return;
    }
    if (undoes) {
      Endings.cancel(instance, reason, UNKNOWN);
    } else {
      Endings.fail(instance, new Event.Failure(Causes.INTERRUPTED, reason));
    }
  }

  /**
   * A child workflow with {@code compensate} relies on running completely or not at all. But a
   * cancellation would hide its failed elements.
   */
  private static boolean undoesAtStop(InstanceDraft instance) {
    return isCompensatingChild(instance) && !wouldFailAtStop(instance);
  }

  private static boolean isCompensatingChild(InstanceDraft instance) {
    return instance.plan().body == null && instance.plan().compensates;
  }

  /**
   * Cancels a stopped child that has not failed as {@link #undoesAtStop} expected: an answer can
   * settle a doubt while the child waits for its steps.
   */
  static void cancelAfterAll(InstanceDraft instance) {
    if (instance.has(EngineFeature.REFUSAL_BLOCKS)
        && isCompensatingChild(instance)
        && Causes.isStopping(instance)
        && !Causes.isFinishing(instance)) {
      SignalWork.losesAll(instance);
      String reason = Objects.requireNonNull(instance.error()).message();
      instance.fail(new Event.Failure(Causes.CANCELLED, reason), -1);
    }
  }

  /**
   * Completes a workflow that a {@code finish} has stopped. Returns false for other instances, and
   * if a stopped step was undoing its tasks and could not: that needs an operator.
   */
  static boolean completeFinish(InstanceDraft instance) {
    byte[] output = Causes.isFinishing(instance) ? Finishing.output(instance.error()) : null;
    if (output == null || hasFailedUndo(instance)) {
      return false;
    }
    instance.forgetFailure();
    instance.keep(instance.record().withCause(null));
    Endings.complete(instance, output);
    return true;
  }

  private static boolean hasFailedUndo(InstanceDraft instance) {
    for (PlanNode node : instance.plan().nodes) {
      TaskState task = instance.find(node.ordinal());
      if (task != null
          && !task.isFinished(node)
          && FailedUndos.inStep(instance.record(), node.id()) != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns the request that passes the end of an instance on to a nested one. */
  static FollowUp ofNested(InstanceDraft outer, UUID nested) {
    Event.Failure stop = Causes.isStopping(outer) ? outer.error() : null;
    if (stop == null) {
      return new FollowUp.Cancel(nested, NestedSteps.ends(outer));
    }
    return Causes.isFinishing(outer)
        ? new StopFinished(nested, stop.message())
        : new FollowUp.Stop(nested, stop.message());
  }

  /** Stops a nested instance of a finished workflow. One that is ending goes on with that. */
  private record StopFinished(UUID instance, String reason) implements FollowUp.OfEffectRules {

    @Override
    public void decide(InstanceDraft target, Turn turn) {
      SignalWork.stops(target, -1, false);
      if (target.error() == null) {
        Endings.fail(target, new Event.Failure(Causes.INTERRUPTED, reason, Finishing.NESTED));
      }
    }
  }
}
