package io.distric.dsl.compile;

import static io.distric.dsl.compile.ClassDescriptors.INT;
import static io.distric.dsl.compile.ClassDescriptors.SLOTS;
import static io.distric.dsl.compile.ClassDescriptors.VALUE;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Locality;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.match.message.SlotTable;
import io.distric.dsl.match.rule.CompiledRule;
import io.distric.dsl.match.rule.PlannedRule;
import io.distric.dsl.match.rule.RuleCode;
import io.distric.dsl.match.rule.RuleEffect;
import io.distric.dsl.plan.FieldResolver;
import io.distric.dsl.plan.IndexCondition;
import io.distric.dsl.plan.Literal;
import io.distric.dsl.plan.Planner;
import io.distric.dsl.source.Span;
import io.distric.dsl.task.SchedulingOptions;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Truth;
import io.distric.dsl.value.Value;
import io.distric.dsl.value.ValueBudget;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Generates the bytecode of one rule: its condition, its variables and the values of its effects.
 */
final class RuleWriter {

  private static final int COPY_BYTES_MAX = 4 << 10;

  private final Rule rule;
  private final DispatchClassWriter classWriter;
  private final RuleNameWriter names;
  private final SlotTable slots;
  private final List<Integer> lets = new ArrayList<>();
  private final BitSet used = new BitSet();

  RuleWriter(Rule rule, DispatchClassWriter classWriter, Environment environment, SlotTable slots) {
    this.rule = rule;
    this.classWriter = classWriter;
    this.slots = slots;
    List<String> letNames = rule.lets().stream().map(Expr.Entry::key).toList();
    this.names =
        new RuleNameWriter(
            environment, slots, rule.on(), letNames, new ArrayList<>(), used, slots.scores());
  }

  Rule rule() {
    return rule;
  }

  RuleNameWriter names() {
    return names;
  }

  /** Generates the methods of the rule. The result completes the rule with the loaded class. */
  Function<RuleCode, PlannedRule> write(SharedExpressions.Plan plan) {
    // Only the methods of variables are called by their names.
    return rule.lets().isEmpty() ? methods(plan) : classWriter.inOneClass(() -> methods(plan));
  }

  private Function<RuleCode, PlannedRule> methods(SharedExpressions.Plan plan) {
    for (int i = 0; i < rule.lets().size(); i++) {
      let(i);
    }
    IndexCondition condition = plan.condition();
    // If the index checks the whole condition, the rule needs no code for it.
    int position = condition.exact() ? CompiledRule.EXACT : classWriter.test(names, this::test);
    List<RuleEffect> effects = rule.effects().stream().map(this::effect).toList();
    return loaded -> {
      // Complete only now: the code of the expressions is generated when the class is loaded.
      int[] reads = used.stream().toArray();
      return new PlannedRule(
          new CompiledRule(rule, loaded, position, lets, effects, reads),
          condition,
          rule,
          plan.shared());
    };
  }

  /** Converts the condition for the index. */
  IndexCondition condition(FieldResolver fields) {
    List<Literal> first = new ArrayList<>();
    if (rule.on().isPresent()) {
      SchemaMark mark = slots.mark(rule.on().get());
      Value schema = Value.Num.of(mark.number());
      first.add(new Literal(mark.slot(), new Literal.Test.Equal(schema), Literal.TRUE));
    }
    List<Expr> excepts = rule.excepts().stream().map(Rule.Except::when).toList();
    return new Planner(fields).plan(first, rule.when().stream().toList(), excepts);
  }

  private void let(int position) {
    Expr value = rule.lets().get(position).value();
    int number = classWriter.value(names.before(position), code -> letBody(code, position, value));
    names.letMethods().add(classWriter.method(number));
    lets.add(number);
  }

  /** Writes a method that computes a variable at most once for each evaluation of the rule. */
  private static void letBody(ExpressionWriter writer, int position, Expr value) {
    CodeBuilder code = writer.builder();
    Label known = code.newLabel();
    code.aload(0)
        .loadConstant(position)
        .invokevirtual(SLOTS, "let", MethodTypeDesc.of(VALUE, INT))
        .dup()
        .ifnonnull(known)
        .pop()
        .aload(0)
        .loadConstant(position);
    writer.value(value);
    code.invokevirtual(SLOTS, "let", MethodTypeDesc.of(VALUE, INT, VALUE))
        .labelBinding(known)
        .areturn();
  }

  /** Writes the condition except for the schema, which the index has checked. */
  private void test(ExpressionWriter writer) {
    CodeBuilder code = writer.builder();
    Label no = code.newLabel();
    if (!rule.lets().isEmpty()) {
      code.aload(0)
          .loadConstant(rule.lets().size())
          .invokevirtual(SLOTS, "beginLets", MethodTypeDesc.of(ConstantDescs.CD_void, INT));
    }
    rule.when().ifPresent(when -> writer.conditions().jump(when, Truth.TRUE, false, no));
    for (Rule.Except except : rule.excepts()) {
      writer.conditions().jump(except.when(), Truth.TRUE, true, no);
    }
    code.iconst_1().ireturn().labelBinding(no).iconst_0().ireturn();
  }

