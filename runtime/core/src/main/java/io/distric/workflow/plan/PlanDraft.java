package io.distric.workflow.plan;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.order.Unnamed;
import io.distric.workflow.plan.PlanNode.Branch;
import io.distric.workflow.plan.PlanNode.Part;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node of a plan before its edges are known and its expressions are compiled. */
final class PlanDraft {

  final int ordinal;
  final String id;
  final Part part;

  /** Ids of the steps in its option {@code after}, which must end first. */
  final List<String> after;

  final @Nullable Branch within;

  /** Ordinals of the nodes that must end first. */
  final SortedSet<Integer> before = new TreeSet<>();

  /** Ordinals of the nodes that wait for this one. */
  final List<Integer> followers = new ArrayList<>();

  /** Variables that its expressions read. */
  final ExprNames names = new ExprNames();

  @Nullable Supplier<CompiledExpression> condition;
  @Nullable Probe probe;
  @Nullable Probe values;

  /** Creates the work of the node. All expressions must be compiled. */
  @Nullable Supplier<PlanNode.Work> work;

  /** Whether the node chooses a branch. */
  boolean choice;

  /**
   * Ids of steps in the body of a {@code repeat} or a wait, whose last results other steps can
   * read.
   */
  Collection<String> inside = List.of();

  boolean optional;
  boolean readsClock;

  /** For a wait: the node of the steps after {@code while}, or null. */
  @Nullable PlanDraft block;

  /** For the node of a block: its wait; else null. */
  @Nullable PlanDraft owner;

  /** Ordinal of the node that undoes the task, or -1. */
  int undo = -1;

  boolean hasEmptyUndo;

  PlanDraft(int ordinal, String id, Part part, List<String> after, @Nullable Branch within) {
    this.ordinal = ordinal;
    this.id = id;
    this.part = part;
    this.after = after;
    this.within = within;
  }

  /** Creates the node. All edges must be known and all expressions compiled. */
  PlanNode toNode() {
    var compiled = condition;
    return new PlanNode(
        ordinal,
        id,
        part,
        before.stream().mapToInt(Integer::intValue).toArray(),
        followers.stream().mapToInt(Integer::intValue).toArray(),
        within,
        compiled == null ? null : compiled.get(),
        probe,
        values,
        optional,
        readsClock,
        Objects.requireNonNull(work, "each step has work").get());
  }

  /**
   * The drafts of one plan. {@link Unnamed} steps get the last ordinals. Default idempotency keys
   * contain the ordinals of tasks, so a new block must not change these.
   */
  static final class Table {
    private final List<PlanDraft> named = new ArrayList<>();
    private final List<PlanDraft> unnamed = new ArrayList<>();

    /** The unused ordinals of each id. An invalid workflow can have an id twice. */
    private final Map<String, ArrayDeque<Integer>> ordinals = new TreeMap<>();

    private int firstUnnamed;

    /** Numbers the steps as they are written, because a {@code continue} reorders the graph. */
    private Table(List<Step> main, List<Step> onFailure) {
      inPlan(main).forEach(this::reserve);
      inPlan(main)
          .flatMap(step -> step instanceof Step.Task task ? task.undo().stream() : Stream.empty())
          .forEach(undo -> reserve(undo.id()));
      inPlan(onFailure).forEach(this::reserve);
    }

    static Table of(Workflow written) {
      return new Table(
          written.steps(), written.onFailure().map(Workflow.OnFailure::steps).orElse(List.of()));
    }

    static Table ofBody(Workflow written, Step loop) {
      List<Step> candidates = written.isOrdered() ? written.allSteps() : List.of(loop);
      Step own =
          candidates.stream().filter(it -> it.id().equals(loop.id())).findFirst().orElseThrow();
      return new Table(own.inside().getFirst(), List.of());
    }

    /** Returns the named steps without those in loops and waits, which have plans of their own. */
    private static Stream<Step> inPlan(List<Step> steps) {
      List<Step> found = new ArrayList<>();
      for (Step step : steps) {
        if (!(step instanceof Control)) {
          found.add(step);
        }
        if (step instanceof Control || step instanceof Step.Switch) {
          step.inside().forEach(inner -> inPlan(inner).forEach(found::add));
        }
      }
      return found.stream();
    }

    private void reserve(Step step) {
      reserve(step.id());
      if (step instanceof Step.Wait pause && pause.block().isPresent()) {
        reserve(Step.Block.id(step.id()));
      }
    }

    private void reserve(String id) {
      ordinals.computeIfAbsent(id, _ -> new ArrayDeque<>(1)).add(firstUnnamed++);
    }

    PlanDraft add(Step step, Part part, @Nullable Branch within) {
      if (!Unnamed.is(step)) {
        return add(step.id(), part, step.after(), within);
      }
      int ordinal = firstUnnamed + unnamed.size();
      return addTo(unnamed, new PlanDraft(ordinal, step.id(), part, step.after(), within));
    }

    PlanDraft add(String id, Part part, List<String> after, @Nullable Branch within) {
      int ordinal = Objects.requireNonNull(ordinals.get(id), id).remove();
      return addTo(named, new PlanDraft(ordinal, id, part, after, within));
    }

    private PlanDraft addTo(List<PlanDraft> drafts, PlanDraft draft) {
      if (named.size() + unnamed.size() >= WorkflowPlan.NODES_MAX) {
        throw new BadDefinitionException(
            "a workflow can have at most "
                + WorkflowPlan.NODES_MAX
                + " steps; '"
                + draft.id
                + "' exceeds this");
      }
      drafts.add(draft);
      return draft;
    }

    /** Returns the drafts by their ordinals. Call it when all steps have been added. */
    List<PlanDraft> all() {
      if (named.size() != firstUnnamed) {
        throw new IllegalStateException(
            "internal error: the plan has " + named.size() + " named steps, not " + firstUnnamed);
      }
      return Stream.concat(named.stream(), unnamed.stream())
          .sorted(Comparator.comparingInt(it -> it.ordinal))
          .toList();
    }

    /** Returns the ids of all steps whose results expressions can read. */
    Set<String> ids() {
      Set<String> ids = new TreeSet<>();
      for (PlanDraft draft : named) {
        ids.add(draft.id);
        ids.addAll(draft.inside);
      }
      return ids;
    }
  }
}
