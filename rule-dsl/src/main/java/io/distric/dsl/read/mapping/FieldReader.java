package io.distric.dsl.read.mapping;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.source.DiagnosticCode;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the fields of schemas and the inputs of workflows: <code>
 * {amount: decimal, "note?": string, level: {type: 'enum("low", "high")', default: low}}</code>.
 * The type of an object is <code>{fields: {…}}</code>, that of a list of objects <code>
 * {list: {fields: {…}}}</code>, and that of a map of objects <code>{map: {fields: {…}}}</code>.
 */
record FieldReader(ReadContext context, ParameterReader parameters) {

  private static final Set<String> FORMS = Keys.TYPE_FORMS;
  private static final Set<String> KEYS = Keys.joined(FORMS, Keys.of("default"));

  List<Schema.Field> fields(Node node, String key) {
    if (!(node instanceof Node.Fields fields)) {
      context.wrongShape(node, key, "a map of names and types");
      return List.of();
    }
    List<Schema.Field> read = new ArrayList<>();
    for (Node.Member member : fields.members()) {
      if (!context.takeComment(member)) {
        read.add(field(member));
      }
    }
    return read;
  }

  private Schema.Field field(Node.Member member) {
    boolean optional = member.key().endsWith("?");
    String name = optional ? member.key().substring(0, member.key().length() - 1) : member.key();
    Optional<Expr> fallback =
        member.value() instanceof Node.Fields fields
            ? CheckedMap.check(fields, "a field", KEYS, context)
                .get("default")
                .map(parameters::value)
            : Optional.empty();
    return new Schema.Field(name, type(member.value()), optional, fallback);
  }

  private Schema.Type type(Node node) {
    if (node instanceof Node.Scalar scalar) {
      if (!context.text(scalar, "a type").isEmpty()) {
        return context.type(scalar);
      }
      if (scalar.value() instanceof Value.Text) {
        context.warning(
            DiagnosticCode.BAD_VALUE,
            scalar,
            "the type is empty, which means any",
            "write any, or a type such as string");
      }
      return Schema.Type.Scalar.ANY;
    }
    if (node instanceof Node.Written) {
      context.error(
          DiagnosticCode.WRONG_SHAPE,
          node,
          "a type is an expression, expected a text",
          "put it in quotes");
      return Schema.Type.Scalar.ANY;
    }
    Optional<CheckedMap> section = CheckedMap.of(node, "a type", KEYS, context);
    Optional<String> form = section.flatMap(s -> s.oneOf(List.copyOf(FORMS), "the type"));
    if (section.isEmpty() || form.isEmpty()) {
      context.wrongShape(node, "a type", "a word such as string, or {fields: {…}}");
      return Schema.Type.Scalar.ANY;
    }
    Node value = section.get().get(form.get()).orElse(node);
    return switch (form.get()) {
      case "type" -> type(value);
      case "list" -> new Schema.Type.ListType(type(value));
      case "map" -> new Schema.Type.MapType(type(value));
      default -> new Schema.Type.ObjectType(fields(value, "fields"));
    };
  }
}
