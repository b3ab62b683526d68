package io.distric.dsl.expand;

import io.distric.dsl.ast.Expr;
import io.distric.dsl.ast.Schema;
import io.distric.dsl.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Says which parts of a value are times or durations. JSON keeps all other types by itself.
 * Immutable.
 */
public sealed interface TimeType {

  /** A type with more parts counts as {@link Scalar#NONE}, because steps can double its size. */
  int SIZE_MAX = 10_000;

  /** The types without parts. */
  enum Scalar implements TimeType {
    /** No part of the value is known to be a time or a duration. */
    NONE,
    /** The value is a time or a duration. */
    TIME
  }

  /** A list. Create it with {@link TimeType#listOf}. */
  record Items(TimeType element, int size) implements TimeType {}

  /**
   * A map. Create it with {@link TimeType#mapOf}.
   *
   * @param others the type of the fields that are not in {@code known}
   */
  record Fields(SortedMap<String, TimeType> known, TimeType others, int size) implements TimeType {}

  /** The number of parts. */
  default int size() {
    return 1;
  }

  static TimeType listOf(TimeType element) {
    return element == Scalar.NONE || element.size() >= SIZE_MAX
        ? Scalar.NONE
        : new Items(element, element.size() + 1);
  }

  static TimeType mapOf(Map<String, TimeType> fields) {
    return mapOf(fields, Scalar.NONE);
  }

  static TimeType mapOf(Map<String, TimeType> fields, TimeType others) {
    SortedMap<String, TimeType> known = new TreeMap<>(fields);
    known.values().removeIf(type -> type == Scalar.NONE);
    long size = 1L + others.size() + known.values().stream().mapToLong(TimeType::size).sum();
    return (known.isEmpty() && others == Scalar.NONE) || size > SIZE_MAX
        ? Scalar.NONE
        : new Fields(Collections.unmodifiableSortedMap(known), others, (int) size);
  }

  /** The type of an object with declared fields. */
  static TimeType declared(List<Schema.Field> fields) {
    Map<String, TimeType> known = new TreeMap<>();
    fields.forEach(field -> known.put(field.name(), declared(field.type())));
    return mapOf(known);
  }

  static TimeType declared(Schema.Type type) {
    return switch (type) {
      case Schema.Type.Scalar scalar ->
          scalar == Schema.Type.Scalar.TIMESTAMP || scalar == Schema.Type.Scalar.DURATION
              ? Scalar.TIME
              : Scalar.NONE;
      case Schema.Type.Enumeration _ -> Scalar.NONE;
      case Schema.Type.ListType(var element) -> listOf(declared(element));
      case Schema.Type.MapType(var value) -> mapOf(Map.of(), declared(value));
      case Schema.Type.ObjectType(var fields) -> declared(fields);
    };
  }

  static TimeType of(Value value) {
    return switch (value) {
      case Value.Time _, Value.Length _ -> Scalar.TIME;
      case Value.Items(var elements) -> listOf(anyOf(elements.stream().map(TimeType::of)));
      case Value.Fields(var fields) -> {
        Map<String, TimeType> known = new TreeMap<>();
        fields.forEach((name, field) -> known.put(name, of(field)));
        yield mapOf(known);
      }
      case Value.Missing _, Value.Null _, Value.Bool _, Value.Num _, Value.Text _ -> Scalar.NONE;
    };
  }

  /** The type of a value that has one of several types. */
  static TimeType anyOf(Stream<TimeType> types) {
    return types.reduce(Scalar.NONE, TimeType::or);
  }

  /** A part is a time if it is one in either type. Of two different forms, the first counts. */
  default TimeType or(TimeType other) {
    if (this instanceof Items one && other instanceof Items two) {
      return listOf(one.element().or(two.element()));
    }
    if (this instanceof Fields one && other instanceof Fields two) {
      Map<String, TimeType> known = new TreeMap<>();
      Stream.concat(one.known().keySet().stream(), two.known().keySet().stream())
          .distinct()
          .forEach(name -> known.put(name, one.field(name).or(two.field(name))));
      return mapOf(known, one.others().or(two.others()));
    }
    return this == Scalar.NONE ? other : this;
  }

  default TimeType field(String name) {
    return this instanceof Fields map ? map.known().getOrDefault(name, map.others()) : Scalar.NONE;
  }

  /** The type of a part with a computed position or name. */
  default TimeType anyPart() {
    return switch (this) {
      case Scalar _ -> Scalar.NONE;
      case Items list -> list.element();
      case Fields map -> map.others().or(anyOf(map.known().values().stream()));
    };
  }

  /** The type at the end of a path. With {@code [*]}, this is the type of one element. */
  default TimeType at(List<Expr.Segment> path) {
    TimeType type = this;
    for (Expr.Segment step : path) {
      type = step instanceof Expr.Segment.Name(var name) ? type.field(name) : type.anyPart();
    }
    return type;
  }
}
