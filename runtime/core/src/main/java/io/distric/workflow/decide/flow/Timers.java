package io.distric.workflow.decide.flow;

import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.TaskState;

/** Fires the timers of an instance: its deadline, the end of its delay, and those of its steps. */
public final class Timers {

  private Timers() {}

  /** Handles all timers of an instance that are due. */
  public static void fire(InstanceDraft instance) {
    long now = instance.now();
    if (failIfOverdue(instance)) {
      return;
    }
    if (instance.phase().isPending()) {
      Starts.timerFires(instance);
      return;
    }
    for (int ordinal = instance.tasks().nextDue(now, 0);
        ordinal >= 0;
        ordinal = instance.tasks().nextDue(now, ordinal + 1)) {
      TaskState task = instance.task(ordinal);
      if (instance.finished() == null
          && !isAboutToTakeSignal(instance, ordinal)
          && !instance.header().holdsTimer(instance.header().pause, ordinal, task)) {
        fire(instance, ordinal, task);
      }
    }
  }

  /** Fails a running instance if its deadline has passed. Returns whether it did. */
  public static boolean failIfOverdue(InstanceDraft instance) {
    if (instance.phase() != Phase.MAIN
        || instance.header().timesOutAt() > instance.now()
        || instance.isPaused()) {
      return false;
    }
    instance.decision().processes(Causes.DEADLINE);
    Endings.fail(instance, Causes.DEADLINE);
    return true;
  }

  /**
   * A wait that an earlier timer has just begun first gets the buffered signals, in a follow-up.
   */
  private static boolean isAboutToTakeSignal(InstanceDraft instance, int ordinal) {
    return instance.plan().has(EngineFeature.TIMELY_SIGNALS)
        && instance.decision().followUps.contains(new FollowUp.TakeSignal(instance.id(), ordinal));
  }

  private static void fire(InstanceDraft instance, int ordinal, TaskState task) {
    instance.decision().processes(ordinal);
    PlanNode.Work work = instance.node(ordinal).work();
    if (task.stage() == TaskState.Stage.WAITING) {
      Steps.ready(instance, ordinal);
    } else if (task.stage() == TaskState.Stage.READY) {
      if (!BusyServers.extendsStart(instance, ordinal)) {
        Attempts.notStarted(instance, ordinal);
      }
    } else if (task.stage() == TaskState.Stage.RUNNING && task.mark() > instance.now()) {
      instance.step(ordinal).endWatch();
    } else if (task.stage() == TaskState.Stage.NESTED) {
      NestedSteps.nextRound(instance, ordinal);
    } else if (work instanceof PlanNode.Wait wait) {
      Waits.timeOut(instance, ordinal, wait);
    } else if (work instanceof PlanNode.Detach) {
      DetachedStarts.timerFires(instance, ordinal);
    } else {
      Attempts.timeOut(instance, ordinal);
    }
  }
}
