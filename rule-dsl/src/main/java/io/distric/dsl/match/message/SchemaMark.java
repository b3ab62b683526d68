package io.distric.dsl.match.message;

import io.distric.dsl.value.Value;

/**
 * The number that a slot holds while a message belongs to a schema. The types that only a sender
 * can name share {@link SlotTable#SCHEMA}. Each other one has a slot of its own.
 */
public record SchemaMark(int slot, int number) {

  /** Every message has this mark. */
  public static final SchemaMark ANY = new SchemaMark(-1, 0);

  /** Gives a message a mark that has a slot of its own, or takes it away. */
  public void put(MessageSlots slots, boolean belongs) {
    if (belongs) {
      slots.setNumber(slot, number, 0);
    } else if (isIn(slots)) {
      // The windows have selected it, at another time than that of the rules.
      slots.set(slot, Value.Missing.MISSING);
    }
  }

  public boolean isIn(MessageSlots slots) {
    return slot < 0 || slots.number(slot) == number;
  }
}
