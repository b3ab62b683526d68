package io.distric.dsl.value;

import io.distric.dsl.meaning.Meaning;
import java.util.function.Supplier;

/**
 * The meanings of expressions at earlier engine levels, with which a workflow engine applies the
 * log entries of these levels, and runs the workflows that keep such a meaning.
 */
public final class EarlierMeaning {

  private static final ScopedValue<Stage> STAGE = ScopedValue.newInstance();

  /** A meaning of expressions. */
  public enum Stage {
    /**
     * Up to level 6, negative positions in lists are missing, durations in ISO 8601 are plain
     * texts, and the declared types of a workflow have no effect on operators.
     */
    LEVEL_6(Meaning.LEVEL_6),
    /** Each negative position counts from the end, also one without a minus sign. */
    LEVEL_7(Meaning.LEVEL_7),
    /** The meaning that the manual describes. */
    CURRENT(Meaning.CURRENT),
    /** A negative constant does not count from the end. */
    LEVEL_8(Meaning.LEVEL_8),
    /** Negative positions are missing as at level 6, but times and durations are corrected. */
    POSITIONS_OF_LEVEL_6(Meaning.LEVEL_6);

    private final Meaning positions;

    Stage(Meaning positions) {
      this.positions = positions;
    }

    /** Returns the stage in which today's engine runs the workflows of a meaning. */
    public static Stage of(Meaning meaning) {
      return switch (meaning) {
        case LEVEL_6 -> POSITIONS_OF_LEVEL_6;
        case LEVEL_7 -> LEVEL_7;
        case LEVEL_8 -> LEVEL_8;
        case LEVEL_9 -> CURRENT;
      };
    }

    /** The meaning of positions in lists. */
    public Meaning positions() {
      return positions;
    }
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
