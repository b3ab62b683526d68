package io.distric.dsl.read.language;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.read.expression.PathBuilder;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.source.Suggestion;
import io.distric.grammar.DistricParser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Converts the syntax tree of an endpoint, a connection or a window to the model. */
record ConfiguredBuilder(ClauseParts parts, ClauseComments comments) {

  Configured configured(DistricParser.ConfiguredContext tree) {
    var kind = Configured.Kind.valueOf(tree.getStart().getText().toUpperCase(Locale.ROOT));
    String name = parts.id(tree.id(), kind.withArticle());
    Map<String, Configured.Setting> byPlace = new LinkedHashMap<>();
    for (DistricParser.SettingContext line : tree.setting()) {
      // One error is reported for each setting, and one for the rest.
      parts.errors().beginPart();
      Configured.Setting setting = setting(kind, line).orElse(null);
      if (setting == null) {
        continue;
      }
      comments.clause(setting.place(), line);
      if (byPlace.putIfAbsent(setting.place(), setting) != null) {
        parts.reportTwice(
            line,
            "the %s already has '%s'".formatted(kind.word(), setting.place().replace('/', ' ')));
      }
    }
    parts.errors().beginPart();
    return new Configured(
        kind,
        name,
        parts.title(tree.plainText()),
        List.copyOf(byPlace.values()),
        comments.byClause(),
        parts.span(tree));
  }

  private Optional<Configured.Setting> setting(
      Configured.Kind kind, DistricParser.SettingContext tree) {
    String written = tree.getStart().getText();
    SettingWord word = SettingWord.find(kind, written).orElse(null);
    if (word == null) {
      parts.report(
          DiagnosticCode.UNKNOWN_CLAUSE,
          tree.getStart(),
          "'%s' is not a clause of %s".formatted(written, kind.withArticle()),
          Suggestion.hint(written, SettingWord.words(kind)));
      return Optional.empty();
    }
    boolean needsLabel = word.form() == SettingWord.Form.LABELLED;
    if (needsLabel != (tree.name() != null)) {
      parts.report(
          DiagnosticCode.CLAUSE_SYNTAX,
          tree.getStart(),
          "'%s' %s".formatted(written, needsLabel ? "needs a name for its result" : "has no name"),
          "write %s %sVALUE".formatted(written, needsLabel ? "NAME: " : ""));
      return Optional.empty();
    }
    List<Expr> values = tree.expr().stream().map(parts::expr).toList();
    return Optional.of(
        new Configured.Setting(
            word,
            Optional.ofNullable(tree.name()).map(PathBuilder::name),
            values.size() == 1 ? values.getFirst() : new Expr.ListOf(values, parts.span(tree)),
            parts.span(tree)));
  }
}
