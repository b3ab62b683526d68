package io.distric.dsl.print;

import io.distric.dsl.ast.Clause;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Converts a rule to a map for YAML and JSON, with keys in a fixed order. */
final class RulePrinter {

  private RulePrinter() {}

  /**
   * Converts a rule as the catalog stores it: with the default values of priority and enabled, but
   * without those of options.
   */
  static Value.Fields rule(Rule rule) {
    return rule(rule, true);
  }

  /** Converts a rule of a file. Includes default values only if the author wrote them. */
  static Value.Fields brief(Rule rule) {
    return rule(rule, false);
  }

  private static Value.Fields rule(Rule rule, boolean all) {
    OptionsPrinter options = all ? OptionsPrinter.BARE : OptionsPrinter.WRITTEN;
    MapBuilder builder =
        new MapBuilder()
            .put("id", rule.id())
            .putUnlessEmpty("title", rule.title())
            .putIfPresent("on", rule.on().map(Value.Text::new));
    for (Clause clause : Clause.WITH_DEFAULT) {
      // Hashes of stored rules depend on this: the default of shadow is not part of them.
      boolean shown =
          clause == Clause.SHADOW
              ? !rule.comments().before(clause.key()).isEmpty()
              : all || rule.comments().keeps(clause.key());
      if (shown || !clause.isDefault(rule)) {
        builder.put(clause.key(), clause.value(rule));
      }
    }
    builder.putUnlessEmpty("tags", MapBuilder.texts(rule.tags())).putUnlessEmpty("let", lets(rule));
    rule.when().ifPresent(when -> when(when, builder));
    return builder
        .putUnlessEmpty("except", rule.excepts().stream().map(RulePrinter::except).toList())
        .put(
            "actions",
            new Value.Items(rule.effects().stream().map(e -> effect(e, options)).toList()))
        .done();
  }

  private static Value.Fields lets(Rule rule) {
    MapBuilder builder = new MapBuilder();
    rule.lets().forEach(e -> builder.put(e.key(), ExpressionPrinter.print(e.value())));
    return builder.done();
  }

  private static void when(Expr when, MapBuilder builder) {
    Optional<List<Value>> conditions = Conditions.conjunction(when);
    if (conditions.isPresent()) {
      builder.put("conditions", new Value.Items(conditions.get()));
    } else {
      builder.put("when", Conditions.longList(when).orElseGet(() -> Parameters.expression(when)));
    }
  }

  private static Value except(Rule.Except except) {
    return new MapBuilder()
        .putUnlessEmpty("reason", except.reason())
        .put("when", Parameters.expression(except.when()))
        .done();
  }

  private static Value effect(Effect effect, OptionsPrinter options) {
    return switch (effect) {
      case Effect.SetField(Expr.Path path, Expr value, _) ->
          MapBuilder.single(
              "set", MapBuilder.single(ExpressionPrinter.path(path), Parameters.value(value)));
      case Effect.RemoveField(Expr.Path path, _) ->
          MapBuilder.single("remove", ExpressionPrinter.path(path));
      case Effect.Run run ->
          new MapBuilder()
              .put("workflow", run.workflow())
              .putUnlessEmpty("params", Parameters.entries(run.params()))
              .putAll(options.print(run.options()))
              .done();
      case Effect.Emit emit ->
          new MapBuilder()
              .put("emit", emit.topic())
              .putUnlessEmpty("data", Parameters.entries(emit.data()))
              .done();
      case Effect.Signal signal -> signal(signal).done();
      case Effect.StartingSignal(var signal, var input) ->
          signal(signal).put("start", Parameters.entries(input)).done();
      case Effect.Cancel cancel ->
          new MapBuilder()
              .put("cancel", cancel.workflow())
              .putIfPresent("key", cancel.key().map(Parameters::value))
              .putUnlessEmpty("labels", Parameters.entries(cancel.labels()))
              .putIfPresent("drop", drop(cancel.drop()))
              .done();
      case Effect.Reply reply -> MapBuilder.single("reply", Parameters.entries(reply.fields()));
      case Effect.Add(String score, Expr points, _) ->
          MapBuilder.single("add", MapBuilder.single(score, Parameters.value(points)));
      case Effect.Uncount(String window, _) -> MapBuilder.single("uncount", new Value.Text(window));
      case Effect.Stop _ -> MapBuilder.single("stop", Value.Bool.TRUE);
    };
  }

  private static MapBuilder signal(Effect.Signal signal) {
    return new MapBuilder()
        .put("signal", signal.name())
        .put("to", signal.workflow())
        .putUnlessEmpty("payload", Parameters.entries(signal.payload()))
        .putIfPresent("key", signal.key().map(Parameters::value))
        .putUnlessEmpty("labels", Parameters.entries(signal.labels()))
        .putIfPresent("keep", signal.keep().map(Times::spell).map(Value.Text::new))
        .putIfPresent("keep", signal.computedKeep().map(Parameters::computed))
        .putIfPresent("drop", drop(signal.drop()));
  }

  private static Optional<Value> drop(boolean drop) {
    return drop ? Optional.of(Value.Bool.TRUE) : Optional.empty();
  }
}
