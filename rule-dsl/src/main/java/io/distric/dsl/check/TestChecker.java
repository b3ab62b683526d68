package io.distric.dsl.check;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Span;
import io.distric.dsl.source.Suggestion;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks that the rules, workflows, schemas and tasks that a test names exist. */
record TestChecker(DeclaredNames declared, Set<String> rules, ItemDiagnostics diagnostics) {

  void check(Test test) {
    RuleScope scope = new RuleScope(declared, Optional.empty());
    ExpressionChecker expressions = new ExpressionChecker(scope, diagnostics);
    for (Test.Given given : test.givens()) {
      given.schema().ifPresent(name -> checkSchema(name, given.span()));
      given
          .endpoint()
          .ifPresent(
              name ->
                  EndpointChecker.checkName(
                      name, given.span(), declared.endpointNames(), diagnostics));
      expressions.kind(given.message());
    }
    for (Test.Mock mock : test.mocks()) {
      if (mock.answer() instanceof Test.Answer.Value(Expr value)) {
        expressions.kind(value);
      }
    }
    checkMocks(test);
    for (Test.Expectation expectation : test.expectations()) {
      switch (expectation) {
        case Test.Expectation.Match(List<String> ids, Span span) ->
            ids.forEach(id -> checkRule(id, span));
        case Test.Expectation.NoMatch(List<String> ids, Span span) ->
            ids.forEach(id -> checkRule(id, span));
        case Test.Expectation.Run run -> {
          checkWorkflow(run.workflow(), run.span());
          expressions.entries(run.params());
        }
        case Test.Expectation.Emit emit -> expressions.entries(emit.data());
        case Test.Expectation.Reply reply -> expressions.entries(reply.fields());
        case Test.Expectation.Signal signal -> {
          new SignalChecker(declared, expressions, diagnostics)
              .checkReceiver(signal.workflow(), signal.name(), signal.span());
          expressions.entries(signal.payload());
          signal.key().ifPresent(expressions::kind);
        }
        case Test.Expectation.Ended ended -> {
          checkWorkflow(ended.workflow(), ended.span());
          expressions.entries(ended.output());
          checkSteps(ended);
        }
        // A test may compare a field with a whole list on purpose, so there are no warnings.
        case Test.Expectation.Holds holds ->
            new ExpressionChecker(scope, diagnostics.errorsOnly())
                .checkCondition(holds.condition());
      }
    }
  }

  private void checkMocks(Test test) {
    if (test.mocks().isEmpty() || declared.workflowIds().isEmpty()) {
      return;
    }
    Set<String> known = new LinkedHashSet<>();
    declared
        .workflowIds()
        .forEach(id -> declared.workflow(id).map(StepNames::mockable).ifPresent(known::addAll));
    known.addAll(declared.connectionNames());
    for (Test.Mock mock : test.mocks()) {
      if (!known.contains(mock.task())) {
        diagnostics.warning(
            DiagnosticCode.UNKNOWN_STEP,
            mock.span(),
            "the mock '" + mock.task() + "' is never used, because no workflow has such a task",
            Suggestion.hint(mock.task(), known));
      }
    }
  }

  private void checkSchema(String name, Span span) {
    if (declared.schema(name).isEmpty()) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_SCHEMA,
          span,
          "the test names schema '" + name + "', which does not exist",
          Suggestion.hint(name, declared.schemaNames()));
    }
  }

  private void checkRule(String id, Span span) {
    if (!rules.contains(id)) {
      diagnostics.error(
          DiagnosticCode.UNKNOWN_RULE,
          span,
          "the test names rule '" + id + "', which does not exist",
          Suggestion.hint(id, rules));
    }
  }

  private void checkWorkflow(String id, Span span) {
    if (declared.workflow(id).isEmpty()) {
      diagnostics.warning(
          DiagnosticCode.UNKNOWN_WORKFLOW,
          span,
          "there is no workflow '" + id + "'",
          declared.workflowHint(id));
    }
  }

  private void checkSteps(Test.Expectation.Ended ended) {
    Optional<Workflow> workflow = declared.workflow(ended.workflow());
    if (workflow.isEmpty()) {
      return;
    }
    Set<String> known = StepNames.expected(workflow.get(), declared);
    for (List<String> named : List.of(ended.ran(), ended.notRun())) {
      for (String step : named) {
        if (!known.contains(step)) {
          diagnostics.error(
              DiagnosticCode.UNKNOWN_STEP,
              ended.span(),
              "workflow '" + ended.workflow() + "' has no task '" + step + "'",
              Suggestion.hint(step, known));
        }
      }
    }
  }
}
