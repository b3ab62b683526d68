package io.distric.storage;

import java.time.Duration;

/**
 * The limit of an event journal or a history database. The oldest data beyond it is deleted.
 *
 * @param age maximum age of the data
 * @param bytes maximum size of all data
 */
public record RetentionLimit(Duration age, long bytes) {

  /** Is below each setting. */
  public static final RetentionLimit ZERO = new RetentionLimit(Duration.ZERO, 0);
}
