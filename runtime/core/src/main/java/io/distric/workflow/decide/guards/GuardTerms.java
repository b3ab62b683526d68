package io.distric.workflow.decide.guards;

import io.distric.dsl.check.workflow.flow.WorkflowCalls;
import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.StepTerms;
import io.distric.workflow.plan.WorkflowLanguage;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Term;
import io.distric.workflow.state.steps.Term.Aspect;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Describes the steps around an approval as hashes, called {@link Term}s, so that two versions of a
 * workflow can be compared. A move weakens the approval if it changes a step that supplies its
 * data, or adds one that does not wait for it. Used once, on the apply thread.
 *
 * <p>Seen from the step {@code approve} of a payment:
 *
 * <ul>
 *   <li>{@code price}, whose result the approver sees, is a <em>source</em>;
 *   <li>{@code pay}, which waits for the approval, is <em>behind</em> it;
 *   <li>{@code notify}, which can run while the approval is open, is <em>beside</em> it;
 *   <li>a {@code finish} beside it in a child workflow is an <em>early end</em>: the parent would
 *       go on without the approval.
 * </ul>
 */
final class GuardTerms {

  /** More steps beside a guard are stored as one hash, which limits the size of records. */
  private static final int BESIDE_MAX = 256;

  private final String root;
  private final ChildPlans children;
  private final WorkflowLanguage language;
  private final Map<String, StepTerms> byWorkflow = new TreeMap<>();

  GuardTerms(String root, ChildPlans children, WorkflowLanguage language) {
    this.root = root;
    this.children = children;
    this.language = language;
  }

  /** Returns the terms of the workflow to which a plan belongs. */
  StepTerms of(WorkflowPlan plan) {
    return byWorkflow.computeIfAbsent(plan.workflow, _ -> new StepTerms(plan, language));
  }

  /** Describes the work of a step. The work of a child includes all workflows that it can run. */
  Term source(WorkflowPlan plan, String step) {
    long hash = of(plan).work(step);
    for (WorkflowPlan child : reachable(of(plan).children(List.of(step))).values()) {
      hash = Mix.mix(hash, of(child).definition());
    }
    return new Term(Aspect.SOURCE, step, hash);
  }

  /** Returns the plans of some child workflows, and of their children at any depth. */
  SortedMap<String, WorkflowPlan> reachable(Collection<String> workflows) {
    SortedMap<String, WorkflowPlan> found = new TreeMap<>();
    ArrayDeque<String> open = new ArrayDeque<>(workflows);
    while (!open.isEmpty()) {
      WorkflowPlan child = children.child(open.remove());
      if (child != null && found.putIfAbsent(child.workflow, child) == null) {
        open.addAll(of(child).children());
      }
    }
    return found;
  }

  /** Returns the plans of all workflows that a workflow can start, also as detached ones. */
  SortedMap<String, WorkflowPlan> started(WorkflowPlan plan) {
    return reachable(
        WorkflowCalls.started(
            plan.source, id -> Optional.ofNullable(children.child(id)).map(it -> it.source)));
  }

  /** Returns whether a step gives another workflow its input. */
  static boolean startsWorkflow(PlanNode node) {
    return node.work() instanceof PlanNode.RunWorkflow || node.work() instanceof PlanNode.Detach;
  }

  /**
   * Returns the steps {@code finish} of a child workflow that can run although a step has not
   * ended. Unlike a {@code fail}, they let the parent go on.
   */
  List<String> earlyEnds(WorkflowPlan plan, PlanNode guarded) {
    if (plan.workflow.equals(root)) {
      return List.of();
    }
    BitSet behind = StepOrder.behind(plan, guarded);
    return Arrays.stream(plan.nodes)
        .filter(node -> !behind.get(node.ordinal()))
        .flatMap(node -> of(plan).finishes(node.id()).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the {@link #earlyEnds}. For a loop, it adds each {@code finish} inside the loop, since
   * that stops the other elements and rounds.
   */
  List<String> allEarlyEnds(WorkflowPlan plan, PlanNode guarded) {
    List<String> found = new ArrayList<>(earlyEnds(plan, guarded));
    if (!plan.workflow.equals(root)
        && (guarded.work() instanceof PlanNode.Foreach
            || guarded.work() instanceof PlanNode.Repeat)) {
      found.addAll(of(plan).finishes(guarded.id()));
    }
    return found;
  }

  /** Describes a {@code finish} that does not wait for a step. */
  Term earlyEnd(WorkflowPlan plan, String id) {
    String identity = "finish " + Protection.key(plan.workflow, id);
    return new Term(Aspect.BESIDE, id, Mix.mix(of(plan).condition(id), identity));
  }

  /**
   * Describes the tasks, loops and children that can run although a step has not ended, and each
   * {@code finish} that can come before it or before its refusal.
   *
   * @param readers for each wait, the steps that read its answer; by {@link Protection#key}
   */
  List<Term> beside(WorkflowPlan plan, PlanNode guarded, Map<String, AnswerReaders> readers) {
    BitSet behind = StepOrder.behind(plan, guarded);
    for (PlanNode node : plan.nodes) {
      if (behind.get(node.ordinal())
          && node.work() instanceof PlanNode.RunTask task
          && task.undo() >= 0) {
        behind.set(task.undo());
      }
    }
    List<Term> found = new ArrayList<>();
    allEarlyEnds(plan, guarded).forEach(id -> found.add(earlyEnd(plan, id)));
    AnswerReaders own = readers.get(Protection.key(plan.workflow, guarded.id()));
    if (own != null) {
      own.earlyEnds(this).filter(it -> !found.contains(it)).forEachOrdered(found::add);
    }
    Set<String> called = new TreeSet<>();
    addEffects(plan, behind, found, called);
    reachable(called).values().forEach(child -> addEffects(child, new BitSet(), found, called));
    if (found.size() <= BESIDE_MAX) {
      return found;
    }
    return List.of(new Term(Aspect.ALL_BESIDE, "", found.stream().mapToLong(Term::hash).sum()));
  }

  private void addEffects(WorkflowPlan plan, BitSet except, List<Term> found, Set<String> called) {
    for (PlanNode node : plan.nodes) {
      if (except.get(node.ordinal())) {
        continue;
      }
      switch (node.work()) {
        case PlanNode.RunTask task -> found.add(effect(plan, node, task.type()));
        case PlanNode.Detach start -> found.add(effect(plan, node, start.workflow()));
        case PlanNode.RunWorkflow child -> {
          found.add(effect(plan, node, child.workflow()));
          called.add(child.workflow());
        }
        case PlanNode.Block block -> addEffects(block.body(), new BitSet(), found, called);
        case PlanNode.WithBody loop -> {
          found.add(effect(plan, node, ""));
          addEffects(loop.body(), new BitSet(), found, called);
        }
        case PlanNode.Wait _, PlanNode.Choose _, PlanNode.Fail _, PlanNode.Finish _ -> {}
      }
    }
  }

  private Term effect(WorkflowPlan plan, PlanNode node, String work) {
    String identity =
        String.join("\n", plan.workflow, node.id(), node.part().name(), node.kind(), work);
    return new Term(Aspect.BESIDE, node.id(), Mix.mix(of(plan).condition(node.id()), identity));
  }
}
