package io.distric.workflow.decide.legacy;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.EntryContext;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.flow.Blocks;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Part;
import io.distric.workflow.state.collections.ChunkedList;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.AttemptHistory;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.steps.TaskState.Stage;
import java.util.BitSet;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The {@link Resets} of an instance without a record. Used once, on the apply thread. */
final class LegacyResets {

  private static final Event.Failure UNDONE =
      new Event.Failure(Causes.CANCELLED, "the steps of a wait are undone");

  private final boolean resumesNested;
  private final boolean keepsRounds;
  private final boolean remembersEffects;
  private final boolean onlyRetriesRepeatUndos;
  private final InstanceState failed;
  private final InstanceHeader header;
  private final @Nullable TaskState[] tasks;
  private AttemptHistory past;

  LegacyResets(EntryContext context, InstanceState failed) {
    this.resumesNested = context.has(EngineFeature.NESTED_RETRIES);
    this.keepsRounds = context.has(EngineFeature.ROUNDS);
    this.remembersEffects = context.has(EngineFeature.DROPPED_EFFECTS);
    this.onlyRetriesRepeatUndos = context.has(EngineFeature.EFFECT_RECORD);
    this.failed = failed;
    this.header = failed.header;
    this.tasks = failed.tasks.copy();
    this.past = failed.attempts;
    for (int i = 0; i < tasks.length; i++) {
      TaskState task = tasks[i];
      // The key history of the outermost instance has counted these undos.
      if (task != null && task.runs() != null) {
        tasks[i] = task.with(task.runs().withoutUndone());
      }
    }
  }

  /**
   * Returns an instance that ends without completing. Returns null if a retry has to start it from
   * its beginning, because it was undone, or because the state of its tasks is incomplete.
   */
  static @Nullable StoppedRun stoppedRun(InstanceDraft instance) {
    Event.Failure error = instance.error();
    if (!instance.has(EngineFeature.NESTED_RETRIES)
        || error == null
        || instance.isAborted()
        || LegacyNestedUndos.wasUndone(instance)) {
      return null;
    }
    InstanceState state = instance.toState();
    boolean undoFailed = hasUndone(state, Causes.compensates(instance));
    if (undoFailed && !canRepeatUndos(state)) {
      return null;
    }
    return undoFailed
        ? run(instance, cause(state), LegacyCompensation.withoutEarlierFailure(error), 0)
        : run(instance, error, null, awaitsUndo(instance) ? StoppedRun.AWAITS_UNDO : 0);
  }

  /** Returns a completed instance if the end of a wait around it may undo it; else null. */
  static @Nullable StoppedRun completedRun(InstanceDraft instance) {
    boolean awaits = awaitsUndo(instance);
    return awaits || Blocks.isBlock(instance)
        ? run(instance, UNDONE, null, StoppedRun.COMPLETED + (awaits ? StoppedRun.AWAITS_UNDO : 0))
        : null;
  }

  private static boolean awaitsUndo(InstanceDraft instance) {
    return instance.header().isInBlock() && !LegacyCompensation.notUndone(instance).isEmpty();
  }

  private static StoppedRun run(
      InstanceDraft instance, Event.Failure cause, Event.@Nullable Failure undoFailure, int flags) {
    int effects = LegacyNestedUndos.leavesEffects(instance) ? StoppedRun.EFFECTS : 0;
    return HandOvers.stopped(instance, cause, undoFailure, flags + effects);
  }

  /** Returns whether tasks were undone, or could not be. Then only undo tasks can run again. */
  static boolean hasUndone(InstanceState failed) {
    return hasUndone(failed, failed.header.compensates());
  }

