package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.read.expression.ExpressionBuilder;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;

/** The optional parts of a workflow step. Each can occur once, in any order. */
record StepParts(
    List<String> after,
    Optional<Expr> condition,
    DistricParser.@Nullable WithContext with,
    Optional<DistricParser.UndoContext> undo) {

  /**
   * Collects the parts, and reports parts that occur twice or are not allowed.
   *
   * @param what kind of the step, for error messages
   * @param allowed allowed parts in addition to {@code after} and {@code if}, separated by commas
   */
  static StepParts of(StepTree step, String what, String allowed, ClauseParts parts) {
    List<String> after = new ArrayList<>();
    Optional<Expr> condition = Optional.empty();
    DistricParser.WithContext with = null;
    Optional<DistricParser.UndoContext> undo = Optional.empty();
    Set<String> seen = new HashSet<>();
    for (StepTree part : step.parts()) {
      ParserRuleContext tree = part.rule();
      String word = tree.getStart().getText();
      boolean fits =
          word.equals("after") || word.equals("if") || List.of(allowed.split(", ")).contains(word);
      if (!fits) {
        String message = "'" + word + "' is not allowed in " + what;

        parts.report(DiagnosticCode.UNKNOWN_KEY, tree.getStart(), message, "remove this part");
      } else if (!seen.add(word)) {
        parts.reportTwice(tree, what + " already has '" + word + "'");
      }
      switch (word) {
        case "after" ->
            after.addAll(parts.names(tree.getRuleContexts(DistricParser.IdContext.class)));
        case "if" -> condition = Optional.of(parts.expr(part.expr()));
        case "with" -> with = tree.getRuleContext(DistricParser.WithContext.class, 0);
        case "undo" -> undo = Optional.of(tree.getRuleContext(DistricParser.UndoContext.class, 0));
        default -> throw ExpressionBuilder.unknown("part of a step", tree);
      }
    }
    return new StepParts(after, condition, with, undo);
  }
}
