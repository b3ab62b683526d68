package io.distric.workflow;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step in the graph of an instance, whether it has run or not. See {@link InstanceQueries#graph}.
 *
 * @param type task type, or the word for another step, such as {@code switch}
 * @param part {@code main}, {@code undo} or {@code on_failure}
 * @param after ids of the steps that must end first
 * @param conditions when the step runs, for people; empty if it always runs
 * @param undo id of the step that undoes this one, or null
 * @param progress of a {@code foreach} that has started, while the engine has the instance
 * @param input the input of a task as JSON; null if it was not asked for, or is not known
 */
public record GraphStep(
    String id,
    String type,
    String part,
    List<String> after,
    List<String> conditions,
    @Nullable String undo,
    @Nullable Progress progress,
    byte @Nullable [] input) {

  public GraphStep {
    after = List.copyOf(after);
    conditions = List.copyOf(conditions);
  }

  /** Returns the step with other conditions. */
  GraphStep with(List<String> lines) {
    return new GraphStep(id, type, part, after, lines, undo, progress, input);
  }

  /** The number of completed elements of a loop, and the number of all elements. */
  public record Progress(int completed, int total) {}
}
