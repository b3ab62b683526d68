package io.distric.workflow.endings;

/** An answer of the model. Where the rules leave a choice, the engine may take either. */
enum Truth {
  NO,
  MAYBE,
  YES;

  static Truth of(boolean fact) {
    return fact ? YES : NO;
  }

  Truth and(Truth other) {
    return compareTo(other) < 0 ? this : other;
  }

  Truth or(Truth other) {
    return compareTo(other) > 0 ? this : other;
  }

  Truth not() {
    return this == MAYBE ? MAYBE : of(this == NO);
  }

  /** Returns the answer if either this one or another applies. */
  Truth either(Truth other) {
    return this == other ? this : MAYBE;
  }
}
