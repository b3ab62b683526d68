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
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceIds;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.NestedRuns;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.StoppedRun;
import io.distric.workflow.state.TaskState;
import java.util.BitSet;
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
    } else if (stopped == null) {
      Flow.start(outer.decision.draft(header));
    } else {
      outer.tasks[ordinal] = task.with(runs.with(runs.stopped().with(start.number(), null)));
      resume(outer.decision, stopped, header, false);
    }
  }

  void repeatUndo(InstanceDraft outer, FollowUp.RepeatUndo undo) {
    outer.decision.currentTask = undo.ordinal();
    NestedRuns runs = NestedSteps.runs(outer, undo.ordinal());
    StoppedRun stopped = Objects.requireNonNull(runs.stopped().get(undo.number()));
    InstanceHeader header = header(outer, undo.ordinal(), undo.number(), stopped.id());
    if (header == null) {
      // The undo still counts as failed.
      Compensation.undoNext(outer);
    } else {
      outer.tasks[undo.ordinal()] = outer.task(undo.ordinal()).with(runs.reopened(stopped.id()));
      resume(outer.decision, stopped, header, undo.first());
    }
  }

  private static void resume(
      Decision decision, StoppedRun stopped, InstanceHeader header, boolean firstUndo) {
    Resets resets =
        new Resets(
            decision.context, HeldAnswers.dropped(decision, stopped.toState(header), new BitSet()));
    InstanceState reset =
        stopped.undoFailure() == null ? resets.unfinished() : resets.undos(firstUndo);
    InstanceDraft draft = new InstanceDraft(decision, reset, null);
    decision.drafts.add(draft);
    Flow.retry(draft);
  }

  private void failWithoutPlan(InstanceDraft outer, int ordinal) {
    String workflow = ((PlanNode.RunWorkflow) outer.plan.node(ordinal).work()).workflow();
    DefinitionTable.Use use = child(outer, workflow);
    String why = use == null ? "did not exist in the catalog" : "cannot be run: " + use.fault;
    String code = use == null ? "workflow_missing" : "workflow_invalid";
    Flow.failed(outer, ordinal, new Event.Failure(code, "workflow '" + workflow + "' " + why));
  }

  private DefinitionTable.@Nullable Use child(InstanceDraft outer, String workflow) {
    Long version = ChildWorkflows.of(outer.header.fields).versions().get(workflow);
    return version == null ? null : definitions.get(workflow, version);
  }

  /** Returns the header of a nested instance, or null if its workflow cannot run. */
  @Nullable InstanceHeader header(InstanceDraft outer, int ordinal, int number, UUID id) {
    Nesting nesting = Nesting.of(outer.header, ordinal, number, id);
    PlanNode node = outer.plan.node(ordinal);
    return switch ((PlanNode.RunNested) node.work()) {
      case PlanNode.Foreach loop -> {
        byte[] item = Objects.requireNonNull(NestedSteps.runs(outer, ordinal).items().get(number));
        yield header(outer, id, nesting, loop.body(), item);
      }
      case PlanNode.Repeat loop -> header(outer, id, nesting, loop.body(), InstanceDraft.NOTHING);
      case PlanNode.Block block -> header(outer, id, nesting, block.body(), InstanceDraft.NOTHING);
      case PlanNode.RunWorkflow child -> {
        DefinitionTable.Use use = child(outer, child.workflow());
        WorkflowPlan plan = use == null ? null : use.plan;
        yield plan == null
            ? null
            : header(
                outer,
                id,
                nesting,
                plan,
                child.input(plan, outer.scope(), outer.context.language()));
      }
    };
  }

  private InstanceHeader header(
      InstanceDraft outer, UUID id, Nesting nesting, WorkflowPlan plan, byte[] input) {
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
    return new InstanceHeader(
        id,
        state.nextSequence,
        plan,
        from.messageId,
        from.ruleId,
        input,
        message,
        from.options.options(),
        IdempotencyKeys.ofNested(outer, nesting.ordinal(), nesting.number()),
        from.receivedAt,
        // An instance that a retry continues has its first id, and lists rely on the time in ids.
        InstanceIds.createdAt(id),
        limit == Long.MAX_VALUE ? limit : now + limit,
        body ? inherited(from) : withKey(withViolations(outer, plan, input), outer, plan, input),
        nesting,
        from.history);
  }

  private static TaggedFields inherited(InstanceHeader outer) {
    return outer
        .fields
        .without(Field.VIOLATIONS)
        .without(Field.LABEL_FAULTS)
        .without(Field.PAUSE)
        .without(Field.CHILD_KEY);
  }

  /** Adds the business key and the labels that a child workflow declares. */
  private static TaggedFields withKey(
      TaggedFields fields, InstanceDraft outer, WorkflowPlan child, byte[] input) {
    DeclaredKey.Start start =
        new DeclaredKey.Start(
            input, message(outer.decision, outer.header), outer.header.receivedAt);
    String key = DeclaredKey.of(child, outer.context.level(), outer.context.language(), start);
    return DeclaredLabels.replace(fields, child, outer.context.language(), start)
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
  private static byte @Nullable [] message(Decision decision, InstanceHeader header) {
    InstanceState outer =
        header.plan.body == null || header.nesting == null
            ? null
            : decision.instances.get(header.nesting.outer());
    return outer == null ? header.message : message(decision, outer.header);
  }
}
