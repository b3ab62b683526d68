package io.distric.dsl.read.expression;

import io.distric.dsl.ast.Decision.Column;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.grammar.DistricParser;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Converts syntax trees of field types, such as {@code list<int>} and {@code enum("a", "b")}. */
record TypeBuilder(ExpressionBuilder expressions, LiteralBuilder literals, SyntaxErrors errors) {

  Schema.Type type(DistricParser.TypeContext tree) {
    if (tree.LEFT_BRACE() != null) {
      return new Schema.Type.ObjectType(fields(tree.fieldDeclaration()));
    }
    String name = tree.typeName().getText();
    if (name.equals("list") && tree.type() != null) {
      return new Schema.Type.ListType(type(tree.type()));
    }
    if (name.equals("map") && tree.type() != null) {
      return new Schema.Type.MapType(type(tree.type()));
    }
    if (name.equals("enum") && tree.LEFT_PARENTHESIS() != null) {
      return new Schema.Type.Enumeration(texts(tree));
    }
    Optional<Schema.Type> scalar = scalar(tree.getText());
    if (scalar.isPresent()) {
      return scalar.get();
    }
    errors.report(
        DiagnosticCode.BAD_VALUE,
        tree.getStart(),
        "'" + tree.getText() + "' is not a type",
        "types are string, int, decimal, boolean, timestamp, duration, any, enum(\"a\"), list<…>,"
            + " map<…>, and objects with their fields in braces");
    return Schema.Type.Scalar.ANY;
  }

  /** Builds the fields of a schema or object, or the inputs of a workflow. */
  List<Schema.Field> fields(List<DistricParser.FieldDeclarationContext> trees) {
    return fields(trees, this::type);
  }

  /** Builds the columns of a lookup table or a decision table. */
  List<Column> columns(List<DistricParser.FieldDeclarationContext> trees) {
    List<Column> columns = new ArrayList<>();
    for (Schema.Field field : fields(trees, _ -> Schema.Type.Scalar.ANY)) {
      Column typed = column(trees.get(columns.size()).type());
      columns.add(typed.named(field.name(), field.optional(), field.fallback()));
    }
    return columns;
  }

  /** Builds a column without a name. Its type can also be {@code ip}, or have a notation. */
  Column column(DistricParser.TypeContext tree) {
    if (tree.getText().equals(Column.IP)) {
      return new Column("", Schema.Type.Scalar.STRING, false, Optional.empty(), true, List.of());
    }
    Optional<Schema.Type> scalar =
        tree.LEFT_PARENTHESIS() == null ? Optional.empty() : scalar(tree.typeName().getText());
    if (scalar.isEmpty()) {
      return new Column("", type(tree), false, Optional.empty());
    }
    Column column = new Column("", scalar.get(), false, Optional.empty(), false, texts(tree));
    Notations.fault(column)
        .ifPresent(
            hint ->
                errors.report(
                    DiagnosticCode.BAD_COLUMN,
                    tree.getStart(),
                    tree.getText() + " is not a notation that can be read",
                    hint));
    return column;
  }

  private static Optional<Schema.Type> scalar(String word) {
    return Stream.of(Schema.Type.Scalar.values())
        .filter(it -> it.name().toLowerCase(Locale.ROOT).equals(word))
        .findFirst()
        .map(it -> it);
  }

  private List<String> texts(DistricParser.TypeContext tree) {
    return tree.plainText().stream()
        .map(text -> literals.constantText(text.text(), text.RAW_TEXT()))
        .toList();
  }

  private List<Schema.Field> fields(
      List<DistricParser.FieldDeclarationContext> trees,
      Function<DistricParser.TypeContext, Schema.Type> types) {
    List<Schema.Field> fields = new ArrayList<>();
    Set<String> names = new HashSet<>();
    for (DistricParser.FieldDeclarationContext tree : trees) {
      DistricParser.PlainTextContext quoted = tree.fieldName().plainText();
      String name =
          quoted == null
              ? PathBuilder.name(tree.fieldName())
              : literals.constantText(quoted.text(), quoted.RAW_TEXT());
      if (!names.add(name)) {
        errors.report(
            DiagnosticCode.DUPLICATE_KEY,
            tree.getStart(),
            "the field '" + name + "' is declared twice",
            "keep one of them");
      }
      fields.add(
          new Schema.Field(
              name,
              types.apply(tree.type()),
              tree.QUESTION() != null,
              Optional.ofNullable(tree.expr()).map(expressions::expr)));
    }
    return fields;
  }
}
