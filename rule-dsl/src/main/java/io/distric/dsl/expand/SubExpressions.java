package io.distric.dsl.expand;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Lists the parts of an expression or a rule. */
public final class SubExpressions {

  private SubExpressions() {}

  /**
   * The expressions of a rule, without the parts of each.
   *
   * @param option selects the {@link Options#more other options} by name
   */
  public static List<Expr> of(Rule rule, Predicate<String> option) {
    List<Expr> all = new ArrayList<>(values(rule.lets()));
    rule.when().ifPresent(all::add);
    rule.excepts().forEach(except -> all.add(except.when()));
    for (Effect effect : rule.effects()) {
      switch (effect) {
        case Effect.SetField set -> all.add(set.value());
        case Effect.RemoveField _, Effect.Uncount _, Effect.Stop _ -> {}
        case Effect.Emit emit -> all.addAll(values(emit.data()));
        case Effect.Signal signal -> add(signal, all);
        case Effect.StartingSignal(var signal, var input) -> {
          add(signal, all);
          all.addAll(values(input));
        }
        case Effect.Cancel cancel -> {
          cancel.key().ifPresent(all::add);
          all.addAll(values(cancel.labels()));
        }
        case Effect.Reply reply -> all.addAll(values(reply.fields()));
        case Effect.Add add -> all.add(add.points());
        case Effect.Run(_, var params, var options, _) -> {
          all.addAll(values(params));
          options.affinity().ifPresent(all::add);
          options.idempotencyKey().ifPresent(all::add);
          all.addAll(values(options.more().stream().filter(e -> option.test(e.key())).toList()));
        }
      }
    }
    return all;
  }

  private static void add(Effect.Signal signal, List<Expr> all) {
    all.addAll(values(signal.payload()));
    signal.key().ifPresent(all::add);
    signal.computedKeep().ifPresent(all::add);
    all.addAll(values(signal.labels()));
  }

  private static List<Expr> values(List<Expr.Entry> entries) {
    return entries.stream().map(Expr.Entry::value).toList();
  }

  /** The expressions directly inside an expression, in the order of the source. */
  public static List<Expr> of(Expr expr) {
    return switch (expr) {
      case Expr.Literal _, Expr.Path _, Expr.Element _ -> List.of();
      case Expr.Lambda(_, var body, _) -> List.of(body);
      case Expr.At(var target, var key, _, _) -> List.of(target, key);
      case Expr.Member(var target, _, _) -> List.of(target);
      case Expr.Unary(_, var operand, _) -> List.of(operand);
      case Expr.Binary(_, var left, var right, _) -> List.of(left, right);
      case Expr.Between(var operand, var low, var high, _, _) -> List.of(operand, low, high);
      case Expr.Is(var operand, _, _, _) -> List.of(operand);
      case Expr.Conditional(var condition, var then, var otherwise, _) ->
          List.of(condition, then, otherwise);
      case Expr.Call(_, var arguments, _) -> arguments;
      case Expr.ListOf(var elements, _) -> elements;
      case Expr.MapOf(var entries, _) -> values(entries);
      case Expr.Template(var parts, _) -> parts;
    };
  }

  /** An expression, followed by its parts at all depths. */
  public static List<Expr> deep(Expr expr) {
    List<Expr> all = new ArrayList<>();
    List<Expr> open = new ArrayList<>(List.of(expr));
    while (!open.isEmpty()) {
      all.add(open.removeLast());
      open.addAll(of(all.getLast()).reversed());
    }
    return all;
  }
}
