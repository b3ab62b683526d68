package io.distric.dsl.editor;

import io.distric.dsl.ast.Decision;
import io.distric.dsl.ast.Model;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Workflow;
import io.distric.dsl.editor.Symbol.Kind;
import io.distric.dsl.source.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Lists the declarations of a YAML or JSON file, so that documents in the rule language can refer
 * to them.
 */
public final class ModelSymbols {

  private final TextLines lines;
  private final List<Symbol> symbols = new ArrayList<>();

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
    for (Schema schema : model.schemas()) {
      List<Symbol> fields = all.fields(Kind.FIELD, schema.fields(), schema.span());
      all.add(Kind.SCHEMA, schema.name(), "", schema.span(), fields);
    }
    model.constants().forEach(c -> all.add(Kind.CONSTANT, c.key(), "", c.value().span()));
    model.lists().forEach(l -> all.add(Kind.LIST, l.key(), "", l.value().span()));
    model.tables().forEach(t -> all.add(Kind.TABLE, t.name(), "", t.span()));
    model.macros().forEach(m -> all.add(Kind.MACRO, m.name(), "", m.span()));
    model.rules().forEach(r -> all.add(Kind.RULE, r.id(), r.title(), r.span()));
    model.chains().forEach(c -> all.add(Kind.CHAIN, c.id(), c.title(), c.span()));
    for (Workflow workflow : model.workflows()) {
      List<Symbol> inputs = all.fields(Kind.INPUT, workflow.inputs(), workflow.span());
      all.add(Kind.WORKFLOW, workflow.id(), workflow.title(), workflow.span(), inputs);
    }
    model
        .configured()
        .forEach(c -> all.add(Kind.valueOf(c.kind().name()), c.name(), c.title(), c.span()));
    for (Decision decision : model.decisions()) {
      List<Schema.Field> results =
          decision.then().stream()
              .map(it -> new Schema.Field(it.name(), it.type(), it.optional(), it.value()))
              .toList();
      List<Symbol> fields = all.fields(Kind.FIELD, results, decision.span());
      all.add(Kind.DECISION, decision.name(), decision.title(), decision.span(), fields);
    }
    model.tests().forEach(t -> all.add(Kind.TEST, t.name(), "", t.span()));
    return all.symbols;
  }

  private void add(Kind kind, String name, String detail, Span span) {
    add(kind, name, detail, span, List.of());
  }

  private void add(Kind kind, String name, String detail, Span span, List<Symbol> parts) {
    symbols.add(symbol(kind, name, detail, span, parts));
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
