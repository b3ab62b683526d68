package io.distric.dsl.compile;

import io.distric.dsl.ast.ComputedTimes;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.match.rule.CompiledModel;
import io.distric.dsl.match.rule.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value that a rule gives to a decision, a model or an option.
 *
 * @param on the schema of the rule
 */
record NeededValue(Optional<String> on, Expr value, Need need) {

  /** The options that are durations, besides the {@link ComputedTimes}. */
  private static final Set<String> DURATIONS =
      Set.of(
          StartOptions.DELAY,
          StartOptions.COOLDOWN,
          StartOptions.QUIET,
          StartOptions.WITHIN,
          Options.START_TIMEOUT);

  /** Returns the values of a rule in the form that is compiled. */
  static List<NeededValue> of(Rule rule, Environment environment) {
    List<NeededValue> all = new ArrayList<>();
    for (Expr.Call call : Calls.in(rule)) {
      // A decision that gives its result to another one would be evaluated twice.
      ofCall(rule.on(), call, environment)
          .flatMap(it -> it.in(rule))
          .filter(it -> !decides(it.value))
          .forEach(all::add);
    }
    for (Effect effect : rule.effects()) {
      ofAction(rule.on(), effect).flatMap(it -> it.in(rule)).forEach(all::add);
    }
    return all.stream().filter(it -> !(it.value instanceof Expr.Literal)).distinct().toList();
  }

  private Stream<NeededValue> in(Rule rule) {
    return withoutLets(value, rule).map(own -> new NeededValue(on, own, need));
  }

  /** Returns an expression of a rule without its variables; nothing if that is not possible. */
  static Stream<Expr> withoutLets(Expr expr, Rule rule) {
    return rule.lets().isEmpty() ? Stream.of(expr) : LetInliner.inlined(expr, rule.lets()).stream();
  }

  /** Whether an expression evaluates a decision or a model. */
  static boolean decides(Expr expr) {
    return Calls.in(expr).stream().map(Expr.Call::function).anyMatch(FactNames::isDecision);
  }

  private static Stream<NeededValue> ofCall(
      Optional<String> on, Expr.Call call, Environment environment) {
    List<Expr> given = call.arguments();
    if (call.function().equals(DmnSource.FAILURE)) {
      return entries(given.getFirst())
          .flatMap(it -> it.value() instanceof Expr.ListOf(var all, _) ? all.stream() : Stream.of())
          .map(reason -> new NeededValue(on, reason, Need.Plain.ABSENT));
    }
    if (!FactNames.isDecision(call.function()) || !environment.checksInputsOf(call.function())) {
      return Stream.of();
    }
    CompiledModel model = environment.model(call.function());
    return model == null
        ? environment.decision(call.function()).needs().stream()
            .map(it -> new NeededValue(on, given.get(it.getKey()), it.getValue()))
        : IntStream.range(0, given.size())
            .mapToObj(i -> new NeededValue(on, given.get(i), model.need(i)));
  }

  private static Stream<NeededValue> ofAction(Optional<String> on, Effect effect) {
    if (effect instanceof Effect.Run run) {
      return Stream.concat(
          StartOptions.required(run.options()).stream()
              .map(it -> new NeededValue(on, it.value(), Need.Plain.PRESENT)),
          run.options().more().stream().flatMap(it -> ofOption(on, it)));
    }
    Effect plain = effect instanceof Effect.StartingSignal(var signal, _) ? signal : effect;
    return plain instanceof Effect.Signal signal
        ? signal.computedKeep().stream().map(it -> new NeededValue(on, it, Need.Plain.DURATION))
        : Stream.of();
  }

  private static Stream<NeededValue> ofOption(Optional<String> on, Expr.Entry option) {
    if (option.key().equals(StartOptions.BATCH)) {
      return entries(option.value()).flatMap(it -> ofOption(on, it));
    }
    if (option.key().equals(StartOptions.START_AT)) {
      return Stream.of(new NeededValue(on, option.value(), Need.Plain.TIME));
    }
    return DURATIONS.contains(option.key()) || ComputedTimes.NAMES.contains(option.key())
        ? Stream.of(new NeededValue(on, option.value(), Need.Plain.DURATION))
        : Stream.of();
  }

  private static Stream<Expr.Entry> entries(Expr expr) {
    return expr instanceof Expr.MapOf map ? map.entries().stream() : Stream.of();
  }
}
