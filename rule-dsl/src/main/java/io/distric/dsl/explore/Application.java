package io.distric.dsl.explore;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Expectation.Accept;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Sender;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.dsl.expand.EndpointSettings;
import io.distric.dsl.match.Matches;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.testing.TaskFacts;
import io.distric.dsl.testing.WorkflowTrials.StepRun;
import io.distric.dsl.value.Value;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The declarations of a model, by their names. */
final class Application {

  private final Model model;
  private final Map<String, TaskFacts> tasks;
  private final Map<String, Rule> rules = new HashMap<>();
  private final Map<String, Workflow> workflows = new HashMap<>();
  private final Map<String, Step.Wait> waits = new HashMap<>();
  private final Set<String> detached = new HashSet<>();

  Application(Model model) {
    this.model = model;
    this.tasks = TaskFacts.of(model);
    model.rules().forEach(it -> rules.put(it.id(), it));
    for (Workflow workflow : model.workflows()) {
      workflows.put(workflow.id(), workflow);
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Wait wait) {
          waits.put(workflow.id() + "." + wait.id(), wait);
        } else if (step instanceof Step.Detached start) {
          detached.add(start.workflow());
        }
      }
    }
  }

  Model model() {
    return model;
  }

  Collection<TaskFacts> tasks() {
    return tasks.values();
  }

  TaskFacts task(String name) {
    return Objects.requireNonNull(tasks.get(name));
  }

  Optional<Workflow> workflow(String id) {
    return Optional.ofNullable(workflows.get(id));
  }

  /** Returns whether a step starts a workflow with {@code detached}. */
  boolean isDetached(String workflow) {
    return detached.contains(workflow);
  }

  /** Returns whether several steps of a workflow and its children lead to one child. */
  boolean isCalledTwice(String child, String root) {
    return Stream.concat(Stream.of(root), closure(root, WorkflowCalls::reachable))
        .flatMap(id -> workflow(id).stream())
        .flatMap(it -> it.allSteps().stream())
        .flatMap(it -> it instanceof Step.Child call ? Stream.of(call.workflow()) : Stream.empty())
        .collect(Collectors.groupingBy(id -> id, Collectors.counting()))
        .entrySet()
        .stream()
        .filter(it -> it.getValue() > 1)
        .map(Map.Entry::getKey)
        .anyMatch(
            id ->
                id.equals(child) || closure(id, WorkflowCalls::reachable).anyMatch(child::equals));
  }

  /** Returns a workflow, and all that it can start, also detached. */
  Stream<String> withStarted(String id) {
    return Stream.concat(Stream.of(id), closure(id, WorkflowCalls::started));
  }

  private Stream<String> closure(
      String id, BiFunction<Workflow, Function<String, Optional<Workflow>>, Set<String>> follow) {
    return workflow(id).stream().flatMap(it -> follow.apply(it, this::workflow).stream());
  }

  /** Returns the rules that have started, signalled or cancelled a workflow for a message. */
  List<Rule> rules(Playback.Message message) {
    return message.rules().stream().flatMap(id -> Stream.ofNullable(rules.get(id))).toList();
  }

  /** Returns the rule of a message that has led to a workflow, or else its first one. */
  Optional<Rule> rule(Playback.Message message, String workflow) {
    List<Rule> all = rules(message);
    return all.stream()
        .filter(it -> start(it, workflow).isPresent())
        .findFirst()
        .or(() -> all.stream().findFirst());
  }

  Rule rule(Matches.Signal signal) {
    return Objects.requireNonNull(rules.get(signal.ruleId()));
  }

  /** Returns the action that starts a workflow, or one that can start it. */
  Optional<Effect.Run> start(Rule rule, String workflow) {
    return rule.effects().stream()
        .filter(Effect.Run.class::isInstance)
        .map(Effect.Run.class::cast)
        .filter(
            run ->
                run.workflow().equals(workflow)
                    || workflow(run.workflow())
                        .filter(it -> WorkflowCalls.started(it, this::workflow).contains(workflow))
                        .isPresent())
        .findFirst();
  }

  Optional<Schema> schema(Rule rule) {
    return model.schemas().stream()
        .filter(it -> rule.on().equals(Optional.of(it.name())))
        .findFirst();
  }

  /** Returns the step of a run if it waits for a signal. */
  Optional<Step.Wait> signalWait(StepRun step) {
    return pause(step).filter(it -> it.signal().isPresent());
  }

  /** Returns the step of a run if it waits for a signal or a time. */
  Optional<Step.Wait> pause(StepRun step) {
    return Optional.ofNullable(waits.get(step.name()));
  }

  /** Returns the waits of a workflow and of its children. */
  List<Step.Wait> waits(String workflow) {
    return WorkflowCalls.waits(workflow, this::workflow).toList();
  }

  /** Returns whether a rule sends a signal with {@code drop}. */
  boolean drops(String workflow, String name) {
    return model.rules().stream()
        .flatMap(it -> Effect.parts(it.effects()).stream())
        .anyMatch(
            it ->
                it instanceof Effect.Signal signal
                    && signal.drop()
                    && signal.workflow().equals(workflow)
                    && signal.name().equals(name));
  }

  boolean isApproval(Matches.Signal signal) {
    return waits.values().stream()
        .anyMatch(it -> it.answer().isApproval() && it.signals().contains(signal.name()));
  }

  /** Returns whether a node recognizes a repetition of a message. */
  boolean hasId(Test.Given given, Playback.Message message) {
    if (given.id().isPresent() || given.endpoint().equals(Optional.of(Sender.WORKFLOWS))) {
      return true;
    }
    if (given.endpoint().isEmpty()) {
      return message.fields().fields().containsKey("message_id");
    }
    // An endpoint requires its id, or the provider always sends it.
    return endpoint(given).filter(it -> !it.id().isEmpty()).isPresent();
  }

  /** Returns whether a later request with the same key is meant to count, which once prevents. */
  boolean replaces(Effect.Run run) {
    return run.options()
        .find(StartOptions.ON_RUNNING)
        .map(it -> it instanceof Expr.Literal(Value.Text(String word), _) ? word : "replace")
        .or(() -> workflow(run.workflow()).flatMap(it -> it.keyOptions().onRunning()))
        .filter(it -> it.equals("replace") || it.equals(StartOptions.POSTPONE))
        .isPresent();
  }

  Stream<Accept> accepts() {
    return model.tests().stream()
        .flatMap(it -> it.expectations().stream())
        .filter(Accept.class::isInstance)
        .map(Accept.class::cast);
  }

  List<Accept> accepts(Harm harm) {
    return accepts()
        .filter(it -> it.check().word().equals(harm.cause().check()))
        .filter(it -> harm.subject().names().contains(it.subject()))
        .toList();
  }

  Optional<Endpoint> endpoint(Test.Given given) {
    return model.endpoints().stream()
        .filter(it -> given.endpoint().equals(Optional.of(it.name())))
        .findFirst()
        .map(EndpointSettings::of);
  }

  /**
   * Returns an option of {@code defaults} that is on by default. Only {@code steps} has a default
   * for {@code auto_undo}.
   */
  static boolean isOn(Workflow workflow, String option) {
    return workflow
        .taskDefaults()
        .find(option)
        .flatMap(Options::constant)
        .orElse(workflow.isOrdered() || !option.equals(Options.AUTO_UNDO));
  }
}
