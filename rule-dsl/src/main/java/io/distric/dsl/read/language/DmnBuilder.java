package io.distric.dsl.read.language;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DmnSource;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.feel.DmnEngine;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.grammar.DistricParser;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Converts the syntax tree of a decision from a DMN file to the model. */
record DmnBuilder(ClauseParts parts, ClauseComments comments) {

  Decision decision(DistricParser.DecisionTableContext tree) {
    Set<String> seen = new HashSet<>();
    Map<String, String> texts = new HashMap<>();
    List<Expr.Entry> inputs = List.of();
    for (DistricParser.DecisionClauseContext clause : tree.decisionClause()) {
      parts.errors().beginPart();
      String word = clause.getStart().getText();
      if (!seen.add(word)) {
        parts.reportTwice(clause, "the decision already has '" + word + "'");
      } else if (clause instanceof DistricParser.DecisionInputsContext it) {
        comments.clause(word, clause);
        inputs = parts.entries(it.map());
      } else if (DmnSource.WORDS.contains(word)
          && clause instanceof DistricParser.DecisionSettingContext it
          && it.plainText() != null) {
        comments.clause(word, clause);
        texts.put(word, parts.text(it.plainText()));
        if (word.equals("engine")) {
          checkEngine(parts.text(it.plainText()), it);
        }
      } else if (word.equals("engine")) {
        parts.report(
            DiagnosticCode.CLAUSE_SYNTAX,
            clause.getStart(),
            "'engine' needs a name in quotes",
            "write engine \"%s\""
                .formatted(
                    Suggestion.nearest(clause.getStop().getText(), DmnEngine.words())
                        .orElse(DmnEngine.STANDARD.word())));
      } else {
        parts.report(
            DiagnosticCode.UNKNOWN_CLAUSE,
            clause.getStart(),
            "a decision from a DMN file cannot have this clause",
            "write use \"NAME\", engine \"NAME\" or inputs { NAME: value }");
      }
    }
    DmnSource source =
        new DmnSource(
            Optional.ofNullable(texts.get("use")),
            Optional.ofNullable(texts.get("engine")).filter(DmnEngine.words()::contains),
            inputs,
            Optional.ofNullable(texts.get("content")),
            Optional.empty());
    String title = parts.title(tree.plainText().size() > 1 ? tree.plainText(0) : null);
    return source
        .declared(
            parts.name(tree.id()), title, Optional.of(parts.text(tree.origin)), parts.span(tree))
        .withComments(comments.byClause());
  }

  private void checkEngine(String engine, DistricParser.DecisionSettingContext clause) {
    if (DmnEngine.named(engine).isEmpty()) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          clause.plainText().getStart(),
          "'" + engine + "' is not a DMN engine",
          DmnEngine.hint(engine));
    }
  }
}
