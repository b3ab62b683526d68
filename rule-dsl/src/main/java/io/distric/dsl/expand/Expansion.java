package io.distric.dsl.expand;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.FactNames;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.source.Span;
import io.distric.dsl.tree.NegativeConstants;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Expands macros, so that other classes need not support them. Also converts table rows such as
 * {@code fx[978]}, where the number is a key and not a position. The name of a decision table
 * becomes a call with the values of its columns, see {@link FactNames#ofDecision}. Positions that
 * begin with a negative constant are marked.
 *
 * <p>Names in a macro refer to the declarations around the macro, not to those of its caller. To
 * ensure this, variables of the caller with the same names are renamed, and so are all parameters.
 * The expanded expression has the source position of the call.
 */
public final class Expansion {

  /**
   * Is appended to the names of variables and parameters. Authors cannot write it, so the new names
   * are unique.
   */
  private static final String MARK = "'";

  private final Map<String, Macro> macros = new HashMap<>();
  private final Set<String> tables = new HashSet<>();
  private final Set<String> tablesWithSeveralKeys = new HashSet<>();
  private final Map<String, Decision> decisions = new HashMap<>();
  private final DecisionReads reads;
  private final NegativeConstants constants;
  private final Map<String, Expr> bodies = new HashMap<>();
  private final Map<String, Set<String>> freeNames = new HashMap<>();

  private final boolean checksDmn;

  private Expansion(Model model, NegativeConstants constants, boolean checksDmn) {
    this.checksDmn = checksDmn;
    this.constants = constants;
    reads = new DecisionReads(model);
    model.decisionsAndModels().stream()
        .filter(reads::canExpand)
        .forEach(it -> decisions.put(it.name(), it));
    model.macros().forEach(macro -> macros.put(macro.name(), macro));
    model.tables().stream().map(Table::name).forEach(tables::add);
    model.tables().stream()
        .filter(table -> table.keys().size() > 1 && table.by() == KeyMatch.EXACT)
        .map(Table::name)
        .forEach(tablesWithSeveralKeys::add);
  }

  /**
   * Expands the macros in rules, schemas, constants and lists. Rules without macros and tables are
   * not copied.
   *
   * @param model a checked model, whose macros do not call each other in a cycle
   */
  public static Model of(Model model) {
    return of(model, false);
  }

  /**
   * Does the same as {@link #of(Model)}.
   *
   * @param checksDmn whether DMN decisions become {@link DmnSource#checked} expressions
   */
  public static Model of(Model model, boolean checksDmn) {
    NegativeConstants constants = new NegativeConstants(model.constants());
    if (!constants.mayHaveAny()
        && model.macros().isEmpty()
        && model.tables().isEmpty()
        && model.decisions().isEmpty()
        && model.models().isEmpty()) {
      return model;
    }
    Expansion expansion = new Expansion(model, constants, checksDmn);
    List<Rule> rules = model.rules().stream().map(expansion::rule).toList();
    return model
        .withRules(rules)
        .withSchemas(model.schemas().stream().map(expansion::schema).toList())
        .withConstants(expansion.expanded(model.constants()))
        .withLists(expansion.expanded(model.lists()));
  }

  private List<Expr.Entry> expanded(List<Expr.Entry> entries) {
    return new ExpressionRewriter(expr -> isLiterals(expr) ? expr : expand(expr, Set.of()))
        .entries(entries);
  }

  /** Such a list can have millions of elements, and is not copied. */
  private static boolean isLiterals(Expr expr) {
    return expr instanceof Expr.ListOf list
        && list.elements().stream().allMatch(Expr.Literal.class::isInstance);
  }

  private Schema schema(Schema schema) {
    return schema.withMatch(schema.match().map(match -> expand(match, Set.of())));
  }

  private Rule rule(Rule rule) {
    Set<String> called = Calls.names(rule);
    called.retainAll(macros.keySet());
    if (called.isEmpty() && !readsTableRow(rule) && !mayHaveConstantPosition(rule)) {
      return rule;
    }
    Set<String> lets = new HashSet<>(rule.lets().stream().map(Expr.Entry::key).toList());
    Set<String> captured = new HashSet<>();
    called.forEach(name -> captured.addAll(freeNames(name)));
    ReadPaths.of(rule).stream()
        .map(Expr.Path::head)
        .filter(name -> !lets.contains(name))
        .forEach(name -> captured.addAll(namesInColumns(name)));
    captured.retainAll(lets);
    Rule renamed = captured.isEmpty() ? rule : renamed(rule, captured);
    // After the renaming, these variables hide no tables.
    lets.removeAll(captured);
    return new ExpressionRewriter(expr -> expand(expr, lets)).rule(renamed);
  }

  private boolean mayHaveConstantPosition(Rule rule) {
    return constants.mayHaveAny()
        && SubExpressions.of(rule, _ -> true).stream()
            .flatMap(whole -> SubExpressions.deep(whole).stream())
            .anyMatch(Expr.At.class::isInstance);
  }

  private boolean readsTableRow(Rule rule) {
    return ReadPaths.of(rule).stream()
        .anyMatch(path -> tables.contains(path.head()) || decisions.containsKey(path.head()));
  }

  private static Rule renamed(Rule rule, Set<String> names) {
    List<Expr.Entry> lets = new ArrayList<>();
    Set<String> before = new HashSet<>();
    for (Expr.Entry let : rule.lets()) {
      // A variable sees only earlier ones, so its own name still refers to a field or constant.
      Expr value = renamed(let.value(), Set.copyOf(before));
      boolean isRenamed = names.contains(let.key());
      lets.add(new Expr.Entry(isRenamed ? let.key() + MARK : let.key(), value));
      if (isRenamed) {
        before.add(let.key());
      }
    }
    return new ExpressionRewriter(expr -> renamed(expr, names)).rule(rule).withLets(lets);
  }

  private static Expr renamed(Expr expr, Set<String> names) {
    if (expr instanceof Expr.Path path && names.contains(path.head())) {
      List<Expr.Segment> segments = new ArrayList<>(path.segments());
      segments.set(0, new Expr.Segment.Name(path.head() + MARK));
      return new Expr.Path(segments, path.span());
    }
    return ExpressionRewriter.parts(expr, part -> renamed(part, names));
  }

  /**
   * Expands an expression of a rule or macro.
   *
   * @param hidden variables of the rule, which hide tables with the same name
   */
  private Expr expand(Expr expr, Set<String> hidden) {
    if (expr instanceof Expr.Path path) {
      Decision decision = hidden.contains(path.head()) ? null : decisions.get(path.head());
      return decision == null ? tableRow(path, hidden) : decided(decision, path);
    }
    Expr inside =
        ExpressionRewriter.parts(constants.marked(expr, hidden), part -> expand(part, hidden));
    if (!(inside instanceof Expr.Call(var function, var arguments, var span))) {
      return withRowKey(inside, hidden);
    }
    Macro macro = macros.get(function);
    // No macro takes a lambda. Such a call comes from a DMN file, and means the list function.
    if (macro == null || arguments.stream().anyMatch(Expr.Lambda.class::isInstance)) {
      return inside;
    }
    Map<String, Expr> bound = new HashMap<>();
    for (int i = 0; i < Math.min(macro.parameters().size(), arguments.size()); i++) {
      bound.put(macro.parameters().get(i) + MARK, arguments.get(i));
    }
    Set<String> elements = ElementNames.free(inside);
    return substituted(ElementNames.avoiding(body(macro), elements), bound, span, hidden);
  }

  /** Replaces a path that begins with a decision. Its columns get the position of the path. */
  private Expr decided(Decision decision, Expr.Path path) {
    List<Expr> arguments = reads.arguments(decision);
    if (checksDmn && decision.dmn().isPresent() && !arguments.isEmpty()) {
      arguments = List.of(decision.dmn().get().checked(decision.name()));
    }
    List<Expr> inputs =
        arguments.stream()
            .map(input -> substituted(expand(input, Set.of()), Map.of(), path.span(), Set.of()))
            .toList();
    Expr call =
        decision.dmn().isPresent() && !inputs.isEmpty()
            ? inputs.getFirst()
            : new Expr.Call(FactNames.ofDecision(decision.name()), inputs, path.span());
    return access(call, path.segments().subList(1, path.segments().size()), path.span());
  }

  /** Returns the names that the columns of a decision use; none for other names. */
  private Set<String> namesInColumns(String name) {
    Decision decision = decisions.get(name);
    Set<String> names = new HashSet<>();
    for (Expr input : decision == null ? List.<Expr>of() : reads.arguments(decision)) {
      ReadPaths.of(expand(input, Set.of())).forEach(path -> names.add(path.head()));
    }
    return names;
  }

  /** Returns the body of a macro with renamed parameters, and with other macros expanded. */
  private Expr body(Macro macro) {
    Expr known = bodies.get(macro.name());
    if (known != null) {
      return known;
    }
    Expr own = renamed(macro.body(), Set.copyOf(macro.parameters()));
    Expr body = expand(own, Set.of());
    bodies.put(macro.name(), body);
    return body;
  }

  /** Replaces parameters by arguments. The result gets the position of the call. */
  private Expr substituted(Expr body, Map<String, Expr> bound, Span span, Set<String> hidden) {
    if (!(body instanceof Expr.Path(var segments, _))) {
      return withRowKey(
          ExpressionRewriter.parts(body, span, p -> substituted(p, bound, span, hidden)), hidden);
    }
    Expr argument = bound.get(((Expr.Path) body).head());
    List<Expr.Segment> rest = segments.subList(1, segments.size());
    if (argument instanceof Expr.Path(var first, var own)) {
      List<Expr.Segment> all = new ArrayList<>(first);
      all.addAll(rest);
      return tableRow(new Expr.Path(all, own), hidden);
    }
    return argument == null ? new Expr.Path(segments, span) : access(argument, rest, span);
  }

  /** For a table, the number in {@code fx[978]} is a key, not a position. */
  private Expr tableRow(Expr.Path path, Set<String> hidden) {
    List<Expr.Segment> segments = path.segments();
    boolean isRow =
        segments.size() > 1
            && segments.get(1) instanceof Expr.Segment.Index
            && tables.contains(path.head())
            && !hidden.contains(path.head());
    if (!isRow) {
      return path;
    }
    Expr table = new Expr.Path(segments.subList(0, 1), path.span());
    return access(table, segments.subList(1, segments.size()), path.span());
  }

  /** For a table with several key columns, {@code t[[a, b]]} is {@code t[row_key(a, b)]}. */
  private Expr withRowKey(Expr expr, Set<String> hidden) {
    return expr
                instanceof
                Expr.At(Expr.Path table, Expr.ListOf(var parts, var keySpan), _, var span)
            && table.segments().size() == 1
            && tablesWithSeveralKeys.contains(table.head())
            && !hidden.contains(table.head())
        ? new Expr.At(table, new Expr.Call("row_key", parts, keySpan), span)
        : expr;
  }

  /** Writes the steps of a path as accesses to fields and elements of an expression. */
  private static Expr access(Expr from, List<Expr.Segment> steps, Span span) {
    Expr value = from;
    for (Expr.Segment step : steps) {
      value =
          switch (step) {
            case Expr.Segment.Name(var name) -> new Expr.Member(value, name, span);
            case Expr.Segment.Index(var position) ->
                new Expr.At(value, new Expr.Literal(Value.Num.of(position), span), span);
            // The checker rejects [*] here.
            case Expr.Segment.Any _ -> new Expr.Literal(Value.Missing.MISSING, span);
          };
    }
    return value;
  }

  /** Returns the names that a macro and the macros that it calls use from outside. */
  private Set<String> freeNames(String name) {
    Set<String> known = freeNames.get(name);
    if (known != null) {
      return known;
    }
    Macro macro = macros.get(name);
    if (macro == null) {
      return Set.of();
    }
    Set<String> names = new HashSet<>();
    ReadPaths.of(macro.body()).forEach(path -> names.add(path.head()));
    names.removeAll(macro.parameters());
    List.copyOf(names).forEach(read -> names.addAll(namesInColumns(read)));
    Calls.in(macro.body()).forEach(call -> names.addAll(freeNames(call.function())));
    freeNames.put(name, names);
    return names;
  }
}
