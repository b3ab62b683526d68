package io.distric.dsl.explore;

import io.distric.dsl.ast.Step;
import io.distric.dsl.testing.StoryEffects;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.Call;
import io.distric.dsl.testing.WorkflowTrials.Run;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.testing.WorkflowTrials.Trial;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Tells what an instance has done, in the order of time.
 *
 * @param steps the started steps of the instance and its children, by {@code WORKFLOW.STEP}
 */
record Narration(Application application, StoryEffects effects, Run run, Map<String, Step> steps) {

  /** The end of a story matters most, so a longer one loses its beginning. */
  private static final int PHRASES_MAX = 14;

  /** Returns one line. A loop has each of its phrases once. */
  String text() {
    if (run.trial() instanceof Trial.Refused(String why)) {
      return "the story stops: " + why;
    }
    List<String> phrases =
        inOrderOfEnds().stream().flatMap(it -> phrase(it).stream()).distinct().toList();
    return phrases.size() <= PHRASES_MAX
        ? String.join(", ", phrases)
        : "..., "
            + String.join(", ", phrases.subList(phrases.size() - PHRASES_MAX, phrases.size()));
  }

  /** A wait with {@code while} begins before its steps, and ends behind them. */
  private List<StepRun> inOrderOfEnds() {
    List<StepRun> ordered = new ArrayList<>();
    Deque<StepRun> around = new ArrayDeque<>();
    for (StepRun step : run.steps()) {
      while (!around.isEmpty() && !contains(around.element(), step)) {
        ordered.add(around.pop());
      }
      if (steps.get(step.name()) instanceof Step.Wait wait && wait.block().isPresent()) {
        around.push(step);
      } else {
        ordered.add(step);
      }
    }
    ordered.addAll(around);
    return ordered;
  }

  private boolean contains(StepRun wait, StepRun step) {
    return !step.workflow().equals(wait.workflow())
        || step.step().equals(Step.Block.id(wait.step()))
        || Step.all(List.of(Objects.requireNonNull(steps.get(wait.name())))).stream()
            .anyMatch(it -> it.id().equals(step.step()));
  }

  private Optional<String> phrase(StepRun step) {
    String name = name(step, step.step());
    return Optional.ofNullable(
        switch (steps.get(step.name())) {
          case null -> undo(step).orElse(null);
          case Step.Task _ -> task(step, name).orElse(null);
          case Step.Wait wait when wait.signal().isPresent() -> signal(step, wait).orElse(null);
          case Step.Fail fail ->
              (fail.escalates() ? "escalates" : "gives up") + " at step '" + name + "'";
          case Step.Finish _ -> "finishes at step '" + name + "'";
          case Step.Detached start ->
              step.failed() ? name + " fails" : "starts " + start.workflow();
          default -> null;
        });
  }

  private String name(StepRun step, String id) {
    return step.workflow().equals(run.workflow()) ? id : step.workflow() + "." + id;
  }

  private Optional<String> task(StepRun step, String name) {
    if (step.stage() == StepRun.Stage.COMPLETED) {
      return Optional.of(name).filter(_ -> isWorthTelling(application.task(step.name())));
    }
    return Optional.of(name + (step.failed() ? failure(step) : " is interrupted"));
  }

  private static boolean isWorthTelling(TaskFacts task) {
    return !task.type().startsWith("core.") || task.owner().undo().isPresent();
  }

  private String failure(StepRun step) {
    return effects.of(step).isEmpty() ? " fails" : " takes effect but reports an error";
  }

  private Optional<String> undo(StepRun step) {
    return step.calls().stream()
        .findFirst()
        .map(Call::task)
        .map(application::task)
        .filter(TaskFacts::isUndo)
        .filter(it -> steps.containsKey(step.workflow() + "." + it.owner().id()))
        .map(
            it ->
                step.failed()
                    ? "the undo of " + name(step, it.owner().id()) + failure(step)
                    : name(step, it.owner().id()) + " is undone");
  }

  private Optional<String> signal(StepRun step, Step.Wait wait) {
    String signals = String.join(" or ", wait.signals());
    return switch (step.stage()) {
      case COMPLETED -> step.signal().map("receives "::concat);
      case FAILED ->
          Optional.of(
              wait.timesOut()
                  ? "the wait '" + name(step, step.step()) + "' ends without a signal"
                  : "stops waiting for " + signals);
      case OPEN ->
          switch (run.ending()) {
            case OPEN -> Optional.of("waits for " + signals);
            case CANCELLED -> Optional.of("is cancelled while it waits for " + signals);
            default -> Optional.empty();
          };
    };
  }
}
