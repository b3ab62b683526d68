package io.distric.dsl.match.message;

/**
 * The number that a slot holds while a message belongs to a schema. Schemas exclude each other, and
 * share {@link SlotTable#SCHEMA}. Each declaration {@code message} has a slot of its own.
 */
public record SchemaMark(int slot, int number) {

  /** Every message has this mark. */
  public static final SchemaMark ANY = new SchemaMark(-1, 0);

  public boolean isIn(MessageSlots slots) {
    return slot < 0 || slots.number(slot) == number;
  }
}
