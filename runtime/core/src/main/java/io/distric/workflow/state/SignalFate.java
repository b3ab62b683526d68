package io.distric.workflow.state;

import io.distric.api.InstanceRecord;
import io.distric.api.Status;
import io.distric.codec.WireReader;
import io.distric.codec.WireWriter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.Undoing;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.Carried;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TakenSignals;
import io.distric.workflow.state.steps.TakenSignals.Taken;
import io.distric.workflow.state.steps.TaskState;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The fate of a signal that an instance has got: whether it was used, or can still be used.
 *
 * @param awaitsRetry whether the instance has failed, and a retry would continue with the signal
 * @param failedSteps the optional steps after its wait that have failed
 */
public record SignalFate(SignalProgress progress, boolean awaitsRetry, List<String> failedSteps) {

  /** The fate of a signal whose instance this node does not know. */
  public static final SignalFate UNKNOWN = new SignalFate(SignalProgress.PENDING, false, List.of());

  /**
   * Returns the fate in an instance that is open, or that a retry can continue; else it is empty.
   *
   * @param outermost the instance itself, or the outermost one that contains it
   */
  public static Optional<SignalFate> of(
      UUID instance, UUID outermost, long signal, EngineState state) {
    InstanceState open = state.instances.get(instance);
    if (open != null && open.phase != Phase.HELD) {
      return Optional.of(
          new SignalFate(
              SignalProgress.ofOpen(open, signal, state.instances),
              false,
              open.attempts.taken().failedAfter(signal)));
    }
    InstanceState failed = state.deadLetters.get(instance);
    if (failed != null) {
      return Optional.of(
          ofStopped(
              failed.signals,
              failed.attempts.taken(),
              signal,
              !isUndone(failed),
              it -> keepsWait(failed, it)));
    }
    InstanceState outer = instance.equals(outermost) ? null : state.openOrFailed(outermost);
    return outer == null || isUndone(outer)
        ? Optional.empty()
        : stoppedIn(outer, state)
            .filter(run -> run.id().equals(instance))
            .findFirst()
            .map(
                run ->
                    ofStopped(
                        run.signals(),
                        run.attempts().taken(),
                        signal,
                        true,
                        it -> keepsWait(run, it.path())));
  }

  /** Returns the fate in an instance that has ended for good. */
  public static SignalFate of(InstanceRecord ended, long signal) {
    byte[] stored = ended.fields().bytes(Field.STEPS_FAILED_AFTER_SIGNALS);
    TakenSignals taken =
        stored == null ? TakenSignals.NONE : TakenSignals.readFrom(new WireReader(stored));
    return new SignalFate(SignalProgress.of(ended, signal), false, taken.failedAfter(signal));
  }

  /** Adds the fates of the signals of an instance to the fields of its last record. */
  public static TaggedFields addTo(TaggedFields fields, InstanceState ended, Status status) {
    TaggedFields all = SignalProgress.addTo(fields, ended, status);
    List<Taken> noted =
        ended.attempts.taken().all().stream().filter(it -> !it.failed().isEmpty()).toList();
    if (noted.isEmpty()) {
      return all;
    }
    WireWriter out = new WireWriter(64);
    new TakenSignals(noted).writeTo(out);
    return all.withBytes(Field.STEPS_FAILED_AFTER_SIGNALS, out.toByteArray());
  }

  private static SignalFate ofStopped(
      List<Signal> held,
      TakenSignals taken,
      long signal,
      boolean continues,
      Predicate<Taken> keepsWait) {
    boolean kept =
        held.stream().anyMatch(it -> it.id() == signal)
            || taken.all().stream()
                .anyMatch(it -> it.id() == signal && it.isOpen() && keepsWait.test(it));
    return new SignalFate(
        SignalProgress.ofStopped(held, taken, signal),
        (continues && kept)
            || held.stream().anyMatch(it -> it.id() == signal && it.start() != null),
        taken.failedAfter(signal));
  }

  /** A retry of such an instance only repeats its failed undos. */
  public static boolean isUndone(InstanceState instance) {
    return instance.effects != null && instance.effects.undoing() != Undoing.NONE;
  }

  /** Returns the stopped instances that a retry would continue, at any depth. */
  public static Stream<StoppedRun> stoppedIn(InstanceState instance, EngineState state) {
    Stream<StoppedRun> own =
        Arrays.stream(instance.header.plan.nodes)
            .flatMap(
                node ->
                    Stream.ofNullable(instance.tasks.get(node.ordinal()))
                        .filter(it -> !it.isFinished(node)))
            .flatMap(SignalFate::stoppedIn);
    return Stream.concat(
        own,
        instance.openNested(state.instances::get).stream().flatMap(it -> stoppedIn(it, state)));
  }

  private static Stream<StoppedRun> stoppedIn(TaskState task) {
    NestedRuns runs = task.runs();
    if (runs == null || task.stage() == TaskState.Stage.COMPLETED) {
      return Stream.empty();
    }
    return IntStream.range(0, runs.stopped().byNumber().size())
        .boxed()
        .flatMap(number -> Stream.ofNullable(runs.stopped().get(number)))
        .flatMap(
            run ->
                Stream.concat(
                    Stream.of(run),
                    run.steps().stream()
                        .flatMap(it -> Stream.ofNullable(it.task()))
                        .flatMap(SignalFate::stoppedIn)));
  }

  /**
   * Returns whether the wait that has taken an open signal keeps its result in a failed or a
   * retried instance. It does not if it, or a step around it, starts from its beginning.
   */
  public static boolean keepsWait(InstanceState instance, Taken signal) {
    PlanNode node = instance.header.plan.named(signal.path().getFirst().id());
    if (node == null) {
      // A move has removed the step.
      return true;
    }
    TaskState task = instance.tasks.get(node.ordinal());
    return task != null && (task.isFinished(node) || keepsWait(task, signal.path()));
  }

  private static boolean keepsWait(StoppedRun run, List<TakenSignals.Step> path) {
    return run.steps().stream()
        .filter(step -> step.id().equals(path.getFirst().id()))
        .allMatch(step -> keepsWait(step.task(), path));
  }

  private static boolean keepsWait(@Nullable TaskState task, List<TakenSignals.Step> path) {
    NestedRuns runs = NestedRuns.of(task);
    if (task != null && task.stage() == TaskState.Stage.COMPLETED) {
      return true;
    }
    if (runs == null || path.size() == 1) {
      return false;
    }
    int number = path.getFirst().number();
    StoppedRun stopped = runs.stopped().get(number);
    return stopped == null
        ? hasCompleted(runs, number)
        : keepsWait(stopped, path.subList(1, path.size()));
  }

  private static boolean hasCompleted(NestedRuns runs, int number) {
    if (runs.items().size() > 0) {
      return runs.results().get(number) != null;
    }
    Carried carried = runs.carried();
    return carried != null
        ? number < carried.rounds()
        : number < runs.next() - (runs.failure() == null ? 0 : 1);
  }
}
