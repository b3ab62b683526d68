package io.distric.workflow.decide.guards;

import io.distric.workflow.decide.guards.ValueFlow.Source;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Term;
import io.distric.workflow.state.steps.Term.Aspect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the approved tasks that a move replaces, alone or together with earlier moves. Adding a
 * task is harmless, and so is dropping one. So the instance remembers both, and the move that
 * brings them together counts as an answer. Used for one move, on the apply thread.
 */
final class ReplacedTasks {

  private final InstanceState instance;
  private final ValueFlow before;
  private final ValueFlow after;
  private final ParameterChanges changes;

  /** The notes of the earlier moves. Each is an approval with one term. */
  private final List<Protection> notes;

  /**
   * A task behind an approval, and the task that takes its place. Both are {@link Protection#key}s.
   */
  record Replacement(Protection approval, String dropped, String added, boolean byOneMove) {}

  /**
   * The result of the search.
   *
   * @param remembered the notes that the instance gets
   * @param obsolete the notes that the instance loses
   */
  record Findings(
      List<Replacement> replacements, List<Protection> remembered, List<Protection> obsolete) {}

  ReplacedTasks(
      InstanceState instance, ValueFlow before, ValueFlow after, ParameterChanges changes) {
    this.instance = instance;
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.notes =
        instance.attempts.approvals().passed().stream()
            .filter(it -> is(it, Aspect.ADDED) || is(it, Aspect.DROPPED))
            .toList();
  }

  /**
   * Returns the replacements that the move completes, and the changes of the notes.
   *
   * @param covered the answered approvals before each task that has yet to complete
   */
  Findings find(SortedMap<String, List<Protection>> covered) {
    SortedMap<String, Protection> approvals = new TreeMap<>();
    notes.forEach(it -> approvals.put(it.key(), it.only(List.of())));
    covered.values().forEach(all -> all.forEach(it -> approvals.put(it.key(), it)));
    List<String> added =
        after.all().stream()
            .filter(it -> it.isTask() && !isTask(before.get(it.key)))
            .map(it -> it.key)
            .toList();
    List<String> dropped = covered.keySet().stream().filter(this::isDropped).toList();
    List<Findings> found = new ArrayList<>();
    for (Protection approval : approvals.values()) {
      List<String> behind =
          dropped.stream()
              .filter(
                  task ->
                      covered.getOrDefault(task, List.of()).stream()
                          .anyMatch(it -> it.key().equals(approval.key())))
              .toList();
      found.add(ofApproval(approval, added, behind));
    }
    return new Findings(
        found.stream().flatMap(it -> it.replacements.stream()).toList(),
        found.stream().flatMap(it -> it.remembered.stream()).toList(),
        found.stream().flatMap(it -> it.obsolete.stream()).toList());
  }

  private Findings ofApproval(Protection approval, List<String> added, List<String> dropped) {
    List<Protection> own = notes.stream().filter(it -> it.key().equals(approval.key())).toList();
    List<Protection> reverted =
        own.stream().filter(it -> is(it, Aspect.ADDED) && isReverted(task(it))).toList();
    List<Protection> standing = own.stream().filter(it -> !reverted.contains(it)).toList();
    List<String> lost =
        dropped.stream()
            .filter(task -> reverted.stream().noneMatch(it -> task(it).equals(task)))
            .toList();
    List<String> allAdded = joined(added, standing, Aspect.ADDED);
    List<Replacement> found = new ArrayList<>();
    // Without a new task, only the tasks that this move drops are its responsibility.
    for (String task : added.isEmpty() ? lost : joined(lost, standing, Aspect.DROPPED)) {
      // Dropping a task that an earlier move has added replaces nothing. But a new task that gets
      // the
      // id of a dropped one can do something else.
      allAdded.stream()
          .filter(it -> !it.equals(task) || added.contains(it))
          .findFirst()
          .ifPresent(
              it ->
                  found.add(
                      new Replacement(
                          approval, task, it, lost.contains(task) && added.contains(it))));
    }
    if (!found.isEmpty()) {
      // The sender of a replacement could answer, and so approves the tasks of the new version.
      return new Findings(found, List.of(), own);
    }
    List<Protection> remembered =
        Stream.concat(
                added.stream().map(task -> note(approval, Aspect.ADDED, task)),
                lost.stream().map(task -> note(approval, Aspect.DROPPED, task)))
            .toList();
    return new Findings(List.of(), remembered, reverted);
  }

