package io.distric.dsl.check.workflow.lint;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.workflow.flow.Flow;
import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the workflows that are closed to direct starts, because they lie behind an approval or a
 * test of the sender, and have no {@code allow.start}. Used once.
 */
public final class GuardedWorkflows {

  private final Map<String, Workflow> workflows = new TreeMap<>();
  private final Map<String, String> guards = new TreeMap<>();

  private GuardedWorkflows(Model model) {
    model.workflows().forEach(workflow -> workflows.put(workflow.id(), workflow));
  }

  /** Returns a phrase that names its guard for each closed workflow of a model without errors. */
  public static Map<String, String> of(Model model) {
    GuardedWorkflows found = new GuardedWorkflows(model);
    SenderTests tests = new SenderTests(model);
    tests.candidates(model).forEach(rule -> found.addStarts(rule, tests));
    found.workflows.values().forEach(found::addStartsAfterApprovals);
    found.guards.keySet().removeIf(id -> found.find(id).isEmpty() || found.allowed(id).isPresent());
    return Map.copyOf(found.guards);
  }

  /** Says why a direct start of a closed workflow is refused. */
  public static String refusal(String workflow, String guard) {
    return ("a direct start of workflow '%s' would bypass %s; start it that way, or add allow {"
            + " start: [\"client\"] } to the workflow")
        .formatted(workflow, guard);
  }

  private void addStarts(Rule rule, SenderTests tests) {
    for (Effect effect : Effect.parts(rule.effects())) {
      if (effect instanceof Effect.Run run && !guards.containsKey(run.workflow())) {
        tests.guard(rule).ifPresent(guard -> add(run.workflow(), guard, ""));
      }
    }
  }

  private void addStartsAfterApprovals(Workflow workflow) {
    List<Step> steps = workflow.allSteps();
    List<Step> starts =
        steps.stream().filter(it -> WorkflowCalls.startedBy(it).isPresent()).toList();
    if (starts.isEmpty() || steps.stream().noneMatch(this::asks)) {
      return;
    }
    Flow flow = new Flow(workflow);
    for (Step start : starts) {
      String started = WorkflowCalls.startedBy(start).orElseThrow();
      flow.lastBefore(start.id(), this::asks)
          .map(id -> "the approval '%s' of workflow '%s'".formatted(id, workflow.id()))
          .ifPresent(guard -> add(started, guard, workflow.id()));
    }
  }

  /** Returns whether a step is an approval, or runs a child workflow that has one. */
  private boolean asks(Step step) {
    Predicate<Step.Wait> isApproval = wait -> wait.answer().isApproval();
    return step instanceof Step.Child child
        ? WorkflowCalls.waits(child.workflow(), this::find).anyMatch(isApproval)
        : step instanceof Step.Wait wait && isApproval.test(wait);
  }

  /**
   * Guards a workflow, and those that it starts.
   *
   * @param origin the workflow with the approval, which stays open if it starts itself again
   */
  private void add(String id, String guard, String origin) {
    boolean isOpen = allowed(id).filter(roles -> roles.contains(SenderTests.CLIENT)).isPresent();
    if (!id.equals(origin) && !isOpen && guards.putIfAbsent(id, guard) == null) {
      find(id).stream()
          .flatMap(it -> it.allSteps().stream())
          .flatMap(it -> WorkflowCalls.startedBy(it).stream())
          .forEach(started -> add(started, guard, origin));
    }
  }

  private Optional<List<String>> allowed(String id) {
    return find(id).flatMap(it -> it.allow().start());
  }

  private Optional<Workflow> find(String id) {
    return Optional.ofNullable(workflows.get(id));
  }
}
