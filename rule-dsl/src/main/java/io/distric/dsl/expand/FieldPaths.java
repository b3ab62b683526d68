package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr.Segment;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Paths;
import java.util.List;
import java.util.Optional;

/** Converts paths of message fields, and finds their types in a schema. */
public final class FieldPaths {

  private FieldPaths() {}

  /** Converts path segments to the steps that {@link Paths#all} takes. */
  public static Object[] steps(List<Segment> segments) {
    return segments.stream()
        .map(
            segment ->
                switch (segment) {
                  case Segment.Name(var name) -> name;
                  case Segment.Index(var position) -> position;
                  case Segment.Any _ -> Paths.ANY;
                })
        .toArray();
  }

  /** The declared type of a field; empty if the fields do not contain it. */
  public static Optional<Schema.Type> type(List<Schema.Field> fields, List<Segment> path) {
    Optional<Schema.Type> type = Optional.of(new Schema.Type.ObjectType(fields));
    for (Segment segment : path) {
      type = type.flatMap(outer -> type(outer, segment));
    }
    return type;
  }

  /** The declared type of a part of a value; empty if it has no such part. */
  public static Optional<Schema.Type> type(Schema.Type type, Segment segment) {
    if (!(segment instanceof Segment.Name(var name))) {
      return type instanceof Schema.Type.ListType(var element)
          ? Optional.of(element)
          : Optional.empty();
    }
    return switch (type) {
      case Schema.Type.MapType(var value) -> Optional.of(value);
      case Schema.Type.ObjectType(var fields) ->
          fields.stream()
              .filter(field -> field.name().equals(name))
              .map(Schema.Field::type)
              .findFirst();
      case Schema.Type.Scalar _, Schema.Type.Enumeration _, Schema.Type.ListType _ ->
          Optional.empty();
    };
  }
}
