package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaCheck;
import io.distric.dsl.match.message.SchemaMark;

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
    boolean belongs = fitsMatch || name.equals(view.type());
    mark.put(slots, belongs);
    if (belongs) {
      view.addMessage(name, fitsMatch, check.violations(slots));
    }
  }
}
