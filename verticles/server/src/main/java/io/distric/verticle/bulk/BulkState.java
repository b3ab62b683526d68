package io.distric.verticle.bulk;

import java.util.Locale;

/** The states of an action. Their names are stored. */
public enum BulkState {
  RUNNING,
  /** It has handled all instances, or counted their refusals. */
  COMPLETED,
  /** A client has stopped it. */
  STOPPED,
  /** It cannot go on. */
  FAILED;

  /** Returns the name in the API. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
