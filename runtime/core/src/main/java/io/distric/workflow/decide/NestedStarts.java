package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.DefinitionTable;
import io.distric.workflow.state.EndedRun;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceIds;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.NestedLoad;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.RunPlace;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.TaskState;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Starts elements, rounds and child workflows, or continues them after a retry. */
final class NestedStarts {

  private final EngineState state;
  private final Definitions definitions;

  /** Finds a version of a workflow. */
  @FunctionalInterface
  interface Definitions {
    DefinitionTable.@Nullable Use get(String workflow, long version);
  }

  NestedStarts(EngineState state) {
    this(state, state.definitions::get);
  }

  NestedStarts(EngineState state, Definitions definitions) {
    this.state = state;
    this.definitions = definitions;
  }

  void start(InstanceDraft outer, FollowUp.Start start) {
    int ordinal = start.ordinal();
    outer.decision.currentTask = ordinal;
    TaskState task = outer.tasks[ordinal];
    if (task == null
        || task.stage() != TaskState.Stage.NESTED
        || Blocks.startsTooLate(outer, start)) {
      return;
    }
    NestedRuns runs = NestedSteps.runs(outer, ordinal);
    // After an internal error, the step may already count this instance as ended.
    if (runs.failure() != null && !runs.open().contains(start.nested())) {
      return;
    }
    InstanceHeader header = header(outer, ordinal, start.number(), start.nested());
    StoppedRun stopped = runs.stopped().get(start.number());
    if (header == null) {
      failWithoutPlan(outer, ordinal);
      return;
    }
    boolean isChild = header.plan.body == null;
    outer.decision.growth.requireRoom(outer, 0);
    outer.decision.growth.keep(outer, isChild ? header.input.length : 0);
    if (stopped != null) {
      outer.tasks[ordinal] = task.with(runs.with(runs.stopped().with(start.number(), null)));
    }
    outer.rules().startNested(outer, header, stopped);
  }

  /** Returns the place of a nested instance that a step runs now. */
  static RunPlace place(InstanceDraft outer, InstanceHeader nested) {
    Nesting nesting = Objects.requireNonNull(nested.nesting);
    String label = NestedSteps.runs(outer, nesting.ordinal()).label(nesting.number());
    return RunPlace.of(outer.plan, outer.plan.node(nesting.ordinal()), label, nesting.number());
  }

  private void failWithoutPlan(InstanceDraft outer, int ordinal) {
    String workflow = ((PlanNode.RunWorkflow) outer.plan.node(ordinal).work()).workflow();
    Flow.failed(outer, ordinal, withoutPlan(outer, workflow));
  }

  /** Says why an instance cannot start another workflow. */
  Event.Failure withoutPlan(InstanceDraft outer, String workflow) {
    DefinitionTable.Use use = child(outer, workflow);
    String why = use == null ? "did not exist in the catalog" : "cannot be run: " + use.fault;
    String code = use == null ? "workflow_missing" : "workflow_invalid";
    return new Event.Failure(code, "workflow '" + workflow + "' " + why);
  }

  private DefinitionTable.@Nullable Use child(InstanceDraft outer, String workflow) {
    Long version = ChildWorkflows.of(outer.header.fields).versions().get(workflow);
    return version == null ? null : definitions.get(workflow, version);
  }

  /** Returns the header of a nested instance, or null if its workflow cannot run. */
  @Nullable InstanceHeader header(InstanceDraft outer, int ordinal, int number, UUID id) {
    PlanNode node = outer.plan.node(ordinal);
    WorkflowPlan plan = plan(outer, node);
    if (plan == null) {
      return null;
    }
    NestedRuns runs = NestedSteps.runs(outer, ordinal);
    byte[] input =
        switch ((PlanNode.RunNested) node.work()) {
          case PlanNode.Foreach _ -> Objects.requireNonNull(runs.items().get(number));
          case PlanNode.Repeat _, PlanNode.Block _ -> InstanceDraft.NOTHING;
          case PlanNode.RunWorkflow child ->
              child.input(plan, outer.scope(), outer.context.language());
        };
    return header(
        outer, id, Nesting.of(outer.header, ordinal, number, id), runs.label(number), plan, input);
  }

  /** Returns the header with which an ended instance opens again; null if the plan lacks it. */
  @Nullable InstanceHeader header(InstanceDraft outer, EndedRun run, UUID id) {
    return header(
        outer, run.place(), id, Objects.requireNonNullElse(run.input(), InstanceDraft.NOTHING));
  }

