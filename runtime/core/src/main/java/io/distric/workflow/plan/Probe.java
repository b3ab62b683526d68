package io.distric.workflow.plan;

import io.distric.api.Event;
import io.distric.cause.ReleasedTexts;
import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.expand.Inspection;
import io.distric.dsl.expand.Inspection.Use;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SecretCalls;
import io.distric.dsl.order.OutputValues;
import io.distric.dsl.order.Unnamed;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.FailIf;
import io.distric.dsl.tree.ConditionExpressions;
import io.distric.dsl.value.Scope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the missing values and wrong types that an expression reads, such as a misspelt field in an
 * {@code if}. Confined to the apply thread because of a cache.
 */
public final class Probe {

  /** The code of the failure of a strict step. */
  public static final String INVALID = "value_invalid";

  /** Id of the step that has the expression. */
  public final String step;

  /** Whether a fault fails the step. */
  public final boolean isStrict;

  private final Expr source;
  private final Use use;
  private final PlanTypes types;
  private final List<VariableTypes.Loop> loops;

  /**
   * The expression for each set of types. Which variables are times or durations depends on the
   * versions of child workflows, so it can differ from one instance to the next.
   */
  private final LinkedHashMap<VariableTypes, Inspection> variants = new LinkedHashMap<>();

  /** A case of {@code fail_if}, with the probe of its condition. */
  public record Case(FailIf source, Probe probe) {}

  /** Creates the probes of a workflow, or of the body of a loop. */
  record Factory(
      Workflow workflow,
      int level,
      Expressions expressions,
      PlanTypes types,
      List<VariableTypes.Loop> loops) {

    /** Returns the probe of a condition, of the value of a switch, or of the values of a fail. */
    Probe of(String step, Expr source, Use use) {
      Options defaults = workflow.taskDefaults();
      boolean isStrict =
          coversParameters(use) ? defaults.hasStrictParameters() : defaults.hasStrictConditions();
      return new Probe(step, isStrict, expressions.prepared(source), use, types, loops);
    }

    /** Returns the cases of {@code fail_if}, and adds the variables that they read to two lists. */
    List<Case> ofResult(PlanDraft task, Options options, ExprNames ofPlan) {
      for (Expr.Path path : ReadPaths.ofFailIf(options)) {
        task.names.add(path);
        ofPlan.add(path);
      }
      return FailIf.of(options).stream()
          .map(it -> new Case(it, new Probe(task.id, true, it.when(), Use.CONDITION, types, loops)))
          .toList();
    }

    /** The condition of an {@code if} block is strict, whatever the defaults say. */
    Probe ofChoice(Step.Switch choice) {
      return Unnamed.is(choice)
          ? new Probe(
              choice.id(), true, expressions.prepared(choice.on()), Use.CONDITION, types, loops)
          : of(choice.id(), ConditionExpressions.isAnyCase(choice), Use.CONDITION);
    }

    /** Returns the probe of the expressions that a step computes at its start, or null. */
    @Nullable Probe ofValues(Step step) {
      return switch (step) {
        case Step.Task task -> ofTask(task.id(), task.params(), task.options());
        case Step.Child child -> ofPassed(child.id(), values(child.params()));
        case Step.Detached start -> ofPassed(start.id(), values(start.params()));
        case Step.Repeat loop ->
            ofPassed(loop.id(), loop.values().stream().map(Step.Carry::first).toList());
        case Step.Foreach loop -> ofInnerConditions(loop.id(), List.of(loop.in()));
        case Step.Wait pause -> ofWait(pause);
        case Step.Finish end -> ofOutput(end.id(), end.output());
        case Step.Switch _, Step.Fail _, Control _ -> null;
      };
    }

    private @Nullable Probe ofWait(Step.Wait pause) {
      List<Expr> shown = values(pause.answer().show());
      Stream<Expr> times = pause.times().stream().filter(Inspection::hasInnerCondition);
      return shown.isEmpty()
          ? ofInnerConditions(pause.id(), pause.times())
          : ofPassed(pause.id(), Stream.concat(shown.stream(), times).toList());
    }

    /** Without a value, the key that a task sets would be replaced by its default key. */
    @Nullable Probe ofTask(String step, List<Expr.Entry> params, Options options) {
      List<Expr> sent = values(SecretCalls.replace(params, _ -> SecretCalls.HIDDEN));
      return ofPassed(
          step, Stream.concat(sent.stream(), options.idempotencyKey().stream()).toList());
    }

    @Nullable Probe ofOutput(String step, List<Expr.Entry> output) {
      return EngineFeature.SAFE_PLANS.isIn(level)
          ? ofPassed(step, new OutputValues(workflow).needed(output))
          : ofInnerConditions(step, values(output));
    }

    @Nullable Probe ofPassed(String step, List<Expr> values) {
      return workflow.taskDefaults().hasStrictParameters()
          ? ofAll(step, values, Use.PARAMETERS)
          : ofInnerConditions(step, values);
    }

    private @Nullable Probe ofInnerConditions(String step, List<Expr> values) {
      return ofAll(
          step,
          values.stream().filter(Inspection::hasInnerCondition).toList(),
          Use.INNER_CONDITIONS);
    }

    private @Nullable Probe ofAll(String step, List<Expr> values, Use use) {
      Expr all = new Expr.ListOf(values, Span.NONE);
      return new ExprNames().add(all).constant() ? null : of(step, all, use);
    }

    private static List<Expr> values(List<Expr.Entry> entries) {
      return entries.stream().map(Expr.Entry::value).toList();
    }
  }

