package io.distric.command;

import io.distric.command.TaggedFields.Field;

/**
 * Marks a start from an upgraded catalog, and its instance. A marked instance has the plan that is
 * built at {@link #LEVEL}. Any other one has a plan of a lower level, whatever the level of its
 * partition is. Nested and detached instances have the mark of the instance that starts them.
 */
public final class UpgradeMark {

  /** The engine level of the plans of marked instances. */
  public static final int LEVEL = EngineFeature.SAFE_PLANS.level();

  private UpgradeMark() {}

  public static boolean isIn(TaggedFields fields) {
    return fields.bytes(Field.UPGRADED) != null;
  }

  /** Returns the fields with or without the mark. */
  public static TaggedFields set(TaggedFields fields, boolean isMarked) {
    return isMarked ? fields.with(Field.UPGRADED, "") : fields.without(Field.UPGRADED);
  }
}
