package io.distric.dsl.explore;

import io.distric.dsl.ast.Endpoint;
import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.ast.Test;
import io.distric.dsl.testing.Playback;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of a valid message, and the invalid values with which a node accepts it. */
record MessageFields(Application application, Test.Given given, Playback.Message message) {

  private static final int ELEMENT_FIELDS_MAX = 10;

  /** Returns the paths of all fields that are no maps. A node itself checks the id. */
  List<List<String>> paths() {
    List<List<String>> paths = leaves(message.fields());
    paths.remove(List.of("message_id"));
    application.endpoint(given).filter(Endpoint::requiresId).stream()
        .flatMap(it -> it.id().stream())
        .forEach(
            place -> {
              if (place instanceof Endpoint.Place.Field(Expr.Path path)) {
                paths.remove(names(path));
              }
            });
    return paths;
  }

  /** Returns no value that a schema allows, and none that a {@code message} refuses. */
  List<Value> invalidValues(List<String> path) {
    Value valid = at(message.fields(), path);
    boolean mayLack = valid == Value.Null.NULL;
    for (Schema schema :
        application.rules(message).stream()
            .flatMap(it -> application.schema(it).stream())
            .toList()) {
      Schema.Field field = declared(schema.fields(), path).orElse(null);
      if (field != null && (schema.isMessage() || field.type() == Schema.Type.Scalar.ANY)) {
        return List.of();
      }
      mayLack |= field != null && (field.optional() || field.fallback().isPresent());
    }
    List<Value> values = new ArrayList<>();
    if (valid instanceof Value.Num || valid instanceof Value.Bool || valid instanceof Value.Items) {
      values.add(new Value.Text(Json.text(valid)));
    }
    if (!mayLack) {
      values.addAll(List.of(Value.Null.NULL, Value.Missing.MISSING));
    }
    if (valid instanceof Value.Items(var items) && !items.isEmpty()) {
      values.addAll(withNullInFirst(items));
    }
    // A number would be a valid id for many systems.
    if (valid instanceof Value.Text) {
      values.add(new Value.Items(List.of(valid)));
    }
    return values;
  }

  private static List<Value> withNullInFirst(List<Value> items) {
    Value first = items.getFirst();
    return leaves(first).stream()
        .limit(ELEMENT_FIELDS_MAX)
        .map(path -> path.isEmpty() ? Value.Null.NULL : with(first, path, Value.Null.NULL))
        .<Value>map(
            it -> new Value.Items(Stream.concat(Stream.of(it), items.stream().skip(1)).toList()))
        .toList();
  }

  /** Returns the declaration of a path, or of the map that contains it. */
  static Optional<Schema.Field> declared(List<Schema.Field> fields, List<String> path) {
    return fields.stream()
        .filter(it -> it.name().equals(path.getFirst()))
        .findFirst()
        .flatMap(
            it ->
                path.size() > 1 && it.type() instanceof Schema.Type.ObjectType inner
                    ? declared(inner.fields(), path.subList(1, path.size()))
                    : Optional.of(it));
  }

  static List<List<String>> leaves(Value value) {
    List<List<String>> paths = new ArrayList<>();
    if (value instanceof Value.Fields(var fields)) {
      fields.forEach(
          (name, inner) ->
              leaves(inner)
                  .forEach(
                      rest -> paths.add(Stream.concat(Stream.of(name), rest.stream()).toList())));
    } else {
      paths.add(List.of());
    }
    return paths;
  }

  /** Returns the names of a path before its first index. */
  static List<String> names(Expr.Path path) {
    return path.segments().stream()
        .takeWhile(Expr.Segment.Name.class::isInstance)
        .map(it -> ((Expr.Segment.Name) it).name())
        .toList();
  }

  static Value at(Value root, List<String> path) {
    Value value = root;
    for (String name : path) {
      value =
          value instanceof Value.Fields(var fields)
              ? fields.getOrDefault(name, Value.Missing.MISSING)
              : Value.Missing.MISSING;
    }
    return value;
  }

  /** Returns a map with another value at a path. A missing value removes the field. */
  static Value.Fields with(Value root, List<String> path, Value value) {
    LinkedHashMap<String, Value> fields = new LinkedHashMap<>();
    if (root instanceof Value.Fields known) {
      fields.putAll(known.fields());
    }
    fields.put(
        path.getFirst(),
        path.size() == 1
            ? value
            : with(at(root, path.subList(0, 1)), path.subList(1, path.size()), value));
    fields.remove(path.getFirst(), Value.Missing.MISSING);
    return new Value.Fields(fields);
  }

  /** Returns the type of a value as a schema writes it. */
  static String type(Value value) {
    return switch (value) {
      case Value.Text _, Value.Time _, Value.Length _ -> "string";
      case Value.Num _ -> "decimal";
      case Value.Bool _ -> "boolean";
      case Value.Items(var items) ->
          items.stream().map(MessageFields::type).distinct().count() == 1
              ? "list<" + type(items.getFirst()) + ">"
              : "list<any>";
      case Value.Null _, Value.Missing _ -> "any";
      case Value.Fields(var fields) ->
          fields.entrySet().stream()
              .filter(it -> it.getValue() != Value.Null.NULL)
              .map(it -> fieldName(it.getKey()) + ": " + type(it.getValue()))
              .collect(Collectors.joining("  ", "{ ", " }"));
    };
  }

  private static String fieldName(String name) {
    return name.matches("[A-Za-z_]\\w*") ? name : Json.text(new Value.Text(name));
  }
}
