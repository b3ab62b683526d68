package io.distric.workflow;

import io.distric.api.InstanceRecord;
import io.distric.api.SentInputs;
import io.distric.dsl.check.workflow.flow.FlowText;
import io.distric.workflow.decide.DryRuns;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.steps.TaskState;
import io.distric.workflow.state.views.InstanceRecords;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the steps of an instance and their order. Changes nothing. */
final class InstanceGraph {

  private final WorkflowPlan plan;

  /** Null if the instance has ended and is no dead letter. */
  private final @Nullable InstanceState instance;

  private final DryRuns dryRuns;

  /** Null for a workflow without an instance. */
  private final @Nullable InstanceRecord record;

  private InstanceGraph(
      WorkflowPlan plan,
      @Nullable InstanceState instance,
      DryRuns dryRuns,
      @Nullable InstanceRecord record) {
    this.record = record;
    this.plan = plan;
    this.instance = instance;
    this.dryRuns = dryRuns;
  }

  /** Returns the graph before any run. */
  static InstanceGraph of(WorkflowPlan plan, DryRuns dryRuns) {
    return new InstanceGraph(plan, null, dryRuns, null);
  }

  /** Returns the graph; empty if the state has neither the instance nor its definition. */
  static Optional<InstanceGraph> of(InstanceRecord record, EngineState state, DryRuns dryRuns) {
    InstanceState open = state.instances.get(record.id());
    InstanceState kept = open == null ? state.deadLetters.get(record.id()) : open;
    if (kept != null) {
      return Optional.of(new InstanceGraph(kept.header.plan, kept, dryRuns, record));
    }
    return Optional.ofNullable(state.definitions.get(record.workflow(), record.version()))
        .map(use -> use.at(record.fields()).plan)
        .flatMap(workflow -> planOf(record, workflow))
        .map(plan -> new InstanceGraph(plan, null, dryRuns, record));
  }

  /** Returns the plan of the workflow, or for an element or a round that of its loop's body. */
  private static Optional<WorkflowPlan> planOf(InstanceRecord record, WorkflowPlan workflow) {
    InstanceRecord.Parent parent = record.parent();
    if (parent == null || !parent.part()) {
      return Optional.of(workflow);
    }
    List<String> steps = record.tasks().stream().map(InstanceRecord.TaskRecord::step).toList();
    return bodies(workflow)
        .filter(body -> Arrays.stream(body.nodes).anyMatch(node -> steps.contains(node.id())))
        .findFirst();
  }

  private static Stream<WorkflowPlan> bodies(WorkflowPlan plan) {
    return Arrays.stream(plan.nodes)
        .flatMap(node -> body(node).stream())
        .flatMap(body -> Stream.concat(Stream.of(body), bodies(body)));
  }

  static Optional<WorkflowPlan> body(PlanNode node) {
    if (node.work() instanceof PlanNode.Foreach loop) {
      return Optional.of(loop.body());
    }
    if (node.work() instanceof PlanNode.Block block) {
      return Optional.of(block.body());
    }
    return node.work() instanceof PlanNode.Repeat loop
        ? Optional.of(loop.body())
        : Optional.empty();
  }

  /**
   * Returns the steps.
   *
   * @param withInput id of the step whose input is wanted, or null
   */
  StepGraph read(@Nullable String withInput) {
    return new StepGraph(
        Arrays.stream(plan.nodes)
            .filter(node -> node.unnamed() == null)
            .map(node -> step(node, node.id().equals(withInput)))
            .toList(),
        plan.conditions,
        plan.written);
  }

  /** Returns the steps, with their conditions in an analysis of their workflow. */
  List<GraphStep> steps(FlowText flow) {
    return read(null).steps().stream().map(it -> it.with(flow.conditions(it.id()))).toList();
  }

  private GraphStep step(PlanNode node, boolean withInput) {
    int undo = node.work() instanceof PlanNode.RunTask task ? task.undo() : -1;
    return new GraphStep(
        node.id(),
        node.work() instanceof PlanNode.Choose ? "switch" : InstanceRecords.type(node),
        node.part().name().toLowerCase(Locale.ROOT),
        predecessors(node),
        List.of(),
        undo < 0 ? null : plan.node(undo).id(),
        progress(node),
        withInput ? input(node) : null);
  }

  /** Edges pass through the steps without a name. */
  private List<String> predecessors(PlanNode node) {
    BitSet found = new BitSet();
    ArrayDeque<PlanNode> open = new ArrayDeque<>(List.of(node));
    while (!open.isEmpty()) {
      for (int before : open.remove().before()) {
        if (!found.get(before) && plan.node(before).unnamed() != null) {
          open.add(plan.node(before));
        }
        found.set(before);
      }
    }
    return found.stream()
        .mapToObj(plan::node)
        .filter(it -> it.unnamed() == null)
        .map(PlanNode::id)
        .toList();
  }

  private GraphStep.@Nullable Progress progress(PlanNode node) {
    TaskState task = instance == null ? null : instance.tasks.get(node.ordinal());
    NestedRuns runs = NestedRuns.of(task);
    if (runs == null || !(node.work() instanceof PlanNode.Foreach) || runs.items().size() == 0) {
      return null;
    }
    int[] completed = {0};
    runs.results().forEach(_ -> completed[0]++);
    return new GraphStep.Progress(completed[0], runs.items().size());
  }

  /** Computes the input in the same way as for an assignment. Secrets stay references. */
  private byte @Nullable [] input(PlanNode node) {
    if (instance == null) {
      return record == null ? null : SentInputs.find(record, node.id());
    }
    TaskState task = instance.tasks.get(node.ordinal());
    if (task == null || !(node.work() instanceof PlanNode.RunTask)) {
      return null;
    }
    return task.stage() == TaskState.Stage.READY
        ? dryRuns.input(instance, node)
        : dryRuns.sentInput(instance, node);
  }
}
