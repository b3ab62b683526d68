package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts the syntax tree of a workflow to the model. */
record WorkflowBuilder(ClauseParts parts, ClauseComments comments) {

  Workflow workflow(DistricParser.WorkflowContext tree) {
    StepBuilder steps = new StepBuilder(parts, comments);
    Set<String> seen = new HashSet<>();
    List<Schema.Field> inputs = List.of();
    List<Expr.Entry> configuration = List.of();
    Options defaults = Options.NONE;
    List<Step> all = new ArrayList<>();
    Optional<Workflow.OnFailure> onFailure = Optional.empty();
    List<Expr.Entry> output = List.of();
    Optional<Expr> key = Optional.empty();
    for (DistricParser.WorkflowClauseContext clause : tree.workflowClause()) {
      // One error is reported for each clause, and one for the rest.
      parts.errors().beginPart();
      switch (clause) {
        case DistricParser.WorkflowInputContext it -> {
          once("input", it, seen);
          it.fieldDeclaration().forEach(f -> comments.clause("input/" + parts.fieldKey(f), f));
          inputs = parts.expressions().fields(it.fieldDeclaration());
        }
        case DistricParser.WorkflowDefaultsContext it -> {
          String word = it.getStart().getText();
          once(word, it, seen);
          if (word.equals("configuration")) {
            configuration = parts.entries(it.map());
          } else {
            defaults = parts.defaults(it.map());
          }
        }
        case DistricParser.WorkflowFailureContext it -> {
          once("on_failure", it, seen);
          onFailure = Optional.of(failure(it, steps));
        }
        case DistricParser.WorkflowOutputContext it -> {
          once("output", it, seen);
          output = parts.entries(it.map());
        }
        case DistricParser.WorkflowKeyContext it -> {
          once("key", it, seen);
          key = Optional.of(parts.expr(it.expr()));
        }
        case DistricParser.WorkflowStepContext it ->
            all.add(steps.step(it.step(), "tasks/" + all.size()));
        default -> throw ExpressionBuilder.unknown("clause", clause);
      }
    }
    parts.errors().beginPart();
    return new Workflow(
        parts.id(tree.id(), "a workflow"),
        parts.title(tree.plainText()),
        inputs,
        configuration,
        defaults,
        all,
        onFailure,
        output,
        key,
        List.of(),
        comments.byClause(),
        parts.span(tree));
  }

  private Workflow.OnFailure failure(DistricParser.WorkflowFailureContext tree, StepBuilder steps) {
    List<Step> all = steps.steps(tree.step(), "on_failure/tasks/");
    return new Workflow.OnFailure(!tree.COMPENSATE().isEmpty(), all, parts.span(tree));
  }

  private void once(String clause, DistricParser.WorkflowClauseContext tree, Set<String> seen) {
    comments.clause(clause, tree);
    if (!seen.add(clause)) {
      parts.reportTwice(tree, "the workflow already has '" + clause.replace('_', ' ') + "'");
    }
  }
}
