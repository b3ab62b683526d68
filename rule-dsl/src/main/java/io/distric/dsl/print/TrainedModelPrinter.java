package io.distric.dsl.print;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.value.Value;
import java.util.List;

/** Prints a trained model in the rule language, and as a map for YAML and JSON. */
final class TrainedModelPrinter {

  private TrainedModelPrinter() {}

  static void print(TrainedModel model, LanguageLines lines) {
    lines.body(
        RuleText.head("model", model.name(), model.title())
            + " from "
            + TextLiterals.literal(model.from()),
        () -> model.inputs().forEach(input -> print(input, lines)));
    if (model.content().isPresent()) {
      lines.line("with { content: [");
      pieces(model).forEach(piece -> lines.line("  " + TextLiterals.literal(piece) + ","));
      lines.line("] }");
    }
  }

  private static void print(Expr.Entry input, LanguageLines lines) {
    lines
        .printComment("inputs/" + input.key())
        .line(MapText.pairs(List.of(input)).getFirst() + ",");
  }

  static Value.Fields fields(TrainedModel model) {
    MapBuilder inputs = new MapBuilder();
    model.inputs().forEach(it -> inputs.put(it.key(), ExpressionPrinter.print(it.value())));
    return new MapBuilder()
        .put("name", model.name())
        .putUnlessEmpty("title", model.title())
        .put("from", model.from())
        .put("inputs", inputs.done())
        .putUnlessEmpty("content", MapBuilder.texts(pieces(model)))
        .done();
  }

  private static List<String> pieces(TrainedModel model) {
    return model.content().map(ModelFile::pieces).orElse(List.of());
  }
}
