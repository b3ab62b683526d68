package io.distric.dsl.match.message;

import static io.distric.dsl.match.message.MessageSlots.FALSE;
import static io.distric.dsl.match.message.MessageSlots.MISSING;
import static io.distric.dsl.match.message.MessageSlots.NULL;
import static io.distric.dsl.match.message.MessageSlots.RAW;
import static io.distric.dsl.match.message.MessageSlots.TRUE;

import io.distric.dsl.ast.Schema;
import io.distric.dsl.match.Violation;
import io.distric.dsl.value.Json;
import io.distric.dsl.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks whether a message has the fields that a schema declares. Reads them from the slots, so
 * that valid messages need almost no time. Messages can have more fields than the schema.
 * Immutable.
 */
public final class SchemaCheck {

  private final List<Field> fields;
  private final boolean needsOffset;

  /**
   * A declared field.
   *
   * @param pointer JSON pointer to the field
   * @param optional whether it can be missing or null
   * @param inner the fields of an object
   */
  private record Field(
      String pointer, int slot, Schema.Type type, boolean optional, List<Field> inner) {}

  private SchemaCheck(List<Field> fields, boolean needsOffset) {
    this.needsOffset = needsOffset;
    this.fields = fields;
  }

  /**
   * Creates the check for a schema. Assigns slots to its fields.
   *
   * @param needsOffset whether a timestamp with a time of day needs an offset
   */
  public static SchemaCheck of(Schema schema, SlotTable slots, boolean needsOffset) {
    return new SchemaCheck(fields(schema.fields(), "", List.of(), slots), needsOffset);
  }

  private static List<Field> fields(
      List<Schema.Field> declared, String parent, List<Object> path, SlotTable slots) {
    List<Field> fields = new ArrayList<>();
    for (Schema.Field field : declared) {
      String pointer = parent + Json.pointerTo(field.name());
      List<Object> steps = Stream.concat(path.stream(), Stream.of(field.name())).toList();
      List<Field> inner =
          field.type() instanceof Schema.Type.ObjectType(var more)
              ? fields(more, pointer, steps, slots)
              : List.of();
      boolean optional = field.optional() || field.fallback().isPresent();
      fields.add(new Field(pointer, slots.slot(steps), field.type(), optional, inner));
    }
    return List.copyOf(fields);
  }

  /** Returns the fields that violate the schema. If any does, {@code is_valid()} becomes false. */
  public List<Violation> check(MessageSlots slots) {
    List<Violation> found = violations(slots);
    if (!found.isEmpty()) {
      slots.setKind(SlotTable.VALID, FALSE);
    }
    return found;
  }

  /** Returns the fields that violate the schema, and changes no slot. */
  public List<Violation> violations(MessageSlots slots) {
    return fit(fields, slots) ? List.of() : describe(slots);
  }

  private List<Violation> describe(MessageSlots slots) {
    TypeCheck check = new TypeCheck(needsOffset);
    for (Field field : fields) {
      check.field(slots.value(field.slot), field.type, field.optional, field::pointer);
    }
    return check.violations();
  }

  /** Marks a message as valid, before its schemas are checked. */
  public static void begin(MessageSlots slots) {
    slots.setKind(SlotTable.VALID, TRUE);
  }

  private boolean fit(List<Field> fields, MessageSlots slots) {
    for (int i = 0; i < fields.size(); i++) {
      if (!fits(fields.get(i), slots)) {
        return false;
      }
    }
    return true;
  }

  private boolean fits(Field field, MessageSlots slots) {
    int slot = field.slot;
    byte kind = slots.kind(slot);
    if (kind == MISSING || kind == NULL) {
      return field.optional || (kind == NULL && field.type == Schema.Type.Scalar.ANY);
    }
    return switch (field.type) {
      case Schema.Type.Scalar scalar ->
          switch (scalar) {
            case STRING -> slots.isText(slot);
            case DECIMAL -> !Double.isNaN(slots.number(slot));
            case BOOLEAN -> kind == TRUE || kind == FALSE;
            case ANY -> true;
            case INT, TIMESTAMP, DURATION -> TypeCheck.fits(slots.value(slot), scalar, needsOffset);
          };
      case Schema.Type.ObjectType _ ->
          kind == RAW && isObject(field, slots) && fit(field.inner, slots);
      case Schema.Type.Enumeration _, Schema.Type.ListType _, Schema.Type.MapType _ ->
          TypeCheck.fits(slots.value(slot), field.type, needsOffset);
    };
  }

  /** Only an object has named fields. Its value is read only if none of them is present. */
  private static boolean isObject(Field field, MessageSlots slots) {
    for (int i = 0; i < field.inner.size(); i++) {
      if (slots.kind(field.inner.get(i).slot) != MISSING) {
        return true;
      }
    }
    return slots.value(field.slot) instanceof Value.Fields;
  }
}
