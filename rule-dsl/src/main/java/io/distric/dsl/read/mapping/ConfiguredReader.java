package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.SettingWord;
import io.distric.dsl.source.DiagnosticCode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts YAML or JSON nodes to endpoints, connections or windows. */
record ConfiguredReader(Configured.Kind kind, ReadContext context, ParameterReader parameters) {

  static Set<String> keys(Configured.Kind kind) {
    return Keys.joined(Keys.of("name", "title"), new LinkedHashSet<>(SettingWord.words(kind)));
  }

  Configured configured(CheckedMap section) {
    List<Configured.Setting> settings = new ArrayList<>();
    for (SettingWord word : SettingWord.of(kind)) {
      section.get(word.word()).ifPresent(node -> settings.addAll(settings(word, node)));
    }
    return new Configured(
        kind, name(section), section.text("title"), settings, Comments.NONE, section.node().span());
  }

  private String name(CheckedMap section) {
    String name = section.requiredName("name", "the " + kind.word());
    if (section.has("name") && !Ids.isId(name)) {
      context.error(
          DiagnosticCode.BAD_ID,
          section.get("name").orElseThrow(),
          "this is not a valid name for " + kind.withArticle(),
          "a name is a text of 1 to 128 characters on one line");
    }
    return name;
  }

  private List<Configured.Setting> settings(SettingWord word, Node node) {
    if (word == SettingWord.FAIL_IF) {
      return List.of(setting(word, parameters.failIf(node)));
    }
    return switch (word.form()) {
      case EXPRESSION -> List.of(setting(word, expression(node)));
      case VALUE -> List.of(setting(word, parameters.value(node)));
      case LABELLED -> labelled(word, node);
    };
  }

  private static Configured.Setting setting(SettingWord word, Expr value) {
    return new Configured.Setting(word, Optional.empty(), value, value.span());
  }

  private List<Configured.Setting> labelled(SettingWord word, Node node) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, word.word(), "a map of names and expressions");
      return List.of();
    }
    return fields.members().stream()
        .filter(member -> !context.takeComment(member))
        .map(
            it ->
                new Configured.Setting(
                    word, Optional.of(it.key()), expression(it.value()), it.keySpan()))
        .toList();
  }

  private Expr expression(Node node) {
    return switch (node) {
      case Node.Items items ->
          new Expr.ListOf(items.elements().stream().map(this::expression).toList(), node.span());
      case Node.Fields _ -> parameters.value(node);
      case Node.Scalar _, Node.Written _ -> parameters.expression(node);
    };
  }
}
