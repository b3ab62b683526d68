package io.distric.dsl.read.language;

import io.distric.dsl.ast.Control;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Options;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Step;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.read.mapping.AllowReader.Allowed;
import io.distric.dsl.read.mapping.CheckedMap;
import io.distric.dsl.read.mapping.Keys;
import io.distric.grammar.DistricLexer;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.antlr.v4.runtime.ParserRuleContext;

/** Converts the syntax tree of a workflow to the model. */
record WorkflowBuilder(ClauseParts parts, ClauseComments comments) {

  /** Reports one error for each clause, and one for the rest. */
  Workflow workflow(DistricParser.WorkflowContext tree) {
    StepBuilder steps = new StepBuilder(parts, comments, tree.sequence() != null);
    Set<String> seen = new HashSet<>();
    List<Schema.Field> inputs = List.of();
    List<Expr.Entry> configuration = List.of();
    Options defaults = Options.NONE;
    List<Step> all = new ArrayList<>();
    Optional<Workflow.OnFailure> onFailure = Optional.empty();
    List<Expr.Entry> output = List.of();
    Optional<Expr> key = Optional.empty();
    UnaryOperator<Workflow> keyOptions = UnaryOperator.identity();
    List<Expr.Entry> labels = List.of();
    List<Expr.Entry> state = List.of();
    Allowed allowed = Allowed.NONE;
    for (ParserRuleContext clause : clauses(tree)) {
      parts.errors().beginPart();
      switch (clause) {
        case DistricParser.WorkflowInputContext it -> inputs = inputs(once("input", it, seen));
        case DistricParser.WorkflowDefaultsContext it when it.CONFIGURATION() != null ->
            configuration = parts.entries(once("configuration", it, seen).map());
        case DistricParser.WorkflowDefaultsContext it ->
            defaults = parts.defaults(once("defaults", it, seen).map());
        case DistricParser.GraphFailureContext _, DistricParser.OrderedFailureContext _ ->
            onFailure = Optional.of(failure(once("on_failure", clause, seen), steps));
        case DistricParser.WorkflowOutputContext it ->
            output = parts.entries(once("output", it, seen).map());
        case DistricParser.WorkflowStateContext it ->
            state = parts.entries(once("state", it, seen).map());
        case DistricParser.WorkflowKeyContext it -> {
          key = Optional.of(parts.expr(once("key", it, seen).expr()));
          keyOptions = keyOptions(it);
        }
        case DistricParser.WorkflowLabelsContext it ->
            labels = parts.entries(once("labels", it, seen).map());
        case DistricParser.WorkflowAllowContext it ->
            allowed = parts.allow(once("allow", it, seen).map());
        case DistricParser.SequenceContext it -> all.add(sequence(once("steps", it, seen), steps));
        case DistricParser.WorkflowStepContext it -> addGraphStep(it, all, steps);
        default -> throw ExpressionBuilder.unknown("clause", clause);
      }
    }
    parts.errors().beginPart();
    Workflow workflow =
        new Workflow(
            parts.id(tree.id(), "a workflow"),
            parts.title(tree.plainText()),
            inputs,
            configuration,
            defaults,
            all,
            onFailure,
            output,
            key,
            labels,
            allowed.allow(),
            List.of(),
            comments.byClause(),
            parts.span(tree));
    return keyOptions.apply(workflow.withState(state, allowed.readers()));
  }

  /** Reads the options of a key, and returns the function that adds them to its workflow. */
  private UnaryOperator<Workflow> keyOptions(DistricParser.WorkflowKeyContext tree) {
    CheckedMap with = parts.with(tree.with(), "a key", Keys.KEY_OPTIONS);
    Workflow.KeyOptions options = parts.optionsReader().key(with);
    Optional<String> otherInput = parts.optionsReader().otherInput(with);
    return it -> it.withKeyOptions(options).withOtherInput(otherInput);
  }

  private static List<ParserRuleContext> clauses(DistricParser.WorkflowContext tree) {
    List<ParserRuleContext> all = new ArrayList<>();
    tree.earlyClause().forEach(it -> all.add(it.getRuleContext(ParserRuleContext.class, 0)));
    Optional.ofNullable(tree.sequence()).ifPresent(all::add);
    tree.laterClause().forEach(it -> all.add(it.getRuleContext(ParserRuleContext.class, 0)));
    return all;
  }

  private Step sequence(DistricParser.SequenceContext tree, StepBuilder steps) {
    return new Control.Sequence(steps.block(new StepTree(tree), "steps/"), parts.span(tree));
  }

  private void addGraphStep(
      DistricParser.WorkflowStepContext tree, List<Step> all, StepBuilder steps) {
    if (steps.isOrdered()) {
      OrderedErrors.reportOutside(tree.getStart(), parts.errors());
    } else {
      all.add(steps.step(new StepTree(tree.step()), "tasks/" + all.size()));
    }
  }

  private List<Schema.Field> inputs(DistricParser.WorkflowInputContext tree) {
    var fields = tree.fieldDeclaration();
    fields.forEach(f -> comments.clause("input/" + parts.fieldKey(f), f));
    return parts.expressions().fields(fields);
  }

  private Workflow.OnFailure failure(ParserRuleContext tree, StepBuilder steps) {
    List<StepTree> written = new StepTree(tree).steps();
    boolean isBehind = tree instanceof DistricParser.OrderedFailureContext;
    if (steps.isOrdered() && !isBehind && !written.isEmpty()) {
      OrderedErrors.reportEarlyFailure(tree.getStart(), parts.errors());
    }
    List<Step> all = steps.steps(written, steps.body("on_failure"));
    boolean compensate = !tree.getTokens(DistricLexer.COMPENSATE).isEmpty();
    return new Workflow.OnFailure(compensate, all, parts.span(tree));
  }

  /** Returns a clause, and reports it if the workflow already has one with its name. */
  private <T extends ParserRuleContext> T once(String clause, T tree, Set<String> seen) {
    comments.clause(clause, tree);
    if (!seen.add(clause)) {
      parts.reportTwice(tree, "the workflow already has '" + clause.replace('_', ' ') + "'");
    }
    return tree;
  }
}
