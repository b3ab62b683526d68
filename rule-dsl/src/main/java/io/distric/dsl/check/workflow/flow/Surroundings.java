package io.distric.dsl.check.workflow.flow;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.order.GraphForm;
import io.distric.dsl.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The facts about other items of a model that the warnings about a workflow need. */
final class Surroundings {

  private final Map<String, List<Step>> steps = new HashMap<>();
  private final Map<String, Workflow> workflows = new HashMap<>();
  private final Set<String> children = new HashSet<>();
  private final Set<String> cancelled = new HashSet<>();
  private final Set<String> keyed = new HashSet<>();
  private final Set<String> once = new HashSet<>();
  private final Map<String, Decision> decisions = new HashMap<>();

  /** For each workflow: those that start it, as a child or detached. */
  private final Map<String, Map<String, Workflow>> starters = new HashMap<>();

  private final Map<String, FlowOrder> orders = new HashMap<>();

  /** The workflows and names of the signals that rules send. */
  private final Set<List<String>> signals = new HashSet<>();

  Surroundings(Model model) {
    for (Rule rule : model.rules()) {
      for (Effect effect : rule.effects()) {
        if (effect instanceof Effect.Signal signal) {
          signals.add(List.of(signal.workflow(), signal.name()));
        } else if (effect instanceof Effect.Cancel cancel) {
          cancelled.add(cancel.workflow());
        }
      }
    }
    model.decisions().forEach(decision -> decisions.put(decision.name(), decision));
    model.workflows().forEach(workflow -> steps.put(workflow.id(), workflow.allSteps()));
    for (Workflow workflow : model.workflows()) {
      workflows.put(workflow.id(), workflow);
      if (workflow.key().isPresent() && workflow.keyOptions().equals(Workflow.KeyOptions.NONE)) {
        keyed.add(workflow.id());
      }
      workflow.keyOptions().once().ifPresent(_ -> once.add(workflow.id()));
      for (Step step : workflow.allSteps()) {
        if (step instanceof Step.Child child) {
          children.add(child.workflow());
        }
        started(step)
            .ifPresent(
                id ->
                    starters
                        .computeIfAbsent(id, _ -> new LinkedHashMap<>())
                        .put(workflow.id(), workflow));
      }
    }
  }

  boolean isSentByRule(Workflow workflow, String signal) {
    return signals.contains(List.of(workflow.id(), signal));
  }

  boolean isCancelledByRule(Workflow workflow) {
    return cancelled.contains(workflow.id());
  }

  Optional<Workflow> workflow(String id) {
    return Optional.ofNullable(workflows.get(id));
  }

  FlowOrder order(Workflow workflow) {
    return orders.computeIfAbsent(workflow.id(), _ -> new FlowOrder(GraphForm.of(workflow)));
  }

  /** Returns those of a workflow and its parents that run its undos up to a point of no return. */
  List<Workflow> undoingByDefault(Workflow workflow) {
    List<Workflow> found = new ArrayList<>();
    Set<String> visited = new HashSet<>();
    ArrayDeque<Workflow> open = new ArrayDeque<>(workflow(workflow.id()).stream().toList());
    while (!open.isEmpty()) {
      Workflow next = open.remove();
      if (visited.add(next.id()) && leavesUndosToDefault(next)) {
        found.add(next);
        starters.getOrDefault(next.id(), Map.of()).values().stream()
            .filter(it -> WorkflowCalls.direct(it).contains(next.id()))
            .forEach(open::add);
      }
    }
    return found.stream().filter(Flow::undoesOnFailure).toList();
  }

  /** With {@code compensate} or {@code auto_undo: false}, the author has said what stays. */
  static boolean leavesUndosToDefault(Workflow workflow) {
    return workflow.onFailure().filter(Workflow.OnFailure::compensate).isEmpty()
        && workflow.taskDefaults().find(Options.AUTO_UNDO).flatMap(Options::constant).orElse(true);
  }

  boolean isChild(Workflow workflow) {
    return children.contains(workflow.id());
  }

