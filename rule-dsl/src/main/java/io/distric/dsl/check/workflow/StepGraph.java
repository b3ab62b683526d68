package io.distric.dsl.check.workflow;

import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.report.Cycle;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The steps of a workflow, with the steps that each of them waits for because of {@code after}. */
final class StepGraph {

  private final ItemDiagnostics diagnostics;
  private final Map<String, Node> nodes = new LinkedHashMap<>();

  /** For each step: followers that {@link #isBefore} has found. They shorten later searches. */
  private final Map<String, Set<String>> knownFollowers = new HashMap<>();

  /**
   * A step and its place in the workflow.
   *
   * @param list ids of all steps in its list
   * @param around the steps that contain it, the outermost first
   * @param before ids of the steps in its {@code after}, and of the step around it
   * @param onFailure whether it runs only after the workflow has failed
   */
  private record Node(
      Step step, Set<String> list, List<Step> around, Set<String> before, boolean onFailure) {}

  /** Builds the graph and reports duplicate ids, unknown ids and cycles. */
  StepGraph(Workflow workflow, ItemDiagnostics diagnostics) {
    this.diagnostics = diagnostics;
    add(workflow.steps(), List.of(), false);
    workflow.onFailure().ifPresent(f -> add(f.steps(), List.of(), true));
    checkUndoIds(workflow);
  }

  boolean contains(String id) {
    return nodes.containsKey(id);
  }

  Optional<Step> step(String id) {
    return node(id).map(Node::step);
  }

  private Optional<Node> node(String id) {
    return Optional.ofNullable(nodes.get(id));
  }

  List<Step> steps() {
    return nodes.values().stream().map(Node::step).toList();
  }

  /** The ids that the author has written. */
  List<String> ids() {
    return steps().stream().filter(it -> !Unnamed.is(it)).map(Step::id).toList();
  }

  /** Whether a step runs only after the workflow has failed. */
  boolean runsOnFailure(String id) {
    return node(id).filter(Node::onFailure).isPresent();
  }

  /** Whether two steps are in the same list, so that one can name the other in {@code after}. */
  boolean areInSameList(String id, String other) {
    return node(id).filter(node -> node.list.contains(other)).isPresent();
  }

  /** The steps in the {@code after} of a step, and the step around it. */
  Set<String> directlyBefore(String id) {
    return node(id).map(Node::before).orElse(Set.of());
  }

  /** The steps that contain a step, the outermost first. */
  List<Step> around(String id) {
    return node(id).map(Node::around).orElse(List.of());
  }

  /**
   * The step that has to end before another one can read the result of a step: the step itself, or
   * the outermost loop or wait that contains it, but not the reader.
   */
  String endsBefore(String id, String reader) {
    return around(id).stream()
        .filter(step -> !(step instanceof Step.Switch))
        .map(Step::id)
        .filter(loop -> !loop.equals(reader) && !inside(loop).contains(reader))
        .findFirst()
        .orElse(id);
  }

  /** The ids of all steps nested in a step. */
  Set<String> inside(String id) {
    Set<String> ids = new LinkedHashSet<>();
    step(id).map(Step::inside).orElse(List.of()).stream()
        .flatMap(list -> Step.all(list).stream())
        .forEach(step -> ids.add(step.id()));
    return ids;
  }

  /**
   * Whether {@code after} makes one step wait for another. True for equal ids, and for the steps
   * inside a step that has to end first.
   */
  boolean isBefore(String first, String then) {
    Deque<String> open = new ArrayDeque<>(List.of(then));
    Set<String> seen = new HashSet<>();
    Set<String> followers = knownFollowers.computeIfAbsent(first, _ -> new HashSet<>());
    while (!open.isEmpty()) {
      String id = open.pop();
      if (id.equals(first) || followers.contains(id)) {
        followers.add(then);
        return true;
      }
      if (seen.add(id)) {
        open.addAll(directlyBefore(id));
        step(id).map(Step::after).orElse(List.of()).forEach(ended -> open.addAll(inside(ended)));
      }
    }
    return false;
  }

  private void add(List<Step> steps, List<Step> outer, boolean onFailure) {
    Set<String> siblings = new LinkedHashSet<>();
    for (Step step : steps) {
      siblings.add(step.id());
      Node node = new Node(step, siblings, outer, new LinkedHashSet<>(), onFailure);
      if (nodes.putIfAbsent(step.id(), node) != null) {
        diagnostics.error(
            DiagnosticCode.DUPLICATE_STEP,
            step.span(),
            "another task of this workflow also has the id '" + step.id() + "'",
            "rename one of them");
      }
    }
    steps.forEach(step -> addEdges(step, siblings, outer));
    checkCycle(steps);
    for (Step step : steps) {
      List<Step> within = Stream.concat(outer.stream(), Stream.of(step)).toList();
      step.inside().forEach(inner -> add(inner, within, onFailure));
    }
  }

  private void addEdges(Step step, Set<String> siblings, List<Step> outer) {
    // This set belongs to the node, so the edges are added to the graph.
    Set<String> edges = directlyBefore(step.id());
    if (!outer.isEmpty()) {
      edges.add(outer.getLast().id());
    }
    for (String id : step.after()) {
      if (siblings.contains(id)) {
        edges.add(id);
      } else {
        diagnostics.error(
            DiagnosticCode.UNKNOWN_AFTER,
            step.span(),
            contains(id) || siblings.stream().anyMatch(it -> inside(it).contains(id))
                ? "task '%s' cannot wait for '%s', because 'after' can only name tasks of the same list"
                    .formatted(step.id(), id)
                : "task '%s' waits for '%s', which does not exist".formatted(step.id(), id),
            Suggestion.hint(
                id, siblings.stream().filter(other -> !other.equals(step.id())).toList()));
      }
    }
  }

  private void checkCycle(List<Step> steps) {
    Map<String, Set<String>> edges = new LinkedHashMap<>();
    steps.forEach(step -> edges.put(step.id(), new LinkedHashSet<>(step.after())));
    List<String> cycle = Cycle.find(edges);
    if (!cycle.isEmpty()) {
      diagnostics.error(
          DiagnosticCode.WORKFLOW_CYCLE,
          step(cycle.getFirst()).orElse(steps.getFirst()).span(),
          "these tasks wait for each other in a cycle: " + Cycle.shown(cycle),
          "remove one of these ids from 'after'");
    }
  }

  /** Only warns: nodes accept a workflow with such an id, but each of its runs fails. */
  private void checkUndoIds(Workflow workflow) {
    Set<String> undos = new HashSet<>();
    // Tasks in on_failure are never undone.
    for (Step task : Step.all(workflow.steps())) {
      String undo = StepNames.undo(task).map(Step.Undo::id).orElse("");
      if (!undo.isEmpty() && (contains(undo) || !undos.add(undo))) {
        diagnostics.warning(
            DiagnosticCode.DUPLICATE_STEP,
            task.span(),
            "the undo of task '%s' has the id '%s', which is used twice in this workflow, so every run fails"
                .formatted(task.id(), undo),
            "rename the undo");
      }
    }
  }
}
