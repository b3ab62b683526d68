package io.distric.workflow.decide.flow;

import io.distric.api.Event;
import io.distric.workflow.decide.draft.Causes;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.decide.effects.PassedPoints;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.state.effects.EndCause;
import io.distric.workflow.state.effects.Point;
import io.distric.workflow.state.instance.Phase;
import io.distric.workflow.state.steps.FailedElements;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a {@code foreach} with {@code keep_going}. It collects the failures of its elements,
 * and fails when the others have ended. This failure counts as a commit, so that a retry can go on.
 *
 * <p>The {@link FailedElements} outlast a move to a version without the option.
 */
public final class KeepGoing {

  /** Maximum number of elements that an error lists. */
  private static final int LISTED_MAX = 100;

  private KeepGoing() {}

  /** Returns whether a loop puts off the end of an element that has not completed. */
  static boolean putsOff(InstanceDraft instance, PlanNode node, EndCause cause) {
    if (!(node.work() instanceof PlanNode.Foreach loop) || loop.keepGoing() == 0) {
      return false;
    }
    boolean stopsElements =
        instance.phase() == Phase.SETTLING || instance.runs(node.ordinal()).failure() != null;
    return !(stopsElements && Causes.wasCut(cause));
  }

  private static boolean isStop(Event.Failure failure) {
    return failure.code().equals(Causes.CANCELLED) || failure.code().equals(Causes.INTERRUPTED);
  }

  /** Returns whether a loop starts no further element. */
  static boolean hasReachedLimit(PlanNode.Foreach loop, NestedRuns runs) {
    return runs.failedElements().sinceRetry() >= Math.max(1, loop.keepGoing());
  }

  /** Returns whether an element has to wait until the failed ones have run again. */
  static boolean comesLater(NestedRuns runs, int number) {
    return runs.failedElements().comeFirst() && !runs.failedElements().contains(number);
  }

  /** Records the failure of a loop that has failed elements, and returns it. */
  public static Event.Failure fail(InstanceDraft instance, PlanNode node) {
    NestedRuns runs = instance.runs(node.ordinal());
    Event.Failure failure = summary(node, runs);
    instance.step(node).progress(runs.failed(failure));
    commitIfFailed(instance, node);
    return failure;
  }

  /** Also a limit that the loop has exceeded must not take back the completed elements. */
  static void commitIfFailed(InstanceDraft instance, PlanNode node) {
    if (instance.runs(node.ordinal()).failedElements().size() > 0) {
      PassedPoints.note(instance, node, Point.Kind.FAILED_LOOP);
    }
  }

  /** The message ends with that of the first failure, by which readers find the failed step. */
  private static Event.Failure summary(PlanNode node, NestedRuns runs) {
    FailedElements failed = runs.failedElements();
    List<String> listed = new ArrayList<>();
    int left = 0;
    for (int number = 0; number < runs.items().size(); number++) {
      if (!failed.contains(number)) {
        left += runs.results().get(number) == null ? 1 : 0;
      } else if (listed.size() < LISTED_MAX) {
        listed.add(number + " (" + failed.codes().get(number) + ")");
      }
    }
    Event.Failure first = Objects.requireNonNull(failed.first());
    String message =
        failed.size()
            + " of "
            + runs.items().size()
            + " elements of '"
            + node.id()
            + "' failed: "
            + String.join(", ", listed)
            + (failed.size() > listed.size() ? " and others" : "")
            + (left == 0 ? "" : "; " + left + " more did not run to the end")
            + "; the first was "
            + first.message();
    return new Event.Failure(first.code(), message, first.details());
  }

  /**
   * Returns the number of a nested instance that has failed with failed elements, or -1.
   *
   * @param anyFailure true if an instance counts also without failed elements
   */
  public static int failedRun(NestedRuns runs, boolean anyFailure) {
    for (int number = 0; number < runs.stopped().byNumber().size(); number++) {
      StoppedRun run = runs.stopped().get(number);
      if (anyFailure ? run != null && !isStop(run.cause()) : hasFailedWithElements(run)) {
        return number;
      }
    }
    return -1;
  }

  /** Returns whether a nested instance has failed, and a loop in it has failed elements. */
  static boolean hasFailedWithElements(@Nullable StoppedRun run) {
    return run != null
        && !isStop(run.cause())
        && run.steps().stream().anyMatch(it -> hasFailedElements(it.task()));
  }

  /** Returns whether a loop has failed elements, or one inside a failed run of a step. */
  public static boolean hasFailedElements(@Nullable TaskState task) {
    NestedRuns runs = NestedRuns.of(task);
    return runs != null && (runs.failedElements().size() > 0 || failedRun(runs, false) >= 0);
  }
}
