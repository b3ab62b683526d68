package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.mvel.MvelExpression;
import io.distric.dsl.source.Span;
import io.distric.dsl.value.Value;
import io.distric.dsl.window.Aggregate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the places where rules read windows and live tables, and rewrites them to paths with {@link
 * FactNames}. It takes rules whose macros are expanded. Immutable.
 */
public final class FactReads {

  /** Maximum number of parts of a key after the variables in it were replaced. */
  public static final int KEY_PARTS_MAX = 200;

  private final Map<String, WindowDefinition> windows = new LinkedHashMap<>();
  private final Map<String, KeyMatch> matches = new LinkedHashMap<>();
  private final Set<String> liveTables;

  /** Takes the windows and live tables of a model, whose macros must have no errors. */
  public FactReads(Model model) {
    WindowDefinition.all(model).forEach(window -> windows.put(window.name(), window));
    model.tables().stream().filter(Table::live).forEach(it -> matches.put(it.name(), it.by()));
    liveTables = Set.copyOf(matches.keySet());
  }

  public List<WindowDefinition> windows() {
    return List.copyOf(windows.values());
  }

  public Set<String> liveTables() {
    return liveTables;
  }

  /** Returns the name that a live table has in resolved rules. */
  public String factName(String table) {
    return FactNames.ofTable(table, matches.getOrDefault(table, KeyMatch.EXACT));
  }

  /** Whether a name is that of a window or a live table. */
  public boolean contains(String name) {
    return windows.containsKey(name) || liveTables.contains(name);
  }

  /** Whether a rule may read a window or a live table. */
  public boolean areIn(Rule rule) {
    return !(windows.isEmpty() && liveTables.isEmpty())
        && ReadPaths.of(rule).stream().anyMatch(path -> contains(path.head()));
  }

  /** Returns a rule in which each read is a path. Other rules are not copied. */
  public Rule resolved(Rule rule) {
    return areIn(rule) ? new Resolution(rule).rule() : rule;
  }

  /** Returns the places where a rule reads windows. */
  public List<WindowRead> of(Rule rule) {
    if (windows.isEmpty() || !areIn(rule)) {
      return List.of();
    }
    Resolution resolution = new Resolution(rule);
    resolution.rule();
    return resolution.reads;
  }

  /** Returns the reads that are not possible: of a whole live table, and in MVEL expressions. */
  public List<Expr.Path> unreadable(Rule rule) {
    if (!areIn(rule)) {
      return List.of();
    }
    Resolution resolution = new Resolution(rule);
    resolution.rule();
    return resolution.unreadable;
  }

  /** Rewrites one rule. */
  private final class Resolution {

    private final Rule rule;
    private final List<WindowRead> reads = new ArrayList<>();
    private final List<Expr.Path> unreadable = new ArrayList<>();
    private int partsLeft;

    Resolution(Rule rule) {
      this.rule = rule;
    }

    Rule rule() {
      List<Expr.Entry> lets = new ArrayList<>();
      for (Expr.Entry let : rule.lets()) {
        lets.add(new Expr.Entry(let.key(), resolved(let.value(), lets.size())));
      }
      return new ExpressionRewriter(expr -> resolved(expr, lets.size()))
          .rule(rule.withLets(List.of()))
          .withLets(lets);
    }

    /** Rewrites an expression that sees the first {@code visible} variables of the rule. */
    private Expr resolved(Expr expr, int visible) {
      if (expr instanceof Expr.Path path) {
        return let(path, visible) < 0 ? path(path) : path;
      }
      if (expr instanceof Expr.At(Expr.Path table, var key, _, var span)
          && table.segments().size() == 1
          && liveTables.contains(table.head())
          && let(table, visible) < 0) {
        Expr rows = fact(factName(table.head()), List.of(), table.span());
        return new Expr.At(rows, resolved(key, visible), span);
      }
      if (expr instanceof Expr.Call call && call.function().equals(MvelExpression.FUNCTION)) {
        ReadPaths.of(call).stream()
            .filter(path -> contains(path.head()) && let(path, visible) < 0)
            .forEach(unreadable::add);
      }
      Expr keyed = keyed(expr, new ArrayList<>(), expr.span(), visible);
      return keyed != null ? keyed : ExpressionRewriter.parts(expr, it -> resolved(it, visible));
    }