  boolean runsOnce(String workflow) {
    return once.contains(workflow);
  }

  boolean isAccountWithKey(String workflow) {
    return keyed.contains(workflow)
        && steps.getOrDefault(workflow, List.of()).stream().anyMatch(Accounts::isAccount);
  }

  /** Returns the id of the first approval in a step, in its loops or in its children. */
  Optional<String> approvalIn(Step outer) {
    return firstIn(outer, it -> it instanceof Step.Wait wait && wait.answer().isApproval())
        .map(Step::id);
  }

  /** Searches a step, the steps inside it, and its children. */
  Optional<Step> firstIn(Step outer, Predicate<Step> wanted) {
    return allIn(outer).stream().filter(wanted).findFirst();
  }

  /** Returns a step, the steps inside it, and those of its children. */
  List<Step> allIn(Step outer) {
    return withChildren(Step.all(List.of(outer)));
  }

  private List<Step> withChildren(List<Step> own) {
    List<Step> all = new ArrayList<>();
    Set<String> visited = new HashSet<>();
    ArrayDeque<Step> open = new ArrayDeque<>(own);
    while (!open.isEmpty()) {
      Step step = open.remove();
      all.add(step);
      if (step instanceof Step.Child child && visited.add(child.workflow())) {
        open.addAll(steps.getOrDefault(child.workflow(), List.of()));
      }
    }
    return all;
  }

  /** Names a step that can delay the start of a workflow, in its starter or in one before that. */
  Optional<String> delayBefore(Workflow workflow) {
    Set<String> visited = new HashSet<>();
    ArrayDeque<String> open = new ArrayDeque<>(List.of(workflow.id()));
    while (!open.isEmpty()) {
      String id = open.remove();
      for (Workflow starter : starters.getOrDefault(id, Map.of()).values()) {
        FlowOrder order = order(starter);
        Optional<FlowStep> delay =
            order.sorted.stream()
                .filter(it -> started(it.source).equals(Optional.of(id)))
                .flatMap(it -> delayOf(it, order).stream())
                .findFirst();
        if (delay.isPresent()) {
          return Optional.of("'%s' in workflow '%s'".formatted(delay.get().id(), starter.id()));
        }
        if (visited.add(starter.id())) {
          open.add(starter.id());
        }
      }
    }
    return Optional.empty();
  }

  /** Returns a step of the same workflow because of which a step can run at any later time. */
  Optional<FlowStep> delayOf(FlowStep step, FlowOrder order) {
    return order.steps.stream()
        .filter(
            it ->
                step.follows(it)
                    || (step.onFailure && !it.onFailure)
                    || (it.source instanceof Step.Repeat && (it.equals(step) || it.contains(step))))
        .filter(this::delays)
        .findFirst();
  }

  /** Returns whether a step can take any time. */
  boolean delays(FlowStep step) {
    Predicate<Step> waits = it -> it instanceof Step.Wait || it instanceof Step.Repeat;
    return step.source instanceof Step.Child
        ? firstIn(step.source, waits).isPresent()
        : waits.test(step.source);
  }

  private static Optional<String> started(Step step) {
    if (step instanceof Step.Detached start) {
      return Optional.of(start.workflow());
    }
    return step instanceof Step.Child child ? Optional.of(child.workflow()) : Optional.empty();
  }

  /** Returns whether the decision of a task has a value for all inputs, or does not exist. */
  boolean alwaysDecides(Step.Task task) {
    if (!(TaskConnection.find(task.params(), "decision").orElse(null)
        instanceof Expr.Literal(Value.Text(var name), _))) {
      return false;
    }
    Decision decision = decisions.get(name);
    return decision == null || decision.tables().stream().allMatch(Surroundings::alwaysDecides);
  }

  private static boolean alwaysDecides(Decision table) {
    return table.hit().takesAll()
        || table.rows().stream().anyMatch(row -> row.when().stream().allMatch(Cell.ANY::equals));
  }
}
