package io.distric.dsl.print;

import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.value.Value;
import java.util.List;

/** Prints endpoints, connections and windows, in the rule language or as maps for YAML and JSON. */
final class ConfiguredPrinter {

  private ConfiguredPrinter() {}

  static void print(Configured declared, LanguageLines lines) {
    lines.body(
        RuleText.head(declared.kind().word(), declared.name(), declared.title()),
        () -> declared.settings().forEach(setting -> print(setting, lines)));
  }

  private static void print(Configured.Setting setting, LanguageLines lines) {
    lines.printComment(setting.place());
    String head =
        setting.word().word()
            + setting.label().map(label -> " " + PrintedNames.head(label) + ":").orElse("");
    if (setting.value() instanceof Expr.MapOf map) {
      lines.clause(head, List.of(MapText.map("", MapText.pairs(map.entries()))));
    } else {
      lines.line(head + " " + ExpressionPrinter.print(setting.value()));
    }
  }

  static Value.Fields fields(Configured declared) {
    MapBuilder builder =
        new MapBuilder().put("name", declared.name()).putUnlessEmpty("title", declared.title());
    for (SettingWord word : SettingWord.of(declared.kind())) {
      switch (word.form()) {
        case EXPRESSION ->
            declared
                .find(word)
                .ifPresent(it -> builder.put(word.word(), ExpressionPrinter.print(it)));
        case VALUE -> builder.putIfPresent(word.word(), declared.find(word).map(Parameters::value));
        case LABELLED -> builder.putUnlessEmpty(word.word(), labelled(declared, word));
      }
    }
    return builder.done();
  }

  private static Value.Fields labelled(Configured declared, SettingWord word) {
    MapBuilder builder = new MapBuilder();
    declared.settings().stream()
        .filter(it -> it.word() == word)
        .forEach(it -> builder.put(it.label().orElseThrow(), ExpressionPrinter.print(it.value())));
    return builder.done();
  }
}