    private Expr path(Expr.Path path) {
      List<Segment> rest = path.segments().subList(1, path.segments().size());
      WindowDefinition window = windows.get(path.head());
      if (liveTables.contains(path.head())
          && (rest.isEmpty() || rest.getFirst() instanceof Segment.Any)) {
        unreadable.add(path);
      }
      if (window == null) {
        return liveTables.contains(path.head())
            ? fact(factName(path.head()), rest, path.span())
            : path;
      }
      Optional<Expr> key = constantKey(window, rest).map(it -> new Expr.Literal(it, path.span()));
      return read(window, key, rest.subList(key.isPresent() ? 1 : 0, rest.size()), path.span());
    }

    /** The readers turn {@code w["a"].count} and {@code w[7].count} into plain paths. */
    private static Optional<Value> constantKey(WindowDefinition window, List<Segment> rest) {
      if (!rest.isEmpty() && rest.getFirst() instanceof Segment.Index(var number)) {
        return Optional.of(Value.Num.of(number));
      }
      boolean isKey =
          rest.size() > 1
              && rest.getFirst() instanceof Segment.Name(var name)
              && window.input(name).filter(it -> it.aggregate() == Aggregate.PREVIOUS).isEmpty()
              && rest.get(1) instanceof Segment.Name(var label)
              && window.has(label);
      return isKey
          ? Optional.of(new Value.Text(((Segment.Name) rest.getFirst()).name()))
          : Optional.empty();
    }

    /** Rewrites {@code w[key]} and the names after it; null for other expressions. */
    private @Nullable Expr keyed(Expr expr, List<Segment> rest, Span span, int visible) {
      if (expr instanceof Expr.Member(var target, var name, _)) {
        rest.addFirst(new Segment.Name(name));
        return keyed(target, rest, span, visible);
      }
      if (!(expr instanceof Expr.At(Expr.Path target, var key, _, _))) {
        return null;
      }
      WindowDefinition window = windows.get(target.head());
      if (window == null || target.segments().size() > 1 || let(target, visible) >= 0) {
        return null;
      }
      partsLeft = KEY_PARTS_MAX;
      return read(window, Optional.of(inlined(key, visible)), rest, span);
    }

    private Expr read(WindowDefinition window, Optional<Expr> key, List<Segment> rest, Span span) {
      Optional<String> label =
          rest.stream().findFirst().map(it -> it instanceof Segment.Name(var name) ? name : "");
      WindowRead read = new WindowRead(window, key, label, rule.on(), span);
      reads.add(read);
      return fact(FactNames.ofWindow(read.name()), rest, span);
    }

    private static Expr fact(String name, List<Segment> rest, Span span) {
      List<Segment> segments = new ArrayList<>(rest);
      segments.addFirst(new Segment.Name(name));
      return new Expr.Path(segments, span);
    }

    /** Replaces variables by their expressions, because keys are computed before the rules. */
    private Expr inlined(Expr expr, int visible) {
      partsLeft--;
      if (!(expr instanceof Expr.Path path)) {
        return ExpressionRewriter.parts(expr, part -> inlined(part, visible));
      }
      int let = let(path, visible);
      if (let < 0) {
        return path;
      }
      if (partsLeft < 0) {
        // The checker reports this name.
        return fact(FactNames.ofWindow(path.head()), List.of(), path.span());
      }
      Expr value = inlined(rule.lets().get(let).value(), let);
      List<Segment> rest = path.segments().subList(1, path.segments().size());
      for (Segment step : rest) {
        value = step(value, step, path.span());
      }
      return value;
    }

    private static Expr step(Expr from, Segment step, Span span) {
      if (from instanceof Expr.Path(var first, _)) {
        List<Segment> all = new ArrayList<>(first);
        all.add(step);
        return new Expr.Path(all, span);
      }
      return switch (step) {
        case Segment.Name(var name) -> new Expr.Member(from, name, span);
        case Segment.Index(var at) ->
            new Expr.At(from, new Expr.Literal(Value.Num.of(at), span), span);
        // A list is no key.
        case Segment.Any _ -> new Expr.Literal(Value.Null.NULL, span);
      };
    }

    /** Returns the position of the variable with which a path begins, or -1. */
    private int let(Expr.Path path, int visible) {
      int let = visible - 1;
      while (let >= 0 && !rule.lets().get(let).key().equals(path.head())) {
        let--;
      }
      return let;
    }
  }
}
