package io.distric.workflow.decide.draft;

/** Reports that a value fits its budget, but not the memory of the partition. */
public final class NoRoomException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  NoRoomException(String message) {
    super(message, null, false, false);
  }
}
