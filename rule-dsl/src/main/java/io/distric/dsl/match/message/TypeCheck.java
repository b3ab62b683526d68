package io.distric.dsl.match.message;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.json.JsonIndex;
import io.distric.dsl.json.JsonView;
import io.distric.dsl.json.LazyJson;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.JsonWriter;
import io.distric.dsl.value.Times;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Compares values with the types of a schema, and collects the differences. Builds JSON pointers
 * only for these: with long keys, pointers to all values would take seconds.
 */
final class TypeCheck {

  private static final int VIOLATIONS_MAX = 20;

  /** The fields of a larger object are found through the hash table of its view. */
  private static final int SEARCHED_KEYS_MAX = 32;

  /** After this number of characters in pointers, no more violations are collected. */
  private static final int POINTERS_MAX = 10_000;

  /** Maximum number of characters of a value in a reason. */
  private static final int SHOWN_MAX = 40;

  private final List<Violation> violations = new ArrayList<>();
  private int pointersLength;

  /** Whether a timestamp with a time of day needs an offset. */
  private final boolean needsOffset;

  TypeCheck(boolean needsOffset) {
    this.needsOffset = needsOffset;
  }

  static boolean fits(Value value, Schema.Type type, boolean needsOffset) {
    TypeCheck check = new TypeCheck(needsOffset);
    check.value(value, type, () -> "");
    return check.violations.isEmpty();
  }

  List<Violation> violations() {
    return List.copyOf(violations);
  }

  /** Checks a field that can be missing or null if it is optional. */
  void field(Value value, Schema.Type type, boolean optional, Supplier<String> pointer) {
    if (value instanceof Value.Missing) {
      if (!optional) {
        add(pointer, "is missing");
      }
    } else if (!(optional && value instanceof Value.Null)) {
      value(value, type, pointer);
    }
  }

  /** Finds the fields that an object, or a declared object in it, should not have. */
  void undeclared(Value object, List<Schema.Field> declared, String pointer) {
    if (!(object instanceof Value.Fields(var given))) {
      return;
    }
    given.forEach(
        (name, value) -> {
          Schema.Field field =
              declared.stream().filter(it -> it.name().equals(name)).findFirst().orElse(null);
          if (field == null) {
            add(
                () -> pointer + Json.pointerTo(name),
                "is not declared; leave it out, or add it to 'payload' of the approval");
          } else if (field.type() instanceof Schema.Type.ObjectType(var inner)
              && !inner.isEmpty()) {
            undeclared(value, inner, pointer + Json.pointerTo(name));
          }
        });
  }

  private void value(Value value, Schema.Type type, Supplier<String> pointer) {
    JsonView view = LazyJson.view(value);
    if (view != null && tokenFits(view.index(), view.token(), type)) {
      return;
    }
    switch (type) {
      case Schema.Type.Scalar scalar when isScalar(value, scalar) -> {}
      case Schema.Type.Scalar scalar
          when needsOffset
              && scalar == Schema.Type.Scalar.TIMESTAMP
              && fits(value, scalar, false) ->
          add(pointer, "must have an offset, such as Z or +01:00, after its time");
      case Schema.Type.Enumeration(var texts)
          when value instanceof Value.Text(var text) && texts.contains(text) -> {}
      case Schema.Type.ListType(var element) when value instanceof Value.Items(var elements) -> {
        for (int i = 0; i < elements.size(); i++) {
          int position = i;
          value(elements.get(i), element, () -> pointer.get() + "/" + position);
        }
      }
      case Schema.Type.MapType(var inner) when value instanceof Value.Fields(var fields) ->
          fields.forEach(
              (name, field) -> value(field, inner, () -> pointer.get() + Json.pointerTo(name)));
      case Schema.Type.ObjectType(var declared) when value instanceof Value.Fields(var fields) -> {
        for (Schema.Field field : declared) {
          Value found = fields.getOrDefault(field.name(), Value.Missing.MISSING);
          boolean optional = isOptional(field);
          field(found, field.type(), optional, () -> pointer.get() + Json.pointerTo(field.name()));
        }
      }
      case Schema.Type.Scalar _,
          Schema.Type.Enumeration _,
          Schema.Type.ListType _,
          Schema.Type.MapType _,
          Schema.Type.ObjectType _ ->
          add(pointer, "must be " + Schema.words(type) + ", not " + words(value));
    }
  }

