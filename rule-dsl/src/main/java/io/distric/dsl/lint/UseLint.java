package io.distric.dsl.lint;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expectation;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Expr.BinaryOperator;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.check.report.Findings;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.DecisionCall;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.ScheduledRule;
import io.distric.dsl.expand.WindowDefinition;
import io.distric.dsl.expand.WorkflowConstants;
import io.distric.dsl.print.ExpressionPrinter;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Severity;
import io.distric.dsl.task.TaskDescriptions;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds names that nothing uses, and fields that rules compare with values of different types. */
final class UseLint {

  private final Model model;
  private final Findings findings;
  private final Set<String> used = new HashSet<>();
  private final Map<String, Use> types = new HashMap<>();

  /** The first rule that compares or sets a field, and the type of the value. */
  private record Use(String type, Rule rule) {}

  UseLint(Model model, Findings findings) {
    this.model = model;
    this.findings = findings;
  }

  void check() {
    for (Rule rule : model.rules()) {
      Set<String> own = new HashSet<>();
      ReadPaths.of(rule).forEach(path -> own.add(path.head()));
      used.addAll(own);
      used.addAll(Calls.names(rule));
      checkLets(rule, own);
      checkTypes(rule);
    }
    List<Rule> others = new ArrayList<>();
    model.windows().forEach(window -> others.add(WindowDefinition.of(window).asRule()));
    model.schedules().forEach(schedule -> others.add(ScheduledRule.of(schedule)));
    for (Rule rule : others) {
      ReadPaths.of(rule).forEach(path -> used.add(path.head()));
      used.addAll(Calls.names(rule));
    }
    model.macros().forEach(macro -> collect(macro.body()));
    model.constants().forEach(e -> collect(e.value()));
    model.lists().forEach(e -> collect(e.value()));
    model.schemas().forEach(s -> s.match().ifPresent(this::collect));
    model
        .decisionsAndModels()
        .forEach(decision -> new DecisionCall(decision).arguments().forEach(this::collect));
    model.workflows().forEach(workflow -> used.addAll(WorkflowConstants.names(workflow)));
    model.workflows().forEach(workflow -> workflow.allSteps().forEach(this::collectTables));
    model.connections().forEach(it -> it.settings().forEach(setting -> collect(setting.value())));
    model.tests().stream().flatMap(UseLint::expressions).forEach(this::collect);
    for (DeclarationKind kind : DeclarationKind.in(DeclarationKind.Namespace.VALUES)) {
      model.declarations(kind).forEach(this::checkUsed);
    }
    model.declarations(DeclarationKind.MACRO).forEach(this::checkUsed);
  }

  private void collect(Expr expr) {
    ReadPaths.of(expr).forEach(path -> used.add(path.head()));
    Calls.in(expr).forEach(call -> used.add(call.function()));
  }

  private static Stream<Expr> expressions(Test test) {
    Stream.Builder<Expr> all = Stream.builder();
    test.rows().forEach(rows -> rows.rows().forEach(all));
    for (Test.Given given : test.givens()) {
      all.add(given.message());
      given.direct().flatMap(Test.Direct::key).ifPresent(all);
    }
    for (Test.Mock mock : test.mocks()) {
      mock.takes().ifPresent(all);
      if (mock.answer() instanceof Test.Answer.Value(Expr value)) {
        all.add(value);
      }
    }
    return Stream.concat(all.build(), test.expectations().stream().flatMap(UseLint::expressions));
  }

  private static Stream<Expr> expressions(Expectation expectation) {
    return switch (expectation) {
      case Expectation.Match _, Expectation.NoMatch _, Expectation.Accept _ -> Stream.empty();
      case Expectation.Always it -> Stream.of(it.condition());
      case Expectation.Run it -> values(it.params(), List.of(), Optional.empty());
      case Expectation.Emit it -> values(it.data(), List.of(), Optional.empty());
      case Expectation.Reply it -> values(it.fields(), List.of(), Optional.empty());
      case Expectation.Request it -> values(it.values(), List.of(), Optional.empty());
      case Expectation.Signal it -> values(it.payload(), it.labels(), it.key());
      case Expectation.Cancel it -> values(it.labels(), List.of(), it.key());
      case Expectation.Ended it -> values(it.expectedOutput(), it.expectedState(), it.at());
      case Expectation.Task it -> values(it.params(), it.timing(), Optional.empty());
      case Expectation.Never it -> expressions(it.action());
      case Expectation.Holds it -> Stream.of(it.condition());
    };
  }

  private static Stream<Expr> values(
      List<Expr.Entry> some, List<Expr.Entry> more, Optional<Expr> option) {
    return Stream.concat(
        Stream.concat(some.stream(), more.stream()).map(Expr.Entry::value), option.stream());
  }

