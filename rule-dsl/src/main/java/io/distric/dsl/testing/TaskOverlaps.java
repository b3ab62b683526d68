package io.distric.dsl.testing;

import io.distric.dsl.ast.Expectation;
import io.distric.dsl.testing.WorkflowTrials.Attempt;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Applies the option {@code during} of one expectation. Confined to one thread. */
final class TaskOverlaps {

  private final PlayedStory story;
  private final Expectation.Task expected;

  /** The runs of the task that {@code during} names. */
  private final List<StepRun> others;

  /** Whether two runs that both take time were compared. */
  private boolean hasCompared;

  TaskOverlaps(PlayedStory story, Expectation.Task expected) {
    this.story = story;
    this.expected = expected;
    this.others =
        expected.during().stream()
            .flatMap(
                name ->
                    story.runs().stream()
                        .filter(run -> !run.child())
                        .flatMap(run -> run.steps().stream())
                        .filter(step -> name.equals(step.workflow() + "." + step.step())))
            .toList();
  }

  /** Returns a line for each expected label that a run lacks. */
  static List<String> differences(Map<String, Value> labels, StepRun step) {
    List<String> differences = new ArrayList<>();
    labels.forEach(
        (name, wanted) -> {
          String text = step.labels().get(name);
          Value found = text == null ? Value.Missing.MISSING : new Value.Text(text);
          SelectionDifferences.compare("label " + name, wanted, found, differences);
        });
    return differences;
  }

  /**
   * Returns whether a run overlaps another one with the labels. True without the option.
   *
   * @param notes gets the reason
   */
  boolean selects(StepRun step, Map<String, Value> labels, List<String> notes) {
    String name = expected.during().orElse(null);
    if (name == null) {
      return true;
    }
    for (StepRun other : others) {
      if (isSame(other, step) || !differences(labels, other).isEmpty()) {
        continue;
      }
      hasCompared |= takesTime(step) && takesTime(other);
      for (Attempt attempt : other.attempts()) {
        if (step.attempts().stream().anyMatch(attempt::overlaps)) {
          notes.add("overlapped the attempt of '" + name + "' from " + story.shown(attempt.from()));
          return true;
        }
      }
    }
    notes.add("overlapped no such run of '" + name + "'");
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // Two runs can be equal in all their parts.
  private static boolean isSame(StepRun one, StepRun other) {
    return one == other;
  }

  private static boolean takesTime(StepRun step) {
    return step.attempts().stream().anyMatch(attempt -> attempt.until() > attempt.from());
  }

  /** Returns a failure if no two runs could have overlapped, whatever the workflows do. */
  Optional<Failure> unproven(List<String> details) {
    if (expected.during().isEmpty() || hasCompared) {
      return Optional.empty();
    }
    String sentence =
        "this proves nothing, because it needs such a run of '%s.%s' and another of '%s' that both take time; start both, and add with { takes: 1m } to their mocks"
            .formatted(expected.workflow(), expected.step(), expected.during().get());
    return Optional.of(
        new Failure(
            expected.span(), sentence, details.stream().limit(PlayedStory.SHOWN_MAX).toList()));
  }
}
