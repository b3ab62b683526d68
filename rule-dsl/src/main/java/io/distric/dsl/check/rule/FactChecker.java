package io.distric.dsl.check.rule;

import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.KeyMatch;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.table.TableChecker;
import io.distric.dsl.expand.ElementNames;
import io.distric.dsl.expand.Expansion;
import io.distric.dsl.expand.FactReads;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WindowRead;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.dsl.window.Aggregate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Checks windows, and the places where a model reads windows and live tables. */
public final class FactChecker {

  private final Model model;
  private final DeclaredNames declared;
  private final FactReads facts;
  private final ReceivedFields received;
  private final BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics;

  private FactChecker(
      Model model,
      List<Rule> setters,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    this.model = model;
    this.declared = declared;
    this.facts = new FactReads(model);
    this.received = new ReceivedFields(declared, facts, setters);
    this.diagnostics = diagnostics;
  }

  public static void check(
      Model model,
      ChangedRules fresh,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> to) {
    int errors = 0;
    for (var window : model.windows()) {
      ItemDiagnostics own = to.apply(DeclarationKind.WINDOW, window.name());
      WindowChecker.check(window, model, declared, own);
      errors += own.errors();
    }
    model
        .tests()
        .forEach(test -> checkRows(test, model, to.apply(DeclarationKind.TEST, test.name())));
    boolean none = model.windows().isEmpty() && model.tables().stream().noneMatch(Table::live);
    if (none || errors > 0 || !declared.macros().areSound()) {
      return;
    }
    FactChecker checker = new FactChecker(model, fresh.setters(), declared, to);
    checker.facts.windows().forEach(window -> checker.checkNames(window, fresh.setters()));
    Model expanded = Expansion.of(model.withRules(fresh.readers()));
    expanded.rules().forEach(it -> checker.checkRule(it, to.apply(DeclarationKind.RULE, it.id())));
    RemovedKeys.check(
        model, expanded.rules(), checker.received, it -> to.apply(DeclarationKind.RULE, it.id()));
    checker.checkOtherParts(expanded);
    model.tests().forEach(checker::checkConditions);
  }

  private static void checkRows(Test test, Model model, ItemDiagnostics diagnostics) {
    List<Table> live = model.tables().stream().filter(Table::live).toList();
    for (Table table : live.stream().filter(it -> it.by() != KeyMatch.EXACT).toList()) {
      // Ranges in different clauses can overlap too.
      List<Expr.MapOf> rows = test.rowsOf(table.name());
      if (!rows.isEmpty()) {
        TableChecker.check(table.withRows(rows), diagnostics);
      }
    }
    for (Test.Rows rows : test.rows()) {
      Optional<Table> table = live.stream().filter(it -> it.name().equals(rows.table())).findAny();
      if (table.isPresent()) {
        table
            .filter(it -> it.by() == KeyMatch.EXACT)
            .ifPresent(it -> TableChecker.check(it.withRows(rows.rows()), diagnostics));
      } else {
        diagnostics.error(
            DiagnosticCode.NOT_LIVE,
            rows.span(),
            "the test has rows for '" + rows.table() + "', which is not a live table",
            live.isEmpty()
                ? "declare it as in: table " + rows.table() + " key id live"
                : Suggestion.hint(rows.table(), live.stream().map(Table::name).toList()));
      }
    }
  }

  private void checkNames(WindowDefinition window, List<Rule> setters) {
    ItemDiagnostics to = diagnostics.apply(DeclarationKind.WINDOW, window.name());
    String subject = "window '" + window.name() + "'";
    Rule rule = window.asRule();
    window.keys().forEach(key -> received.check(key, rule, subject, to));
    window.where().ifPresent(where -> received.check(where, rule, subject, to));
    window.time().ifPresent(time -> received.check(time, rule, subject, to));
    for (WindowDefinition.Input input : window.inputs()) {
      received.check(input.value(), rule, subject, to);
      if (input.aggregate() == Aggregate.PREVIOUS) {
        received
            .remover(input.value(), rule, model.rules())
            .ifPresent(remover -> warnOfStoredValue(subject, input, remover, to));
      }
    }
    UndeclaredFieldChecker.check(DeclarationKind.WINDOW, List.of(rule), setters, declared, _ -> to);
  }

  private static void warnOfStoredValue(
      String subject, WindowDefinition.Input input, Rule remover, ItemDiagnostics to) {
    to.doubt(
        DiagnosticCode.STORES_REMOVED_FIELD,
        input.value().span(),
        "%s stores %s in plain form, although rule '%s' removes it from messages"
            .formatted(subject, ExpressionPrinter.shown(input.value()), remover.id()),
        "only keys and the values of 'distinct' are hashed; use one of them for this field");
  }

  private void checkRule(Rule rule, ItemDiagnostics to) {
    for (WindowRead read : facts.of(rule)) {
      checkLabel(read, to);
      read.key().ifPresentOrElse(key -> checkKey(read, key, rule, to), () -> checkOwnKey(read, to));
    }
    for (Expr.Path path : facts.unreadable(rule)) {
      String name = path.head();
      to.error(
          DiagnosticCode.FACT_NOT_HERE,
          path.span(),
          "'" + name + "' cannot be read in this way",
          declared.table(name).isPresent()
              ? "read one row of a live table, outside of mvel(…): " + name + "[KEY] is present"
              : "mvel(…) cannot read windows; read the value in a let, and use the let");
    }
  }

