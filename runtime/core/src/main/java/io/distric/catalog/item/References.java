package io.distric.catalog.item;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the items that refer to another item. */
public final class References {

  private References() {}

  /**
   * Returns the rules, workflows and schedules that start, signal or cancel a workflow, or the
   * rules for a schema.
   */
  public static List<ItemKey> to(ItemKey key, Model model) {
    if (key.kind() == ItemKind.WORKFLOW) {
      return toWorkflow(key, model);
    }
    if (key.kind() == ItemKind.SCHEMA) {
      return rules(model, rule -> rule.on().equals(Optional.of(key.id())));
    }
    // Missing names of other kinds are found by the check of the whole catalog.
    return List.of();
  }

  private static List<ItemKey> toWorkflow(ItemKey key, Model model) {
    List<ItemKey> users =
        new ArrayList<>(rules(model, rule -> starts(rule, key.id()) || reaches(rule, key.id())));
    for (Workflow workflow : model.workflows()) {
      if (!workflow.id().equals(key.id()) && calls(workflow, key.id())) {
        users.add(new ItemKey(ItemKind.WORKFLOW, workflow.id()));
      }
    }
    model.schedules().stream()
        .filter(schedule -> schedule.workflow().equals(key.id()))
        .forEach(schedule -> users.add(new ItemKey(ItemKind.SCHEDULE, schedule.id())));
    return users;
  }

  private static List<ItemKey> rules(Model model, Predicate<Rule> uses) {
    return model.rules().stream()
        .filter(uses)
        .map(rule -> new ItemKey(ItemKind.RULE, rule.id()))
        .toList();
  }

  public static boolean starts(Rule rule, String workflow) {
    return Effect.parts(rule.effects()).stream()
        .anyMatch(effect -> effect instanceof Effect.Run run && run.workflow().equals(workflow));
  }

  private static boolean reaches(Rule rule, String workflow) {
    return Effect.parts(rule.effects()).stream()
        .anyMatch(
            effect ->
                (effect instanceof Effect.Signal signal && signal.workflow().equals(workflow))
                    || (effect instanceof Effect.Cancel cancel
                        && cancel.workflow().equals(workflow)));
  }

  private static boolean calls(Workflow workflow, String other) {
    return workflow.allSteps().stream()
        .anyMatch(step -> WorkflowCalls.startedBy(step).filter(other::equals).isPresent());
  }
}
