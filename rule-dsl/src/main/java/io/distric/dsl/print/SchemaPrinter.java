package io.distric.dsl.print;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Value;
import java.util.List;
import java.util.Optional;

/** Converts schemas and the inputs of workflows to maps for YAML and JSON. */
final class SchemaPrinter {

  private SchemaPrinter() {}

  static Value.Fields schema(Schema schema) {
    return new MapBuilder()
        .put("name", schema.name())
        .putIfPresent(Schema.MESSAGE, Optional.of(Value.Bool.TRUE).filter(_ -> schema.isMessage()))
        .putUnlessEmpty("fields", fields(schema.fields()))
        .putIfPresent("match", schema.match().map(Parameters::expression))
        .putIfPresent("key", schema.key().map(p -> new Value.Text(ExpressionPrinter.path(p))))
        .putIfPresent(
            Schema.SUBJECT, schema.subject().map(p -> new Value.Text(ExpressionPrinter.path(p))))
        .done();
  }

  static Value.Fields fields(List<Schema.Field> fields) {
    MapBuilder builder = new MapBuilder();
    for (Schema.Field field : fields) {
      builder.put(field.name() + (field.optional() ? "?" : ""), field(field));
    }
    return builder.done();
  }

  private static Value field(Schema.Field field) {
    Value type = type(field.type());
    if (field.fallback().isEmpty()) {
      return type;
    }
    return new MapBuilder()
        .putAll(type instanceof Value.Fields form ? form : MapBuilder.single("type", type))
        .put("default", Parameters.value(field.fallback().get()))
        .done();
  }

  /** Converts a type to a text such as {@code list<int>}, or to a map if it contains an object. */
  private static Value type(Schema.Type type) {
    return switch (type) {
      case Schema.Type.ObjectType object -> MapBuilder.single("fields", fields(object.fields()));
      case Schema.Type.ListType list when type(list.element()) instanceof Value.Fields element ->
          MapBuilder.single("list", element);
      case Schema.Type.MapType map when type(map.value()) instanceof Value.Fields value ->
          MapBuilder.single("map", value);
      case Schema.Type.Scalar _,
          Schema.Type.Enumeration _,
          Schema.Type.ListType _,
          Schema.Type.MapType _ ->
          new Value.Text(SchemaText.type(type));
    };
  }
}
