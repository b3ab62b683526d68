package io.distric.dsl.match.rule;

import io.distric.dsl.match.message.MessageSlots;
import io.distric.dsl.match.message.SchemaCheck;
import io.distric.dsl.match.message.SchemaMark;
import io.distric.dsl.value.Value;
import org.jspecify.annotations.Nullable;

/**
 * A compiled declaration {@code message}.
 *
 * @param condition number of its {@code match} in the code, or {@link #NO_CONDITION}
 */
public record DeclaredMessage(String name, int condition, SchemaMark mark, SchemaCheck check) {

  public static final int NO_CONDITION = -1;

  /** Returns whether a message belongs to this declaration, and marks the slots accordingly. */
  boolean select(MessageSlots slots, @Nullable String type, RuleCode code) {
    slots.budget().next();
    if (name.equals(type) || (condition != NO_CONDITION && code.test(condition, slots))) {
      slots.setNumber(mark.slot(), mark.number(), 0);
      return true;
    }
    if (mark.isIn(slots)) {
      // The windows have selected it, at another time than that of the rules.
      slots.set(mark.slot(), Value.Missing.MISSING);
    }
    return false;
  }
}
