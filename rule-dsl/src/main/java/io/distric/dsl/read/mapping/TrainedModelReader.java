package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TrainedModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a trained model from YAML or JSON. */
record TrainedModelReader(ReadContext context, ParameterReader parameters) {
  static final Set<String> KEYS =
      Keys.of(
          "name",
          "title",
          "from",
          "verify",
          "inputs",
          "rounds",
          "missing",
          "categories",
          "content",
          "verify_content");

  private static final String WHAT = "the model";

  TrainedModel model(CheckedMap section) {
    List<Expr.Entry> inputs = section.require("inputs", WHAT).map(this::inputs).orElse(List.of());
    Optional<String> verify = section.get("verify").map(node -> context.text(node, "verify"));
    return new TrainedModel(
        section.requiredName("name", WHAT),
        section.text("title"),
        section.require("from", WHAT).map(node -> context.text(node, "from")).orElse(""),
        inputs,
        new ModelSettingsReader(context, inputs).read(section, verify),
        Comments.NONE,
        section.node().span());
  }

  private List<Expr.Entry> inputs(Node node) {
    if (node instanceof Node.Fields fields) {
      return fields.members().stream()
          .filter(member -> !context.takeComment(member))
          .map(member -> new Expr.Entry(member.key(), parameters.expression(member.value())))
          .toList();
    }
    context.wrongShape(node, "inputs", "a map of names and expressions");
    return List.of();
  }
}
