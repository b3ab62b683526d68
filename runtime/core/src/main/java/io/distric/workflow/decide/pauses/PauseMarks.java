package io.distric.workflow.decide.pauses;

import io.distric.command.Pause;
import io.distric.command.PauseMark;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.flow.Flow;
import io.distric.workflow.decide.flow.Timers;
import io.distric.workflow.decide.flow.Waits;
import io.distric.workflow.decide.values.SchedulingValues;
import io.distric.workflow.decide.values.TaskInputs;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.OpenInstances;
import io.distric.workflow.state.Pauses;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Brings an instance in line with the pauses: sets its {@link PauseMark}, takes its tasks out of
 * the ready queue or puts them back, and extends its time limits by the time that it has waited.
 * Each change of an instance is followed by such a review while a partition has pauses.
 */
public final class PauseMarks {

  private final EngineState state;
  private final Decision decision;

  public PauseMarks(EngineState state, Decision decision) {
    this.state = state;
    this.decision = decision;
  }

  /** Returns whether a review would change an instance. */
  public boolean isOutdated(InstanceState instance) {
    return !isSame(instance.header.pause, wanted(instance, Pauses.own(instance)))
        || hasMisplacedTask(instance);
  }

  /** Returns whether a pause keeps a task from starting. */
  public boolean holds(InstanceState instance, int ordinal) {
    return state.pauses.stopping(instance.header, state.instances) != null
        || heldBy(instance, ordinal) != null;
  }

  /** Lets a review follow each change of an instance, as long as there are pauses. */
  public void planReviews() {
    if (state.pauses.isInUse()) {
      for (InstanceDraft draft : decision.drafts) {
        decision.followUps.add(new FollowUp.ReviewPauses(draft.id(), true));
        decision.change(
            state.pauses, new Pauses.Affected(new PausedQueues(state).affectedBy(draft)));
      }
    }
  }

  /**
   * Updates the mark of an instance. A follow-up updates its steps.
   *
   * @param own the pause that this very instance has from now on, or null
   * @param changed false: the instance has not changed since its last review
   */
  public void review(InstanceState instance, @Nullable Pause own, boolean changed) {
    PauseMark old = instance.header.pause;
    PauseMark mark = wanted(instance, own);
    if (old == null && mark != null && !changed) {
      mark = new PauseMark(mark.cause(), mark.stopped(), waitsSince(instance, mark), own);
    }
    if (!isSame(old, mark)) {
      decision.change(
          state.open,
          new OpenInstances.Rescheduled(
              instance,
              instance.with(
                  instance.header.marked(mark, deadline(instance.header, decision.now())))));
      decision.change(state.pauses, new Pauses.Affected(neighbours(instance, mark)));
      decision.change(
          state.pauses,
          new Pauses.Affected(new PausedQueues(state).affectedByMark(instance, mark)));

      decision.followUps.add(new FollowUp.ApplyPauses(instance.header.id(), old));
    } else if (hasMisplacedTask(instance)) {
      decision.followUps.add(new FollowUp.ApplyPauses(instance.header.id(), null));
    }
  }

  /** Updates the steps of an instance after a {@link #review}. */
  public void apply(InstanceDraft draft, InstanceState instance, @Nullable PauseMark replaced) {
    for (PlanNode node : draft.plan().nodes) {
      int ordinal = node.ordinal();
      TaskState task = draft.find(ordinal);
      if (task == null) {
        continue;
      }
      if (isMisplaced(instance, ordinal, task)) {
        if (task.isParked()) {
          draft.step(ordinal).ready();
          SchedulingValues.compute(draft, ordinal);
        } else {
          draft.step(ordinal).park();
        }
      } else if (replaced != null && draft.header().holdsTimer(replaced, ordinal, task)) {
        Waits.extend(draft, node, decision.now() - Math.max(replaced.since(), task.startedAt()));
      }
    }
    if (replaced == null || draft.header().isStopped() || draft.phase().isPending()) {
      return;
    }
    // A wait whose time has passed stops its steps before one of their tasks can start.
    Timers.fire(draft);
    if (replaced.stopped() && draft.finished() == null) {
      Flow.startRunnable(draft);
    }
  }

