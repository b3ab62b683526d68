package io.distric.dsl.expand;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.meaning.Counting;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Copies expressions and rules, and replaces parts of them.
 *
 * @param change applied to each whole expression, such as a condition; to change its parts too, it
 *     must call {@link #parts}
 */
public record ExpressionRewriter(UnaryOperator<Expr> change) {

  /** Returns an expression with a change applied to each direct part. */
  public static Expr parts(Expr expr, UnaryOperator<Expr> change) {
    return parts(expr, expr.span(), change);
  }

  /** Changes each {@link Expr.At} at any depth. An expression without one is not copied. */
  public static Expr positions(Expr expr, Function<Expr.At, Expr> change) {
    return SubExpressions.deep(expr).stream().anyMatch(Expr.At.class::isInstance)
        ? withPositions(expr, change)
        : expr;
  }

  private static Expr withPositions(Expr expr, Function<Expr.At, Expr> change) {
    Expr inside = parts(expr, part -> withPositions(part, change));
    return inside instanceof Expr.At at ? change.apply(at) : inside;
  }

  /** Does the same, and gives the expression another source position. */
  static Expr parts(Expr expr, Span span, UnaryOperator<Expr> change) {
    return switch (expr) {
      case Expr.Literal(var value, _) -> new Expr.Literal(value, span);
      case Expr.Path(var segments, _) -> new Expr.Path(segments, span);
      case Expr.At at ->
          withCounting(at, new Expr.At(change.apply(at.target()), change.apply(at.key()), span));
      case Expr.Member(var target, var name, _) ->
          new Expr.Member(change.apply(target), name, span);
      case Expr.Unary(var operator, var operand, _) ->
          new Expr.Unary(operator, change.apply(operand), span);
      case Expr.Binary(var operator, var left, var right, _) ->
          new Expr.Binary(operator, change.apply(left), change.apply(right), span);
      case Expr.Between(var operand, var low, var high, var negated, _) ->
          new Expr.Between(
              change.apply(operand), change.apply(low), change.apply(high), negated, span);
      case Expr.Is(var operand, var state, var negated, _) ->
          new Expr.Is(change.apply(operand), state, negated, span);
      case Expr.Conditional(var condition, var then, var otherwise, _) ->
          new Expr.Conditional(
              change.apply(condition), change.apply(then), change.apply(otherwise), span);
      case Expr.Call(var function, var arguments, _) ->
          new Expr.Call(function, arguments.stream().map(change).toList(), span);
      case Expr.Lambda(var name, var body, _) -> new Expr.Lambda(name, change.apply(body), span);
      case Expr.Element(var name, _) -> new Expr.Element(name, span);
      case Expr.ListOf(var elements, _) ->
          new Expr.ListOf(elements.stream().map(change).toList(), span);
      case Expr.MapOf(var entries, _) ->
          new Expr.MapOf(new ExpressionRewriter(change).entries(entries), span);
      case Expr.Template(var parts, _) ->
          new Expr.Template(parts.stream().map(change).toList(), span);
    };
  }

  /** Only the written key decides whether a position counts from the end, not a let or argument. */
  private static Expr withCounting(Expr.At written, Expr.At changed) {
    Counting counting = written.counting();
    return switch (counting) {
      case CONSTANT, FROM_END -> changed.with(counting);
      case FROM_START -> withSign(written, changed).with(counting);
      case SIGNED, UNSIGNED -> withSign(written, changed);
    };
  }

  /** The printed key identifies the data of a window, so its text has to stay as it is. */
  private static Expr.At withSign(Expr.At written, Expr.At changed) {
    Expr key = changed.key();
    if (written.countsFromEnd() == changed.countsFromEnd()
        || (written.countsFromEnd() && key instanceof Expr.Literal)) {
      return changed;
    }
    Span span = key.span();
    Expr.UnaryOperator minus = Expr.UnaryOperator.NEGATE;
    Expr zero = new Expr.Literal(Value.Num.of(0), span);
    Expr same =
        written.countsFromEnd()
            ? new Expr.Unary(minus, new Expr.Unary(minus, key, span), span)
            : new Expr.Binary(Expr.BinaryOperator.ADD, zero, key, span);
    return new Expr.At(changed.target(), same, changed.span());
  }

  List<Expr.Entry> entries(List<Expr.Entry> entries) {
    List<Expr.Entry> changed = new ArrayList<>(entries.size());
    entries.forEach(e -> changed.add(new Expr.Entry(e.key(), change.apply(e.value()))));
    return changed;
  }

  /** Returns a rule with the change applied to each of its expressions. */
  public Rule rule(Rule rule) {
    return new Rule(
        rule.id(),
        rule.title(),
        rule.on(),
        rule.priority(),
        rule.enabled(),
        rule.shadow(),
        rule.tags(),
        entries(rule.lets()),
        rule.when().map(change),
        rule.excepts().stream()
            .map(e -> new Rule.Except(e.reason(), change.apply(e.when()), e.span()))
            .toList(),
        rule.effects().stream().map(this::effect).toList(),
        rule.comments(),
        rule.span());
  }

  private Effect effect(Effect effect) {
    return switch (effect) {
      case Effect.SetField(var path, var value, var span) ->
          new Effect.SetField(path, change.apply(value), span);
      case Effect.RemoveField _, Effect.Uncount _, Effect.Stop _ -> effect;
      case Effect.Run(var workflow, var params, var options, var span) ->
          new Effect.Run(workflow, entries(params), options(options), span);
      case Effect.Emit(var topic, var data, var span) ->
          new Effect.Emit(topic, entries(data), span);
      case Effect.Signal signal -> signal(signal);
      case Effect.StartingSignal(var signal, var input) ->
          new Effect.StartingSignal(signal(signal), entries(input));
      case Effect.Cancel(var workflow, var key, var labels, boolean drop, var span) ->
          new Effect.Cancel(workflow, key.map(change), entries(labels), drop, span);
      case Effect.Reply(var fields, var span) -> new Effect.Reply(entries(fields), span);
      case Effect.Add(var score, var points, var span) ->
          new Effect.Add(score, change.apply(points), span);
    };
  }

  private Options options(Options options) {
    return options
        .withAffinity(options.affinity().map(change))
        .withIdempotencyKey(options.idempotencyKey().map(change))
        .withMore(entries(options.more()));
  }

  private Effect.Signal signal(Effect.Signal signal) {
    return new Effect.Signal(
        signal.workflow(),
        signal.name(),
        entries(signal.payload()),
        signal.key().map(change),
        entries(signal.labels()),
        signal.keep(),
        signal.computedKeep().map(change),
        signal.drop(),
        signal.span());
  }
}
