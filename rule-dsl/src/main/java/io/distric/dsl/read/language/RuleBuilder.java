package io.distric.dsl.read.language;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.read.mapping.CheckedMap;
import io.distric.dsl.read.mapping.EffectReader;
import io.distric.dsl.read.mapping.Keys;
import io.distric.dsl.read.mapping.ParameterReader;
import io.distric.dsl.read.mapping.RuleConstants;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts the syntax tree of one rule to the model. Confined to one thread. */
final class RuleBuilder {

  private final ClauseParts parts;
  private final ClauseComments comments;
  private final Set<String> seen = new HashSet<>();
  private Optional<String> on = Optional.empty();
  private final RuleConstants constants;
  private final List<Expr.Entry> lets = new ArrayList<>();
  private Optional<Expr> when = Optional.empty();
  private final List<Rule.Except> excepts = new ArrayList<>();
  private final List<Effect> effects = new ArrayList<>();

  RuleBuilder(ClauseParts parts, ClauseComments comments) {
    this.parts = parts;
    this.comments = comments;
    this.constants = new RuleConstants(parts.context());
  }

  Rule rule(DistricParser.Rule_Context tree) {
    String id = parts.id(tree.id(), "a rule");
    tree.ruleClause().forEach(this::add);
    parts.errors().beginPart();
    return new Rule(
        id,
        parts.title(tree.plainText()),
        on,
        constants.priority(),
        constants.enabled(),
        constants.shadow(),
        constants.tags(),
        lets,
        when,
        excepts,
        effects,
        comments.byClause(),
        parts.span(tree));
  }

  private void add(DistricParser.RuleClauseContext tree) {
    // One error is reported for each clause, and one for the rest.
    parts.errors().beginPart();
    switch (tree) {
      case DistricParser.RuleOnContext it -> {
        once("on", it);
        on = Optional.of(parts.name(it.id()));
      }
      case DistricParser.RuleLetContext it -> let(it);
      case DistricParser.RuleWhenContext it -> {
        once("when", it);
        when = Optional.of(parts.expr(it.expr()));
      }
      case DistricParser.RuleExceptContext it -> except(it);
      default -> {
        String word = tree.getStart().getText();
        if (RuleConstants.KEYS.contains(word)) {
          once(word, tree);
          constants.read(
              word, parts.constant(tree.getRuleContext(DistricParser.ExprContext.class, 0)));
        } else {
          comments.clause("actions/" + effects.size(), tree);
          effects.add(effect(tree));
        }
      }
    }
  }

  private void let(DistricParser.RuleLetContext tree) {
    String name = parts.name(tree.id());
    once("let/" + name, tree);
    lets.add(new Expr.Entry(name, parts.expr(tree.expr())));
  }

  private void except(DistricParser.RuleExceptContext tree) {
    comments.clause("except/" + excepts.size(), tree);
    String reason = parts.title(tree.plainText());
    excepts.add(new Rule.Except(reason, parts.expr(tree.expr()), parts.span(tree)));
  }

  private void once(String clause, DistricParser.RuleClauseContext tree) {
    comments.clause(clause, tree);
    if (seen.add(clause)) {
      return;
    }
    boolean condition = clause.equals("when");
    parts.report(
        DiagnosticCode.DUPLICATE_KEY,
        tree.getStart(),
        "the rule already has '" + clause.replace('/', ' ') + "'",
        condition ? "join the two conditions with 'and'" : "keep one of them");
  }

  private Effect effect(DistricParser.RuleClauseContext tree) {
    return switch (tree) {
      case DistricParser.RuleSetContext it ->
          new Effect.SetField(target(it.path()), parts.expr(it.expr()), parts.span(it));
      case DistricParser.RuleRemoveContext it ->
          new Effect.RemoveField(target(it.path()), parts.span(it));
      case DistricParser.RuleRunContext it ->
          new Effect.Run(
              parts.name(it.qualified()),
              parts.entries(it.map()),
              parts.options(it.with(), "run", Keys.RUN_OPTIONS),
              parts.span(it));
      case DistricParser.RuleEmitContext it ->
          new Effect.Emit(parts.name(it.plainText()), parts.entries(it.map()), parts.span(it));
      case DistricParser.RuleSignalContext it -> signal(it);
      case DistricParser.RuleCancelContext it -> cancel(it);
      case DistricParser.RuleReplyContext it ->
          new Effect.Reply(parts.entries(it.map()), parts.span(it));
      case DistricParser.RuleAddContext it ->
          new Effect.Add(parts.name(it.id()), parts.expr(it.expr()), parts.span(it));
      case DistricParser.RuleUncountContext it ->
          new Effect.Uncount(parts.name(it.id()), parts.span(it));
      case DistricParser.RuleStopContext it -> new Effect.Stop(parts.span(it));
      default -> throw ExpressionBuilder.unknown("clause", tree);
    };
  }

  private Effect signal(DistricParser.RuleSignalContext tree) {
    SignalName signal = SignalName.of(parts, tree, tree.qualified());
    CheckedMap with = parts.with(tree.with(), "signal", Keys.SIGNAL_OPTIONS);
    Effect.Signal sent =
        new Effect.Signal(
            signal.workflow(),
            signal.name(),
            parts.entries(tree.map()),
            new ParameterReader(parts.context()).find(with, "key"),
            new ParameterReader(parts.context()).labels(with),
            with.literalDuration("keep"),
            with.computed("keep"),
            with.isTrue("drop"),
            parts.span(tree));
    return new ParameterReader(parts.context()).withStart(with, sent);
  }

  private Effect cancel(DistricParser.RuleCancelContext tree) {
    CheckedMap with = parts.with(tree.with(), "cancel", Keys.CANCEL_OPTIONS);
    ParameterReader values = new ParameterReader(parts.context());
    return new Effect.Cancel(
        parts.name(tree.qualified()),
        values.find(with, "key"),
        values.labels(with),
        with.isTrue("drop"),
        parts.span(tree));
  }

  private Expr.Path target(DistricParser.PathContext tree) {
    Expr.Path path = parts.expressions().path(tree);
    EffectReader.checkTarget(
        path,
        (message, hint) ->
            parts
                .errors()
                .report(DiagnosticCode.BAD_TARGET, tree.getStart(), tree.getStop(), message, hint));
    return path;
  }
}
