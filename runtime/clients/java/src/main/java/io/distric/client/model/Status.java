package io.distric.client.model;

import java.util.Locale;
import java.util.stream.Stream;

/** Status of a workflow instance or of a task. */
public enum Status {
  PENDING,
  RUNNING,
  COMPLETED,
  FAILED,
  /** The completed tasks are being undone. */
  COMPENSATING,
  /** The instance failed, and its completed tasks were undone. */
  COMPENSATED,
  CANCELLED,
  /** Only for tasks. */
  SKIPPED,
  /** A status that this release of the client does not know. */
  UNKNOWN;

  static Status of(String word) {
    return Stream.of(values()).filter(it -> it.word().equals(word)).findFirst().orElse(UNKNOWN);
  }

  /** Returns the name in the HTTP API, such as {@code running}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
