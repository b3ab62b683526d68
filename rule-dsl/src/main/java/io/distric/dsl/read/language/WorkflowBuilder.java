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
import org.antlr.v4.runtime.ParserRuleContext;

/** Converts the syntax tree of a workflow to the model. */
record WorkflowBuilder(ClauseParts parts, ClauseComments comments) {

  /** Reports one error for each clause, and one for the rest. */
  Workflow workflow(DistricParser.WorkflowContext tree) {
    Draft draft = new Draft(new StepBuilder(parts, comments, tree.sequence() != null));
    for (ParserRuleContext clause : clauses(tree)) {
      parts.errors().beginPart();
      read(clause, draft);
    }
    parts.errors().beginPart();
    return new Workflow(
        parts.id(tree.id(), "a workflow"),
        parts.title(tree.plainText()),
        draft.inputs,
        draft.configuration,
        draft.defaults,
        draft.steps,
        draft.onFailure,
        draft.output,
        draft.state,
        draft.key,
        draft.keyOptions,
        draft.otherInput,
        draft.labels,
        draft.allowed.allow(),
        draft.allowed.readers(),
        List.of(),
        comments.byClause(),
        parts.span(tree));
  }

  private void read(ParserRuleContext clause, Draft draft) {
    Set<String> seen = draft.seen;
    switch (clause) {
      case DistricParser.WorkflowInputContext it -> draft.inputs = inputs(once("input", it, seen));
      case DistricParser.WorkflowDefaultsContext it when it.CONFIGURATION() != null ->
          draft.configuration = parts.entries(once("configuration", it, seen).map());
      case DistricParser.WorkflowDefaultsContext it ->
          draft.defaults = parts.defaults(once("defaults", it, seen).map());
      case DistricParser.GraphFailureContext _, DistricParser.OrderedFailureContext _ ->
          draft.onFailure = Optional.of(failure(once("on_failure", clause, seen), draft.builder));
      case DistricParser.WorkflowOutputContext it ->
          draft.output = parts.entries(once("output", it, seen).map());
      case DistricParser.WorkflowStateContext it ->
          draft.state = parts.entries(once("state", it, seen).map());
      case DistricParser.WorkflowKeyContext it -> {
        draft.key = Optional.of(parts.expr(once("key", it, seen).expr()));
        CheckedMap with = parts.with(it.with(), "a key", Keys.KEY_OPTIONS);
        draft.keyOptions = parts.optionsReader().key(with);
        draft.otherInput = parts.optionsReader().otherInput(with);
      }
      case DistricParser.WorkflowLabelsContext it ->
          draft.labels = parts.entries(once("labels", it, seen).map());
      case DistricParser.WorkflowAllowContext it ->
          draft.allowed = parts.allow(once("allow", it, seen).map());
      case DistricParser.SequenceContext it ->
          draft.steps.add(sequence(once("steps", it, seen), draft.builder));
      case DistricParser.WorkflowStepContext it -> addGraphStep(it, draft.steps, draft.builder);
      default -> throw ExpressionBuilder.unknown("clause", clause);
    }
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

  /** The clauses that have been read. */
  private static final class Draft {
    final StepBuilder builder;
    final Set<String> seen = new HashSet<>();
    final List<Step> steps = new ArrayList<>();
    List<Schema.Field> inputs = List.of();
    List<Expr.Entry> configuration = List.of();
    Options defaults = Options.NONE;
    Optional<Workflow.OnFailure> onFailure = Optional.empty();
    List<Expr.Entry> output = List.of();
    List<Expr.Entry> state = List.of();
    Optional<Expr> key = Optional.empty();
    Workflow.KeyOptions keyOptions = Workflow.KeyOptions.NONE;
    Optional<String> otherInput = Optional.empty();
    List<Expr.Entry> labels = List.of();
    Allowed allowed = Allowed.NONE;

    Draft(StepBuilder builder) {
      this.builder = builder;
    }
  }
}
