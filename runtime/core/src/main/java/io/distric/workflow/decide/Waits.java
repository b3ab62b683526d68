package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.command.EngineFeature;
import io.distric.command.Requester;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.value.Functions;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.Lineage;
import io.distric.workflow.state.Protection;
import io.distric.workflow.state.Signal;
import io.distric.workflow.state.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles steps that wait for a signal or a time. A signal to an instance reaches the steps of all
 * its nested instances too. Each signal is used once: by the step that waits for it, or else by the
 * next step that begins to wait for it.
 */
final class Waits {

  /** Longer waits never end by themselves. */
  private static final Duration LENGTH_MAX = Duration.ofDays(3_650_000);

  private Waits() {}

  static void start(InstanceDraft instance, PlanNode node, PlanNode.Wait work) {
    int ordinal = node.ordinal();
    long now = instance.context.now();
    Deadline end = deadline(instance, node, work, now);
    instance.tasks[ordinal] = TaskState.paused(now, end.time());
    instance.emit(ordinal, Status.PENDING, null, null);
    if (end.failure() != null) {
      instance.decision.followUps.add(new FollowUp.Fail(instance.id(), ordinal, end.failure()));
      return;
    }
    SignalWork.waitBegins(instance, ordinal);
    if (!work.signals().isEmpty()) {
      instance.decision.followUps.add(new FollowUp.TakeSignal(instance.id(), ordinal));
    }
  }

  /**
   * The time at which a wait ends by itself.
   *
   * @param time {@link Long#MAX_VALUE}: never
   * @param failure why the time cannot be computed, or null
   */
  record Deadline(long time, Event.@Nullable Failure failure) {}

  /** Computes the end of a wait that has begun at {@code start}. It is not before the start. */
  static Deadline deadline(InstanceDraft instance, PlanNode node, PlanNode.Wait work, long start) {
    long time =
        work.timeoutMillis() == Long.MAX_VALUE ? Long.MAX_VALUE : start + work.timeoutMillis();
    if (work.length() != null) {
      return switch (timeOrSame(instance, work.length().evaluate(instance.scope()))) {
        case Value.Length(Duration length) -> new Deadline(end(start, length), null);
        case Value.Time(Instant end) -> new Deadline(end(start, end), null);
        case Value _ ->
            noTime(time, "'" + node.id() + "' needs a duration such as 10m, or a timestamp");
      };
    }
    if (work.timeout() != null) {
      Value value = timeOrSame(instance, work.timeout().evaluate(instance.scope()));
      if (!(value instanceof Value.Length(Duration length))) {
        return noTime(
            time, TimeOptions.needs(instance, "timeout", node.id(), TimeOptions.DURATION, value));
      }
      time = end(start, length);
    }
    if (work.until() != null) {
      Value value = timeOrSame(instance, work.until().evaluate(instance.scope()));
      if (!(value instanceof Value.Time(Instant end))) {
        return noTime(time, TimeOptions.needs(instance, "until", node.id(), "a timestamp", value));
      }
      time = Math.min(time, end(start, end));
    }
    return new Deadline(time, null);
  }

  private static Deadline noTime(long time, String message) {
    return new Deadline(time, new Event.Failure(PlanNode.Wait.NO_TIME, message));
  }

  private static long end(long start, Instant end) {
    return end(start, Duration.between(Instant.ofEpochMilli(start), end));
  }

  /** Inputs and results are JSON, in which timestamps and durations are texts. */
  private static Value timeOrSame(InstanceDraft instance, Value value) {
    return instance.context.has(EngineFeature.WAIT_FOR_TEXT)
            && value instanceof Value.Text(var text)
        ? Times.instant(text).<Value>map(Value.Time::new).orElse(Functions.durationOrSame(value))
        : value;
  }

  private static long end(long now, Duration length) {
    if (length.compareTo(LENGTH_MAX) > 0) {
      return Long.MAX_VALUE;
    }
    return length.isNegative() ? now : now + length.toMillis();
  }

  /** Extends the time-out of a wait for a signal by the time of a pause. Ignores other steps. */
  static void extend(InstanceDraft instance, PlanNode node, long millis) {
    TaskState task = instance.task(node.ordinal());
    if (task.stage() == TaskState.Stage.PAUSED && node.work() instanceof PlanNode.Wait wait) {
      instance.tasks[node.ordinal()] =
          task.extendedTo(extended(instance, wait, task.mark(), millis), millis);
    }
  }

  /** Returns the end of a wait after a pause. Only a time-out is extended, and only up to until. */
  static long extended(InstanceDraft instance, PlanNode.Wait wait, long end, long millis) {
    if (wait.signals().isEmpty() || end == Long.MAX_VALUE) {
      return end;
    }
    return wait.until() != null
            && timeOrSame(instance, wait.until().evaluate(instance.scope()))
                instanceof Value.Time(Instant until)
        ? Math.min(end + millis, end(end, until))
        : end + millis;
  }

  /** Ends a wait whose time has passed. */
  static void timeOut(InstanceDraft instance, int ordinal, PlanNode.Wait work) {
    if (work.signals().isEmpty()) {
      Flow.completed(instance, ordinal, InstanceDraft.NOTHING);
      return;
    }
    Flow.failed(
        instance,
        ordinal,
        new Event.Failure(
            Attempts.TIMEOUT,
            work.awaited() + " did not arrive " + limit(instance, ordinal, work)));
  }