  private void checkConditions(Test test) {
    List<Expr.Entry> conditions = new ArrayList<>();
    for (Expectation expectation : test.expectations()) {
      if (expectation instanceof Expectation.Holds(var condition, _)) {
        conditions.add(new Expr.Entry("", condition));
      }
    }
    List<Effect> effects = List.of(new Effect.Emit("", conditions, test.span()));
    Rule rule =
        new Rule(
            test.name(),
            "",
            Optional.empty(),
            0,
            true,
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            List.of(),
            effects,
            test.span());
    Model names = Model.EMPTY.withMacros(model.macros()).withTables(model.tables());
    Rule expanded = Expansion.of(names.withRules(List.of(rule))).rules().getFirst();
    checkRule(expanded, diagnostics.apply(DeclarationKind.TEST, test.name()));
  }

  private static void checkLabel(WindowRead read, ItemDiagnostics to) {
    List<String> labels = read.window().labels();
    if (read.label().isPresent() && !read.window().has(read.label().get())) {
      to.error(
          DiagnosticCode.UNKNOWN_WINDOW_VALUE,
          read.span(),
          "window '%s' has no value '%s'".formatted(read.window().name(), read.label().get()),
          Suggestion.hint(read.label().get(), labels));
    }
  }

  private void checkKey(WindowRead read, Expr key, Rule rule, ItemDiagnostics to) {
    WindowDefinition window = read.window();
    int given = WindowDefinition.parts(key).size();
    if (given != window.keys().size()) {
      to.error(
          DiagnosticCode.WRONG_WINDOW_KEY,
          read.span(),
          "the key of window '%s' has %d %s, but %s gives %d"
              .formatted(
                  window.name(),
                  window.keys().size(),
                  window.keys().size() == 1 ? "field" : "fields",
                  ExpressionPrinter.shown(key),
                  given),
          "write it as in " + example(read));
    } else if (!ElementNames.free(key).isEmpty()) {
      to.error(
          DiagnosticCode.NOT_AS_RECEIVED,
          read.span(),
          "the key of window '%s' is computed before the rules, so it cannot use the element of a list"
              .formatted(window.name()),
          "use a field of the message as the key");
    } else {
      received.check(key, rule, "the key of window '" + window.name() + "'", to);
    }
  }

  private static void checkOwnKey(WindowRead read, ItemDiagnostics to) {
    WindowDefinition window = read.window();
    if (!window.keys().isEmpty()
        && read.on().isPresent()
        && window.on().isPresent()
        && !read.on().equals(window.on())) {
      to.error(
          DiagnosticCode.WRONG_WINDOW_KEY,
          read.span(),
          "window '%s' is on '%s', so a rule on '%s' has to name the key"
              .formatted(window.name(), window.on().get(), read.on().get()),
          "write it as in " + example(read));
    }
  }

  /** A read of the same value that names the key. */
  public static String example(WindowRead read) {
    List<Expr> keys = read.window().keys();
    Expr key = keys.size() == 1 ? keys.getFirst() : new Expr.ListOf(keys, read.span());
    return read.window().name()
        + (keys.isEmpty() ? "" : "[" + ExpressionPrinter.shown(key) + "]")
        + "."
        + read.label().orElse("count");
  }

  /** These parts are evaluated without a message, or before its windows are known. */
  private void checkOtherParts(Model expanded) {
    expanded
        .constants()
        .forEach(it -> refuse(ReadPaths.of(it.value()), DeclarationKind.CONSTANT, it.key()));
    expanded
        .lists()
        .forEach(it -> refuse(ReadPaths.of(it.value()), DeclarationKind.LIST, it.key()));
    expanded
        .schemas()
        .forEach(
            it ->
                it.match()
                    .ifPresent(
                        match -> refuse(ReadPaths.of(match), DeclarationKind.SCHEMA, it.name())));
    List<Rule> scheduled = model.schedules().stream().map(ScheduledRule::of).toList();
    List<Rule> rules = Expansion.of(model.withRules(scheduled).withLists(List.of())).rules();
    for (int i = 0; i < rules.size(); i++) {
      refuse(ReadPaths.of(rules.get(i)), DeclarationKind.SCHEDULE, model.schedules().get(i).id());
    }
  }

  private void refuse(List<Expr.Path> paths, DeclarationKind part, String name) {
    paths.stream()
        .filter(path -> facts.contains(path.head()))
        .findFirst()
        .ifPresent(
            path ->
                diagnostics
                    .apply(part, name)
                    .error(
                        DiagnosticCode.FACT_NOT_HERE,
                        path.span(),
                        "%s '%s' uses '%s', but only rules can read windows and live tables"
                            .formatted(part.word(), name, path.head()),
                        "move the expression to a rule or a macro"));
  }
}
