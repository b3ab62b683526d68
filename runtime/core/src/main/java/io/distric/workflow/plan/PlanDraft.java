package io.distric.workflow.plan;

import io.distric.dsl.compile.CompiledExpression;
import io.distric.workflow.plan.PlanNode.Branch;
import io.distric.workflow.plan.PlanNode.Part;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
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
}