  private void collectTables(Step step) {
    if (step instanceof Step.Task task) {
      collectTable(task.type(), task.params());
      task.undo().ifPresent(undo -> collectTable(undo.type(), undo.params()));
      collectDecision(task.type(), task.params());
      task.undo().ifPresent(undo -> collectDecision(undo.type(), undo.params()));
    }
  }

  /** A task that computes the name of its decision can use each one. */
  private void collectDecision(String type, List<Expr.Entry> params) {
    for (Expr.Entry param : params) {
      if (!type.equals(TaskDescriptions.DECISION_EVALUATE) || !param.key().equals("decision")) {
        continue;
      }
      if (param.value() instanceof Expr.Literal(Value.Text(var name), _)) {
        used.add(name);
      } else {
        model.decisions().stream().map(Decision::name).forEach(used::add);
      }
    }
  }

  /** A task that computes the name of its table can change each live table. */
  private void collectTable(String type, List<Expr.Entry> params) {
    for (Expr.Entry param : params) {
      if (!type.startsWith("table.") || !param.key().equals("table")) {
        continue;
      }
      if (param.value() instanceof Expr.Literal(Value.Text(var name), _)) {
        used.add(name);
      } else {
        model.tables().stream().filter(Table::live).map(Table::name).forEach(used::add);
      }
    }
  }

  private void checkUsed(Declared declared) {
    if (!used.contains(declared.name())) {
      findings.add(
          declared.kind(),
          declared.name(),
          DiagnosticCode.UNUSED,
          Severity.WARNING,
          declared.span(),
          "nothing uses %s '%s'".formatted(declared.kind().word(), declared.name()),
          "use it, or remove it");
    }
  }

  private void checkLets(Rule rule, Set<String> own) {
    for (Expr.Entry let : rule.lets()) {
      if (!own.contains(let.key())) {
        findings.add(
            rule,
            DiagnosticCode.UNUSED,
            let.value().span(),
            "rule '%s' does not use its let '%s'".formatted(rule.id(), let.key()),
            "use it, or remove it");
      }
    }
  }

  private void checkTypes(Rule rule) {
    rule.when().ifPresent(when -> checkTypes(when, rule));
    rule.excepts().forEach(except -> checkTypes(except.when(), rule));
    for (Effect effect : rule.effects()) {
      if (effect instanceof Effect.SetField(var path, Expr.Literal(var value, _), _)) {
        checkType(path, value, rule);
      }
    }
  }

  private void checkTypes(Expr expr, Rule rule) {
    switch (expr) {
      case Expr.Binary(var operator, var left, var right, _) -> {
        if (operator == BinaryOperator.AND || operator == BinaryOperator.OR) {
          checkTypes(left, rule);
          checkTypes(right, rule);
        } else if (left instanceof Expr.Path path && right instanceof Expr.Literal(var value, _)) {
          checkType(path, value, rule);
        }
      }
      case Expr.Unary unary -> checkTypes(unary.operand(), rule);
      case Expr.Between(Expr.Path path, Expr.Literal(var value, _), _, _, _) ->
          checkType(path, value, rule);
      case Expr.Lambda _, Expr.Element _ -> {}
      case Expr.Between _, Expr.Is _, Expr.Literal _, Expr.Path _, Expr.At _, Expr.Member _ -> {}
      case Expr.Conditional _, Expr.Call _, Expr.ListOf _, Expr.MapOf _, Expr.Template _ -> {}
    }
  }

  private void checkType(Expr.Path path, Value value, Rule rule) {
    Optional<String> type = type(value);
    String name = path.head();
    boolean named =
        Stream.of(rule.lets(), model.constants(), model.lists())
            .flatMap(List::stream)
            .anyMatch(entry -> entry.key().equals(name));
    if (type.isEmpty() || named) {
      return;
    }
    String field = ExpressionPrinter.path(path);
    Use first = types.putIfAbsent(rule.on().orElse("") + " " + field, new Use(type.get(), rule));
    if (first != null && !first.type().equals(type.get())) {
      findings.add(
          rule,
          DiagnosticCode.MIXED_TYPES,
          path.span(),
          "rule '%s' uses %s as %s, but rule '%s' uses it as %s"
              .formatted(rule.id(), field, type.get(), first.rule().id(), first.type()),
          "use the same type in both rules, or declare the field in a schema");
    }
  }

  private static Optional<String> type(Value value) {
    return switch (value) {
      case Value.Num _ -> Optional.of("a number");
      case Value.Text _ -> Optional.of("text");
      case Value.Bool _ -> Optional.of("a boolean");
      case Value.Missing _, Value.Null _, Value.Time _, Value.Length _ -> Optional.empty();
      case Value.Items _, Value.Fields _ -> Optional.empty();
    };
  }
}