  private static String limit(InstanceDraft instance, int ordinal, PlanNode.Wait work) {
    TaskState task = instance.task(ordinal);
    if (work.until() != null) {
      return "by " + Instant.ofEpochMilli(task.mark());
    }
    Duration limit =
        Duration.ofMillis(
            work.timeout() == null ? work.timeoutMillis() : task.mark() - task.startedAt());
    String time =
        instance.context.has(EngineFeature.DURATIONS_AS_IN_RULES)
            ? Times.spell(limit)
            : limit.toString();
    return "within " + time;
  }

  /** Completes a waiting step with a signal. */
  static void complete(EngineState state, InstanceDraft instance, int ordinal, Signal signal) {
    if (instance.plan.node(ordinal).work() instanceof PlanNode.Wait wait
        && wait.rule().isApproval()) {
      UnrecordedAnswer.add(state.values, instance, ordinal, signal);
      if (wait.rule().separate()) {
        Lineage lineage = Lineage.of(instance.toState(), state.instances::get);
        InstanceState outermost = lineage.outermost();
        instance
            .decision
            .draftOnce(outermost)
            .keep(outermost.attempts.approvals().with(signal.sender(), lineage.place(ordinal)));
      }
    }
    if (signal.requester().isUnidentified()
        && instance.header.nesting == null
        && instance.context.has(EngineFeature.GUARDS)) {
      String wait = Protection.key(instance.plan.workflow, instance.plan.node(ordinal).id());
      instance.keep(instance.toState().attempts.approvals().withUnidentified(wait));
    }
    SignalWork.taken(instance, ordinal, signal);
    String name = instance.context.has(EngineFeature.SIGNAL_CHOICE) ? signal.name() : "";
    instance.tasks[ordinal] = instance.task(ordinal).signalled(signal.sender(), name);
    Flow.completed(instance, ordinal, signal.payload());
  }

  /**
   * A step that waits for a signal.
   *
   * @param ordinal ordinal of the step
   * @param since engine time at which it began to wait
   */
  record Waiting(InstanceState instance, int ordinal, long since) {}

  /** Finds the step that has waited longest for a signal, in an instance and its nested ones. */
  static @Nullable Waiting find(Decision decision, InstanceState instance, Signal signal) {
    List<Waiting> found = new ArrayList<>();
    addWaiting(decision, instance, signal, found);
    return found.stream().min(Comparator.comparingLong(Waiting::since)).orElse(null);
  }

  private static void addWaiting(
      Decision decision, InstanceState instance, Signal signal, List<Waiting> found) {
    for (PlanNode node : instance.header.plan.nodes) {
      TaskState task = instance.tasks[node.ordinal()];
      if (task == null) {
        continue;
      }
      if (task.stage() == TaskState.Stage.PAUSED
          && takes(decision, instance, node.ordinal(), signal)) {
        found.add(new Waiting(instance, node.ordinal(), task.startedAt()));
      }
      if (task.stage() == TaskState.Stage.NESTED && task.runs() != null) {
        task.runs().open().stream()
            .flatMap(id -> Stream.ofNullable(decision.instances.get(id)))
            .forEach(nested -> addWaiting(decision, nested, signal, found));
      }
    }
  }

  /** Returns whether a waiting step takes a signal. */
  static boolean takes(Decision decision, InstanceState instance, int ordinal, Signal signal) {
    return instance.header.plan.node(ordinal).work() instanceof PlanNode.Wait wait
        && wait.signals().contains(signal.name())
        && mayAnswer(Lineage.of(instance, decision.instances::get), ordinal, wait, signal)
        && wait.rule().violations(signal.payload(), decision.context.language()).isEmpty()
        && (wait.where() == null
            || meets(new InstanceDraft(decision, instance), ordinal, signal, wait.where()));
  }

  private static boolean mayAnswer(
      Lineage lineage, int ordinal, PlanNode.Wait wait, Signal signal) {
    Requester sender = signal.requester();
    return Guards.signal(lineage, sender) == null
        && Guards.answer(lineage.outermost(), wait.rule(), lineage.place(ordinal), sender) == null;
  }

  /** Evaluates a condition in a copy of the instance, as if the signal had completed the step. */
  private static boolean meets(
      InstanceDraft copy, int ordinal, Signal signal, CompiledExpression where) {
    copy.tasks[ordinal] =
        copy.task(ordinal)
            .signalled(signal.sender(), signal.name())
            .completed(copy.ended + 1, copy.context.now(), signal.payload());
    return copy.isTrue(where);
  }

  /** Offers the unused signals to the waiting steps again, whose conditions have changed. */
  static void offerAgain(InstanceDraft instance) {
    if (instance.signals.isEmpty() || !instance.context.has(EngineFeature.SIGNAL_CHOICE)) {
      return;
    }
    for (int ordinal = 0; ordinal < instance.tasks.length; ordinal++) {
      TaskState task = instance.tasks[ordinal];
      if (task != null && task.stage() == TaskState.Stage.PAUSED) {
        instance.decision.followUps.add(new FollowUp.TakeSignal(instance.id(), ordinal));
      }
    }
  }

  /** Removes and returns the first signal that a step takes, or returns null. */
  static @Nullable Signal take(InstanceDraft instance, Predicate<Signal> takes) {
    for (Signal signal : instance.signals) {
      if (takes.test(signal)) {
        List<Signal> rest = new ArrayList<>(instance.signals);
        rest.remove(signal);
        instance.signals = List.copyOf(rest);
        return signal;
      }
    }
    return null;
  }
}
