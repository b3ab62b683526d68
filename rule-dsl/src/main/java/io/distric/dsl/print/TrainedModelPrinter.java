package io.distric.dsl.print;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.source.Span;
import io.distric.dsl.trees.ModelSettings;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints a trained model in the rule language, and as a map for YAML and JSON. */
final class TrainedModelPrinter {

  private TrainedModelPrinter() {}

  static void print(TrainedModel model, LanguageLines lines) {
    lines.body(
        RuleText.head("model", model.name(), model.title())
            + " from "
            + TextLiterals.literal(model.from())
            + model.settings().verify().map(it -> " verify " + TextLiterals.literal(it)).orElse(""),
        () -> model.inputs().forEach(input -> print(input, lines)));
    List<String> settings = new ArrayList<>();
    settings(model).fields().forEach((key, value) -> settings.add(key + ": " + literal(value)));
    Map<String, List<String>> files = files(model);
    if (settings.isEmpty() && files.size() == 1 && files.containsKey("content")) {
      lines.line("with { content: [");
      printPieces(files.get("content"), "  ", lines);
      lines.line("] }");
    } else if (files.isEmpty() && settings.size() == 1) {
      lines.line("with { " + settings.getFirst() + " }");
    } else if (!files.isEmpty() || !settings.isEmpty()) {
      lines.line("with {");
      settings.forEach(setting -> lines.line("  " + setting + ","));
      files.forEach(
          (key, pieces) -> {
            lines.line("  " + key + ": [");
            printPieces(pieces, "    ", lines);
            lines.line("  ],");
          });
      lines.line("}");
    }
  }

  private static void printPieces(List<String> pieces, String indent, LanguageLines lines) {
    pieces.forEach(piece -> lines.line(indent + TextLiterals.literal(piece) + ","));
  }

  private static String literal(Value value) {
    return ExpressionPrinter.print(expression(value));
  }

  private static Expr expression(Value value) {
    return switch (value) {
      case Value.Items(var elements) ->
          new Expr.ListOf(
              elements.stream().map(TrainedModelPrinter::expression).toList(), Span.NONE);
      case Value.Fields map ->
          new Expr.MapOf(
              map.fields().entrySet().stream()
                  .map(it -> new Expr.Entry(it.getKey(), expression(it.getValue())))
                  .toList(),
              Span.NONE);
      default -> new Expr.Literal(value, Span.NONE);
    };
  }

  private static void print(Expr.Entry input, LanguageLines lines) {
    lines
        .printComment("inputs/" + input.key())
        .line(MapText.pairs(List.of(input)).getFirst() + ",");
  }

  static Value.Fields fields(TrainedModel model) {
    MapBuilder inputs = new MapBuilder();
    model.inputs().forEach(it -> inputs.put(it.key(), ExpressionPrinter.print(it.value())));
    MapBuilder all =
        new MapBuilder()
            .put("name", model.name())
            .putUnlessEmpty("title", model.title())
            .put("from", model.from());
    model.settings().verify().ifPresent(file -> all.put("verify", file));
    all.put("inputs", inputs.done());
    settings(model).fields().forEach(all::put);
    files(model).forEach((key, pieces) -> all.putUnlessEmpty(key, MapBuilder.texts(pieces)));
    return all.done();
  }

  private static Value.Fields settings(TrainedModel model) {
    ModelSettings settings = model.settings();
    MapBuilder map = new MapBuilder();
    settings.rounds().ifPresent(it -> map.put("rounds", word(it)));
    settings.missing().ifPresent(it -> map.put("missing", new Value.Num(it)));
    MapBuilder categories = new MapBuilder();
    for (ModelSettings.Categories it : settings.categories()) {
      boolean listed = it.source() == ModelSettings.Source.LIST;
      categories.put(it.input(), listed ? new Value.Items(it.names()) : word(it.source()));
    }
    if (!settings.categories().isEmpty()) {
      map.put("categories", categories.done());
    }
    return map.done();
  }

  private static Value word(Enum<?> constant) {
    return new Value.Text(constant.name().toLowerCase(Locale.ROOT));
  }

  /** Returns the pieces of each file that has been read, by their key. */
  private static Map<String, List<String>> files(TrainedModel model) {
    Map<String, List<String>> files = new LinkedHashMap<>();
    files.put("content", model.content().map(ModelFile::pieces).orElse(List.of()));
    files.put("verify_content", model.content().map(ModelFile::scorePieces).orElse(List.of()));
    files.values().removeIf(List::isEmpty);
    return files;
  }
}
