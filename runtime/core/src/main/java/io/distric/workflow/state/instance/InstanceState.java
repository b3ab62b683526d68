package io.distric.workflow.state.instance;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** State of an open workflow instance. Immutable, because views share it with the engine. */
public final class InstanceState implements InstanceSlot {

  public final long high;
  public final long low;
  public final InstanceHeader header;
  public final Phase phase;

  /** Whether compensation has begun. */
  public final boolean compensating;

  /** The failure because of which the instance is ending, or null. */
  public final Event.@Nullable Failure error;

  /** Ordinal of the task that failed, or -1. */
  public final int failedTask;

  /** Number of tasks that have ended. */
  public final int ended;

  /** One for each node of the plan. */
  public final TaskStates tasks;

  /** Signals that no step has taken, in the order of their arrival. */
  public final List<Signal> signals;

  public final AttemptHistory attempts;

  /** Null if the instance has started below {@code EngineFeature.EFFECT_RECORD}. */
  public final @Nullable EffectRecord effects;

  /** Estimated memory in bytes. Decisions depend on it, so it is equal on all replicas. */
  public final long bytes;

  public InstanceState(
      InstanceHeader header,
      Phase phase,
      boolean compensating,
      Event.@Nullable Failure error,
      int failedTask,
      int ended,
      TaskStates tasks,
      List<Signal> signals,
      AttemptHistory attempts,
      @Nullable EffectRecord effects) {
    this.high = header.high;
    this.low = header.low;
    this.header = header;
    this.phase = phase;
    this.compensating = compensating;
    this.error = error;
    this.failedTask = failedTask;
    this.ended = ended;
    this.tasks = tasks;
    this.signals = signals;
    this.attempts = attempts;
    this.effects = effects;
    this.bytes =
        header.bytes()
            + tasks.bytes()
            + bytes(signals)
            + attempts.bytes()
            + (effects == null ? 0 : effects.bytes());
  }

  /** Returns the state of an instance in which no step has begun. */
  public static InstanceState withoutSteps(InstanceHeader header) {
    TaskStates tasks = TaskStates.none(header.plan.nodes.length);
    return new InstanceState(
        header, Phase.MAIN, false, null, -1, 0, tasks, List.of(), AttemptHistory.NONE, null);
  }

  /** Returns the state at the end of a stopped run, for the plan of a header. */
  public static InstanceState of(StoppedRun run, InstanceHeader header) {
    List<StoppedRun.Step> steps = run.steps();
    @Nullable TaskState[] before = new TaskState[steps.size()];
    Map<String, Integer> ordinals = new TreeMap<>();
    for (int i = 0; i < before.length; i++) {
      before[i] = steps.get(i).task();
      ordinals.put(steps.get(i).name(), i);
    }
    @Nullable TaskState[] tasks = new TaskState[header.plan.nodes.length];
    for (PlanNode node : header.plan.nodes) {
      Integer old = ordinals.get(StoppedRun.name(header.plan, node));
      tasks[node.ordinal()] = old == null ? null : before[old];
    }
    TaskState.continueAttempts(header.plan, before, tasks);
    return new InstanceState(
        header,
        Phase.MAIN,
        false,
        run.cause(),
        -1,
        0,
        TaskStates.of(tasks),
        run.signals(),
        run.attempts(),
        null);
  }

  /** Returns the same state with other constant properties. */
  public InstanceState with(InstanceHeader other) {
    return new InstanceState(
        other, phase, compensating, error, failedTask, ended, tasks, signals, attempts, effects);
  }

  /** Returns the same state with other data about its attempts. */
  public InstanceState with(AttemptHistory history) {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, signals, history, effects);
  }

  /** Returns the same state with another record of its effects. */
  public InstanceState with(EffectRecord record) {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, signals, attempts, record);
  }

  /**
   * Returns the open instances that its steps run.
   *
   * @param open returns the open instance with an id, or null
   */
  public List<InstanceState> openNested(Function<UUID, @Nullable InstanceState> open) {
    List<InstanceState> nested = new ArrayList<>(0);
    for (TaskState task : tasks) {
      NestedRuns runs = NestedRuns.of(task);
      if (runs != null) {
        runs.open().stream().flatMap(id -> Stream.ofNullable(open.apply(id))).forEach(nested::add);
      }
    }
    return nested;
  }

  /** Returns the same state with other unused signals. */
  public InstanceState withSignals(List<Signal> unused) {
    return new InstanceState(
        header, phase, compensating, error, failedTask, ended, tasks, unused, attempts, effects);
  }

  /**
   * Returns the state of an ended instance whose steps go on, see {@link Transition#RETRY_STEPS}.
   */
  public InstanceState retryingSteps() {
    Phase next = Transition.RETRY_STEPS.target();
    return new InstanceState(
        header, next, false, null, -1, ended, tasks, signals, attempts, effects);
  }

  /**
   * Returns the state of an ended instance whose undos go on, see {@link Transition#RETRY_UNDOS}.
   *
   * @param step ordinal of the step whose failure has started the compensation, or -1
   */
  public InstanceState retryingUndos(Event.Failure cause, int step) {
    Phase next = Transition.RETRY_UNDOS.target();
    return new InstanceState(
        header, next, true, cause, step, ended, tasks, signals, attempts, effects);
  }

  /** Returns the same state with other steps. Closes the gaps in the order of the ended ones. */
  public InstanceState withSteps(@Nullable TaskState[] steps) {
    int count = TaskState.renumber(steps);
    return new InstanceState(
        header,
        phase,
        compensating,
        error,
        failedTask,
        count,
        TaskStates.of(steps),
        signals,
        attempts,
        effects);
  }

  private static long bytes(List<Signal> signals) {
    return signals.isEmpty() ? 0 : signals.stream().mapToLong(Signal::bytes).sum();
  }

  /** Returns the memory that the elements of its lists take beyond {@link #bytes}. */
  public long elementBytes() {
    return tasks.elementBytes();
  }

  public Status status() {
    if (phase == Phase.HELD) {
      return Status.COMPLETED;
    }
    if (phase.isPending()) {
      return Status.PENDING;
    }
    return compensating ? Status.COMPENSATING : Status.RUNNING;
  }

  /** Returns the time of its first timer, or {@link Long#MAX_VALUE} if it has none. */
  public long due() {
    if (header.isStopped() && phase.isPending()) {
      return Long.MAX_VALUE;
    }
    if (phase == Phase.STARTING) {
      // This time has passed, so that the instance starts with one of the next log entries.
      return header.createdAt;
    }
    long due = phase == Phase.MAIN || phase.isPending() ? header.timesOutAt() : Long.MAX_VALUE;
    if (phase == Phase.DELAYED) {
      due = Math.min(due, header.start.notBefore());
    }
    if (header.pause == null) {
      return Math.min(due, tasks.due());
    }
    for (int ordinal = 0; ordinal < tasks.size(); ordinal++) {
      TaskState task = tasks.get(ordinal);
      if (task != null && task.due() < due && !header.holdsTimer(header.pause, ordinal, task)) {
        due = task.due();
      }
    }
    return due;
  }
}
