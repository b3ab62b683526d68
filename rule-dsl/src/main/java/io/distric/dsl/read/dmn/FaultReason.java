package io.distric.dsl.read.dmn;

/** Why a decision fails for a message. */
record FaultReason(Kind kind, String text) {

  enum Kind {
    /** A value does not have its type. */
    MISMATCH,
    /** Camunda 7 cannot convert a value. */
    NOT_CONVERTED,
    /** A value is not in its list of allowed values. */
    RESTRICTION,
    OTHER;

    FaultReason saying(String text) {
      return new FaultReason(this, text);
    }
  }
}
