package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.command.EngineFeature;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.Failures;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.effects.CountedRuns;
import io.distric.workflow.decide.effects.HandOvers;
import io.distric.workflow.decide.effects.Resets;
import io.distric.workflow.decide.values.RoundValues;
import io.distric.workflow.decide.values.TimeOptions;
import io.distric.workflow.decide.values.TimeOptions.Deadline;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Foreach;
import io.distric.workflow.plan.PlanNode.Repeat;
import io.distric.workflow.plan.PlanNode.RunNested;
import io.distric.workflow.plan.PlanNode.RunWorkflow;
import io.distric.workflow.state.effects.EffectRecord;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.FailedElements;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps {@code foreach}, {@code repeat} and {@code workflow}. Each element, round or child
 * workflow is an instance of its own, so that the outer instance stays small.
 *
 * <p>The instances change each other only through {@link FollowUp}s: the outer one starts and
 * cancels nested ones, and each nested one reports its end. With it, it hands over the record of
 * its effects, see {@link HandOvers}.
 *
 * <p>The timer of such a step starts the next round or the next elements, see {@link #nextRound}.
 */
public final class NestedSteps {

  /**
   * Maximum number of elements that a step starts at once. The next ones start with a later log
   * entry, because an entry with many starts would delay other instances.
   */
  private static final int STARTS_MAX = 250;

  // The time between two looks for room. It grows with the age of the step.
  private static final long ROOM_MILLIS_MIN = 50;
  private static final long ROOM_MILLIS_MAX = 60_000;
  private static final String EFFECTS = "too_many_effects";

  private NestedSteps() {}

  /** Starts a step. Adds it to {@code ended} if it has nothing to run. */
  static void start(
      InstanceDraft instance, PlanNode node, RunNested work, ArrayDeque<Integer> ended) {
    int ordinal = node.ordinal();
    NestedRuns kept = kept(instance, node);
    if (kept != null) {
      resume(instance, node, work, kept);
      return;
    }
    CountedRuns.beginAgain(instance, node);
    LoopLists.Start start = beginning(instance, node, work);
    instance.step(ordinal).beginNested(start.runs());
    if (start.failure() != null) {
      instance.step(ordinal).failLater(start.failure());
    } else if (work instanceof Foreach && start.runs().items().size() == 0) {
      Steps.complete(instance, ordinal, "[]".getBytes(StandardCharsets.UTF_8));
      ended.add(ordinal);
    } else {
      var _ = startNext(instance, ordinal, work);
    }
  }

  /** Returns the progress that a retry has kept; null if the step starts from its beginning. */
  private static @Nullable NestedRuns kept(InstanceDraft instance, PlanNode node) {
    NestedRuns runs = NestedRuns.of(instance.find(node.ordinal()));
    boolean lacksFirstValues =
        runs != null
            && node.work() instanceof Repeat loop
            && !loop.first().isEmpty()
            && !runs.hasBegunRounds();
    return lacksFirstValues ? null : runs;
  }

  /** Returns whether a loop goes on after a retry, and so computes no list and no first values. */
  static boolean continuesLoop(InstanceDraft instance, PlanNode node) {
    return (node.work() instanceof Repeat || node.work() instanceof Foreach)
        && kept(instance, node) != null;
  }

  /**
   * Fails a step that a retry cannot continue, and keeps its progress for the next retry. Returns
   * false, and does nothing, if the step has no progress.
   */
  static boolean failsWithProgress(InstanceDraft instance, PlanNode node, Event.Failure cause) {
    NestedRuns kept = kept(instance, node);
    if (kept == null
        || node.work() instanceof PlanNode.Block
        || !instance.has(EngineFeature.CONTINUED_ROUNDS)) {
      return false;
    }
    instance.step(node).beginNested(kept);
    instance.step(node).failLater(cause);
    return true;
  }

  private static LoopLists.Start beginning(InstanceDraft instance, PlanNode node, RunNested work) {
    if (work instanceof Foreach loop) {
      return LoopLists.of(instance, node, loop);
    }
    RoundValues first =
        work instanceof Repeat loop ? RoundValues.first(instance, node, loop) : RoundValues.NONE;
    Carried carried =
        first.json() == null ? null : new Carried(instance.counted(first.json()), 0, false);
    return new LoopLists.Start(NestedRuns.none().carrying(carried), first.failure());
  }

  /** Continues a step after a retry by an operator. */
  private static void resume(
      InstanceDraft instance, PlanNode node, RunNested work, NestedRuns kept) {
    int ordinal = node.ordinal();
    NestedRuns runs = CatchUps.resumed(instance, LoopResults.withinLimit(instance, node, kept));
    instance.step(ordinal).beginNested(runs);
    Event.Failure failure = runs.failure();
    if (failure != null) {
      instance.step(ordinal).failLater(failure);
      return;
    }
    if (!startNext(instance, ordinal, work)) {
      // All elements have a result. The timer completes the step.
      instance.step(ordinal).progress(instance.runs(ordinal), instance.now());
    }
  }

  /** Returns whether the step has nested instances that run, or that wait for their start. */
  private static boolean startNext(InstanceDraft instance, int ordinal, RunNested work) {
    NestedRuns runs = instance.runs(ordinal);
    int parallel = work instanceof Foreach loop ? loop.parallel() : 1;
    // A repeat starts one round at a time, and a child workflow is a single instance.
    int count = work instanceof Foreach ? runs.items().size() : runs.next() + 1;
    if ((runs.failure() != null && instance.has(EngineFeature.MEMORY_BUDGET))
        || (work instanceof Foreach loop && KeepGoing.hasReachedLimit(loop, runs))
        || (runs.carried() != null && runs.carried().isLast())) {
      count = runs.next();
    }
    Turn turn = instance.decision().growth.turnToPlan(instance);
    int openMax = Math.min(parallel, runs.open().size() + (turn == Turn.NOW ? STARTS_MAX : 0));
    while (runs.open().size() < openMax && runs.next() < count) {
      int number = runs.next();
      if (work instanceof Foreach
          && (runs.results().get(number) != null || KeepGoing.comesLater(runs, number))) {
        runs = runs.skipped();
        continue;
      }
      StoppedRun stopped = runs.stopped().get(number);
      UUID nested = stopped == null ? newId(instance, ordinal, number) : stopped.id();
      instance.follow(new FollowUp.Start(instance.id(), ordinal, number, nested));
      runs = runs.started(number, nested);
    }
    // A timer starts the rest with a later log entry.
    boolean hasRest = runs.open().size() < parallel && runs.next() < count;
    instance
        .step(ordinal)
        .progress(runs, hasRest ? nextTry(instance, ordinal, turn) : Long.MAX_VALUE);
    return hasRest || !runs.open().isEmpty();
  }

  static long nextTry(InstanceDraft instance, int ordinal, Turn turn) {
    long now = instance.now();
    long age = now - instance.task(ordinal).startedAt();
    return now
        + (turn == Turn.WHEN_ROOM ? Math.clamp(age / 4, ROOM_MILLIS_MIN, ROOM_MILLIS_MAX) : 1);
  }

  /** Takes back a planned start and the later ones of its step. A timer plans them again. */
  public static void postpone(InstanceDraft instance, FollowUp.Start start) {
    int ordinal = start.ordinal();
    instance.decision().processes(ordinal);
    if (!instance.isIn(ordinal, TaskState.Stage.NESTED)
        || !instance.runs(ordinal).open().contains(start.nested())) {
      return;
    }
    NestedRuns runs = instance.runs(ordinal).before(start.number(), start.nested());
    boolean ends = runs.failure() != null || instance.phase() == Phase.SETTLING;
    instance.step(ordinal).progress(runs);
    long next = nextTry(instance, ordinal, instance.decision().growth.turnToPlan(instance));
    instance.step(ordinal).progress(runs, ends ? Long.MAX_VALUE : next);
    if (!ends || !runs.open().isEmpty()) {
      return;
    }
    if (instance.phase() == Phase.SETTLING) {
      Compensation.settled(instance, ordinal);
    } else {
      continueStep(instance, instance.node(ordinal), false, Turn.NOW);
    }
  }

  static UUID newId(InstanceDraft instance, int ordinal, int number) {
    long entropy = Mix.mix(instance.header().low ^ instance.context().seed(), (long) ordinal << 32);
    for (int attempt = 0; ; attempt++) {
      entropy = Mix.mix(entropy, (long) number << 16 | attempt);
      UUID id = InstanceIds.of(instance.now(), "", "", entropy);
      if (instance.decision().instances.get(id) == null) {
        return id;
      }
    }
  }

  /**
   * Continues or ends a step after one of its nested instances has ended. If the step has failed or
   * the outer instance is ending, it first waits for the end of the others.
   */
  public static void continueStep(InstanceDraft instance, PlanNode node, boolean last, Turn turn) {
    int ordinal = node.ordinal();
    NestedRuns runs = instance.runs(ordinal);
    RunNested work = (RunNested) node.work();
    Event.Failure failure = runs.failure();
    if (failure == null && !last && hasMore(runs, work) && isFull(instance)) {
      String message =
          "the record of the effects that '"
              + node.id()
              + "' could undo has reached its limit of "
              + instance.decision().growth.recordBytesMax(instance)
              + " bytes; split the work among several instances, or raise coordinate.openBytesMax"
              + " or the memory of the namespace";
      failure = new Event.Failure(EFFECTS, message);
      instance.step(ordinal).progress(runs.failed(failure));
    }
    boolean ends = failure != null || instance.phase() == Phase.SETTLING;
    if (ends && !runs.open().isEmpty()) {
      return;
    }
    // A retry must not repeat a child workflow or a last round that has completed meanwhile.
    boolean done =
        instance.has(EngineFeature.NESTED_RETRIES)
            && failure == null
            && (last || work instanceof RunWorkflow);
    if (instance.phase() == Phase.SETTLING && !done) {
      Compensation.settled(instance, ordinal);
    } else if (failure != null) {
      KeepGoing.commitIfFailed(instance, node);
      Flow.failed(instance, ordinal, withFailedUndo(instance, node, failure));
    } else if (work instanceof Repeat loop && !last) {
      planNextRound(instance, ordinal, loop);
    } else if (turn != Turn.NOW && runs.next() < runs.items().size()) {
      instance.step(ordinal).progress(runs, instance.now() + 1);
    } else if (work instanceof Foreach) {
      nextRound(instance, ordinal);
    } else {
      LoopResults.complete(instance, node);
    }
  }

  private static boolean hasMore(NestedRuns runs, RunNested work) {
    return work instanceof Repeat || runs.next() < runs.items().size();
  }

  private static boolean isFull(InstanceDraft instance) {
    EffectRecord record = instance.effects();
    return record != null
        && record.bytes() - record.keyBytes() > instance.decision().growth.recordBytesMax(instance);
  }

  /** Adds the failure of an undo inside a step to the failure of the step. */
  public static Event.Failure withFailedUndo(
      InstanceDraft instance, PlanNode node, Event.Failure failure) {
    Event.Failure undo = instance.rules().failedUndo(instance, node);
    return undo == null
        ? failure
        : new Event.Failure(undo.code(), Failures.withEarlier(undo.message(), failure));
  }

  /** Plans the next round of a {@code repeat}. If there were too many, fails the step. */
  private static void planNextRound(InstanceDraft instance, int ordinal, Repeat loop) {
    NestedRuns runs = instance.runs(ordinal);
    // A retry gives a loop that keeps its rounds as many again.
    boolean keeps =
        runs.next() >= loop.max() && Resets.keepsRounds(instance, instance.node(ordinal));
    if (keeps ? runs.next() % loop.max() != 0 : runs.next() < loop.max()) {
      Deadline next = TimeOptions.nextRound(instance, instance.node(ordinal), loop, instance.now());
      instance.step(ordinal).progress(runs, next.time());
      if (next.failure() != null) {
        Flow.failed(instance, ordinal, next.failure());
      }
      return;
    }
    String step = instance.node(ordinal).id();
    int rounds = keeps ? runs.next() : loop.max();
    String message = "the condition of '" + step + "' was not true after " + rounds + " rounds";
    Flow.failed(instance, ordinal, new Event.Failure(Causes.REPEAT_MAX, message));
  }

  /** Starts the next round, or the next elements. If the list has ended, ends the step. */
  static void nextRound(InstanceDraft instance, int ordinal) {
    PlanNode node = instance.node(ordinal);
    if (startNext(instance, ordinal, (RunNested) node.work())) {
      return;
    }
    NestedRuns runs = instance.runs(ordinal);
    if (runs.failedElements().size() > 0) {
      Flow.failed(
          instance, ordinal, withFailedUndo(instance, node, KeepGoing.fail(instance, node)));
    } else if (runs.failedElements().comeFirst()) {
      // The timer starts the other elements, unless a finish ends the workflow first.
      instance.step(ordinal).progress(runs.with(FailedElements.NONE).again(0), instance.now() + 1);
      new CatchUps(instance).release();
    } else {
      LoopResults.complete(instance, node);
    }
  }

  /**
   * Fails a step after an internal error. Some of the instances in {@link NestedRuns#open} may have
   * ended, because the outer instance could not process their end.
   */
  static void failAfterInternalError(InstanceDraft instance, int ordinal, Event.Failure cause) {
    if (instance.ended(ordinal)) {
      // The end of an undo could not be processed.

      instance.rules().undoNext(instance);
      return;
    }
    NestedRuns before = instance.runs(ordinal);
    NestedRuns runs = before.failed(cause);
    for (UUID id : before.open()) {
      InstanceState nested = instance.decision().instances.get(id);
      if (nested == null) {
        runs = runs.ended(id);
      } else if (nested.phase == Phase.HELD) {
        runs = runs.ended(id).holding(id);
      }
    }
    instance.step(ordinal).progress(runs);
    if (runs.open().isEmpty()) {
      Flow.failed(instance, ordinal, cause);
    } else {
      cancelOpen(instance, ordinal);
    }
  }

  /** Cancels or stops the nested instances that have not ended. No more of them start. */
  public static void cancelOpen(InstanceDraft instance, int ordinal) {
    stopStarting(instance, ordinal).stream()
        .map(instance.rules().stopNested(instance, instance.node(ordinal)))
        .forEach(instance::follow);
  }

  /** Ends these instances at once. Does nothing if the step runs none. */
  static void abortOpen(InstanceDraft instance, int ordinal) {
    if (instance.isIn(ordinal, TaskState.Stage.NESTED)) {
      stopStarting(instance, ordinal)
          .forEach(it -> instance.follow(new FollowUp.Abort(it, ends(instance))));
    }
  }

  /** Removes the timer of a step, and returns its open instances. */
  private static List<UUID> stopStarting(InstanceDraft instance, int ordinal) {
    instance.step(ordinal).progress(instance.runs(ordinal), Long.MAX_VALUE);
    return instance.runs(ordinal).open();
  }

  /** Returns the text with which an instance cancels its nested ones. */
  public static String ends(InstanceDraft instance) {
    return "workflow instance " + instance.id() + " ends";
  }
}
