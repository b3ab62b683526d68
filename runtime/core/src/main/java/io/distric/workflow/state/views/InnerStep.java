package io.distric.workflow.state.views;

import io.distric.api.Event;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step in a loop, a block or a child workflow that has given the step around it its failure.
 *
 * @param instance the nested instance that has the step
 */
public record InnerStep(UUID instance, String id) {

  /** Returns them from the outermost to the innermost; empty if the step has failed by itself. */
  static List<InnerStep> allIn(@Nullable TaskState failed) {
    NestedRuns runs = NestedRuns.of(failed);
    Event.Failure failure = runs == null ? null : runs.failure();
    if (runs == null || failure == null) {
      return List.of();
    }
    List<StoppedRun> stopped = new ArrayList<>();
    runs.stopped().byNumber().forEach(stopped::add);
    for (StoppedRun run : stopped) {
      // An optional step can have failed in the same way before.
      StoppedRun.Step step =
          run.steps().stream()
              .filter(it -> gave(it, failure))
              .max(Comparator.comparingInt(it -> Objects.requireNonNull(it.task()).order()))
              .orElse(null);
      if (step != null && !run.hasCompleted()) {
        InnerStep own = new InnerStep(run.id(), step.id());
        return Stream.concat(Stream.of(own), allIn(step.task()).stream()).toList();
      }
    }
    return List.of();
  }

  /** The failure of a nested instance has the code of its step, and ends with its message. */
  private static boolean gave(StoppedRun.Step step, Event.Failure failure) {
    TaskState task = step.task();
    Event.Failure own =
        task == null || task.stage() != TaskState.Stage.FAILED ? null : task.error();
    return own != null
        && own.code().equals(failure.code())
        && failure.message().endsWith(own.message());
  }
}
