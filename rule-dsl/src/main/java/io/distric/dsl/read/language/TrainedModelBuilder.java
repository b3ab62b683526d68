package io.distric.dsl.read.language;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.read.expression.PathBuilder;
import io.distric.dsl.read.mapping.CheckedMap;
import io.distric.dsl.read.mapping.ModelSettingsReader;
import io.distric.dsl.source.DiagnosticCode;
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
    CheckedMap with = parts.constants(tree.with(), "a model", ModelSettingsReader.KEYS);
    Optional<String> verify = Optional.ofNullable(tree.modelScores()).map(this::verify);
    return new TrainedModel(
        parts.name(tree.id()),
        parts.title(tree.title),
        parts.text(tree.origin),
        inputs,
        new ModelSettingsReader(parts.context(), inputs).read(with, verify),
        comments.byClause(),
        parts.span(tree));
  }

  private String verify(DistricParser.ModelScoresContext tree) {
    if (!tree.NAME().getText().equals("verify")) {
      parts.report(
          DiagnosticCode.BAD_VALUE,
          tree.NAME().getSymbol(),
          "'%s' cannot follow the file of a model".formatted(tree.NAME().getText()),
          "to name a file with the library's scores, write: verify \"scores.csv\"");
    }
    return parts.text(tree.plainText());
  }
}