  private Probe(
      String step,
      boolean isStrict,
      Expr source,
      Use use,
      PlanTypes types,
      List<VariableTypes.Loop> loops) {
    this.step = step;
    this.isStrict = isStrict;
    this.source = source;
    this.use = use;
    this.types = types;
    this.loops = loops;
  }

  /** Returns the probe of a value that an operator gives to a step. */
  public static Probe ofGiven(WorkflowPlan plan, String step, Expr value) {
    return new Probe(
        step, true, ClockCalls.replace(value, ""), Use.PARAMETERS, plan.types, List.of());
  }

  /** Evaluates the expression for an instance, and finds each missing value and wrong type. */
  public Inspection.Result inspect(Scope scope) {
    Inspection inspection = variants.computeIfAbsent(types.in(scope), this::prepare);
    if (variants.size() > PlanTypes.VARIANTS_MAX) {
      variants.pollFirstEntry();
    }
    return StepBudget.evaluate(scope, () -> inspection.evaluate(scope));
  }

  private Inspection prepare(VariableTypes variables) {
    Expr rewritten = variables.rewriter(loops).rewritten(source);
    return new Inspection(rewritten, use, it -> ExpressionPrinter.print(ClockCalls.restore(it)));
  }

  /** Returns the feature from which on the engine uses this probe. */
  public EngineFeature feature() {
    return coversParameters(use) ? EngineFeature.PARAMETER_FAULTS : EngineFeature.CONDITION_FAULTS;
  }

  /** A fault of a strict parameter belongs to no condition. The error of its step names it. */
  public boolean recordsFaults() {
    return use != Use.PARAMETERS;
  }

  private static boolean coversParameters(Use use) {
    return use == Use.PARAMETERS || use == Use.INNER_CONDITIONS;
  }

  /** Returns the failure of a strict step. */
  public Event.Failure failure(String fault) {
    return new Event.Failure(
        INVALID, ReleasedTexts.strictFailure(step, coversParameters(use)) + fault);
  }

  /** Returns whether a failure comes from this expression, and not from inside its step. */
  public boolean hasCaused(Event.Failure cause) {
    return isStrict
        && cause.code().equals(INVALID)
        && ReleasedTexts.isStrictFailure(cause.message(), step, coversParameters(use));
  }
}
