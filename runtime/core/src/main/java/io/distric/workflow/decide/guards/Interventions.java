package io.distric.workflow.decide.guards;

import io.distric.dsl.ast.Step;
import io.distric.dsl.value.Value;
import io.distric.workflow.decide.values.InputChecks;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepReads;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.Protection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Collects what an operator changes in a repair, a move or a restart: skipped steps, replaced
 * results and changed inputs. Then finds the approvals that these changes could bypass. {@link
 * Guards} decides who may do so. Used once.
 */
public final class Interventions {

  // The elements are those of Protection.key.
  private final Set<String> skipped = new TreeSet<>();
  private final Set<String> changed = new TreeSet<>();

  /** The child workflows that {@link #skipAdded} has compared. */
  private final Set<String> visited = new TreeSet<>();

  /** Notes a step that does not run, or whose result is not its own. */
  public void skip(WorkflowPlan plan, PlanNode node) {
    skipped.add(Protection.key(plan.workflow, node.id()));
    change(plan, node);
    if (node.work() instanceof PlanNode.Wait wait && wait.block() >= 0) {
      skip(plan, plan.node(wait.block()));
    }
  }

  /** Notes the new steps of a loop, block or child workflow that has completed, at any depth. */
  public void skipAdded(
      WorkflowPlan old, ChildPlans oldChildren, WorkflowPlan plan, ChildPlans children) {
    if (plan.body == null && !visited.add(plan.workflow)) {
      return;
    }
    for (PlanNode node : plan.nodes) {
      PlanNode same = node.part() == PlanNode.Part.MAIN ? old.counterpart(node) : node;
      WorkflowPlan before = same == null ? null : same.innerPlan(oldChildren);
      WorkflowPlan after = node.innerPlan(children);
      if (same == null) {
        skip(plan, node);
      } else if (before != null && after != null) {
        skipAdded(before, oldChildren, after, children);
      }
    }
  }

  /** Returns the {@link Protection#key}s of the steps that {@link #skip} has noted. */
  public Set<String> skipped() {
    return Collections.unmodifiableSet(skipped);
  }

  /** Notes a step that gets another result. */
  public void change(WorkflowPlan plan, PlanNode node) {
    changed.add(Protection.key(plan.workflow, node.id()));
  }

  /** Notes the fields in which two inputs of a workflow differ. */
  public void changeInput(String workflow, Value before, Value after) {
    for (String name : InputChecks.differences(before, after)) {
      changed.add(Protection.key(workflow, StepReads.INPUT + "." + name));
      changed.add(Protection.key(workflow, StepReads.INPUT));
    }
  }

  /**
   * Returns the guards that are skipped or overridden, or that depend on a changed value.
   *
   * @param change says how the operation affects them
   */
  public List<Protections.Loss> affected(Protections protections, String change) {
    List<Protection> guards = changed.isEmpty() ? List.of() : protections.select(this::affects);
    return Stream.concat(guards.stream(), protections.overriddenBy(skipped))
        .distinct()
        .map(guard -> new Protections.Loss(guard, change))
        .toList();
  }

  private boolean affects(WorkflowPlan plan, PlanNode guarded, List<PlanNode> gates) {
    StepReads reads = new StepReads(plan.source);
    Predicate<String> isSkipped = id -> skipped.contains(Protection.key(plan.workflow, id));
    // A gate that runs a task has let the instance pass. Only a failure can stop it.
    if (isSkipped.test(guarded.id())
        || plan.onTimeout(guarded.id()).stream()
            .anyMatch(it -> it instanceof Step.Wait && isSkipped.test(it.id()))
        || gates.stream().flatMap(gate -> reads.withFail(gate.id())).anyMatch(isSkipped)) {
      return true;
    }
    // The wait decides whether its block runs.
    PlanNode step =
        guarded.work() instanceof PlanNode.Block block ? plan.node(block.owner()) : guarded;
    return Stream.concat(
            reads.ofStep(step.id()).stream(),
            gates.stream().flatMap(gate -> reads.ofConditions(gate.id()).stream()))
        .anyMatch(name -> changed.contains(Protection.key(plan.workflow, name)));
  }
}
