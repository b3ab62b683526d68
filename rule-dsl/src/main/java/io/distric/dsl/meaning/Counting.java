package io.distric.dsl.meaning;

/** Says when a negative position, as in {@code xs[key]}, counts from the end of a list. */
public enum Counting {
  /** The key begins with neither a minus sign nor a negative constant. */
  UNSIGNED,
  /** The key begins with a minus sign. */
  SIGNED,
  /** The key begins with a negative constant. */
  CONSTANT,
  /** The meaning of the declaration has decided that a negative position is missing. */
  FROM_START,
  /** The meaning of the declaration has decided that a negative position counts from the end. */
  FROM_END;

  /** Whether a negative position counts from the end with a meaning. Otherwise it is missing. */
  public boolean isFromEnd(Meaning meaning) {
    return switch (this) {
      case UNSIGNED -> meaning == Meaning.LEVEL_7;
      case SIGNED -> meaning != Meaning.LEVEL_6;
      case CONSTANT -> meaning != Meaning.LEVEL_6 && meaning != Meaning.LEVEL_8;
      case FROM_START -> false;
      case FROM_END -> true;
    };
  }

  /** Whether the result is the same with each meaning. */
  public boolean isFixed() {
    return this == FROM_START || this == FROM_END;
  }

  /** Returns the counting that gives the results of one meaning wherever it is evaluated. */
  public Counting fixedTo(Meaning meaning) {
    return isFromEnd(meaning) ? FROM_END : FROM_START;
  }
}
