package io.distric.verticle.authoring;

import io.distric.api.Event;
import io.distric.api.Status;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.WorkflowCalls;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import io.distric.protocol.Assignment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Records which steps have started, in the tested workflow and in its child workflows. */
final class TrialSteps {

  /** End of the part before the id of a step inside a loop: {@code each_item[3].}. */
  private static final String PLACE_END = "].";

  private final Map<String, Workflow> workflows;
  private final String tested;

  /** The steps that have started, in this order, by the ids of their tasks. */
  private final Map<UUID, Started> started = new LinkedHashMap<>();

  /** A step, and the instance whose workflow contains it. */
  private record Started(UUID instance, StepRun run) {}

  TrialSteps(Map<String, Workflow> workflows, String tested) {
    this.workflows = workflows;
    this.tested = tested;
  }

  /**
   * A step that began to wait for a signal.
   *
   * @param instance instance to which the signal must be sent
   * @param workflow id of the workflow that contains the step
   * @param step the step
   */
  record Waiting(UUID instance, String workflow, Step.Wait step) {
    String signal() {
      return step.signal().orElseThrow();
    }
  }

  /** Records started steps, and returns those that wait for a signal. */
  List<Waiting> follow(List<Event> events) {
    List<Waiting> waiting = new ArrayList<>();
    for (Event event : events) {
      if (event instanceof Event.TaskChanged changed
          && (changed.status() == Status.RUNNING || changed.status() == Status.PENDING)) {
        String id = id(changed.step());
        StepRun run = new StepRun(changed.workflow(), id, changed.time(), Value.Missing.MISSING);
        started.putIfAbsent(changed.task(), new Started(changed.instance(), run));
        waits(changed.workflow(), id)
            .map(step -> new Waiting(changed.instance(), changed.workflow(), step))
            .ifPresent(waiting::add);
      }
    }
    return waiting;
  }

  private static String id(String path) {
    int end = path.lastIndexOf(PLACE_END);
    return end < 0 ? path : path.substring(end + PLACE_END.length());
  }

  private Optional<Step.Wait> waits(String workflow, String id) {
    Workflow found = workflows.get(workflow);
    return found == null
        ? Optional.empty()
        : found.allSteps().stream()
            .filter(step -> step.id().equals(id))
            .filter(Step.Wait.class::isInstance)
            .map(Step.Wait.class::cast)
            .filter(step -> step.signal().isPresent())
            .findFirst();
  }

  /** Records the parameters of a task. */
  void assigned(Assignment attempt) {
    started.computeIfPresent(
        attempt.task(),
        (_, step) -> {
          StepRun run = step.run;
          Value params = Json.trusted(attempt.input());
          return new Started(
              step.instance, new StepRun(run.workflow(), run.step(), run.at(), params));
        });
  }

  /** The workflow that contains a task that has started. */
  String workflow(UUID task) {
    Started step = started.get(task);
    return step == null ? tested : step.run.workflow();
  }

  /** Returns all steps that have started, in this order. */
  List<StepRun> all() {
    return started.values().stream().map(Started::run).toList();
  }

  /** Returns the steps of a child instance, and those of all workflows that it can start. */
  List<StepRun> ofChild(UUID instance, String workflow) {
    Set<String> inner =
        WorkflowCalls.started(
            Objects.requireNonNull(workflows.get(workflow)),
            id -> Optional.ofNullable(workflows.get(id)));
    return started.values().stream()
        .filter(step -> step.instance.equals(instance) || inner.contains(step.run.workflow()))
        .map(Started::run)
        .toList();
  }
}
