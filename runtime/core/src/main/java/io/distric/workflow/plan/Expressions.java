package io.distric.workflow.plan;

import io.distric.command.EngineFeature;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.compile.CompiledExpression;
import io.distric.dsl.input.OptionalFields;
import io.distric.dsl.input.Quotients;
import io.distric.dsl.meaning.DateReading;
import io.distric.dsl.text.TaskText;
import io.distric.dsl.text.TextReader;
import io.distric.dsl.value.EarlierMeaning;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueTooLargeException;
import io.distric.workflow.plan.text.EscapingPlan;
import io.distric.workflow.plan.text.TextPlan;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Collects the expressions of one workflow definition and compiles them together, which is faster
 * than compiling each one alone.
 */
final class Expressions {

  /** Larger parameters without variables are computed for each task, and not kept in the plan. */
  private static final long CONSTANT_BYTES_MAX = 64 << 10;

  private final WorkflowLanguage language;
  private final UnaryOperator<Expr> settled;
  private final OptionalFields inputs;
  private final List<Expr> sources = new ArrayList<>();
  private List<CompiledExpression> compiled = List.of();

  /** The step of the next expressions. Without one, {@code clock()} is the time of evaluation. */
  @Nullable PlanDraft step;

  Expressions(WorkflowLanguage language, Workflow workflow, int level) {
    boolean divides = Quotients.divides(workflow);
    boolean safe = EngineFeature.SAFE_PLANS.isIn(level);
    this.settled = safe ? it -> Quotients.settled(it, divides) : it -> it;
    this.inputs = OptionalFields.ofInputs(safe ? workflow.inputs() : List.of());
    this.language = language;
  }

  /** Adds an expression. Call the supplier only after {@link #compile}. */
  Supplier<CompiledExpression> add(Expr source) {
    int position = sources.size();
    sources.add(settled.apply(prepared(source)));
    return () -> compiled.get(position);
  }

  /** Lets {@code clock()} read the time of {@link #step}, and takes a null input as missing. */
  Expr prepared(Expr written) {
    Expr source = inputs.rewritten(written);
    if (!ClockCalls.isIn(source)) {
      return source;
    }
    if (step == null) {
      return ClockCalls.replace(source, "");
    }
    step.readsClock = true;
    return ClockCalls.replace(source, step.id);
  }

  Optional<Supplier<CompiledExpression>> add(Optional<Expr> source) {
    return source.map(this::add);
  }

  /** Adds a parameter whose written map has null for each missing value. Null if there is none. */
  @Nullable Supplier<CompiledExpression> addWithNulls(List<Expr.Entry> params, String name) {
    return params.stream()
        .filter(it -> it.key().equals(name))
        .findFirst()
        .map(it -> add(withNulls(it.value())))
        .orElse(null);
  }

  private static Expr withNulls(Expr source) {
    if (source instanceof Expr.Conditional(var condition, var then, var otherwise, var span)) {
      return new Expr.Conditional(condition, withNulls(then), withNulls(otherwise), span);
    }
    if (!(source instanceof Expr.MapOf(var entries, var span))) {
      return source;
    }
    Expr none = new Expr.Literal(Value.Null.NULL, span);
    return new Expr.MapOf(
        entries.stream()
            .map(
                it ->
                    new Expr.Entry(
                        it.key(),
                        new Expr.Binary(Expr.BinaryOperator.COALESCE, it.value(), none, span)))
            .toList(),
        span);
  }

  /** Adds the texts in the parameters of a task or undo into which values are inserted. */
  Supplier<List<TextPlan>> addTexts(
      Workflow workflow, int level, String id, String type, List<Expr.Entry> params) {
    List<Supplier<TextPlan>> texts = new ArrayList<>();
    if (EngineFeature.SAFE_PLANS.isIn(level)) {
      for (TaskText text : TaskText.of(type, params)) {
        EscapingPlan.add(text, TextReader.of(workflow, id), this::add).ifPresent(texts::add);
      }
    } else {
      Optional.ofNullable(UrlTemplate.add(type, params, this)).ifPresent(texts::add);
    }
    return () -> texts.stream().map(Supplier::get).toList();
  }

  /** Adds the expressions of parameters. Call the supplier only after {@link #compile}. */
  Supplier<Binding> addParams(List<Expr.Entry> params) {
    List<String> keys = params.stream().map(Expr.Entry::key).toList();
    List<Supplier<CompiledExpression>> values =
        params.stream().map(entry -> add(entry.value())).toList();
    boolean constant = new ExprNames().addEntries(params).constant();
    return () -> {
      Binding.Computed computed =
          new Binding.Computed(keys, values.stream().map(Supplier::get).toList(), language);
      return constant ? once(computed) : computed;
    };
  }

  /** A constant such as {@code [1, 2][-1]} changes with the engine level, and stays computed. */
  private static Binding once(Binding.Computed constant) {
    Supplier<byte[]> json =
        () -> StepBudget.call(CONSTANT_BYTES_MAX, () -> constant.bind(_ -> Value.Missing.MISSING));
    try {
      byte[] earlier = DateReading.UTC.call(() -> EarlierMeaning.call(true, json));
      return Arrays.stream(EarlierMeaning.Stage.values())
              .map(stage -> DateReading.DAY.call(() -> EarlierMeaning.call(stage, json)))
              .allMatch(other -> Arrays.equals(earlier, other))
          ? new Binding.Constant(earlier)
          : constant;
    } catch (ValueTooLargeException _) {
      return new Binding.LargeConstant(constant);
    }
  }

  /** Compiles the expressions, which are inside the given loops. */
  void compile(PlanTypes types, List<VariableTypes.Loop> loops) {
    compiled =
        sources.isEmpty()
            ? List.of()
            : new TypedExpressions(sources, language.compile(sources), language, types, loops)
                .all().stream().map(StepBudget::limit).toList();
  }
}
