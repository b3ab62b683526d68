package io.distric.workflow.decide;

import io.distric.api.Event;
import io.distric.command.ChildWorkflows;
import io.distric.command.Starter;
import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;
import io.distric.dsl.ast.Options;
import io.distric.dsl.check.WorkflowCalls;
import io.distric.workflow.plan.DeclaredKey;
import io.distric.workflow.plan.DeclaredLabels;
import io.distric.workflow.plan.Mix;
import io.distric.workflow.plan.PlanNode;
import io.distric.workflow.plan.WorkflowPlan;
import io.distric.workflow.state.ApprovalHistory;
import io.distric.workflow.state.Effect;
import io.distric.workflow.state.EffectRecord;
import io.distric.workflow.state.EngineState;
import io.distric.workflow.state.InstanceHeader;
import io.distric.workflow.state.InstanceState;
import io.distric.workflow.state.KeyHistory;
import io.distric.workflow.state.Lineage;
import io.distric.workflow.state.Nesting;
import io.distric.workflow.state.StartedWorkflows;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Starts the workflow of a step with {@code detached}. The new instance and the result of the step
 * belong to one decision. The record keeps the start, so a step that runs again starts nothing.
 */
final class DetachedStarts {
  /** The fields that say on whose behalf an instance runs, and where it belongs. */
  private static final List<Field> INHERITED =
      List.of(
          Field.SENDER,
          Field.CLIENT,
          Field.STARTER_UNIDENTIFIED,
          Field.BATCH_SENDERS,
          Field.AFFINITY,
          Field.MESSAGE_KEY,
          Field.CHAIN_DEPTH,
          Field.TRACE,
          Field.CLIENT_TRACE);

  private final EngineState state;

  DetachedStarts(EngineState state) {
    this.state = state;
  }

