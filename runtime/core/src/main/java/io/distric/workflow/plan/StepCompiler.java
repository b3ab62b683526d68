package io.distric.workflow.plan;

import io.distric.api.TaskDemand;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.expand.DecisionStep;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.expand.TaskSettings;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.protocol.HttpNeeds;
import io.distric.workflow.plan.text.GuardPlan;
import io.distric.workflow.plan.text.TextPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds the expressions of steps to a plan, and notes which names they read.
 *
 * @param ownNames receives the names that the plan reads
 */
record StepCompiler(
    Workflow workflow,
    int level,
    Expressions expressions,
    Probe.Factory probes,
    HttpNeeds http,
    GuardPlan.Factory guards,
    ExprNames ownNames,
    LoopReads loops) {

  /**
   * Returns the work of a node that runs a task.
   *
   * @param reads for undo tasks: the parts of the original result that the parameters read
   */
  Supplier<PlanNode.Work> task(
      PlanDraft draft, String type, List<Expr.Entry> given, Options options, List<Expr> reads) {
    List<Expr.Entry> params = TaskSettings.addTo(given, type, options);
    if (type.equals(TaskDescriptions.DECISION_EVALUATE) && EngineFeature.SAFE_PLANS.isIn(level)) {
      params = DecisionStep.checked(params);
    }
    List<Expr.Entry> hidden = SecretCalls.replace(params, _ -> SecretCalls.HIDDEN);
    Supplier<Binding> input = bind(draft, hidden);
    ReferencePlan.Texts texts = it -> expressions.addTexts(workflow, level, draft.id, type, it);
    Supplier<List<TextPlan>> shown = texts.add(hidden);
    @Nullable Supplier<CompiledExpression> labels =
        type.equals(TaskDescriptions.WORKERS_LIST)
            ? expressions.addWithNulls(hidden, "labels")
            : null;
    GuardPlan guard =
        EngineFeature.SAFE_PLANS.isIn(level) ? guards.of(draft.id, type, params) : null;
    Supplier<ReferencePlan> references =
        ReferencePlan.add(
            type,
            params,
            options,
            http.of(draft.id, type, params, options),
            guard,
            expressions,
            texts);
    @Nullable Supplier<CompiledExpression> key = compile(draft, options.idempotencyKey());
    ComputedOptions computed =
        new ComputedOptions(options, workflow.taskDefaults(), level, draft, ownNames, expressions);
    @Nullable Supplier<CompiledExpression> affinity = computed.affinity();
    List<Supplier<CompiledExpression>> needed = reads.stream().map(expressions::add).toList();
    List<Supplier<PlanNode.Computed>> times = computed.times();
    List<Supplier<PlanNode.Computed>> scheduling = computed.scheduling();
    List<Probe.Case> failIf = probes.ofResult(draft, options, ownNames);
    // The plan must not keep this builder or the draft alive.
    LoopReads reading = loops;
    String id = draft.id;
    return () ->
        new PlanNode.RunTask(
            type,
            input.get(),
            shown.get(),
            labels == null ? null : labels.get(),
            references.get(),
            options,
            failIf,
            times.stream().map(Supplier::get).toList(),
            scheduling.stream().map(Supplier::get).toList(),
            TaskDemand.parametersOf(given),
            key == null ? null : key.get(),
            affinity == null ? null : affinity.get(),
            draft.undo,
            draft.hasEmptyUndo,
            needed.stream().map(Supplier::get).toList(),
            draft.names.fields(),
            () -> reading.isRead(id));
  }

  Supplier<Binding> bind(PlanDraft draft, List<Expr.Entry> params) {
    draft.names.addEntries(params);
    ownNames.addEntries(params);
    return expressions.addParams(params);
  }

  /** Adds an expression of a step. {@link Expressions#compile} compiles all of them together. */
  Supplier<CompiledExpression> compile(PlanDraft draft, Expr expression) {
    draft.names.add(expression);
    ownNames.add(expression);
    return expressions.add(expression);
  }

  @Nullable Supplier<CompiledExpression> compile(PlanDraft draft, Optional<Expr> expression) {
    return expression.isPresent() ? compile(draft, expression.get()) : null;
  }
}