  /** Returns whether the move removes a task that has never begun, also in no round or child. */
  private boolean isReverted(String task) {
    if (before.get(task) == null || isTask(after.get(task))) {
      return false;
    }
    WorkflowPlan plan = instance.header.plan;
    Set<String> outer = before.withOuter(List.of(task));
    return Arrays.stream(plan.nodes)
        .filter(node -> outer.contains(Protection.key(plan.workflow, node.id())))
        .allMatch(node -> instance.tasks.get(node.ordinal()) == null);
  }

  /** Returns whether the move removes a task, or changes a value that decides whether it runs. */
  private boolean isDropped(String task) {
    Source old = before.get(task);
    Source now = after.get(task);
    if (old == null) {
      return false;
    }
    if (now == null || !now.isTask() || now.condition.hash() != old.condition.hash()) {
      return true;
    }
    SortedSet<String> outer = after.withOuter(List.of(task));
    return !outer.containsAll(before.withOuter(List.of(task)))
        || sources(outer).stream().anyMatch(this::isNewLoopOrBlock)
        || now.condition.reads().stream().anyMatch(changes::affects)
        || outer.stream().anyMatch(it -> !it.equals(task) && changes.affects(it))
        || after.all().stream().anyMatch(it -> isChangedFinish(it) && canPrevent(it, outer));
  }

  private boolean isNewLoopOrBlock(Source step) {
    return before.get(step.key) == null
        && step.node != null
        && step.node.work() instanceof PlanNode.WithBody;
  }

  private boolean isChangedFinish(Source step) {
    return isFinish(step) && (!isFinish(before.get(step.key)) || changes.affects(step.key));
  }

  private static boolean isFinish(@Nullable Source step) {
    return step != null && step.node != null && step.node.work() instanceof PlanNode.Finish;
  }

  /** A {@code finish} ends its own workflow, but not before the steps for which it waits. */
  private boolean canPrevent(Source finish, Set<String> taskAndOuter) {
    List<Source> steps = sources(taskAndOuter);
    List<Source> ends = sources(after.withOuter(List.of(finish.key)));
    return steps.stream().anyMatch(it -> it.plan.workflow.equals(finish.plan.workflow))
        && steps.stream().noneMatch(step -> ends.stream().anyMatch(end -> waitsFor(end, step)));
  }

  private static boolean waitsFor(Source later, Source earlier) {
    PlanNode first = earlier.node;
    PlanNode second = later.node;
    return first != null
        && second != null
        && !later.key.equals(earlier.key)
        && Arrays.asList(earlier.plan.nodes).contains(second)
        && earlier.plan.followers(first.ordinal()).get(second.ordinal());
  }

  private List<Source> sources(Set<String> keys) {
    return keys.stream().flatMap(key -> Stream.ofNullable(after.get(key))).toList();
  }

  private static List<String> joined(List<String> tasks, List<Protection> notes, Aspect aspect) {
    return Stream.concat(
            tasks.stream(), notes.stream().filter(it -> is(it, aspect)).map(ReplacedTasks::task))
        .distinct()
        .toList();
  }

  private static boolean isTask(@Nullable Source step) {
    return step != null && step.isTask();
  }

  private static Protection note(Protection approval, Aspect aspect, String task) {
    return approval.only(List.of(new Term(aspect, task, 0)));
  }

  private static boolean is(Protection note, Aspect aspect) {
    return note.terms().stream().anyMatch(it -> it.aspect() == aspect);
  }

  private static String task(Protection note) {
    return note.terms().getFirst().step();
  }
}
