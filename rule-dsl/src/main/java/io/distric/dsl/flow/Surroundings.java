package io.distric.dsl.flow;

import io.distric.dsl.ast.Cell;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.TaskConnection;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.value.Value;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The facts about other items of a model that the warnings about a workflow need. */
final class Surroundings {

  private final Map<String, List<Step>> steps = new HashMap<>();
  private final Set<String> children = new HashSet<>();
  private final Map<String, Decision> decisions = new HashMap<>();

  Surroundings(Model model) {
    model.decisions().forEach(decision -> decisions.put(decision.name(), decision));
    model.workflows().forEach(workflow -> steps.put(workflow.id(), workflow.allSteps()));
    for (List<Step> own : steps.values()) {
      for (Step step : own) {
        if (step instanceof Step.Child child) {
          children.add(child.workflow());
        }
      }
    }
  }

  boolean isChild(Workflow workflow) {
    return children.contains(workflow.id());
  }

  /** Returns the id of the first approval in a step, in its loops or in its children. */
  Optional<String> approvalIn(Step outer) {
    Set<String> visited = new HashSet<>();
    ArrayDeque<Step> open = new ArrayDeque<>(Step.all(List.of(outer)));
    while (!open.isEmpty()) {
      Step step = open.remove();
      if (step instanceof Step.Wait wait && wait.answer().isApproval()) {
        return Optional.of(wait.id());
      }
      if (step instanceof Step.Child child && visited.add(child.workflow())) {
        open.addAll(steps.getOrDefault(child.workflow(), List.of()));
      }
    }
    return Optional.empty();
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
