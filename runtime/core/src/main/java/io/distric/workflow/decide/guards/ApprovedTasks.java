package io.distric.workflow.decide.guards;

import io.distric.workflow.plan.ChildPlans;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.Protection;
import io.distric.workflow.state.steps.Signal;
import io.distric.workflow.state.steps.StoppedRun;
import io.distric.workflow.state.steps.TaskState;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tasks behind the answered approvals of an instance, also in its loops and children. An
 * answer that the instance holds for a later approval counts too. Steps and approvals are named by
 * {@link Protection#key}s. Used once, on the apply thread.
 */
final class ApprovedTasks {

  /** The approvals before each task that has yet to complete. */
  final SortedMap<String, SortedSet<String>> open = new TreeMap<>();

  /** The approvals before each task that only a retry from a step can run again. */
  final SortedMap<String, SortedSet<String>> ended = new TreeMap<>();

  /** The approvals before each {@code finish} that can yet end a child. */
  final SortedMap<String, SortedSet<String>> finishes = new TreeMap<>();

  /** The steps that have yet to complete. */
  final Set<String> unfinished = new TreeSet<>();

  /** The steps with a result that a retry keeps. Those of nested instances are unfinished too. */
  final Set<String> kept = new TreeSet<>();

  private final String root;
  private final ChildPlans children;
  private final Function<UUID, @Nullable InstanceState> instances;
  private final Map<String, String> places = new TreeMap<>();

  /** The plans without a state that were visited, each with its circumstances. */
  private final Set<String> visited = new TreeSet<>();

  /**
   * The steps of an instance, element or round.
   *
   * @param held the unused signals of it and of the instances around it
   */
  private record Run(WorkflowPlan plan, List<@Nullable TaskState> tasks, List<Signal> held) {
    @Nullable TaskState task(PlanNode node) {
      return tasks.isEmpty() ? null : tasks.get(node.ordinal());
    }

    String key(PlanNode node) {
      return Protection.key(plan.workflow, node.id());
    }

    Run nested(WorkflowPlan inner, List<@Nullable TaskState> states, List<Signal> own) {
      return new Run(inner, states, Stream.concat(held.stream(), own.stream()).toList());
    }
  }

  /**
   * Examines an outermost instance.
   *
   * @param anew steps that count as not started
   * @param instances returns its open nested instances
   */
  ApprovedTasks(
      InstanceState instance,
      BitSet anew,
      ChildPlans children,
      Function<UUID, @Nullable InstanceState> instances) {
    this.root = instance.header.plan.workflow;
    this.children = children;
    this.instances = instances;
    List<@Nullable TaskState> tasks = tasks(instance);
    anew.stream().forEach(ordinal -> tasks.set(ordinal, null));
    add(new Run(instance.header.plan, tasks, instance.signals), "", new TreeSet<>(), true);
  }

  /** Returns a step with the loops and child steps around it, such as {@code each.pay}. */
  String place(String key) {
    return places.getOrDefault(key, key.substring(key.indexOf('\n') + 1));
  }

  private void add(Run run, String prefix, SortedSet<String> outer, boolean continues) {
    Map<Integer, SortedSet<String>> before = approvalsBefore(run);
    for (PlanNode node : run.plan.nodes) {
      if (node.part() != PlanNode.Part.MAIN) {
        continue;
      }
      SortedSet<String> approvals = new TreeSet<>(outer);
      approvals.addAll(before.getOrDefault(node.ordinal(), outer));
      TaskState task = run.task(node);
      boolean runs = continues && (task == null || !task.isFinished(node));
      places.putIfAbsent(run.key(node), prefix + node.id());
      if (runs) {
        unfinished.add(run.key(node));
      } else if (continues) {
        kept.add(run.key(node));
      }
      if (node.sendsParameters() && !approvals.isEmpty()) {
        (runs ? open : ended)
            .computeIfAbsent(run.key(node), _ -> new TreeSet<>())
            .addAll(approvals);
      }
      if (runs && node.work() instanceof PlanNode.Finish && !run.plan.workflow.equals(root)) {
        finishes.computeIfAbsent(run.key(node), _ -> new TreeSet<>()).addAll(approvals);
      }
      addNested(run, node, prefix + node.id() + ".", approvals, runs);
    }
  }

  private void addNested(
      Run run, PlanNode node, String prefix, SortedSet<String> approvals, boolean runs) {
    WorkflowPlan inner = node.innerPlan(children);
    if (inner == null) {
      return;
    }
    begun(run, node, inner).forEach(each -> add(each, prefix, approvals, runs));
    // Each can run from its beginning: as the next element, or after its compensation or abortion.
    if (visited.add(run.key(node) + runs + approvals)) {
      add(run.nested(inner, List.of(), List.of()), prefix, approvals, runs);
    }
  }

  private Map<Integer, SortedSet<String>> approvalsBefore(Run run) {
    Map<Integer, SortedSet<String>> before = new TreeMap<>();
    for (PlanNode node : run.plan.nodes) {
      Set<String> answered = answered(run, node);
      if (!answered.isEmpty()) {
        StepOrder.behind(run.plan, node).stream()
            .forEach(it -> before.computeIfAbsent(it, _ -> new TreeSet<>()).addAll(answered));
      }
    }
    return before;
  }

  /** Returns the answered approvals that a step is or contains. */
  private Set<String> answered(Run run, PlanNode node) {
    TaskState task = run.task(node);
    boolean finished = task != null && task.isFinished(node);
    NestedRuns runs = NestedRuns.of(task);
    // A wait has the sender as its worker, and so has a step that was repaired.
    boolean hasSender = task != null && finished && task.worker() != null;
    WorkflowPlan inner = node.innerPlan(children);
    // Elements, rounds and children that have completed keep no states of their steps.
    boolean someCompleted =
        inner != null
            && !(node.work() instanceof PlanNode.Block && !finished)
            && ((task != null && task.stage() == TaskState.Stage.COMPLETED)
                || (runs != null && runs.results().size() > 0));
    Set<String> found = new TreeSet<>();
    if (hasSender || someCompleted || !(finished || run.held.isEmpty())) {
      HeldAnswers.approvals(run.plan, node, children)
          .forEach(
              (key, wait) -> {
                if (hasSender
                    || someCompleted
                    || run.held.stream().anyMatch(it -> HeldAnswers.answers(it, wait))) {
                  found.add(key);
                }
              });
    }
    for (Run each : inner == null ? List.<Run>of() : begun(run, node, inner)) {
      Stream.of(each.plan.nodes).forEach(step -> found.addAll(answered(each, step)));
    }
    return found;
  }

  /** Returns the open and the stopped instances of a step. */
  private List<Run> begun(Run run, PlanNode node, WorkflowPlan inner) {
    TaskState task = run.task(node);
    NestedRuns runs = NestedRuns.of(task);
    if (runs == null) {
      return List.of();
    }
    List<Run> found = new ArrayList<>();
    runs.open().stream()
        .flatMap(id -> Stream.ofNullable(instances.apply(id)))
        .forEach(it -> found.add(run.nested(it.header.plan, tasks(it), it.signals)));
    for (int number = 0; number < runs.stopped().byNumber().size(); number++) {
      StoppedRun stopped = runs.stopped().get(number);
      if (stopped != null) {
        found.add(run.nested(inner, HeldAnswers.tasks(stopped, inner), stopped.signals()));
      }
    }
    return found;
  }

  private static List<@Nullable TaskState> tasks(InstanceState instance) {
    List<@Nullable TaskState> tasks = new ArrayList<>();
    for (TaskState task : instance.tasks) {
      tasks.add(task);
    }
    return tasks;
  }
}
