package io.distric.dsl.value;

import java.util.function.Supplier;

/**
 * The meanings of expressions at earlier engine levels, with which a workflow engine applies the
 * log entries of these levels.
 */
public final class EarlierMeaning {

  private static final ScopedValue<Stage> STAGE = ScopedValue.newInstance();

  /** A meaning of expressions. */
  public enum Stage {
    /**
     * Up to level 6, negative positions in lists are missing, durations in ISO 8601 are plain
     * texts, and the declared types of a workflow have no effect on operators.
     */
    LEVEL_6,
    /** Each negative position counts from the end, also one without a minus sign. */
    LEVEL_7,
    /** The meaning that the manual describes. */
    CURRENT
  }

  private EarlierMeaning() {}

  /** Returns the meaning of expressions on this thread. */
  public static Stage stage() {
    return STAGE.orElse(Stage.CURRENT);
  }

  /** Whether expressions on this thread have the meaning of {@link Stage#LEVEL_6}. */
  public static boolean applies() {
    return stage() == Stage.LEVEL_6;
  }

  /** Returns the result of a function with the meaning of level 6, or with the current one. */
  public static <T> T call(boolean applies, Supplier<T> function) {
    return call(applies ? Stage.LEVEL_6 : Stage.CURRENT, function);
  }

  /** Returns the result of a function whose expressions have a meaning. */
  public static <T> T call(Stage stage, Supplier<T> function) {
    return stage == stage() ? function.get() : ScopedValue.where(STAGE, stage).call(function::get);
  }
}
