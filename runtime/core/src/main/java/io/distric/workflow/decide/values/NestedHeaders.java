package io.distric.workflow.decide.values;

import io.distric.command.EngineFeature;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.workflow.decide.draft.Decision;
import io.distric.workflow.decide.draft.InstanceDraft;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.effects.EndedRun;
import io.distric.workflow.state.effects.RunPlace;
import io.distric.workflow.state.instance.Ancestors;
import io.distric.workflow.state.instance.InstanceHeader;
import io.distric.workflow.state.instance.InstanceIds;
import io.distric.workflow.state.instance.InstanceState;
import io.distric.workflow.state.instance.Nesting;
import io.distric.workflow.state.steps.NestedRuns;
import io.distric.workflow.state.tables.NestedLoad;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Computes what an element, a round or a child workflow starts with: its plan, input, keys and
 * labels.
 */
public final class NestedHeaders {

  private NestedHeaders() {}

  /** Returns the place of a nested instance that a step runs now. */
  public static RunPlace place(InstanceDraft outer, InstanceHeader nested) {
    Nesting nesting = Objects.requireNonNull(nested.nesting);
    String label = outer.runs(nesting.ordinal()).label(nesting.number());
    return RunPlace.of(outer.plan(), outer.node(nesting.ordinal()), label, nesting.number());
  }

  /** Returns the header of a nested instance, or null if its workflow cannot run. */
  public static @Nullable InstanceHeader of(InstanceDraft outer, int ordinal, int number, UUID id) {
    PlanNode node = outer.node(ordinal);
    WorkflowPlan plan = node.innerPlan(outer.scope());
    if (plan == null) {
      return null;
    }
    NestedRuns runs = outer.runs(ordinal);
    byte[] input =
        switch ((PlanNode.RunNested) node.work()) {
          case PlanNode.Foreach _ -> Objects.requireNonNull(runs.items().get(number));
          // Operators see the carried values as the input of a round.
          case PlanNode.Repeat _, PlanNode.Block _ ->
              runs.carried() == null ? InstanceDraft.NOTHING : runs.carried().json();
          case PlanNode.RunWorkflow child -> child.input(plan, outer.scope(), outer.language());
        };
    return of(
        outer,
        id,
        Nesting.of(outer.header(), ordinal, number, id),
        runs.label(number),
        plan,
        input);
  }

  /** Returns the header with which an ended instance opens again; null if the plan lacks it. */
  public static @Nullable InstanceHeader of(InstanceDraft outer, EndedRun run, UUID id) {
    return of(
        outer, run.place(), id, Objects.requireNonNullElse(run.input(), InstanceDraft.NOTHING));
  }

  /** Returns the header of an instance with a known input, or null if the plan lacks its place. */
  public static @Nullable InstanceHeader of(
      InstanceDraft outer, RunPlace place, UUID id, byte[] input) {
    PlanNode node = place.in(outer.plan());
    WorkflowPlan plan = node == null ? null : node.innerPlan(outer.scope());
    if (node == null || plan == null) {
      return null;
    }
    Nesting nesting = Nesting.of(outer.header(), node.ordinal(), place.number(), id);
    return of(outer, id, nesting, place.label(), plan, input);
  }

  private static InstanceHeader of(
      InstanceDraft outer,
      UUID id,
      Nesting nesting,
      String label,
      WorkflowPlan plan,
      byte[] input) {
    InstanceHeader from = outer.header();
    long now = outer.now();
    boolean body = plan.body != null;
    // The deadline that a rule sets is only for the outermost instance.
    byte[] message = body ? null : message(outer.decision(), from);
    long limit =
        body
            ? Long.MAX_VALUE
            : plan.deadlineMillis(
                Options.NONE, new DeclaredKey.Start(input, message, from.receivedAt, from.age()));
    TaggedFields fields =
        body ? inherited(from) : withKey(withViolations(outer, plan, input), outer, plan, input);
    if (!body && outer.has(EngineFeature.CHILD_EVENTS)) {
      fields = Ancestors.with(fields, from.workflowInstance());
    }
    return new InstanceHeader(
        id,
        outer.context().nextSequence().getAsLong(),
        plan,
        from.messageId,
        from.ruleId,
        input,
        message,
        from.options.options(),
        outer.header().nestedKey(nesting.ordinal(), label),
        from.receivedAt,
        // An instance that a retry continues has its first id, and lists rely on the time in ids.
        InstanceIds.createdAt(id),
        limit == Long.MAX_VALUE ? limit : now + limit,
        withParallel(fields, outer, nesting.ordinal()),
        nesting,
        from.history);
  }

  private static TaggedFields withParallel(TaggedFields fields, InstanceDraft outer, int ordinal) {
    if (!outer.has(EngineFeature.MEMORY_BUDGET)) {
      return fields;
    }
    int elements = 1;
    if (outer.node(ordinal).work() instanceof PlanNode.Foreach loop) {
      NestedRuns runs = NestedRuns.of(outer.find(ordinal));
      elements =
          runs == null ? loop.parallel() : Math.clamp(runs.items().size(), 1, loop.parallel());
    }
    return NestedLoad.withParallel(fields, outer.header(), elements);
  }

  private static TaggedFields inherited(InstanceHeader outer) {
    return outer
        .fieldsWithRetention()
        .without(Field.VIOLATIONS)
        .without(Field.LABEL_FAULTS)
        .without(Field.PAUSE)
        .without(Field.DETACHED_STARTS)
        .without(Field.SIGNAL_EFFECTS)
        .without(Field.UNDONE_KEYS)
        .without(Field.CHILD_KEY);
  }

  /** Adds the business key and the labels that a child workflow declares. */
  private static TaggedFields withKey(
      TaggedFields fields, InstanceDraft outer, WorkflowPlan child, byte[] input) {
    DeclaredKey.Start start =
        new DeclaredKey.Start(
            input,
            message(outer.decision(), outer.header()),
            outer.header().receivedAt,
            outer.header().age());
    String key = DeclaredKey.of(child, outer.language(), start);
    if (key != null && outer.has(EngineFeature.TYPED_KEYS)) {
      key = DeclaredKey.standard(child, key);
    }
    return DeclaredLabels.replace(fields, child, outer.context().level(), outer.language(), start)
        .with(Field.BUSINESS_KEY, key)
        .with(Field.CHILD_KEY, key);
  }

  /** A child workflow starts with any input. Its fields say how the input violates its types. */
  private static TaggedFields withViolations(
      InstanceDraft outer, WorkflowPlan child, byte[] input) {
    TaggedFields fields = inherited(outer.header());
    return outer.has(EngineFeature.CHILD_INPUT_VIOLATIONS)
        ? InputChecks.withViolations(fields, outer.context(), child, input)
        : fields;
  }

  /**
   * Returns the message that started the outermost instance. The bodies of loops do not store it.
   */
  public static byte @Nullable [] message(Decision decision, InstanceHeader header) {
    InstanceState outer =
        header.plan.body == null || header.nesting == null
            ? null
            : decision.instances.get(header.nesting.outer());
    return outer == null ? header.message : message(decision, outer.header);
  }
}
