package io.distric.dsl.print;

import io.distric.dsl.ast.Chain;
import io.distric.dsl.ast.Commented;
import io.distric.dsl.ast.Configured;
import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.DeclarationKind;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Macro;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Rule;
import io.distric.dsl.ast.Schedule;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Table;
import io.distric.dsl.ast.Test;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts a model to maps and lists for YAML and JSON. The order of keys is fixed and empty parts
 * are omitted, so that equal models have equal texts. Stored catalogs depend on this, because they
 * are addressed by a hash of the text.
 */
public final class ModelPrinter {

  private ModelPrinter() {}

  /**
   * Converts a declaration to the format of the HTTP API, such as {@code GET /api/v1/rules/{id}},
   * without version and origin.
   */
  public static Value.Fields declaration(Commented<?> declared) {
    return CommentsByPath.commented(bare(declared), declared.comments());
  }

  private static Value.Fields bare(Commented<?> declared) {
    return switch (declared) {
      case Rule rule -> RulePrinter.rule(rule);
      case Workflow workflow -> WorkflowPrinter.workflow(workflow);
      case Schema schema -> SchemaPrinter.schema(schema);
      case Table table -> table(table);
      case Macro macro -> macro(macro);
      case Chain chain -> ChainPrinter.chain(chain);
      case Schedule schedule -> ChainPrinter.schedule(schedule);
      case Configured configured -> ConfiguredPrinter.fields(configured);
      case Decision decision -> DecisionPrinter.fields(decision);
      case TrainedModel model -> TrainedModelPrinter.fields(model);
      case Test test -> TestPrinter.test(test);
    };
  }

  /** Converts declared fields, such as the payload of a wait. */
  public static Value.Fields fields(List<Schema.Field> fields) {
    return SchemaPrinter.fields(fields);
  }

  /** Converts the value of a constant or a list. */
  public static Value constant(Expr value) {
    return Parameters.value(value);
  }

  /** Converts a file, without comments. Includes default values only if the author wrote them. */
  public static Value.Fields model(Model model) {
    MapBuilder file =
        new MapBuilder()
            .putIfPresent("package", model.header().name().map(Value.Text::new))
            .putIfPresent("version", model.header().version().map(v -> Value.Num.of(v)));
    for (DeclarationKind kind : DeclarationKind.ALL) {
      List<Expr.Entry> entries = new ArrayList<>();
      List<Value> items = new ArrayList<>();
      for (Declared declared : model.declarations(kind)) {
        switch (declared) {
          case Declared.Entry it -> entries.add(it.entry());
          case Declared.Item(_, _, _, Rule rule) -> items.add(RulePrinter.brief(rule));
          case Declared.Item(_, _, _, Workflow workflow) ->
              items.add(WorkflowPrinter.written(workflow));
          case Declared.Item it -> items.add(bare(it.item()));
        }
      }
      if (kind.isEntry()) {
        file.putUnlessEmpty(kind.section(), Parameters.entries(entries));
      } else {
        file.putUnlessEmpty(kind.section(), items);
      }
    }
    return file.done();
  }

  private static Value.Fields table(Table table) {
    List<Value> rows = table.rows().stream().map(Parameters::value).toList();
    MapBuilder builder =
        new MapBuilder()
            .put("name", table.name())
            .putIfPresent("from", table.from().map(Value.Text::new))
            .put(
                "key",
                table.keys().size() == 1
                    ? new Value.Text(table.key())
                    : new Value.Items(MapBuilder.texts(table.keys())))
            .putIfPresent("by", table.by().written().map(Value.Text::new));
    if (!table.columns().isEmpty()) {
      builder.put("columns", ColumnText.fields(table.columns()));
    }
    if (table.live()) {
      return builder.put("live", Value.Bool.TRUE).done();
    }
    boolean shown = !rows.isEmpty() || table.from().isEmpty();
    return (shown ? builder.put("rows", new Value.Items(rows)) : builder).done();
  }

  private static Value.Fields macro(Macro macro) {
    return new MapBuilder()
        .put("name", macro.name())
        .putUnlessEmpty("parameters", MapBuilder.texts(macro.parameters()))
        .put("expr", ExpressionPrinter.print(macro.body()))
        .done();
  }
}
