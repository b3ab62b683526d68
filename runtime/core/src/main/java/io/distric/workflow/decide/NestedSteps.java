package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.PlanNode.Foreach;
import io.distric.workflow.plan.PlanNode.Repeat;
import io.distric.workflow.plan.PlanNode.RunNested;
import io.distric.workflow.plan.PlanNode.RunWorkflow;
import io.distric.workflow.plan.StepBudget;
import io.distric.workflow.state.ChunkedList;
import io.distric.workflow.state.InstanceIds;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.InstanceState.Phase;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.TaskState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
 * <p>The last argument of {@link TaskState#nested} is the time at which {@link #nextRound} starts
 * the next round or elements; {@link Long#MAX_VALUE}: never.
 */
final class NestedSteps {

  /** Maximum number of elements in the list of a {@code foreach}. */
  static final int ITEMS_MAX = 100_000;

  /**
   * Maximum number of elements that a step starts at once. The next ones start with a later log
   * entry, because an entry with many starts would delay other instances.
   */
  private static final int STARTS_MAX = 250;

  // The time between two looks for room. It grows with the age of the step.
  private static final long ROOM_MILLIS_MIN = 50;
  private static final long ROOM_MILLIS_MAX = 60_000;

  private static final String NO_LIST = "foreach_no_list";
  private static final String TOO_MANY = "foreach_too_long";
  private static final String OTHER_LIST = "foreach_other_list";
  private static final String ROUNDS = "repeat_max";
  private static final String EFFECTS = "too_many_effects";

  private NestedSteps() {}

  /** Starts a step. Adds it to {@code ended} if it has nothing to run. */
  static void start(
      InstanceDraft instance, PlanNode node, RunNested work, ArrayDeque<Integer> ended) {
    int ordinal = node.ordinal();
    TaskState before = instance.tasks[ordinal];
    if (before != null && before.runs() != null) {
      resume(instance, node, work, before.runs());
      return;
    }
    ChunkedList<String> labels = ChunkedList.empty();
    ChunkedList<byte[]> items = ChunkedList.empty();
    Event.Failure failure = null;
    if (work instanceof Foreach loop) {
      switch (loop.in().evaluate(instance.scope())) {
        case Value.Items(var elements) when elements.size() > ITEMS_MAX ->
            failure =
                new Event.Failure(
                    TOO_MANY,
                    "'"
                        + node.id()
                        + "' has a list with "
                        + elements.size()
                        + " elements; at most "
                        + ITEMS_MAX
                        + " are possible");
        case Value.Items(var elements) -> {
          List<byte @Nullable []> json = json(instance, elements);
          ChunkedList<String> matched = ElementLabels.of(instance, node, elements);
          if (matched == null) {
            failure = unmatched(node);
          } else {
            items = ChunkedList.of(json);
            labels = matched;
          }
        }
        case Value other ->
            failure =
                new Event.Failure(
                    NO_LIST,
                    "'"
                        + node.id()
                        + "' needs a list, but the value after 'in' is "
                        + described(instance, other));
      }
    }
    instance.tasks[ordinal] =
        TaskState.NEW.nested(NestedRuns.of(items, labels), instance.context.now(), Long.MAX_VALUE);
    instance.emit(ordinal, Status.RUNNING, null, null);
    if (failure != null) {
      instance.decision.followUps.add(new FollowUp.Fail(instance.id(), ordinal, failure));
    } else if (work instanceof Foreach && items.size() == 0) {
      instance.complete(ordinal, "[]".getBytes(StandardCharsets.UTF_8));
      ended.add(ordinal);
    } else {
      var _ = startNext(instance, ordinal, work);
    }
  }

  private static List<byte @Nullable []> json(InstanceDraft instance, List<Value> elements) {
    List<byte @Nullable []> json = new ArrayList<>(elements.size());
    long bytes = 0;
    for (Value element : elements) {
      byte[] item = StepBudget.json(() -> instance.context.language().print(element));
      bytes += item.length;
      StepBudget.require(bytes);
      json.add(item);
    }
    instance.decision.growth.keep(instance, bytes + NestedRuns.ELEMENT_BYTES * json.size());
    return json;
  }

  private static Event.Failure unmatched(PlanNode node) {
    return new Event.Failure(
        OTHER_LIST,
        "'"
            + node.id()
            + "' has another list than before, and the record has too few details of the earlier"
            + " one to keep the idempotency keys; check its effects, then skip the step or restart"
            + " the instance");
  }

  /** Continues a step after a retry by an operator. */
  private static void resume(
      InstanceDraft instance, PlanNode node, RunNested work, NestedRuns kept) {
    int ordinal = node.ordinal();
    long now = instance.context.now();
    NestedRuns runs = LoopResults.withinLimit(instance, node, kept);
    instance.tasks[ordinal] = TaskState.NEW.nested(runs, now, Long.MAX_VALUE);
    instance.emit(ordinal, Status.RUNNING, null, null);
    Event.Failure failure = runs.failure();
    if (failure != null) {
      instance.decision.followUps.add(new FollowUp.Fail(instance.id(), ordinal, failure));
      return;
    }
    if (!startNext(instance, ordinal, work)) {
      // All elements have a result. The timer completes the step.
      instance.tasks[ordinal] = instance.task(ordinal).nested(runs(instance, ordinal), now, now);
    }
  }

  private static String described(InstanceDraft instance, Value value) {
    return value == Value.Missing.MISSING
        ? "missing"
        : switch (value) {
          case Value.Fields _ -> "an object";
          case Value.Text _ -> "a text";
          default -> new String(instance.context.language().print(value), StandardCharsets.UTF_8);
        };
  }

  /** Returns whether the step has nested instances that run, or that wait for their start. */
  private static boolean startNext(InstanceDraft instance, int ordinal, RunNested work) {
    NestedRuns runs = runs(instance, ordinal);
    int parallel = work instanceof Foreach loop ? loop.parallel() : 1;
    // A repeat starts one round at a time, and a child workflow is a single instance.
    int count = work instanceof Foreach ? runs.items().size() : runs.next() + 1;
    if (runs.failure() != null && instance.context.has(EngineFeature.MEMORY_BUDGET)) {
      count = runs.next();
    }
    Growth.Turn turn = instance.decision.growth.turnToPlan(instance);
    int openMax =
        Math.min(parallel, runs.open().size() + (turn == Growth.Turn.NOW ? STARTS_MAX : 0));
    while (runs.open().size() < openMax && runs.next() < count) {
      int number = runs.next();
      if (work instanceof Foreach && runs.results().get(number) != null) {
        runs = runs.skipped();
        continue;
      }
      StoppedRun stopped = runs.stopped().get(number);
      UUID nested = stopped == null ? newId(instance, ordinal, number) : stopped.id();
      instance.decision.followUps.add(new FollowUp.Start(instance.id(), ordinal, number, nested));
      runs = runs.started(number, nested);
    }
    long now = instance.context.now();
    // A timer starts the rest with a later log entry.
    boolean pauses = runs.open().size() < parallel && runs.next() < count;
    instance.tasks[ordinal] =
        instance
            .task(ordinal)
            .nested(runs, now, pauses ? nextTry(instance, ordinal, turn) : Long.MAX_VALUE);
    return pauses || !runs.open().isEmpty();
  }

  static long nextTry(InstanceDraft instance, int ordinal, Growth.Turn turn) {
    long now = instance.context.now();
    long age = now - instance.task(ordinal).startedAt();
    return now
        + (turn == Growth.Turn.WHEN_ROOM
            ? Math.clamp(age / 4, ROOM_MILLIS_MIN, ROOM_MILLIS_MAX)
            : 1);
  }

  /** Takes back a planned start and the later ones of its step. A timer plans them again. */
  static void postpone(InstanceDraft instance, FollowUp.Start start) {
    int ordinal = start.ordinal();
    instance.decision.currentTask = ordinal;
    TaskState task = instance.tasks[ordinal];
    if (task == null
        || task.stage() != TaskState.Stage.NESTED
        || !runs(instance, ordinal).open().contains(start.nested())) {
      return;
    }
    NestedRuns runs = runs(instance, ordinal).before(start.number(), start.nested());
    boolean ends = runs.failure() != null || instance.phase == Phase.SETTLING;
    instance.tasks[ordinal] = task.with(runs);
    long next = nextTry(instance, ordinal, instance.decision.growth.turnToPlan(instance));
    instance.tasks[ordinal] =
        task.nested(runs, instance.context.now(), ends ? Long.MAX_VALUE : next);
    if (!ends || !runs.open().isEmpty()) {
      return;
    }
    if (instance.phase == Phase.SETTLING) {
      instance.cancel(ordinal);
      Compensation.begin(instance);
    } else {
      continueStep(instance, instance.plan.node(ordinal), false, false);
    }
  }

  static UUID newId(InstanceDraft instance, int ordinal, int number) {
    long entropy = Mix.mix(instance.header.low ^ instance.context.seed(), (long) ordinal << 32);
    for (int attempt = 0; ; attempt++) {
      entropy = Mix.mix(entropy, (long) number << 16 | attempt);
      UUID id = InstanceIds.of(instance.context.now(), "", "", entropy);
      if (instance.decision.instances.get(id) == null) {
        return id;
      }
    }
  }

  /**
   * Continues or ends a step after one of its nested instances has ended. If the step has failed or
   * the outer instance is ending, it first waits for the end of the others.
   */
  static void continueStep(InstanceDraft instance, PlanNode node, boolean last, boolean pauses) {
    int ordinal = node.ordinal();
    NestedRuns runs = runs(instance, ordinal);
    RunNested work = (RunNested) node.work();
    Event.Failure failure = runs.failure();
    if (failure == null && !last && hasMore(runs, work) && isFull(instance)) {
      String message =
          "the record of the effects that '"
              + node.id()
              + "' could undo has reached its limit of "
              + instance.decision.growth.recordBytesMax(instance)
              + " bytes; split the work among several instances, or raise coordinate.openBytesMax"
              + " or the memory of the namespace";
      failure = new Event.Failure(EFFECTS, message);
      instance.tasks[ordinal] = instance.task(ordinal).with(runs.failed(failure));
    }
    boolean ends = failure != null || instance.phase == Phase.SETTLING;
    if (ends && !runs.open().isEmpty()) {
      return;
    }
    // A retry must not repeat a child workflow or a last round that has completed meanwhile.
    boolean done =
        instance.context.has(EngineFeature.NESTED_RETRIES)
            && failure == null
            && (last || work instanceof RunWorkflow);
    if (instance.phase == Phase.SETTLING && !done) {
      instance.cancel(ordinal);
      Compensation.begin(instance);
    } else if (failure != null) {
      Flow.failed(instance, ordinal, withFailedUndo(instance, node, failure));
    } else if (work instanceof Repeat loop && !last) {
      pause(instance, ordinal, loop);
    } else if (pauses && runs.next() < runs.items().size()) {
      long now = instance.context.now();
      instance.tasks[ordinal] = instance.task(ordinal).nested(runs, now, now + 1);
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
    return instance.effects != null
        && instance.effects.bytes() > instance.decision.growth.recordBytesMax(instance);
  }

  /** Adds the failure of an undo inside a step to the failure of the step. */
  static Event.Failure withFailedUndo(
      InstanceDraft instance, PlanNode node, Event.Failure failure) {
    Event.Failure undo = instance.rules().failedUndo(instance, node);
    return undo == null
        ? failure
        : new Event.Failure(undo.code(), Compensation.withEarlierFailure(undo.message(), failure));
  }

  /** Plans the next round of a {@code repeat}. If there were too many, fails the step. */
  private static void pause(InstanceDraft instance, int ordinal, Repeat loop) {
    NestedRuns runs = runs(instance, ordinal);
    // A retry gives a loop that keeps its rounds as many again.
    boolean keeps = instance.context.has(EngineFeature.ROUNDS) && loop.body().waits();
    if (keeps ? runs.next() % loop.max() != 0 : runs.next() < loop.max()) {
      long now = instance.context.now();
      Waits.Deadline next = TimeOptions.nextRound(instance, instance.plan.node(ordinal), loop, now);
      instance.tasks[ordinal] = instance.task(ordinal).nested(runs, now, next.time());
      if (next.failure() != null) {
        Flow.failed(instance, ordinal, next.failure());
      }
      return;
    }
    String step = instance.plan.node(ordinal).id();
    int rounds = keeps ? runs.next() : loop.max();
    String message = "the condition of '" + step + "' was not true after " + rounds + " rounds";
    Flow.failed(instance, ordinal, new Event.Failure(ROUNDS, message));
  }

  /**
   * Returns whether a retry continues a loop that has failed after a round. From its beginning, it
   * would lose the signals that it has taken, and give new ones the idempotency keys of these.
   */
  static boolean keepsRounds(Repeat loop, TaskState task) {
    Event.Failure error = task.error();
    return loop.body().waits()
        && error != null
        && (error.code().equals(ROUNDS) || error.code().equals(TimeOptions.INVALID));
  }

  /** Starts the next round, or the next elements. If the list has ended, completes the step. */
  static void nextRound(InstanceDraft instance, int ordinal) {
    RunNested work = (RunNested) instance.plan.node(ordinal).work();
    if (!startNext(instance, ordinal, work)) {
      LoopResults.complete(instance, instance.plan.node(ordinal));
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
    NestedRuns before = runs(instance, ordinal);
    NestedRuns runs = before.failed(cause);
    for (UUID id : before.open()) {
      InstanceState nested = instance.decision.instances.get(id);
      if (nested == null) {
        runs = runs.ended(id);
      } else if (nested.phase == Phase.HELD) {
        runs = runs.ended(id).holding(id);
      }
    }
    instance.tasks[ordinal] = instance.task(ordinal).with(runs);
    if (runs.open().isEmpty()) {
      Flow.failed(instance, ordinal, cause);
    } else {
      cancelOpen(instance, ordinal, false);
    }
  }

  /** Cancels the nested instances that have not ended. No more of them start. */
  static void cancelOpen(InstanceDraft instance, int ordinal, boolean now) {
    NestedRuns runs = runs(instance, ordinal);
    instance.tasks[ordinal] =
        instance.task(ordinal).nested(runs, instance.context.now(), Long.MAX_VALUE);
    String reason = "workflow instance " + instance.id() + " ends";
    Event.Failure stopped = !now && Blocks.isStopping(instance) ? instance.error : null;
    for (UUID nested : runs.open()) {
      if (stopped == null) {
        instance.decision.followUps.add(new FollowUp.Cancel(nested, reason, now));
      } else if (Finishes.isStopping(instance)) {
        instance.decision.followUps.add(new FollowUp.StopFinished(nested, stopped.message()));
      } else {
        instance.decision.followUps.add(new FollowUp.Stop(nested, stopped.message()));
      }
    }
  }

  static NestedRuns runs(InstanceDraft instance, int ordinal) {
    @Nullable NestedRuns runs = instance.task(ordinal).runs();
    if (runs == null) {
      throw new IllegalStateException("internal error: no nested instances in step " + ordinal);
    }
    return runs;
  }
}
