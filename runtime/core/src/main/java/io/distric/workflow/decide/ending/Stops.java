package io.distric.workflow.decide.ending;

import io.distric.api.Event;
import io.distric.api.ends.EndReason;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.FollowUp;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.draft.Turn;
import io.distric.workflow.decide.effects.Failings;
import io.distric.workflow.decide.effects.Refusals;
import io.distric.workflow.decide.flow.Compensation;
import io.distric.workflow.decide.flow.Endings;
import io.distric.workflow.decide.flow.KeepGoing;
import io.distric.workflow.decide.flow.NestedEnds;
import io.distric.workflow.decide.flow.NestedSteps;
import io.distric.workflow.decide.flow.SignalWork;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.End;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.instance.Phase.Transition;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Spreads an end: outwards to its scope, and from there to everything inside. Undoes nothing. */
final class Stops {

  private Stops() {}

  /** Lets an instance wait for its attempts. The rest of its scope stops meanwhile. */
  static void settle(InstanceDraft instance) {
    if (instance.phase() == Phase.SETTLING) {
      return;
    }
    EndCause cause = Objects.requireNonNull(instance.record().cause());
    End end = cause.requireEnd();
    Nesting nesting = instance.header().nesting;
    boolean catches = Scopes.catches(instance, end);
    if (catches && !(end instanceof End.Escalated)) {
      Compensation.enter(instance, Transition.SETTLE);
      return;
    }
    instance.take(Transition.SETTLE);
    if (nesting != null && !catches && !(end instanceof End.Stopped)) {
      instance.follow(new Outwards(nesting.outer(), nesting.ordinal(), nesting.number(), cause));
    }
  }

  /** Tells an instance of the failure of a nested one that still waits for its attempts. */
  private record Outwards(UUID instance, int ordinal, int number, EndCause cause)
      implements FollowUp.OfEffectRules {

    @Override
    public void decide(InstanceDraft outer, Turn turn) {
      outer.decision().processes(ordinal);
      if (outer.error() != null || !outer.isIn(ordinal, TaskState.Stage.NESTED)) {
        return;
      }
      PlanNode node = outer.node(ordinal);
      NestedRuns runs = outer.runs(ordinal);
      Event.Failure failure =
          Objects.requireNonNullElse(
              runs.failure(),
              NestedEnds.at(NestedEnds.place(outer, node, number), cause.failure()));
      outer.step(ordinal).progress(runs.failed(failure));
      Endings.begin(outer, ordinal, failure, Failings.ofNested(outer, node, cause));
    }
  }

  /** Returns the requests that stop the nested instances of a step. */
  static Function<UUID, FollowUp> inwards(InstanceDraft outer, PlanNode step) {
    End end = step.part() == PlanNode.Part.MAIN ? Causes.end(outer) : null;
    Event.Failure cancelled = new Event.Failure(Causes.CANCELLED, NestedSteps.ends(outer));
    if (end == null) {
      // Only the loop has failed so far.
      End own = Failings.of(outer, step.ordinal(), cancelled);
      End passedOn =
          own instanceof End.Escalated
              ? own
              : new End.Cancelled(Objects.requireNonNull(own.reason()));
      return nested -> new Inwards(nested, cancelled, passedOn);
    }
    if (!end.isStop()) {
      return nested -> new Inwards(nested, cancelled, new End.Stopped(End.By.FAILURE));
    }
    End.By by = end.isFinish() ? End.By.FINISH : End.By.WAIT;
    return nested ->
        new Inwards(nested, Objects.requireNonNull(outer.error()), new End.Stopped(by));
  }

  private record Inwards(UUID instance, Event.Failure error, End end)
      implements FollowUp.OfEffectRules {

    @Override
    public void decide(InstanceDraft nested, Turn turn) {
      stop(nested, error, end);
    }
  }

  /** Stops an instance. One that is ending already goes on with that. */
  static void stop(InstanceDraft instance, Event.Failure error, End end) {
    if (end.isStop()) {
      boolean isUndone =
          !end.isFinish() && instance.plan().body == null && instance.plan().compensates;
      SignalWork.stops(instance, -1, isUndone);
    }
    if (instance.error() == null) {
      Endings.begin(instance, -1, error, end);
    } else if (Refusals.mayAwaitAnswer(instance)) {
      // Otherwise a worker could still start the task.
      Endings.settle(instance);
    }
  }

  /**
   * Fails the loops, blocks and children in which something has failed while the instance stopped.
   */
  static void failSteps(InstanceDraft instance) {
    int failed = instance.failedTask();
    if (failed >= 0 && instance.isIn(failed, TaskState.Stage.CANCELLED)) {
      failStep(instance, instance.node(failed));
    }
    if (!Causes.isStopping(instance) || Causes.isUndoneByWait(instance)) {
      return;
    }
    for (PlanNode node : instance.plan().nodes) {
      if (instance.isIn(node.ordinal(), TaskState.Stage.CANCELLED)
          && noteFailure(instance, node)
          && instance.failedTask() < 0) {
        Event.Failure failure = failStep(instance, node);
        EndReason reason = Failings.of(instance, node.ordinal(), failure).reason();
        instance.fail(failure, node.ordinal());
        Causes.record(instance, failure, new End.Escalated(Objects.requireNonNull(reason)));
      }
    }
  }

  private static Event.Failure failStep(InstanceDraft instance, PlanNode node) {
    NestedRuns runs = NestedRuns.of(instance.find(node.ordinal()));
    Event.Failure own =
        Objects.requireNonNull(
            runs == null || runs.failure() == null ? instance.error() : runs.failure());
    instance.step(node).failAfterAll(NestedSteps.withFailedUndo(instance, node, own));
    Refusals.noteFailure(instance, node);
    return own;
  }

  /**
   * A stop must not hide a failure. Gives a stopped step its failure, and returns whether it has
   * one.
   */
  private static boolean noteFailure(InstanceDraft instance, PlanNode node) {
    NestedRuns runs = instance.task(node.ordinal()).runs();
    if (runs == null) {
      return false;
    }
    if (runs.failedElements().size() > 0) {
      instance.step(node).progress(runs.with(runs.failedElements().comingFirst(true)));
      var _ = KeepGoing.fail(instance, node);
      return true;
    }
    for (EndedRun run : instance.record().ended().list()) {
      EndCause cause = run.record().cause();
      if (cause != null && run.place().step().equals(node.id()) && hasFailed(run, cause, runs)) {
        instance
            .step(node)
            .progress(runs.failed(NestedEnds.at(run.place().description(), cause.failure())));
        return true;
      }
    }
    return false;
  }

  /** The verdict finds a failed undo itself. An earlier failure that a retry has reset is over. */
  private static boolean hasFailed(EndedRun run, EndCause cause, NestedRuns runs) {
    if (cause.isDecided()) {
      return cause.isTroubled() && !run.record().hasFailedUndo();
    }
    return cause.requireEnd().isFailure()
        && (runs.failure() != null || hasFailedElements(run.steps()));
  }

  /** Returns whether a loop in a stopped instance has failed elements, at any depth. */
  private static boolean hasFailedElements(@Nullable StoppedRun run) {
    return run != null
        && run.steps().stream()
            .flatMap(it -> Stream.ofNullable(NestedRuns.of(it.task())))
            .anyMatch(
                it ->
                    it.failedElements().size() > 0
                        || IntStream.range(0, it.stopped().byNumber().size())
                            .anyMatch(n -> hasFailedElements(it.stopped().get(n))));
  }
}
