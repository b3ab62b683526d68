package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Comments;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.TrainedModel;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a trained model from YAML or JSON. */
record TrainedModelReader(ReadContext context, ParameterReader parameters) {
  static final Set<String> KEYS = Keys.of("name", "title", "from", "inputs", "content");

  private static final String WHAT = "the model";

  TrainedModel model(CheckedMap section) {
    List<String> content = section.names("content");
    return new TrainedModel(
        section.requiredName("name", WHAT),
        section.text("title"),
        section.require("from", WHAT).map(node -> context.text(node, "from")).orElse(""),
        section.require("inputs", WHAT).map(this::inputs).orElse(List.of()),
        content.isEmpty() ? Optional.empty() : Optional.of(ModelFile.ofPieces(content)),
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
