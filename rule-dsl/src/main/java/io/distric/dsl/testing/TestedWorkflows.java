package io.distric.dsl.testing;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.story.StoryPaths;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.task.TaskDescriptions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the workflows that run in a test. The others need no mocks. */
final class TestedWorkflows {

  private final Map<String, Workflow> workflows = new HashMap<>();
  private final Set<String> named = new HashSet<>();
  private final Set<String> mocked = new HashSet<>();
  private final Map<String, List<Workflow>> families = new HashMap<>();
  private final Map<String, Set<String>> types = new HashMap<>();
  private final boolean takesTime;

  /** The workflows to which a rule gives the option {@code concurrency}. */
  private final Set<String> limitedByRules;

  private boolean all;

  TestedWorkflows(Model model, Test test) {
    takesTime = test.mocks().stream().anyMatch(mock -> mock.takes().isPresent());
    limitedByRules = takesTime ? limitedByRules(model) : Set.of();
    test.mocks().forEach(mock -> mocked.add(mock.task()));
    model.workflows().forEach(workflow -> workflows.put(workflow.id(), workflow));
    for (Test.Given given : test.givens()) {
      // Only the engine can tell whether it refuses a start or a signal.
      all |= given.refused() && given.direct().isEmpty();
      switch (given.direct().orElse(null)) {
        case null -> {}
        case Test.Direct.Start start -> named.add(start.workflow());
        case Test.Direct.Operation operation -> named.add(operation.workflow());
        case Test.Direct.Signal signal -> named.add(signal.workflow());
        case Test.Direct.Scheduled(String id) ->
            model.schedules().stream()
                .filter(schedule -> schedule.id().equals(id))
                .forEach(schedule -> named.add(schedule.workflow()));
      }
    }
    for (Expectation expectation : test.expectations()) {
      all |= expectation instanceof Expectation.Request;
      if (expectation instanceof Expectation.Ended ended) {
        named.add(ended.workflow());
      } else if (expectation instanceof Expectation.Task task) {
        named.add(task.workflow());
        task.during().ifPresent(this::nameWorkflowOf);
      } else if (expectation instanceof Expectation.Signal signal && signal.unused()) {
        named.add(signal.workflow());
      } else if (expectation instanceof Expectation.Cancel cancel && cancel.unused()) {
        named.add(cancel.workflow());
      } else if (expectation instanceof Expectation.Always always) {
        ReadPaths.of(always.condition()).forEach(path -> nameWorkflowOf(StoryPaths.name(path)));
      } else if (expectation instanceof Expectation.Reply) {
        model.workflows().stream().filter(Workflow::replies).forEach(it -> named.add(it.id()));
      }
    }
  }

  private static Set<String> limitedByRules(Model model) {
    return model.rules().stream()
        .flatMap(rule -> rule.effects().stream())
        .filter(Effect.Run.class::isInstance)
        .map(Effect.Run.class::cast)
        .filter(run -> run.options().find(Options.CONCURRENCY).isPresent())
        .map(Effect.Run::workflow)
        .collect(Collectors.toSet());
  }

  /** The ids of both the workflow and the task can contain dots. */
  private void nameWorkflowOf(String task) {
    workflows.keySet().stream().filter(id -> task.startsWith(id + ".")).forEach(named::add);
  }

  /** Lets all workflows run. */
  void includeAll() {
    all = true;
  }

  /** Returns whether the test needs no workflow. */
  boolean isEmpty() {
    return !all && named.isEmpty() && workflows.keySet().stream().noneMatch(this::contains);
  }

  /** A workflow runs if the test names it, or if it can delay tasks or change what the rules do. */
  boolean contains(String id) {
    return isNamed(id) || holdsKeys(id) || sendsMessages(id) || changesRows(id);
  }

  /** Returns whether the test names a workflow, or one that it can start. */
  boolean isNamed(String id) {
    return all || named.contains(id) || family(id).stream().anyMatch(it -> named.contains(it.id()));
  }

  /** Returns whether the tasks of a workflow can keep others waiting for a concurrency key. */
  boolean holdsKeys(String id) {
    return limitedByRules.contains(id)
        || (takesTime
            && family(id).stream()
                .flatMap(it -> SchedulingOptions.computed(it).stream())
                .anyMatch(option -> option.key().equals(Options.CONCURRENCY)));
  }

  boolean sendsMessages(String id) {
    return realTypes(id).contains(TaskDescriptions.MESSAGE_SEND);
  }

  boolean changesRows(String id) {
    return realTypes(id).contains(TaskDescriptions.TABLE_PUT)
        || realTypes(id).contains(TaskDescriptions.TABLE_DELETE);
  }

  /** Returns a workflow and all that it can start. */
  List<Workflow> family(String id) {
    return families.computeIfAbsent(
        id,
        _ ->
            find(id).stream()
                .flatMap(
                    it ->
                        Stream.concat(
                            Stream.of(id), WorkflowCalls.started(it, this::find).stream()))
                .flatMap(each -> find(each).stream())
                .toList());
  }

  private Optional<Workflow> find(String id) {
    return Optional.ofNullable(workflows.get(id));
  }

  /** Returns the types of the tasks without a mock, in a workflow and its children. */
  private Set<String> realTypes(String id) {
    return types.computeIfAbsent(
        id, _ -> family(id).stream().flatMap(this::ownRealTypes).collect(Collectors.toSet()));
  }

  private Stream<String> ownRealTypes(Workflow workflow) {
    Map<String, String> byStep = new HashMap<>();
    for (Step step : workflow.allSteps()) {
      if (step instanceof Step.Task task) {
        byStep.put(task.id(), task.type());
        task.undo().ifPresent(undo -> byStep.put(undo.id(), undo.type()));
      }
    }
    byStep.keySet().removeIf(step -> mocked.contains(workflow.id() + "." + step));
    return byStep.values().stream().filter(type -> !mocked.contains(type));
  }
}
