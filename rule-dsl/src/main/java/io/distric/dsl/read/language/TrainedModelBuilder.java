package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.ModelFile;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.read.expression.PathBuilder;
import io.distric.dsl.read.mapping.Keys;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts the syntax tree of a trained model. */
record TrainedModelBuilder(ClauseParts parts, ClauseComments comments) {

  TrainedModel model(DistricParser.TrainedModelContext tree) {
    List<Expr.Entry> inputs = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (DistricParser.ModelInputContext input : tree.modelInput()) {
      DistricParser.FieldNameContext field = input.fieldName();
      String name =
          field.plainText() == null ? PathBuilder.name(field) : parts.text(field.plainText());
      if (names.add(name)) {
        comments.clause("inputs/" + name, input);
        inputs.add(new Expr.Entry(name, parts.expr(input.expr())));
      } else {
        parts.reportTwice(input, "the model already has the input '" + name + "'");
      }
    }
    List<String> content = content(tree);
    return new TrainedModel(
        parts.name(tree.id()),
        parts.title(tree.title),
        parts.text(tree.origin),
        inputs,
        content.isEmpty() ? Optional.empty() : Optional.of(ModelFile.ofPieces(content)),
        comments.byClause(),
        parts.span(tree));
  }

  private List<String> content(DistricParser.TrainedModelContext tree) {
    if (!parts.with(tree.with(), "a model", Keys.of("content")).has("content")) {
      return List.of();
    }
    return parts.context().names(parts.constant(tree.with().map().pair(0).expr()), "content");
  }
}