  /** Returns since when an instance waits for a pause that has reached it late. */
  private long waitsSince(InstanceState instance, PauseMark mark) {
    if (!mark.stopped()) {
      PauseMark ahead = new PausedQueues(state).markAhead(instance);
      if (ahead != null) {
        return ahead.since();
      }
      for (UUID id : nested(instance)) {
        InstanceState nested = state.instances.get(id);
        if (nested != null && nested.header.pause != null) {
          return nested.header.pause.since();
        }
      }
    }
    Pause pause =
        mark.cause().kind() == Pause.Kind.INSTANCE
            ? state.pauses.ofInstances().get(mark.cause().name())
            : state.pauses.named().get(mark.cause());
    return pause == null ? mark.since() : pause.at();
  }

  private @Nullable PauseMark wanted(InstanceState instance, @Nullable Pause own) {
    if (instance.phase == Phase.HELD) {
      return null;
    }
    Pause.Target stop =
        own == null ? state.pauses.around(instance.header, state.instances) : own.target();
    Pause.Target cause = stop == null ? awaitedByPart(instance) : stop;
    return cause == null ? null : new PauseMark(cause, stop != null, decision.now(), own);
  }

  /** Returns the first pause for which a task, a nested instance or the holder of its key waits. */
  private Pause.@Nullable Target awaitedByPart(InstanceState instance) {
    for (int ordinal = 0; ordinal < instance.tasks.size(); ordinal++) {
      Pause.Target cause =
          wantsToStart(instance.tasks.get(ordinal)) ? heldBy(instance, ordinal) : null;
      if (cause != null) {
        return cause;
      }
    }
    for (UUID id : nested(instance)) {
      InstanceState nested = state.instances.get(id);
      if (nested != null && nested.header.pause != null) {
        return nested.header.pause.cause();
      }
    }
    PauseMark ahead = new PausedQueues(state).markAhead(instance);
    return ahead == null ? null : ahead.cause();
  }

  /** Returns the pause of the type or the connection of a task, or null. */
  private Pause.@Nullable Target heldBy(InstanceState instance, int ordinal) {
    PlanNode node = instance.header.plan.node(ordinal);
    PlanNode.RunTask task = node.task();
    Pause.Target type = state.pauses.find(Pause.Kind.TASK_TYPE, task.type());
    List<String> names = task.references().connections();
    if (type != null || names.isEmpty()) {
      return type;
    }
    int choice = names.size() == 1 ? 0 : TaskInputs.connection(decision.view(instance), node);
    return state.pauses.find(Pause.Kind.CONNECTION, names.get(choice));
  }

  private boolean hasMisplacedTask(InstanceState instance) {
    return IntStream.range(0, instance.tasks.size())
        .anyMatch(ordinal -> isMisplaced(instance, ordinal, instance.tasks.get(ordinal)));
  }

  /** Returns whether a task has to leave the ready queue, or to enter it again. */
  private boolean isMisplaced(InstanceState instance, int ordinal, @Nullable TaskState task) {
    return task != null && wantsToStart(task) && task.isParked() != holds(instance, ordinal);
  }

  private static boolean wantsToStart(@Nullable TaskState task) {
    return task != null && (task.stage() == TaskState.Stage.READY || task.isParked());
  }

  private static boolean isSame(@Nullable PauseMark one, @Nullable PauseMark other) {
    if (one == null || other == null) {
      return one == null && other == null;
    }
    return one.cause().equals(other.cause())
        && one.stopped() == other.stopped()
        && Objects.equals(one.own(), other.own());
  }

  /**
   * Returns the deadline after a mark that ends now. The time counts only from the planned start.
   */
  public static long deadline(InstanceHeader header, long now) {
    if (header.pause == null || header.deadline == Long.MAX_VALUE) {
      return header.deadline;
    }
    long since = Math.max(header.pause.since(), header.start.notBefore());
    return header.deadline + Math.max(0, now - since);
  }

  /** Returns the instances whose marks depend on the mark of one. */
  private static List<UUID> neighbours(InstanceState instance, @Nullable PauseMark mark) {
    InstanceHeader header = instance.header;
    boolean stopped = header.isStopped() || (mark != null && mark.stopped());
    List<UUID> ids = stopped ? nested(instance) : new ArrayList<>(1);
    if (header.nesting != null) {
      ids.add(header.nesting.outer());
    }
    return ids;
  }

  /** Returns the nested instances that are open, or whose tasks can be being undone. */
  public static List<UUID> nested(InstanceState instance) {
    List<UUID> ids = new ArrayList<>(0);
    for (TaskState task : instance.tasks) {
      NestedRuns runs = NestedRuns.of(task);
      if (runs != null) {
        ids.addAll(runs.open());
        if (runs.hasHeld()) {
          ids.add(Objects.requireNonNull(runs.held().get(runs.held().size() - 1)));
        }
      }
    }
    return ids;
  }
}
