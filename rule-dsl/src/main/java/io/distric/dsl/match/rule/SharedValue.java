package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.plan.Operand;
import io.distric.dsl.value.Value;
import java.util.BitSet;

/**
 * An expression that the conditions of several rules contain. It is computed before the index is
 * searched, and stored in a slot. Immutable.
 */
public final class SharedValue {

  private final int slot;
  private final SchemaMark schema;
  private final RuleCode code;
  private final int position;
  private final Operand.Form form;
  private final int[] reads;

  /**
   * Creates a shared value.
   *
   * @param schema the schema of the rules
   * @param position number of the expression in the code
   * @param reads the slots that the expression reads
   */
  public SharedValue(
      int slot, SchemaMark schema, RuleCode code, int position, Operand.Form form, int[] reads) {
    this.slot = slot;
    this.schema = schema;
    this.code = code;
    this.position = position;
    this.form = form;
    this.reads = reads;
  }

  public int slot() {
    return slot;
  }

  /** Adds the slots that the expression reads. */
  public void collectSlots(BitSet used) {
    for (int read : reads) {
      used.set(read);
    }
  }

  /** Stores the value for a message, also after a rule has changed the message. */
  void compute(MessageSlots slots) {
    if (!schema.isIn(slots)) {
      return;
    }
    slots.budget().next();
    Value value = form.of(code.value(position, slots));
    boolean canBeLarge =
        value instanceof Value.Text
            || value instanceof Value.Items
            || value instanceof Value.Fields;
    if (!canBeLarge) {
      slots.set(slot, value);
    } else if (!value.equals(slots.value(slot))) {
      // Each text that is set takes memory until the next message.
      slots.set(slot, slots.budget().count(value));
    }
  }
}