  private static boolean hasUndone(InstanceState failed, boolean compensated) {
    for (PlanNode node : failed.header.plan.nodes) {
      TaskState task = failed.tasks.get(node.ordinal());
      NestedRuns runs = NestedRuns.of(task);
      if (runs != null
          && LegacyBlocks.failedInUndo(node, runs)
          && (!compensated || node.part() != Part.MAIN)) {
        continue;
      }
      if ((task != null && node.part() == Part.UNDO && task.stage() != Stage.RESET)
          || (runs != null && (runs.undoFailure() != null || runs.stopped().failedUndos() > 0))) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the instance or a nested one has an undo task that can run again. */
  static boolean canRepeatUndos(InstanceState failed) {
    for (PlanNode node : failed.header.plan.nodes) {
      TaskState task = failed.tasks.get(node.ordinal());
      NestedRuns runs = NestedRuns.of(task);
      if (isFailedUndo(node, task) || (runs != null && runs.stopped().failedUndos() > 0)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isFailedUndo(PlanNode node, @Nullable TaskState task) {
    return node.part() == Part.UNDO && task != null && task.stage() != Stage.COMPLETED;
  }

  /** Returns the state in which the steps run again that have not finished. */
  InstanceState unfinished() {
    return unfinishedAnd(new BitSet());
  }

  /**
   * Returns the state in which the steps run again that have not finished.
   *
   * @param anew steps that run from their beginning, also if they have finished
   */
  InstanceState unfinishedAnd(BitSet anew) {
    for (PlanNode node : header.plan.nodes) {
      TaskState task = tasks[node.ordinal()];
      boolean restarts = anew.get(node.ordinal()) || node.part() == Part.ON_FAILURE;
      if (task != null && (restarts || !task.isFinished(node))) {
        boolean keeps = !restarts && (resumesNested || anew.isEmpty());
        reset(node, task, keeps ? progress(node, task) : null);
      }
    }
    return failed.withSteps(tasks).with(past).retryingSteps();
  }

  /**
   * Returns the state in which only the undo tasks run again that have not succeeded.
   *
   * @param first whether this is the first undo of an instance in a block, and so no retry
   */
  InstanceState undos(boolean first) {
    for (PlanNode node : header.plan.nodes) {
      // A child that repeats its undos runs on_failure again, and only a retry gives it new keys.
      if (first && (onlyRetriesRepeatUndos || node.part() == Part.ON_FAILURE)) {
        continue;
      }
      TaskState task = tasks[node.ordinal()];
      NestedRuns runs = NestedRuns.of(task);
      if (task != null && (isFailedUndo(node, task) || node.part() == Part.ON_FAILURE)) {
        reset(node, task, null);
      } else if (task != null && runs != null && runs.stopped().failedUndos() > 0) {
        TaskState again = task.with(runs.with(runs.stopped().repeatingBelow(Integer.MAX_VALUE)));
        Event.Failure cause = runs.failure();
        tasks[node.ordinal()] =
            task.stage() == Stage.FAILED && cause != null && !node.optional()
                ? again.failed(task.order(), task.completedAt(), cause)
                : again;
      }
    }
    // During compensation, the error of an instance is the original failure.
    return failed.withSteps(tasks).with(past).retryingUndos(cause(failed), firstFailed(failed));
  }

  private void reset(PlanNode node, TaskState task, @Nullable NestedRuns kept) {
    past = past.withLastError(node.id(), task);
    tasks[node.ordinal()] =
        task.attempt() == 0 && kept == null
            ? null
            : task.reset(kept, Resets.earliestRetry(header, node.ordinal(), task))
                // A wait around the task can end before the next attempt.
                .mayHaveTakenEffect(
                    header.isInBlock() && node.part() == Part.MAIN && task.mayHaveTakenEffect());
  }

  /** Returns the progress with which a step continues; null: it starts from its beginning. */
  private @Nullable NestedRuns progress(PlanNode node, TaskState task) {
    NestedRuns runs = task.runs();
    if (runs == null) {
      return null;
    }
    if (node.work() instanceof PlanNode.Foreach) {
      // Without elements, the foreach has not read its list yet.
      return runs.items().size() == 0 ? null : elements(runs).again(0);
    }
    if (node.work() instanceof PlanNode.Block) {
      return runs.again(0);
    }
    StoppedRun last = runs.next() > 0 ? runs.stopped().get(runs.next() - 1) : null;
    boolean repeats = node.work() instanceof PlanNode.Repeat;
    if (last != null && !(repeats && last.hasCompleted())) {
      return runs.again(runs.next() - 1);
    }
    if (repeats && runs.stopped().lastAwaiting() >= 0) {
      // A start from the first round would forget the rounds that a wait may have to undo.
      return runs.again(runs.failure() == null ? runs.next() : runs.next() - 1);
    }
    boolean betweenRounds =
        node.work() instanceof PlanNode.Repeat loop
            && (task.stage() == Stage.CANCELLED
                || (keepsRounds && loop.body().waits() && Resets.hasFailedBetweenRounds(task)))
            && runs.failure() == null
            && runs.open().isEmpty();
    // An earlier retry may have failed before it could continue the stopped instance.
    boolean continues = betweenRounds || runs.stopped().get(runs.next()) != null;
    return resumesNested && continues ? runs.again(runs.next()) : beginning(node, task);
  }

  /** A step that starts from its beginning keeps only the fact that it has had effects. */
  private @Nullable NestedRuns beginning(PlanNode node, TaskState task) {
    return remembersEffects && !header.compensates() && LegacyNestedUndos.hadEffect(node, task)
        ? NestedRuns.of(ChunkedList.empty(), ChunkedList.empty()).withDroppedEffects()
        : null;
  }

  /** Without {@link EngineFeature#NESTED_RETRIES}, at least one element has to run again. */
  private NestedRuns elements(NestedRuns runs) {
    boolean all =
        IntStream.range(0, runs.items().size()).allMatch(i -> runs.results().get(i) != null);
    return all && !resumesNested ? runs.withResults(runs.results().withoutLast(), false) : runs;
  }

  /** Returns the failure that started the compensation of an instance. */
  static Event.Failure cause(InstanceState failed) {
    Event.Failure last = Objects.requireNonNull(failed.error, "a failed instance has an error");
    int first = firstFailed(failed);
    if (first < 0) {
      return LegacyCompensation.earlierFailure(last);
    }
    TaskState task = Objects.requireNonNull(failed.tasks.get(first));
    NestedRuns runs = task.runs();
    // The error of such a step is that of the undo.
    boolean undoFailed = runs != null && runs.stopped().failedUndos() > 0;
    return Objects.requireNonNullElse(
        runs != null && undoFailed ? runs.failure() : task.error(), last);
  }

  /** Returns the step whose failure has ended the instance, or -1. */
  static int firstFailed(InstanceState failed) {
    int first = -1;
    for (PlanNode node : failed.header.plan.nodes) {
      TaskState task = failed.tasks.get(node.ordinal());
      if (node.part() == Part.MAIN
          && task != null
          && task.stage() == Stage.FAILED
          && !node.tolerates(task.error())
          && (first < 0
              || task.order() < Objects.requireNonNull(failed.tasks.get(first)).order())) {
        first = node.ordinal();
      }
    }
    return first;
  }
}
