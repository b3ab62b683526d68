package io.distric.dsl.check.rule;

import io.distric.dsl.ast.Effect;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.StartOptions;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.check.expression.DeclaredNames;
import io.distric.dsl.check.expression.ExpressionChecker;
import io.distric.dsl.check.expression.RuleScope;
import io.distric.dsl.check.expression.ValueDepths;
import io.distric.dsl.check.report.ItemDiagnostics;
import io.distric.dsl.check.workflow.InputChecker;
import io.distric.dsl.check.workflow.SignalChecker;
import io.distric.dsl.check.workflow.task.OptionsChecker;
import io.distric.dsl.expand.ReadPaths;
import io.distric.dsl.hint.FixHint;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks one rule: its expressions, its lets, and the workflows that it starts.
 *
 * @param bringsWorkflows whether the checked files declare a workflow. Else a rule may be applied
 *     before its workflow
 */
public record RuleChecker(DeclaredNames declared, boolean bringsWorkflows) {

  public void check(Rule rule, ItemDiagnostics diagnostics) {
    rule.on().ifPresent(on -> checkSchema(on, rule, diagnostics));
    RuleScope scope = new RuleScope(declared, rule.on().flatMap(declared::schema));
    ExpressionChecker expressions = new ExpressionChecker(scope, diagnostics);
    checkLetOrder(rule, diagnostics);
    ValueDepths depths = new ValueDepths();
    for (Expr.Entry let : rule.lets()) {
      depths.check(let, diagnostics);
      scope.let(let.key(), expressions.kind(let.value()));
    }
    rule.when().ifPresent(expressions::checkCondition);
    rule.excepts().forEach(e -> expressions.checkCondition(e.when()));
    ExpressionChecker options = new ExpressionChecker(scope.ofOptions(), diagnostics);
    rule.effects().forEach(e -> checkEffect(e, expressions, options, diagnostics));
    UncountChecker.check(rule, declared, diagnostics);
    ListPaths.check(rule, rule.on().flatMap(declared::schema), declared, diagnostics);
  }

  private void checkSchema(String on, Rule rule, ItemDiagnostics diagnostics) {
    if (declared.schema(on).isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.UNKNOWN_SCHEMA,
          rule.span(),
          "rule '%s' is on schema '%s', which does not exist".formatted(rule.id(), on),
          declared.schemaNames().isEmpty()
              ? "declare the schema, or remove 'on'"
              : Suggestion.hint(on, declared.schemaNames()));
    }
  }

  /** A let that uses a name declared below it would read a field of the message instead. */
  private static void checkLetOrder(Rule rule, ItemDiagnostics diagnostics) {
    List<String> names = new ArrayList<>(rule.lets().stream().map(Expr.Entry::key).toList());
    for (Expr.Entry let : rule.lets()) {
      String own = names.getFirst();
      Optional<Expr.Path> early =
          ReadPaths.of(let.value()).stream().filter(p -> names.contains(p.head())).findFirst();
      if (early.isPresent()) {
        String head = early.get().head();
        String fault = head.equals(own) ? "itself" : "'" + head + "', which is declared below it";
        diagnostics.error(
            DiagnosticCode.LET_ORDER,
            early.get().span(),
            "let '" + own + "' of rule '" + rule.id() + "' uses " + fault,
            "a let can use the lets above it; to read a field of this name, write msg." + head);
      }
      names.removeFirst();
    }
  }

  private void checkEffect(
      Effect effect,
      ExpressionChecker expressions,
      ExpressionChecker options,
      ItemDiagnostics diagnostics) {
    switch (effect) {
      case Effect.SetField set -> expressions.kind(set.value());
      case Effect.RemoveField _, Effect.Stop _ -> {
        // The reader has checked them.
      }
      case Effect.Emit emit -> expressions.entries(emit.data());
      case Effect.Signal signal ->
          new SignalChecker(declared, expressions, diagnostics).check(signal);
      case Effect.StartingSignal starting -> {
        declared
            .workflow(starting.signal().workflow())
            .ifPresentOrElse(
                it ->
                    new InputChecker(it, expressions, diagnostics)
                        .check(starting.input(), starting.span(), "'start'"),
                () -> expressions.entries(starting.input()));
        new SignalChecker(declared, expressions, diagnostics).check(starting);
      }
      case Effect.Cancel cancel ->
          new SignalChecker(declared, expressions, diagnostics).check(cancel);
      case Effect.Uncount _ -> {
        // The UncountChecker also needs the rule.
      }
      case Effect.Reply reply -> expressions.entries(reply.fields());
      case Effect.Add add ->
          ScoreChecker.check(add, expressions.kind(add.points()), declared, diagnostics);
      case Effect.Run run -> {
        checkRun(run, expressions, diagnostics);
        new StartOptionsChecker(options, diagnostics)
            .check(
                run.options(),
                declared.workflow(run.workflow()).flatMap(Workflow::key).isPresent());
        new OptionsChecker(options, diagnostics)
            .check(StartOptions.without(run.options()), "", run.span());
      }
    }
  }

  private void checkRun(
      Effect.Run run, ExpressionChecker expressions, ItemDiagnostics diagnostics) {
    Optional<Workflow> workflow = declared.workflow(run.workflow());
    if (workflow.isPresent()) {
      InputChecker inputs = new InputChecker(workflow.get(), expressions, diagnostics);
      if (run.options().find(StartOptions.BATCH).isPresent()) {
        inputs.checkItem(run.params(), run.span());
      } else {
        inputs.check(run.params(), run.span(), "this action");
      }
      return;
    }
    expressions.entries(run.params());
    String message = "there is no workflow '" + run.workflow() + "'";
    String hint = declared.workflowHint(run.workflow());
    if (bringsWorkflows || FixHint.MEANT.argumentIn(hint).isPresent()) {
      diagnostics.doubt(DiagnosticCode.UNKNOWN_WORKFLOW, run.span(), message, hint);
    } else {
      diagnostics.warning(DiagnosticCode.WORKFLOW_NOT_APPLIED, run.span(), message, hint);
    }
  }
}