  /** Checks indexed JSON without building its objects and lists. False can also mean unknown. */
  private boolean tokenFits(JsonIndex index, int token, Schema.Type type) {
    char kind = index.kind(token);
    return switch (type) {
      case Schema.Type.Scalar scalar ->
          switch (scalar) {
            case ANY -> true;
            case STRING -> kind == '"';
            case DECIMAL -> kind == '-' || Character.isDigit(kind);
            case INT, BOOLEAN, TIMESTAMP, DURATION ->
                isScalar(LazyJson.value(index, token), scalar);
          };
      case Schema.Type.Enumeration(var texts) -> kind == '"' && texts.contains(index.text(token));
      case Schema.Type.ListType(var element) -> kind == '[' && membersFit(index, token, element);
      case Schema.Type.MapType(var inner) -> kind == '{' && membersFit(index, token, inner);
      case Schema.Type.ObjectType(var declared) -> kind == '{' && fieldsFit(index, token, declared);
    };
  }

  private boolean membersFit(JsonIndex index, int container, Schema.Type type) {
    int keyTokens = index.kind(container) == '{' ? 1 : 0;
    int end = index.next(container);
    for (int at = index.first(container); at < end; at = index.next(at + keyTokens)) {
      if (!tokenFits(index, at + keyTokens, type)) {
        return false;
      }
    }
    return true;
  }

  private boolean fieldsFit(JsonIndex index, int object, List<Schema.Field> declared) {
    int key = index.first(object);
    for (Schema.Field field : declared) {
      // Fields usually come in the order of their declaration.
      boolean isNext = key < index.next(object) && index.isText(key, field.name());
      if (!isNext && index.size(object) > SEARCHED_KEYS_MAX) {
        return false;
      }
      int found = isNext ? key + 1 : index.field(object, field.name());
      boolean missing = found == JsonIndex.NONE;
      key = missing ? key : index.next(found);
      boolean excused = (missing || index.kind(found) == 'n') && isOptional(field);
      if (!excused && (missing || !tokenFits(index, found, field.type()))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isOptional(Schema.Field field) {
    return field.optional() || field.fallback().isPresent();
  }

  private boolean isScalar(Value value, Schema.Type.Scalar type) {
    return switch (type) {
      case STRING -> value instanceof Value.Text;
      case INT -> value instanceof Value.Num(var number) && number.scale() <= 0;
      case DECIMAL -> value instanceof Value.Num;
      case BOOLEAN -> value instanceof Value.Bool;
      case TIMESTAMP ->
          value instanceof Value.Text(var text)
              && Times.instant(text).isPresent()
              && !(needsOffset && Times.lacksOffset(text));
      case DURATION -> value instanceof Value.Text(var text) && Times.length(text).isPresent();
      case ANY -> true;
    };
  }

  private void add(Supplier<String> pointer, String reason) {
    if (violations.size() < VIOLATIONS_MAX && pointersLength < POINTERS_MAX) {
      Violation violation = new Violation(pointer.get(), reason);
      violations.add(violation);
      pointersLength += violation.pointer().length();
    }
  }

  private static String words(Value value) {
    return switch (value) {
      case Value.Missing _ -> "missing";
      case Value.Null _ -> "null";
      case Value.Bool bool -> Boolean.toString(bool.value());
      case Value.Num(var number) -> "the number " + shortened(JsonWriter.spell(number));
      case Value.Text(var text) -> "the text \"" + shortened(text) + "\"";
      case Value.Items _ -> "a list";
      case Value.Fields _ -> "an object";
      case Value.Time _, Value.Length _ -> "a time";
    };
  }

  private static String shortened(String text) {
    return text.length() <= SHOWN_MAX
        ? text
        : text.substring(0, text.offsetByCodePoints(0, SHOWN_MAX / 2)) + "…";
  }
}