  private RuleEffect effect(Effect effect) {
    return switch (effect) {
      case Effect.SetField(var path, var value, _) ->
          new RuleEffect.Set(Effect.target(path), expression(value));
      case Effect.RemoveField(var path, _) -> new RuleEffect.Remove(Effect.target(path));
      case Effect.Run(var workflow, var params, var options, _) ->
          new RuleEffect.Run(
              workflow,
              body(params),
              options,
              key(options.idempotencyKey()),
              key(options.affinity()),
              computed(options));
      case Effect.Emit(var topic, var data, _) -> new RuleEffect.Emit(topic, body(data));
      case Effect.Signal signal -> signal(signal, Optional.empty());
      case Effect.StartingSignal(var signal, var input) -> signal(signal, Optional.of(body(input)));
      case Effect.Cancel(var workflow, var key, var labels, boolean drop, var span) ->
          new RuleEffect.Cancel(
              workflow,
              expression(key.orElse(new Expr.Literal(Value.Null.NULL, span))),
              labels(labels),
              drop);
      case Effect.Uncount(var window, _) -> new RuleEffect.Uncount(window);
      case Effect.Stop _ -> RuleEffect.Stop.STOP;
      case Effect.Reply(var fields, _) ->
          new RuleEffect.Reply(fields.stream().map(it -> Map.entry(it.key(), part(it))).toList());
      case Effect.Add(var score, var points, _) -> new RuleEffect.Add(score, expression(points));
    };
  }

  private RuleEffect signal(Effect.Signal signal, Optional<RuleEffect.Body> start) {
    return new RuleEffect.Signal(
        signal.workflow(),
        signal.name(),
        body(signal.payload()),
        expression(signal.key().orElse(new Expr.Literal(Value.Null.NULL, signal.span()))),
        signal.keep().orElse(Duration.ZERO),
        signal.computedKeep().map(this::expression).orElse(RuleEffect.Run.NO_KEY),
        labels(signal.labels()),
        start,
        signal.drop());
  }

  private List<RuleEffect.ComputedOption> labels(List<Expr.Entry> labels) {
    return labels.stream()
        .map(it -> new RuleEffect.ComputedOption(it.key(), expression(it.value())))
        .toList();
  }

  /** Returns the number of a key's expression. Constant keys stay in the options of the action. */
  private int key(Optional<Expr> key) {
    return key.isEmpty() || key.get() instanceof Expr.Literal
        ? RuleEffect.Run.NO_KEY
        : expression(key.get());
  }

  private List<RuleEffect.ComputedOption> computed(Options options) {
    return options.more().stream()
        .filter(option -> StartOptions.isComputed(option.key()))
        .filter(
            option -> !option.key().equals(Locality.OPTION) || SchedulingOptions.isComputed(option))
        .filter(option -> !(option.value() instanceof Expr.Literal))
        .map(
            option ->
                new RuleEffect.ComputedOption(
                    option.key(), expression(SchedulingOptions.expression(option))))
        .toList();
  }

  private RuleEffect.Body body(List<Expr.Entry> entries) {
    Expr map = new Expr.MapOf(entries, Span.NONE);
    Value known = names.known(map);
    return known == null || repeatsLargeConstant(map, known)
        ? new RuleEffect.Body.Assembled(
            entries.stream().filter(this::mayBePresent).map(this::part).toList())
        : new RuleEffect.Body.Constant(Json.write(known));
  }

  /** Such a value is written for each message, because a copy in each rule would have no limit. */
  private static boolean repeatsLargeConstant(Expr expr, Value known) {
    return ValueBudget.sizeOf(known, COPY_BYTES_MAX) > COPY_BYTES_MAX
        && !ReadPaths.of(expr).isEmpty();
  }

  private boolean mayBePresent(Expr.Entry entry) {
    return !(names.known(entry.value()) instanceof Value.Missing);
  }

  private RuleEffect.Part part(Expr.Entry entry) {
    JsonWriter key = new JsonWriter();
    key.text(entry.key());
    key.raw(':');
    return new RuleEffect.Part(key.toByteArray(), source(entry.value()));
  }

  private RuleEffect.Source source(Expr value) {
    Value known = names.known(value);
    if (known != null && !repeatsLargeConstant(value, known)) {
      return new RuleEffect.Source.Fixed(Json.write(known));
    }
    int slot = value instanceof Expr.Path path ? names.directSlot(path) : -1;
    return slot < 0
        ? new RuleEffect.Source.Expression(expression(value))
        : new RuleEffect.Source.Field(slot);
  }

  private int expression(Expr expr) {
    return classWriter.value(names, code -> code.returning(expr));
  }
}