  void start(InstanceDraft outer, int ordinal) {
    outer.decision.currentTask = ordinal;
    Lineage lineage = Lineage.of(outer.toState(), state.instances::get);
    if (outer.ended(ordinal) || isAboutToStop(outer)) {
      return;
    }
    PlanNode node = outer.plan.node(ordinal);
    PlanNode.Detach work = (PlanNode.Detach) node.work();
    String id = recorded(outer.record(), node);
    if (id == null) {
      WorkflowPlan plan = outer.scope().child(work.workflow());
      if (plan == null) {
        Event.Failure cause = new NestedStarts(state).withoutPlan(outer, work.workflow());
        Flow.failed(outer, ordinal, cause);
        return;
      }
      id = startOnce(outer, node, header(outer, node, plan), lineage);
    }
    Flow.completed(outer, ordinal, ('"' + id + '"').getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The request to stop can still be on its way from an outer instance, which has ended its step.
   */
  private boolean isAboutToStop(InstanceDraft instance) {
    if (instance.phase != InstanceState.Phase.MAIN) {
      return false;
    }
    for (Nesting place = instance.header.nesting; place != null; ) {
      InstanceState outer = state.instances.get(place.outer());
      if (outer == null || outer.phase == InstanceState.Phase.SETTLING) {
        return true;
      }
      place = outer.phase == InstanceState.Phase.MAIN ? outer.header.nesting : null;
    }
    return false;
  }

  private static @Nullable String recorded(EffectRecord record, PlanNode node) {
    return record.own().stream()
        .filter(effect -> effect.is(Effect.START) && effect.step().equals(node.id()))
        .map(effect -> effect.request().key())
        .findFirst()
        .orElse(null);
  }

  /** Starts an instance, unless the instance that the outermost one repeats has done so. */
  private static String startOnce(
      InstanceDraft outer, PlanNode node, InstanceHeader header, Lineage lineage) {
    InstanceState outermost = lineage.outermost();
    long identity = identity(lineage, node, header);
    String id = StartedWorkflows.find(outermost.header.fields, identity);
    if (id == null) {
      id = header.id().toString();
      outer.decision.growth.requireRoom(outer, 0);
      outer.decision.growth.keep(outer, header.input.length);
      InstanceDraft started = outer.decision.draft(header);
      ApprovalHistory before = outermost.attempts.approvals();
      started.keep(new ApprovalHistory(before.answers(), List.of(), before.unidentified()));
      Starts.begin(started);
    }
    boolean onFailure = node.part() == PlanNode.Part.ON_FAILURE;
    EffectRecord record = outer.record();
    outer.effects =
        record.with(Effect.ofStart(node.id(), id, identity, record.position() + 1, onFailure));
    return id;
  }

  /**
   * Identifies a start in a restarted instance, whose input and lists can differ. So the business
   * key counts, or else the content of an element, but not its position.
   */
  private static long identity(Lineage lineage, PlanNode node, InstanceHeader started) {
    String key = started.start.key();
    long hash = Mix.mix(Mix.mix(0, node.id()), key == null ? "" : "key " + key);
    List<InstanceState> instances = lineage.instances();
    for (int i = 0; i + 1 < instances.size(); i++) {
      InstanceHeader inner = instances.get(i).header;
      Nesting nesting = Objects.requireNonNull(inner.nesting);
      PlanNode step = instances.get(i + 1).header.plan.node(nesting.ordinal());
      if (step.work() instanceof PlanNode.Repeat) {
        hash = Mix.mix(hash, nesting.number());
      } else if (step.work() instanceof PlanNode.Foreach && key == null) {
        hash = Mix.mix(hash, new String(inner.input, StandardCharsets.UTF_8));
      }
      // A move can put steps into a block, or take them out, before a restart.
      hash = step.work() instanceof PlanNode.Block ? hash : Mix.mix(hash, step.id());
    }
    return hash;
  }

  private InstanceHeader header(InstanceDraft outer, PlanNode node, WorkflowPlan plan) {
    EntryContext context = outer.context;
    InstanceHeader from = outer.header;
    byte[] given = ((PlanNode.Detach) node.work()).input().bind(outer.scope());
    byte[] input = plan.inputDefaults.complete(given, context.language());
    byte[] message = NestedStarts.message(outer.decision, from);
    DeclaredKey.Start start = new DeclaredKey.Start(input, message, from.receivedAt);
    TaggedFields fields = InputChecks.withViolations(inherited(outer, plan), context, plan, input);
    long limit = plan.deadlineMillis(Options.NONE, start);
    String key = DeclaredKey.of(plan, context.level(), context.language(), start);
    UUID id = NestedSteps.newId(outer, node.ordinal(), 0);
    return new InstanceHeader(
        id,
        state.nextSequence,
        plan,
        from.messageId,
        from.ruleId,
        input,
        message,
        withoutDeadline(from.options.options()),
        IdempotencyKeys.ofNested(outer, node.ordinal(), "detached"),
        from.receivedAt,
        context.now(),
        limit == Long.MAX_VALUE ? limit : context.now() + limit,
        DeclaredLabels.replace(fields, plan, context.level(), context.language(), start)
            .with(Field.BUSINESS_KEY, key == null ? null : state.keyOfStart(plan, key)),
        null,
        KeyHistory.NONE);
  }

  private static TaggedFields inherited(InstanceDraft outer, WorkflowPlan plan) {
    TaggedFields from = outer.header.fields;
    TaggedFields fields =
        TaggedFields.NONE.with(Field.STARTED_BY, Objects.requireNonNullElse(Starter.of(from), ""));
    for (Field field : INHERITED) {
      byte[] value = from.bytes(field);
      fields = value == null ? fields : fields.withBytes(field, value);
    }
    Map<String, Long> versions = new TreeMap<>(ChildWorkflows.of(from).versions());
    versions
        .keySet()
        .retainAll(
            WorkflowCalls.started(
                plan.source,
                id -> Optional.ofNullable(outer.scope().child(id)).map(it -> it.source)));
    return fields.with(Field.CHILD_WORKFLOWS, ChildWorkflows.of(versions).toText());
  }

  /** The deadline that a rule sets is only for the instance that the rule starts. */
  private static Options withoutDeadline(Options run) {
    return new Options(
        run.timeout(),
        run.retry(),
        run.priority(),
        Optional.empty(),
        run.affinity(),
        run.idempotencyKey(),
        run.more());
  }
}
