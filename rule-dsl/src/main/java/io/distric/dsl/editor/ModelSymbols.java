package io.distric.dsl.editor;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Declared;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.TrainedModel;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.editor.Symbol.Kind;
import io.distric.dsl.source.Span;
import java.util.List;
import java.util.Locale;

/**
 * Lists the declarations of a YAML or JSON file, so that documents in the rule language can refer
 * to them.
 */
public final class ModelSymbols {

  private final TextLines lines;

  private ModelSymbols(TextLines lines) {
    this.lines = lines;
  }

  /**
   * Lists the declarations of a model.
   *
   * @param lines the lines of its file
   */
  public static List<Symbol> of(Model model, TextLines lines) {
    ModelSymbols all = new ModelSymbols(lines);
    return model.declarations().stream()
        .map(it -> all.symbol(Kind.of(it.kind()), it.name(), it.title(), it.span(), all.parts(it)))
        .toList();
  }

  /** The fields that other files can name. */
  private List<Symbol> parts(Declared declared) {
    return switch (declared) {
      case Declared.Item(_, _, _, Schema schema) ->
          fields(Kind.FIELD, schema.fields(), schema.span());
      case Declared.Item(_, _, _, Workflow workflow) ->
          fields(Kind.INPUT, workflow.inputs(), workflow.span());
      case Declared.Item(_, _, _, Decision decision) ->
          fields(Kind.FIELD, results(decision), decision.span());
      case Declared.Item(_, _, _, TrainedModel model) ->
          fields(Kind.FIELD, results(model.asDecision()), model.span());
      case Declared.Item _, Declared.Entry _ -> List.of();
    };
  }

  private static List<Schema.Field> results(Decision decision) {
    return decision.then().stream()
        .map(it -> new Schema.Field(it.name(), it.type(), it.optional(), it.value()))
        .toList();
  }

  private List<Symbol> fields(Kind kind, List<Schema.Field> fields, Span span) {
    return fields.stream()
        .map(f -> symbol(kind, f.name(), type(f.type()), span, parts(f.type(), span)))
        .toList();
  }

  private List<Symbol> parts(Schema.Type type, Span span) {
    return switch (type) {
      case Schema.Type.ObjectType object -> fields(Kind.FIELD, object.fields(), span);
      case Schema.Type.ListType list -> parts(list.element(), span);
      case Schema.Type.MapType _, Schema.Type.Scalar _, Schema.Type.Enumeration _ -> List.of();
    };
  }

  private static String type(Schema.Type type) {
    return switch (type) {
      case Schema.Type.Scalar scalar -> scalar.name().toLowerCase(Locale.ROOT);
      case Schema.Type.Enumeration texts ->
          "enum(\"" + String.join("\", \"", texts.values()) + "\")";
      case Schema.Type.ListType list -> "list<" + type(list.element()) + ">";
      case Schema.Type.MapType map -> "map<" + type(map.value()) + ">";
      case Schema.Type.ObjectType _ -> "{…}";
    };
  }

  private Symbol symbol(Kind kind, String name, String detail, Span span, List<Symbol> parts) {
    // The model has no positions of names, so the first line of the declaration is used instead.
    TextRange whole = lines.place(span);
    int lineEnd = lines.offset(lines.line(whole.start()), Integer.MAX_VALUE / 2);
    TextRange nameRange = new TextRange(whole.start(), Math.min(whole.end(), lineEnd));
    return new Symbol(kind, name, detail, nameRange, whole, parts);
  }
}