  /** Returns the header of an instance with a known input, or null if the plan lacks its place. */
  @Nullable InstanceHeader header(InstanceDraft outer, RunPlace place, UUID id, byte[] input) {
    PlanNode node = place.in(outer.plan);
    WorkflowPlan plan = node == null ? null : plan(outer, node);
    if (node == null || plan == null) {
      return null;
    }
    Nesting nesting = Nesting.of(outer.header, node.ordinal(), place.number(), id);
    return header(outer, id, nesting, place.label(), plan, input);
  }

  private @Nullable WorkflowPlan plan(InstanceDraft outer, PlanNode node) {
    return StepSet.innerPlan(
        node,
        workflow -> {
          DefinitionTable.Use use = child(outer, workflow);
          return use == null ? null : use.plan;
        });
  }

  private InstanceHeader header(
      InstanceDraft outer,
      UUID id,
      Nesting nesting,
      String label,
      WorkflowPlan plan,
      byte[] input) {
    InstanceHeader from = outer.header;
    long now = outer.context.now();
    boolean body = plan.body != null;
    // The deadline that a rule sets is only for the outermost instance.
    byte[] message = body ? null : message(outer.decision, from);
    long limit =
        body
            ? Long.MAX_VALUE
            : plan.deadlineMillis(
                Options.NONE, new DeclaredKey.Start(input, message, from.receivedAt));
    TaggedFields fields =
        body ? inherited(from) : withKey(withViolations(outer, plan, input), outer, plan, input);
    return new InstanceHeader(
        id,
        state.nextSequence,
        plan,
        from.messageId,
        from.ruleId,
        input,
        message,
        from.options.options(),
        IdempotencyKeys.ofNested(outer, nesting.ordinal(), label),
        from.receivedAt,
        // An instance that a retry continues has its first id, and lists rely on the time in ids.
        InstanceIds.createdAt(id),
        limit == Long.MAX_VALUE ? limit : now + limit,
        withParallel(fields, outer, nesting.ordinal()),
        nesting,
        from.history);
  }

  private static TaggedFields withParallel(TaggedFields fields, InstanceDraft outer, int ordinal) {
    if (!outer.context.has(EngineFeature.MEMORY_BUDGET)) {
      return fields;
    }
    int elements = 1;
    if (outer.plan.node(ordinal).work() instanceof PlanNode.Foreach loop) {
      TaskState task = outer.tasks[ordinal];
      NestedRuns runs = task == null ? null : task.runs();
      elements =
          runs == null ? loop.parallel() : Math.clamp(runs.items().size(), 1, loop.parallel());
    }
    return NestedLoad.withParallel(fields, outer.header, elements);
  }

  private static TaggedFields inherited(InstanceHeader outer) {
    return outer
        .fieldsWithRetention()
        .without(Field.VIOLATIONS)
        .without(Field.LABEL_FAULTS)
        .without(Field.PAUSE)
        .without(Field.DETACHED_STARTS)
        .without(Field.CHILD_KEY);
  }

  /** Adds the business key and the labels that a child workflow declares. */
  private static TaggedFields withKey(
      TaggedFields fields, InstanceDraft outer, WorkflowPlan child, byte[] input) {
    DeclaredKey.Start start =
        new DeclaredKey.Start(
            input, message(outer.decision, outer.header), outer.header.receivedAt);
    String key = DeclaredKey.of(child, outer.context.level(), outer.context.language(), start);
    if (key != null && outer.context.has(EngineFeature.TYPED_KEYS)) {
      key = DeclaredKey.standard(child, key);
    }
    return DeclaredLabels.replace(
            fields, child, outer.context.level(), outer.context.language(), start)
        .with(Field.BUSINESS_KEY, key)
        .with(Field.CHILD_KEY, key);
  }

  /** A child workflow starts with any input. Its fields say how the input violates its types. */
  private static TaggedFields withViolations(
      InstanceDraft outer, WorkflowPlan child, byte[] input) {
    TaggedFields fields = inherited(outer.header);
    return outer.context.has(EngineFeature.CHILD_INPUT_VIOLATIONS)
        ? InputChecks.withViolations(fields, outer.context, child, input)
        : fields;
  }

  /**
   * Returns the message that started the outermost instance. The bodies of loops do not store it.
   */
  static byte @Nullable [] message(Decision decision, InstanceHeader header) {
    InstanceState outer =
        header.plan.body == null || header.nesting == null
            ? null
            : decision.instances.get(header.nesting.outer());
    return outer == null ? header.message : message(decision, outer.header);
  }
}
