package io.distric.dsl.check.table;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.expand.Calls;
import io.distric.dsl.expand.DecisionReads;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.expand.SubExpressions;
import io.distric.dsl.mvel.MvelExpression;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Checks decision tables and trained models, and the places that read them. */
public final class DecisionUses {
  private final Map<String, Decision> decisions = new HashMap<>();
  private final Map<String, TrainedModel> models = new HashMap<>();
  private final DecisionReads reads;
  private final BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics;

  private DecisionUses(
      Model model, BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    model.models().forEach(trained -> models.put(trained.name(), trained));
    model.decisionsAndModels().forEach(decision -> decisions.put(decision.name(), decision));
    this.reads = new DecisionReads(model);
    this.diagnostics = diagnostics;
  }

  /**
   * Checks a model.
   *
   * @param rules the rules to check; if these are not all, the rest of the model has been checked
   */
  public static void check(
      Model model,
      List<Rule> rules,
      DeclaredNames declared,
      BiFunction<DeclarationKind, String, ItemDiagnostics> diagnostics) {
    if (model.decisions().isEmpty() && model.models().isEmpty()) {
      return;
    }
    DecisionUses uses = new DecisionUses(model, diagnostics);
    if (rules.size() == model.rules().size()) {
      uses.checkDeclarations(model, declared);
    }
    for (Rule rule : rules) {
      List<String> lets = rule.lets().stream().map(Expr.Entry::key).toList();
      SubExpressions.of(rule, _ -> true)
          .forEach(expr -> uses.checkReads(expr, lets, DeclarationKind.RULE, rule.id()));
      uses.checkModelInputs(rule, lets, declared);
    }
  }

  /** Only the schema of a rule tells the types of the fields that a model reads. */
  private void checkModelInputs(Rule rule, List<String> lets, DeclaredNames declared) {
    if (models.isEmpty() || rule.on().isEmpty()) {
      return;
    }
    ItemDiagnostics own = diagnostics.apply(DeclarationKind.RULE, rule.id());
    ReadPaths.of(rule).stream()
        .map(Expr.Path::head)
        .filter(name -> !lets.contains(name))
        .distinct()
        .flatMap(name -> Stream.ofNullable(models.get(name)))
        .forEach(it -> new TrainedModelChecker(it, declared, own).checkFor(rule));
  }

  private String word(String name) {
    return models.containsKey(name) ? "model" : "decision";
  }

  private void checkDeclarations(Model model, DeclaredNames declared) {
    for (Decision decision : model.decisions()) {
      String name = decision.name();
      new DecisionChecker(decision, declared, diagnostics.apply(DeclarationKind.DECISION, name))
          .check(reads);
      reads
          .arguments(decision)
          .forEach(input -> checkReads(input, List.of(), DeclarationKind.DECISION, name));
    }
    for (TrainedModel trained : model.models()) {
      String name = trained.name();
      new TrainedModelChecker(trained, declared, diagnostics.apply(DeclarationKind.MODEL, name))
          .check(reads);
      trained
          .inputs()
          .forEach(input -> checkReads(input.value(), List.of(), DeclarationKind.MODEL, name));
    }
    for (Macro macro : model.macros()) {
      checkReads(macro.body(), macro.parameters(), DeclarationKind.MACRO, macro.name());
    }
    for (Schema schema : model.schemas()) {
      schema.match().ifPresent(match -> refuse(match, DeclarationKind.SCHEMA, schema.name()));
    }
    model.constants().forEach(it -> refuse(it.value(), DeclarationKind.CONSTANT, it.key()));
    model.lists().forEach(it -> refuse(it.value(), DeclarationKind.LIST, it.key()));
    for (Configured window : model.windows()) {
      window.settings().forEach(it -> refuse(it.value(), DeclarationKind.WINDOW, window.name()));
    }
  }

  private void checkReads(Expr expr, List<String> hidden, DeclarationKind part, String id) {
    for (Expr.Path path : ReadPaths.of(expr)) {
      Decision decision = hidden.contains(path.head()) ? null : decisions.get(path.head());
      if (decision != null && path.segments().size() > 1) {
        checkColumn(path, decision, diagnostics.apply(part, id));
      }
    }
    for (Expr.Call call : Calls.in(expr)) {
      if (call.function().equals(MvelExpression.FUNCTION)) {
        ReadPaths.of(call).stream()
            .filter(path -> decisions.containsKey(path.head()) && !hidden.contains(path.head()))
            .forEach(path -> error(path, "mvel(…)", path.head(), "read it in a let", part, id));
      }
    }
  }

  private void checkColumn(Expr.Path path, Decision decision, ItemDiagnostics diagnostics) {
    Optional<List<String>> known =
        decision.dmn().isEmpty()
            ? Optional.of(decision.then().stream().map(Decision.Column::name).toList())
            : decision.dmn().get().translation().flatMap(DmnSource.Translation::fields);
    List<String> results = known.orElse(List.of());
    String column = path.segments().get(1) instanceof Expr.Segment.Name(var name) ? name : "[…]";
    if (known.isPresent() && !results.contains(column)) {
      diagnostics.error(
          DiagnosticCode.DECISION_READ,
          path.span(),
          "%s '%s' has no result '%s'".formatted(word(decision.name()), decision.name(), column),
          Suggestion.hint(column, results));
    } else if (path.segments().contains(Expr.Segment.Any.ANY)) {
      diagnostics.error(
          DiagnosticCode.DECISION_READ,
          path.span(),
          "[*] cannot follow the result of a " + word(decision.name()),
          "test a list of results with contains, any(…) or all(…)");
    }
  }

  private void refuse(Expr expr, DeclarationKind part, String id) {
    String hint = "only rules, their macros, tests and other decisions can read it";
    reads.firstIn(expr).ifPresent(name -> error(expr, "a " + part.word(), name, hint, part, id));
  }

  private void error(
      Expr at, String reader, String decision, String hint, DeclarationKind part, String id) {
    diagnostics
        .apply(part, id)
        .error(
            DiagnosticCode.DECISION_READ,
            at.span(),
            "%s cannot read %s '%s'".formatted(reader, word(decision), decision),
            hint);
  }
}
