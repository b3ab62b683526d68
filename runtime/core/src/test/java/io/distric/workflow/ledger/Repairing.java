package io.distric.workflow.ledger;

/** The repairs that an operator can use in a story. */
enum Repairing {
  RETRY,
  RETRY_FROM,
  SKIP,
  SUPPLY,
  MOVE_TO_OTHER_CONSTANT,
  MOVE_TO_OTHER_BODY,
  MOVE_TO_OTHER_UNDO,
  MOVE_TO_NEW_UNDO,
  MOVE_TO_COMPENSATE,
  MOVE_TO_NEW_STEP;

  boolean moves() {
    return compareTo(MOVE_TO_OTHER_CONSTANT) >= 0;
  }
}
