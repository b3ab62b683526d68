package io.distric.workflow.plan;

import io.distric.workflow.plan.PlanNode.Branch;
import java.util.ArrayDeque;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the predecessors of each node. These are the steps in its {@code after}, the switch that
 * contains it, and the steps whose results its expressions read.
 */
final class PlanEdges {

  private final String workflow;
  private final List<PlanDraft> drafts;
  private final TreeMap<String, PlanDraft> byId = new TreeMap<>();

  /** The {@code repeat} or wait that contains a step. */
  private final TreeMap<String, PlanDraft> repeated = new TreeMap<>();

  PlanEdges(String workflow, List<PlanDraft> drafts) {
    this.workflow = workflow;
    this.drafts = drafts;
  }

  PlanNode[] resolve() {
    drafts.forEach(this::index);
    for (PlanDraft draft : drafts) {
      addPredecessors(draft);
      draft.before.forEach(first -> drafts.get(first).followers.add(draft.ordinal));
    }
    requireNoCycle();
    return drafts.stream().map(PlanDraft::toNode).toArray(PlanNode[]::new);
  }

  private void index(PlanDraft draft) {
    if (byId.putIfAbsent(draft.id, draft) != null) {
      throw new BadDefinitionException(
          "workflow '" + workflow + "' has two steps with the id '" + draft.id + "'");
    }
    draft.inside.forEach(id -> repeated.put(id, draft));
  }

  private void addPredecessors(PlanDraft draft) {
    // Compensation starts the undo steps itself, that of the last completed task first.
    if (draft.part == PlanNode.Part.UNDO) {
      return;
    }
    if (draft.owner != null) {
      draft.before.addAll(draft.owner.before);
      return;
    }
    if (draft.within != null) {
      draft.before.add(draft.within.choice());
    }
    for (String id : draft.after) {
      addWithBranches(named(draft, id), draft);
    }
    for (String name : draft.names.names()) {
      // The result of a step in a repeat is available when the repeat has ended.
      PlanDraft read = byId.getOrDefault(name, repeated.get(name));
      if (read != null && read != draft && read.part == draft.part) {
        addWithBranches(read, draft);
      }
    }
  }

  private PlanDraft named(PlanDraft draft, String id) {
    PlanDraft named = byId.get(id);
    if (named == null || named.part != draft.part) {
      throw new BadDefinitionException(
          "step '"
              + draft.id
              + "' of workflow '"
              + workflow
              + "' waits for unknown step '"
              + id
              + "'");
    }
    return named;
  }

  /**
   * Adds a predecessor. If it is a switch that does not contain the waiting step, also adds all
   * steps in its branches.
   */
  private void addWithBranches(PlanDraft step, PlanDraft waiting) {
    waiting.before.add(step.ordinal);
    if (step.block != null) {
      waiting.before.add(step.block.ordinal);
    }
    if (!step.choice || within(waiting, step)) {
      return;
    }
    for (PlanDraft other : drafts) {
      if (within(other, step)) {
        waiting.before.add(other.ordinal);
      }
    }
  }

  private boolean within(PlanDraft inner, PlanDraft choice) {
    @Nullable Branch within = inner.within;
    while (within != null) {
      if (within.choice() == choice.ordinal) {
        return true;
      }
      within = drafts.get(within.choice()).within;
    }
    return false;
  }

  private void requireNoCycle() {
    // Ends the nodes in a possible order. Nodes that wait for each other never end.
    int[] open = drafts.stream().mapToInt(draft -> draft.before.size()).toArray();
    ArrayDeque<Integer> ready = new ArrayDeque<>();
    for (int i = 0; i < open.length; i++) {
      if (open[i] == 0) {
        ready.add(i);
      }
    }
    int ended = 0;
    while (!ready.isEmpty()) {
      ended++;
      for (int next : drafts.get(ready.remove()).followers) {
        if (--open[next] == 0) {
          ready.add(next);
        }
      }
    }
    if (ended < open.length) {
      throw new BadDefinitionException(
          "steps of workflow '" + workflow + "' wait for each other: " + waiting(open));
    }
  }

  private List<String> waiting(int[] open) {
    return drafts.stream().filter(draft -> open[draft.ordinal] > 0).map(draft -> draft.id).toList();
  }
}
