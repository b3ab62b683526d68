package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaCheck;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.value.Value;

/**
 * A compiled declaration {@code message}.
 *
 * @param condition number of its {@code match} in the code, or {@link #NO_CONDITION}
 */
public record DeclaredMessage(String name, int condition, SchemaMark mark, SchemaCheck check) {

  public static final int NO_CONDITION = -1;

  /** Adds this declaration to a message that belongs to it, and marks the slots accordingly. */
  void select(SlotView view, RuleCode code) {
    MessageSlots slots = view.slots();
    slots.budget().next();
    boolean fitsMatch = condition != NO_CONDITION && code.test(condition, slots);
    if (fitsMatch || name.equals(view.type())) {
      slots.setNumber(mark.slot(), mark.number(), 0);
      view.addMessage(name, fitsMatch, check.violations(slots));
    } else if (mark.isIn(slots)) {
      // The windows have selected it, at another time than that of the rules.
      slots.set(mark.slot(), Value.Missing.MISSING);
    }
  }
}
