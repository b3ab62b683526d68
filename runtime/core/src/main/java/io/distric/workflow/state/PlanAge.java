package io.distric.workflow.state;

import io.distric.command.TaggedFields;
import io.distric.command.TaggedFields.Field;

/**
 * Says which plan an instance uses of a definition with {@link DefinitionTable.Use#hasOldPlan an
 * old plan}. Nested and detached instances have the age of the instance that starts them.
 */
public enum PlanAge {
  /** It uses old plans, if it needs any such definition. */
  UNMARKED(""),
  /** It uses the current plans. */
  RENEWED("renewed"),
  /** It uses old plans, and had one before a move. So it can lack values in any plan. */
  MOVED_FROM_OLD("moved");

  private final String stored;

  PlanAge(String stored) {
    this.stored = stored;
  }

  public static PlanAge of(TaggedFields fields) {
    String text = fields.text(Field.PLAN_AGE);
    if (text == null) {
      return UNMARKED;
    }
    return text.equals(RENEWED.stored) ? RENEWED : MOVED_FROM_OLD;
  }

  /** Returns the fields of an instance with this age. */
  public TaggedFields mark(TaggedFields fields) {
    return this == UNMARKED ? fields.without(Field.PLAN_AGE) : fields.with(Field.PLAN_AGE, stored);
  }
}
